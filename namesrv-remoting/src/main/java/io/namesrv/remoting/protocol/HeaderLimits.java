package io.namesrv.remoting.protocol;

/**
 * Limits for the headers that peers send. For every limit, 0 means no limit.
 *
 * <p>If a header exceeds {@code headerMax} or a JSON limit, the connection is closed. A request with too many or too
 * long header fields is read completely and gets a response with code 1.
 *
 * @param headerMax maximum size of the header in bytes
 * @param fieldsMax maximum number of ext fields, counting duplicates
 * @param fieldNameMax maximum length of a field name in UTF-8 bytes
 * @param fieldValueMax maximum length of a field value in UTF-8 bytes
 * @param kvValueMax maximum length of the field {@code value} of PUT_KV_CONFIG (100) in UTF-8 bytes; applies to this
 *     field instead of {@code fieldValueMax}
 * @param jsonMaxDepth maximum nesting depth of objects and arrays
 * @param jsonMaxNumberLength maximum number of digits of a number, because a number with a million digits could occupy
 *     a thread for seconds
 */
public record HeaderLimits(
        int headerMax,
        int fieldsMax,
        int fieldNameMax,
        int fieldValueMax,
        int kvValueMax,
        int jsonMaxDepth,
        int jsonMaxNumberLength) {
    /**
     * The default limits: 1 MiB per header, 256 fields, 256 bytes per field name, 64 KiB per field value, and 1 MiB per
     * value of the key/value configuration.
     */
    public static final HeaderLimits DEFAULT = new HeaderLimits(1 << 20, 256, 256, 64 << 10, 1 << 20, 32, 64);

    public HeaderLimits {
        headerMax = zeroToUnlimited(headerMax);
        fieldsMax = zeroToUnlimited(fieldsMax);
        fieldNameMax = zeroToUnlimited(fieldNameMax);
        fieldValueMax = zeroToUnlimited(fieldValueMax);
        kvValueMax = zeroToUnlimited(kvValueMax);
        jsonMaxDepth = zeroToUnlimited(jsonMaxDepth);
        jsonMaxNumberLength = zeroToUnlimited(jsonMaxNumberLength);
    }

    private static int zeroToUnlimited(int limit) {
        if (limit < 0) {
            throw new IllegalArgumentException("limit: " + limit + " (expected: 0 or more)");
        }
        return limit == 0 ? Integer.MAX_VALUE : limit;
    }
}
