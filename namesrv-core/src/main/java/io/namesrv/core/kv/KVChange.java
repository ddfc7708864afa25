package io.namesrv.core.kv;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A put or a deletion of one key/value setting.
 *
 * @param value the new value; null for a deletion
 * @param appliesIfUnsaved whether the change takes effect even if it cannot be saved. The next successful write then
 *     saves it.
 * @param condition checked immediately before the write; null if there is none. The change is cancelled if the
 *     condition is false, or if the same write contains an unconditional change of the key.
 */
public record KVChange(
        String namespace,
        String key,
        @Nullable String value,
        boolean appliesIfUnsaved,
        @Nullable BooleanSupplier condition) {

    public static KVChange of(String namespace, String key, @Nullable String value) {
        return new KVChange(namespace, key, value, false, null);
    }

    public KVChange evenIfUnsaved() {
        return new KVChange(namespace, key, value, true, condition);
    }

    public KVChange onlyIf(BooleanSupplier newCondition) {
        return new KVChange(namespace, key, value, appliesIfUnsaved, newCondition);
    }
}
