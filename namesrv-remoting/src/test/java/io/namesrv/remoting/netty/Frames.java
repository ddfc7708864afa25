package io.namesrv.remoting.netty;

import com.alibaba.fastjson2.JSON;
import io.namesrv.remoting.protocol.FrameEncoder;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;

/** Creates valid and invalid frames as bytes. */
final class Frames {
    static final int JSON = 0;
    static final int ROCKETMQ = 1;

    private Frames() {}

    /** Returns a frame captured from Apache's programs: {@code src/test/resources/wire/NAME.hex}. */
    static byte[] golden(String name) {
        try (InputStream in = Frames.class.getResourceAsStream("/wire/" + name + ".hex")) {
            String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.US_ASCII);
            String hex = text.lines()
                    .filter(line -> !line.startsWith("#"))
                    .findFirst()
                    .orElseThrow();
            return HexFormat.of().parseHex(hex);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a frame with correct length fields. */
    static byte[] frame(int type, byte[] header, byte[] body) {
        return frame(4 + header.length + body.length, type, header.length, header, body);
    }

    /** Returns a frame with these length fields, which may be wrong. */
    static byte[] frame(int length, int type, int headerLength, byte[] header, byte[] body) {
        return ByteBuffer.allocate(8 + header.length + body.length)
                .putInt(length)
                .putInt(type << 24 | (headerLength & 0xFFFFFF))
                .put(header)
                .put(body)
                .array();
    }

    /** Returns a frame with this JSON header and no body. */
    static byte[] json(String header) {
        return frame(JSON, header.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    /** Encodes a command with {@link FrameEncoder}. */
    static byte[] encode(RemotingCommand command) {
        ByteBuf frame = FrameEncoder.encode(command, ByteBufAllocator.DEFAULT);
        byte[] bytes = ByteBufUtil.getBytes(frame);
        frame.release();
        return bytes;
    }

    static byte[] join(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
