package io.namesrv.core.kv;

import static io.namesrv.core.data.LimitExceeded.check;

import io.namesrv.core.data.LimitExceeded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An immutable version of the key/value configuration. It also contains the sizes that are needed to check {@link
 * KVConfigManager.Limits}.
 *
 * @param values namespace → key → value, sorted and unmodifiable
 * @param keys the number of keys in all namespaces
 * @param bytes the size of all namespaces, keys and values as JSON, in bytes
 * @param namespaceBytes namespace → size of its keys and values as JSON, in bytes
 */
record KVTable(SortedMap<String, Map<String, String>> values, int keys, long bytes, Map<String, Long> namespaceBytes) {
    static KVTable of(Map<String, Map<String, String>> loaded) {
        SortedMap<String, Map<String, String>> values = new TreeMap<>();
        Map<String, Long> namespaceBytes = new HashMap<>();
        int keys = 0;
        long bytes = 0;
        for (Map.Entry<String, Map<String, String>> namespace : loaded.entrySet()) {
            if (isRetained(namespace.getKey(), namespace.getValue())) {
                values.put(namespace.getKey(), immutable(namespace.getValue()));
                keys += namespace.getValue().size();
                long valueBytes = 0;
                for (Map.Entry<String, String> value : namespace.getValue().entrySet()) {
                    valueBytes += bytes(value.getKey()) + bytes(value.getValue());
                }
                namespaceBytes.put(namespace.getKey(), valueBytes);
                bytes += valueBytes + bytes(namespace.getKey());
            }
        }
        return new KVTable(Collections.unmodifiableSortedMap(values), keys, bytes, Map.copyOf(namespaceBytes));
    }

    KVConfigManager.Limits usage() {
        long largestNamespace = namespaceBytes.values().stream().reduce(0L, Math::max);
        return new KVConfigManager.Limits(values.size(), keys, largestNamespace, bytes);
    }

    /** Returns the limits that this table exceeds. */
    List<LimitExceeded> exceeded(KVConfigManager.Limits limits) {
        List<LimitExceeded> exceeded = new ArrayList<>();
        check("kvNamespacesMax", 0, values.size(), limits.namespaces()).ifPresent(exceeded::add);
        check("kvKeysMax", 0, keys, limits.keys()).ifPresent(exceeded::add);
        check("kvNamespaceMax", 0, usage().namespaceBytes(), limits.namespaceBytes())
                .ifPresent(exceeded::add);
        check("kvTotalMax", 0, bytes, limits.bytes()).ifPresent(exceeded::add);
        return exceeded;
    }

    private static boolean isRetained(String namespace, Map<String, String> values) {
        return !values.isEmpty() || namespace.equals(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG);
    }

    private static Map<String, String> immutable(Map<String, String> values) {
        return Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /**
     * Returns the length of a text in UTF-8 encoded JSON. A control character takes six bytes, and each half of a
     * surrogate pair takes two.
     */
    private static long bytes(String text) {
        long bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ') {
                bytes += 6;
            } else if (c < 0x80) {
                bytes += c == '"' || c == '\\' ? 2 : 1;
            } else {
                bytes += c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
            }
        }
        return bytes;
    }

    /** A modifiable copy of a table. It collects several changes, so that they can be persisted together. */
    static final class Draft {
        private final KVTable previous;
        private final KVConfigManager.Limits limits;
        private final Map<String, Map<String, String>> touched = new HashMap<>();
        private final Map<String, Long> namespaceBytes;
        private int namespaces;
        private int keys;
        private long bytes;

        Draft(KVTable previous, KVConfigManager.Limits limits) {
            this.previous = previous;
            this.limits = limits;
            this.namespaces = previous.values().size();
            this.keys = previous.keys();
            this.bytes = previous.bytes();
            this.namespaceBytes = new HashMap<>(previous.namespaceBytes());
        }

        /**
         * Sets or removes a value. If setting the value would exceed a limit, returns that limit and changes nothing.
         */
        KVUpdateResult apply(String namespace, String key, Optional<String> value) {
            Map<String, String> currentValues =
                    touched.getOrDefault(namespace, previous.values().getOrDefault(namespace, Map.of()));
            boolean existed = exists(namespace);
            String before = currentValues.get(key);
            if (value.isEmpty() && before == null) {
                return new KVUpdateResult(Optional.empty(), Optional.empty());
            }
            int moreKeys = (value.isPresent() ? 1 : 0) - (before == null ? 0 : 1);
            long moreBytes =
                    value.map(KVTable::bytes).orElse(0L) - (before == null ? 0 : bytes(before)) + moreKeys * bytes(key);
            long nameBytes = existed ? 0 : bytes(namespace);
            Optional<LimitExceeded> exceeded = check(
                            "kvNamespacesMax", namespaces, existed ? 0 : 1, limits.namespaces())
                    .or(() -> check("kvKeysMax", keys, moreKeys, limits.keys()))
                    .or(() -> check("kvTotalMax", bytes, moreBytes + nameBytes, limits.bytes()))
                    .or(() -> check("kvNamespaceMax", bytesOf(namespace), moreBytes, limits.namespaceBytes()));
            if (exceeded.isPresent()) {
                return new KVUpdateResult(Optional.ofNullable(before), exceeded);
            }
            Map<String, String> copy = touched.computeIfAbsent(namespace, name -> new TreeMap<>(currentValues));
            value.ifPresentOrElse(text -> copy.put(key, text), () -> copy.remove(key));
            int moreNamespaces = (exists(namespace) ? 1 : 0) - (existed ? 1 : 0);
            namespaces += moreNamespaces;
            keys += moreKeys;
            bytes += moreBytes + moreNamespaces * bytes(namespace);
            namespaceBytes.put(namespace, bytesOf(namespace) + moreBytes);
            return new KVUpdateResult(Optional.ofNullable(before), Optional.empty());
        }

        private long bytesOf(String namespace) {
            return namespaceBytes.getOrDefault(namespace, 0L);
        }

        private boolean exists(String namespace) {
            Map<String, String> values = touched.get(namespace);
            return values == null ? previous.values().containsKey(namespace) : isRetained(namespace, values);
        }

        KVTable build() {
            SortedMap<String, Map<String, String>> newValues = new TreeMap<>(previous.values());
            touched.forEach((namespace, values) -> {
                if (isRetained(namespace, values)) {
                    newValues.put(namespace, Collections.unmodifiableMap(values));
                } else {
                    newValues.remove(namespace);
                    namespaceBytes.remove(namespace);
                }
            });
            return new KVTable(Collections.unmodifiableSortedMap(newValues), keys, bytes, Map.copyOf(namespaceBytes));
        }
    }
}
