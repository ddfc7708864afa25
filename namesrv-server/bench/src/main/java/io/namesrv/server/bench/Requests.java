package io.namesrv.server.bench;

import io.namesrv.remoting.protocol.FrameEncoder;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.ResponseCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;

/** Creates requests of one kind and checks their responses. */
interface Requests {
    /** The protocol version of RocketMQ 5.3.3. */
    int VERSION = 479;

    /** Writes the next request. Returns the number of its topic or broker, which is later passed to {@link #check}. */
    int write(LoadConnection connection, int opaque);

    /** Throws an exception if the response is wrong. By default, any successful response is correct. */
    default void check(int subject, FrameReader response) throws IOException {
        response.expectCode(ResponseCode.SUCCESS);
    }

    /** Returns the frame of a request. */
    static byte[] encode(RemotingCommand request) {
        ByteBuf frame = FrameEncoder.encode(request.withVersion(VERSION), PooledByteBufAllocator.DEFAULT);
        try {
            return ByteBufUtil.getBytes(frame);
        } finally {
            frame.release();
        }
    }
}
