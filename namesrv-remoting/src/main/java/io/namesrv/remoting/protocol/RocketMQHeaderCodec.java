package io.namesrv.remoting.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ROCKETMQ (binary) header format. All numbers are big-endian.
 *
 * <pre>
 * bytes   field
 * 2       code, int16
 * 1       language
 * 2       version, int16
 * 4       opaque, int32
 * 4       flag, int32
 * 4 + n   remark: int32 length in bytes, UTF-8; length 0 = none
 * 4 + n   ext fields: int32 length of the whole block, then pairs up to its end:
 *           2 + n   name: int16 length, UTF-8
 *           4 + n   value: int32 length, UTF-8
 * </pre>
 *
 * <p>A name or value of length 0 is null, and a field with a null name or value counts as missing. The format therefore
 * cannot represent empty strings. Lengths are checked against the remaining bytes before anything is allocated, and no
 * bytes may follow the ext fields.
 */
final class RocketMQHeaderCodec implements HeaderCodec {
    private final HeaderLimits limits;

    RocketMQHeaderCodec(HeaderLimits limits) {
        this.limits = limits;
    }

    @Override
    public RemotingCommand decode(byte[] header, byte[] body) throws MalformedHeaderException {
        ByteBuffer in = ByteBuffer.wrap(header);
        if (in.remaining() < 2 + 1 + 2 + 4 + 4) {
            throw new MalformedHeaderException("binary header: only " + header.length + " bytes");
        }
        int code = in.getShort();
        LanguageCode language = LanguageCode.ofCode(in.get() & 0xFF);
        int version = in.getShort();
        int opaque = in.getInt();
        int flag = in.getInt();
        String remark = text(in, length(in, "remark"));
        int blockLength = length(in, "ext fields");
        if (blockLength != in.remaining()) {
            throw new MalformedHeaderException("binary header: unexpected bytes after the ext fields");
        }
        ExtFieldsBuilder fields = new ExtFieldsBuilder(limits);
        while (in.hasRemaining()) {
            readField(in, fields);
        }
        return fields.toCommand(SerializeType.ROCKETMQ, code, language, version, opaque, flag, remark, body);
    }

    private static void readField(ByteBuffer in, ExtFieldsBuilder fields) throws MalformedHeaderException {
        if (in.remaining() < 2) {
            throw new MalformedHeaderException("binary header: truncated ext field");
        }
        int nameLength = in.getShort();
        check(nameLength, in, "field name");
        String name = text(in, nameLength);
        String value = text(in, length(in, "field value"));
        if (name != null) {
            fields.put(name, value);
        }
    }

    /** Reads a 32-bit length and checks that this many bytes remain. */
    private static int length(ByteBuffer in, String field) throws MalformedHeaderException {
        if (in.remaining() < 4) {
            throw new MalformedHeaderException("binary header: truncated length of " + field);
        }
        int length = in.getInt();
        check(length, in, field);
        return length;
    }

    private static void check(int length, ByteBuffer in, String field) throws MalformedHeaderException {
        if (length < 0 || length > in.remaining()) {
            throw new MalformedHeaderException(
                    "binary header: " + field + " of " + length + " bytes, but only " + in.remaining() + " remain");
        }
    }

    private static @Nullable String text(ByteBuffer in, int length) throws MalformedHeaderException {
        if (length == 0) {
            return null;
        }
        try {
            String text = Utf8.decode(in.array(), in.arrayOffset() + in.position(), length);
            in.position(in.position() + length);
            return text;
        } catch (CharacterCodingException e) {
            throw new MalformedHeaderException("binary header: invalid UTF-8");
        }
    }

    @Override
    public void encode(RemotingCommand command, ByteBuf out) {
        out.writeShort(command.code());
        out.writeByte(command.language().code());
        out.writeShort(command.version());
        out.writeInt(command.opaque());
        out.writeInt(command.flag());
        write(out, command.remark().orElse(""));
        int blockStart = out.writerIndex();
        out.writeInt(0);
        for (Map.Entry<String, String> field : command.extFields().entrySet()) {
            out.writeShort(ByteBufUtil.utf8Bytes(field.getKey()));
            ByteBufUtil.writeUtf8(out, field.getKey());
            write(out, field.getValue());
        }
        out.setInt(blockStart, out.writerIndex() - blockStart - 4);
    }

    private static void write(ByteBuf out, String text) {
        int lengthIndex = out.writerIndex();
        out.writeInt(0);
        out.setInt(lengthIndex, ByteBufUtil.writeUtf8(out, text));
    }
}
