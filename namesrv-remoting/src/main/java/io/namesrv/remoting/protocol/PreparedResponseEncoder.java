package io.namesrv.remoting.protocol;

import static io.namesrv.remoting.protocol.FastHeaderParser.ascii;

import io.netty.buffer.ByteBuf;

/**
 * Encodes prepared responses as frames, with the same bytes as {@link FrameEncoder}. The most frequent header, a success
 * in JSON, is encoded in advance except for its opaque, which halves the time to write a response. Thread-safe.
 */
public final class PreparedResponseEncoder {
    private static final byte[] START = ascii("{\"code\":0,\"flag\":1,\"language\":\"JAVA\",\"opaque\":");

    /** The maximum length of the code and the opaque together. */
    private static final int DIGITS_MAX = 22;

    private final int version;
    private final byte[] end;

    /** Creates an encoder for responses that state this RocketMQ version number. */
    public PreparedResponseEncoder(int version) {
        this.version = version;
        this.end = ascii(",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":" + version + "}");
    }

    /** Returns the maximum size in bytes of a response frame without its body and remark. */
    public int maxHeaderBytes() {
        return FrameEncoder.PREFIX_BYTES + START.length + DIGITS_MAX + end.length;
    }

    /** Appends the frame of a response to a request with this serialize type and opaque. */
    public void write(PreparedResponse response, SerializeType serializeType, int opaque, ByteBuf out) {
        if (serializeType == SerializeType.JSON && response.remark() == null) {
            byte[] digits = ascii(Integer.toString(opaque));
            int headerLength = START.length + digits.length + end.length;
            out.writeInt(4 + headerLength + response.body().length).writeInt(serializeType.code() << 24 | headerLength);
            out.writeBytes(START).writeBytes(digits).writeBytes(end);
        } else {
            FrameEncoder.writeHeader(response.toCommand().asResponseTo(serializeType, opaque, version), out);
        }
        out.writeBytes(response.body());
    }
}
