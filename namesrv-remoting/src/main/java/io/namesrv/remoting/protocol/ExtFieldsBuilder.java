package io.namesrv.remoting.protocol;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the ext fields of a header while it is decoded, and remembers the first limit that they exceed. */
final class ExtFieldsBuilder {
    private static final String KV_VALUE = "value";

    private final HeaderLimits limits;
    private Map<String, String> fields = Map.of();
    private int fieldCount;
    private boolean largeKvValue;
    private @Nullable String defect;

    ExtFieldsBuilder(HeaderLimits limits) {
        this.limits = limits;
    }

    /**
     * Discards the collected fields. Called when the header contains {@code extFields} again, because only the last
     * occurrence counts.
     */
    void reset() {
        fields = Map.of();
        largeKvValue = false;
    }

    /** Returns whether a limit was exceeded. If so, all further fields are ignored. */
    boolean isDefective() {
        return defect != null;
    }

    /** Adds a field. The field replaces an earlier field of the same name; a null value removes the earlier field. */
    void put(String name, @Nullable String value) {
        if (isDefective()) {
            return;
        }
        if (++fieldCount > limits.fieldsMax()) {
            setDefect("more than " + limits.fieldsMax() + " header fields (extFieldsMax)");
        } else if (Utf8.isLonger(name, limits.fieldNameMax())) {
            setDefect(
                    "the name of a header field is longer than " + limits.fieldNameMax() + " bytes (extFieldNameMax)");
        } else if (value == null) {
            remove(name);
        } else if (Utf8.isLonger(value, limits.fieldValueMax()) && !isAllowedKvValue(name, value)) {
            setDefect(tooLong(UntrustedText.sanitize(name, 64)));
        } else {
            add(name, value);
        }
    }

    /**
     * Returns a command with the fields in their order in the header. If a limit was exceeded, the command has no
     * fields, and carries the reason to reject it.
     */
    RemotingCommand toCommand(
            SerializeType type,
            int code,
            LanguageCode language,
            int version,
            int opaque,
            int flag,
            @Nullable String remark,
            byte[] body) {
        if (largeKvValue && code != RequestCode.PUT_KV_CONFIG) {
            setDefect(tooLong(KV_VALUE));
        }
        RemotingCommandException rejection =
                defect == null ? null : new RemotingCommandException(ResponseCode.SYSTEM_ERROR, defect);
        Map<String, String> result = Collections.unmodifiableMap(fields);
        return new RemotingCommand(type, code, language, version, opaque, flag, remark, result, body, null, rejection);
    }

    private void add(String name, String value) {
        if (fields.isEmpty()) {
            fields = new LinkedHashMap<>();
        }
        fields.put(name, value);
    }

    private void remove(String name) {
        if (!fields.isEmpty()) {
            fields.remove(name);
        }
    }

    /**
     * Returns whether this field would be valid in a PUT_KV_CONFIG request, which has a separate limit for the field
     * {@code value}. The request code may still be unknown, because it can follow the ext fields in the header.
     * {@link #toCommand} checks it later.
     */
    private boolean isAllowedKvValue(String name, String value) {
        boolean allowed = name.equals(KV_VALUE) && !Utf8.isLonger(value, limits.kvValueMax());
        largeKvValue |= allowed;
        return allowed;
    }

    private String tooLong(String field) {
        return "the custom field <" + field + "> is longer than " + limits.fieldValueMax()
                + " bytes (extFieldValueMax)";
    }

    private void setDefect(String remark) {
        defect = remark;
        fields = Map.of();
    }
}
