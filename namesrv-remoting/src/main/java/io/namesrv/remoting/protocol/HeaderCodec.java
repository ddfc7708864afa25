package io.namesrv.remoting.protocol;

import io.netty.buffer.ByteBuf;

/** Decodes and encodes headers in one of the two formats. Immutable and thread-safe. */
public sealed interface HeaderCodec permits JsonHeaderCodec, RocketMQHeaderCodec {
    /** Creates the codec for a format. */
    static HeaderCodec of(SerializeType type, HeaderLimits limits) {
        return switch (type) {
            case JSON -> new JsonHeaderCodec(limits);
            case ROCKETMQ -> new RocketMQHeaderCodec(limits);
        };
    }

    /**
     * Decodes a header.
     *
     * @param header bytes of the header
     * @param body body of the frame, which becomes the body of the command
     * @return the command; if its ext fields exceed a limit, {@link RemotingCommand#defect()} returns the reason to
     *     reject it
     * @throws MalformedHeaderException if the header is unreadable; the server cannot respond to such a request
     */
    RemotingCommand decode(byte[] header, byte[] body) throws MalformedHeaderException;

    /** Appends the header of a command, without its length field. */
    void encode(RemotingCommand command, ByteBuf out);
}
