package io.namesrv.server.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.SerializeType;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * An immutable request that is encoded without the product's codec.
 *
 * @param body the body, one character (0 to 255) per byte
 * @param broker the broker whose unmodified registration this is
 * @param version the caller's RocketMQ release as a number: 479 is 5.3.3, 407 is 4.9.7
 */
public record Request(
        SerializeType serializeType,
        int code,
        int version,
        int opaque,
        int flag,
        Map<String, String> fields,
        String body,
        Optional<TestBroker> broker) {
    public static final int V4_9_7 = 407;
    public static final int V5_3_3 = 479;
    private static final int ONEWAY = 2;

    public Request(
            SerializeType serializeType,
            int code,
            int version,
            int opaque,
            int flag,
            Map<String, String> fields,
            String body) {
        this(serializeType, code, version, opaque, flag, fields, body, Optional.empty());
    }

    /** Returns a request of release 5.3.3 with a JSON header and without fields or body. */
    public static Request of(int code) {
        return new Request(SerializeType.JSON, code, V5_3_3, 0, 0, Map.of(), "");
    }

    public static Request route(String topic) {
        return of(RequestCode.GET_ROUTEINFO_BY_TOPIC).with("topic", topic);
    }

    public static Request putKey(String namespace, String key, String value) {
        return of(RequestCode.PUT_KV_CONFIG)
                .with("namespace", namespace)
                .with("key", key)
                .with("value", value);
    }

    Request registrationOf(TestBroker sender) {
        return new Request(serializeType, code, version, opaque, flag, fields, body, Optional.of(sender));
    }

    public Request encodedAs(SerializeType other) {
        return new Request(other, code, version, opaque, flag, fields, body, broker);
    }

    public Request version(int other) {
        return new Request(serializeType, code, other, opaque, flag, fields, body, broker);
    }

    public Request opaque(int other) {
        return new Request(serializeType, code, version, other, flag, fields, body, broker);
    }

    public Request oneway() {
        return flag(ONEWAY);
    }

    public Request flag(int other) {
        return new Request(serializeType, code, version, opaque, other, fields, body, broker);
    }

    public Request with(String field, Object value) {
        Map<String, String> changed = new TreeMap<>(fields);
        changed.put(field, value.toString());
        return new Request(serializeType, code, version, opaque, flag, changed, body);
    }

    public Request without(String field) {
        Map<String, String> changed = new TreeMap<>(fields);
        changed.remove(field);
        return new Request(serializeType, code, version, opaque, flag, changed, body);
    }

    /** Returns this request with the signature that RocketMQ's ACL hook adds for an account. */
    public Request signed(String accessKey, String secretKey) {
        Request unsigned = with("AccessKey", accessKey).without("Signature");
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(secretKey.getBytes(UTF_8), "HmacSHA1"));
            mac.update(String.join("", unsigned.fields.values()).getBytes(UTF_8));
            return unsigned.with("Signature", Base64.getEncoder().encodeToString(mac.doFinal(bodyBytes())));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public Request body(String text) {
        return body(text.getBytes(UTF_8));
    }

    public Request body(byte[] bytes) {
        return new Request(serializeType, code, version, opaque, flag, fields, new String(bytes, ISO_8859_1));
    }

    public byte[] bodyBytes() {
        return body.getBytes(ISO_8859_1);
    }

    /** Returns the complete frame, including the length field. */
    public byte[] frame() {
        byte[] header = serializeType == SerializeType.JSON ? jsonHeader() : binaryHeader();
        return bytes(out -> {
            out.writeInt(4 + header.length + body.length());
            out.writeInt(serializeType.code() << 24 | header.length);
            out.write(header);
            out.write(bodyBytes());
        });
    }

    private byte[] jsonHeader() {
        StringBuilder text = new StringBuilder("{\"code\":" + code);
        if (!fields.isEmpty()) {
            text.append(",\"extFields\":{");
            fields.forEach((name, value) ->
                    text.append(quote(name)).append(':').append(quote(value)).append(','));
            text.setCharAt(text.length() - 1, '}');
        }
        text.append(",\"flag\":").append(flag).append(",\"language\":\"JAVA\",\"opaque\":");
        text.append(opaque).append(",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":");
        return text.append(version).append('}').toString().getBytes(UTF_8);
    }

    private static String quote(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    private byte[] binaryHeader() {
        byte[] block = bytes(out -> {
            for (Map.Entry<String, String> field : fields.entrySet()) {
                byte[] name = field.getKey().getBytes(UTF_8);
                byte[] value = field.getValue().getBytes(UTF_8);
                out.writeShort(name.length);
                out.write(name);
                out.writeInt(value.length);
                out.write(value);
            }
        });
        return bytes(out -> {
            out.writeShort(code);
            out.writeByte(0);
            out.writeShort(version);
            out.writeInt(opaque);
            out.writeInt(flag);
            out.writeInt(0);
            out.writeInt(block.length);
            out.write(block);
        });
    }

    @FunctionalInterface
    public interface FrameWriter {
        void to(DataOutputStream out) throws IOException;
    }

    public static byte[] bytes(FrameWriter writing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writing.to(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    @Override
    public String toString() {
        return code + " " + serializeType + " " + fields;
    }
}
