package io.namesrv.remoting.protocol;

import java.util.Map;
import java.util.Optional;

/** The format of a header. The fifth byte of a frame contains the number of the format. */
public enum SerializeType {
    JSON(0),
    ROCKETMQ(1);

    private static final String PROPERTY = "rocketmq.serialize.type";

    private final byte code;

    SerializeType(int code) {
        this.code = (byte) code;
    }

    /** Returns the number that identifies this format in a frame. */
    public byte code() {
        return code;
    }

    /** Returns the format with this number; empty for unknown numbers, which are a protocol error. */
    public static Optional<SerializeType> ofCode(int code) {
        return switch (code) {
            case 0 -> Optional.of(JSON);
            case 1 -> Optional.of(ROCKETMQ);
            default -> Optional.empty();
        };
    }

    /**
     * Returns the format of the requests that a process sends. Apache's programs read the same system property and
     * environment variable.
     *
     * @throws IllegalArgumentException if the configured name is unknown
     */
    public static SerializeType configured(Map<String, String> properties, Map<String, String> environment) {
        String name = properties.getOrDefault(PROPERTY, environment.getOrDefault("ROCKETMQ_SERIALIZE_TYPE", "JSON"));
        try {
            return valueOf(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(PROPERTY + ": " + name + " (expected: JSON or ROCKETMQ)", e);
        }
    }
}
