package io.namesrv.server.cluster.compare;

import io.namesrv.remoting.protocol.UntrustedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Compares the key/value settings of a namespace. A missing namespace is treated like an empty namespace. */
final class KVComparator {
    private static final int MAX_VALUE_LENGTH = 120;

    private KVComparator() {}

    /**
     * Returns the differences of a namespace.
     *
     * @param tables the key/value settings of each server, by server address
     */
    static List<Difference> compare(String namespace, Map<String, SortedMap<String, String>> tables) {
        SortedSet<String> keys = new TreeSet<>();
        tables.values().forEach(table -> keys.addAll(table.keySet()));
        if (!keys.isEmpty() && tables.values().stream().anyMatch(Map::isEmpty)) {
            Map<String, String> sizes = new LinkedHashMap<>();
            tables.forEach((server, table) ->
                    sizes.put(server, table.isEmpty() ? Difference.MISSING : table.size() + " keys"));
            return List.of(Difference.of(DifferenceKind.KV, "namespace " + namespace, sizes));
        }
        List<Difference> differences = new ArrayList<>();
        for (String key : keys) {
            if (tables.values().stream().map(table -> table.get(key)).distinct().count() > 1) {
                Map<String, String> values = new LinkedHashMap<>();
                tables.forEach((server, table) -> values.put(server, describeValue(table.get(key))));
                differences.add(Difference.of(DifferenceKind.KV, namespace + "/" + key, values));
            }
        }
        return differences;
    }

    /**
     * Quotes a value. Long values are truncated and followed by a hash, so that different values have different
     * descriptions.
     */
    private static String describeValue(@Nullable String value) {
        if (value == null) {
            return Difference.MISSING;
        }
        return value.length() <= MAX_VALUE_LENGTH
                ? '"' + value + '"'
                : '"' + UntrustedText.sanitize(value, MAX_VALUE_LENGTH) + "\" (" + value.length() + " characters, hash "
                        + Integer.toHexString(value.hashCode()) + ")";
    }
}
