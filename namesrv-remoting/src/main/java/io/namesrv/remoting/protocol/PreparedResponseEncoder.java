package io.namesrv.remoting.protocol;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/**
 * Encodes prepared responses as frames. The constant parts of the JSON header are encoded in advance. The complete
 * header is identical to the output of a {@link HeaderCodec}. Each I/O thread has one instance.
 */
public final class PreparedResponseEncoder {
    private static final int DIGITS_MAX = 11;
    private static final byte[] CODE = ascii("{\"code\":");
    private static final byte[] OPAQUE = ascii(",\"flag\":1,\"language\":\"JAVA\",\"opaque\":");
    private static final byte[] REMARK = ascii(",\"remark\":\"");

    /** Maximum length in characters of a remark that this class encodes. Escaped line breaks can double the length. */
    private static final int REMARK_MAX = UntrustedText.WHOLE_REMARK_MAX;

    private final int version;

    /** The end of the header, after the opaque and the remark. */
    private final byte[] suffix;

    private final int maxHeaderBytes;

    /** The frame that is being encoded, up to its body. */
    private final byte[] header;

    private int position;

    /**
     * Creates an encoder.
     *
     * @param version RocketMQ version number that responses state
     */
    public PreparedResponseEncoder(int version) {
        this.version = version;
        this.suffix = ascii(",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":" + version + "}");
        this.maxHeaderBytes = FrameEncoder.PREFIX_BYTES + CODE.length + OPAQUE.length + suffix.length + 2 * DIGITS_MAX;
        this.header = new byte[maxHeaderBytes + REMARK.length + 2 * REMARK_MAX + 1];
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the maximum size in bytes of a response frame without its body and remark. */
    public int maxHeaderBytes() {
        return maxHeaderBytes;
    }

    /** Appends the frame of a response to a request with this serialize type and opaque. */
    public void write(PreparedResponse response, SerializeType serializeType, int opaque, ByteBuf out) {
        if (serializeType == SerializeType.JSON && putHeader(response, opaque)) {
            putInt(position - 4 + response.body().length, 0);
            putInt(SerializeType.JSON.code() << 24 | (position - FrameEncoder.PREFIX_BYTES), 4);
            out.writeBytes(header, 0, position);
        } else {
            FrameEncoder.writeHeader(response.toCommand().asResponseTo(serializeType, opaque, version), out);
        }
        out.writeBytes(response.body());
    }

    /** Encodes the header. Returns false if the remark contains characters that this class does not encode. */
    private boolean putHeader(PreparedResponse response, int opaque) {
        position = FrameEncoder.PREFIX_BYTES;
        put(CODE);
        putDigits(response.code());
        put(OPAQUE);
        putDigits(opaque);
        String remark = response.remark();
        if (remark != null) {
            put(REMARK);
            if (!putText(remark)) {
                return false;
            }
            header[position++] = '"';
        }
        put(suffix);
        return true;
    }

    private void put(byte[] bytes) {
        System.arraycopy(bytes, 0, header, position, bytes.length);
        position += bytes.length;
    }

    /**
     * Encodes a text and escapes its line breaks. Returns false if the text is too long or if other characters need
     * escaping.
     */
    private boolean putText(String text) {
        if (text.length() > REMARK_MAX) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n') {
                header[position++] = '\\';
                header[position++] = 'n';
            } else if (c < ' ' || c >= 0x7F || c == '"' || c == '\\') {
                return false;
            } else {
                header[position++] = (byte) c;
            }
        }
        return true;
    }

    private void putInt(int value, int offset) {
        for (int i = 0; i < 4; i++) {
            header[offset + i] = (byte) (value >>> (24 - 8 * i));
        }
    }

    private void putDigits(int number) {
        long remaining = number;
        if (remaining < 0) {
            header[position++] = '-';
            remaining = -remaining;
        }
        int digits = 1;
        for (long power = 10; power <= remaining; power *= 10) {
            digits++;
        }
        for (int i = position + digits - 1; i >= position; i--) {
            header[i] = (byte) ('0' + remaining % 10);
            remaining /= 10;
        }
        position += digits;
    }
}
