package io.namesrv.server.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.remoting.protocol.SerializeType;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/** A frame that the server sent, decoded without the product's codec. */
public record Frame(
        SerializeType serializeType,
        int code,
        String language,
        int version,
        int opaque,
        int flag,
        String remark,
        Map<String, String> fields,
        String body) {

    /** Reads the next frame. */
    public static Frame read(DataInputStream in) throws IOException {
        return of(readBytes(in));
    }

    /** Reads the bytes of the next frame, without the length field. */
    static byte[] readBytes(DataInputStream in) throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return frame;
    }

    static Frame of(byte[] frame) {
        ByteBuffer bytes = ByteBuffer.wrap(frame);
        int headWord = bytes.getInt();
        SerializeType serializeType = SerializeType.ofCode(headWord >>> 24).orElseThrow();
        byte[] header = new byte[headWord & 0xFFFFFF];
        bytes.get(header);
        String body = new String(frame, bytes.position(), bytes.remaining(), UTF_8);
        return serializeType == SerializeType.JSON ? json(header, body) : binary(ByteBuffer.wrap(header), body);
    }

    Frame withoutOpaque() {
        return new Frame(serializeType, code, language, version, 0, flag, remark, fields, body);
    }

    private static Frame json(byte[] header, String body) {
        JSONObject members = JSON.parseObject(new String(header, UTF_8));
        if (members.containsKey("remark") && members.get("remark") == null) {
            throw new AssertionError("the remark is null, expected a text or no remark");
        }
        Map<String, String> fields = new TreeMap<>();
        if (members.containsKey("extFields")) {
            members.getJSONObject("extFields").forEach((name, value) -> fields.put(name, (String) value));
        }
        return new Frame(
                SerializeType.JSON,
                members.getIntValue("code"),
                members.getString("language"),
                members.getIntValue("version"),
                members.getIntValue("opaque"),
                members.getIntValue("flag"),
                members.containsKey("remark") ? members.getString("remark") : "",
                fields,
                body);
    }

    private static Frame binary(ByteBuffer header, String body) {
        int code = header.getShort();
        String language = header.get() == 0 ? "JAVA" : "another";
        int version = header.getShort();
        int opaque = header.getInt();
        int flag = header.getInt();
        String remark = text(header, header.getInt());
        Map<String, String> fields = new TreeMap<>();
        int end = header.getInt() + header.position();
        while (header.position() < end) {
            String name = text(header, header.getShort());
            fields.put(name, text(header, header.getInt()));
        }
        if (header.hasRemaining()) {
            throw new AssertionError(header.remaining() + " unexpected bytes after the header fields");
        }
        return new Frame(SerializeType.ROCKETMQ, code, language, version, opaque, flag, remark, fields, body);
    }

    private static String text(ByteBuffer buffer, int length) {
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return new String(bytes, UTF_8);
    }
}
