package io.namesrv.server.cluster.compare;

import io.namesrv.remoting.protocol.UntrustedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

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
        Set<String> emptyServers = new LinkedHashSet<>();
        SortedSet<String> keys = new TreeSet<>();
        tables.forEach((server, table) -> {
            keys.addAll(table.keySet());
            if (table.isEmpty()) {
                emptyServers.add(server);
            }
        });
        if (!emptyServers.isEmpty() && !keys.isEmpty()) {
            return List.of(namespaceMissing(namespace, tables, emptyServers));
        }
        List<Difference> differences = new ArrayList<>();
        for (String key : keys) {
            Map<String, Optional<String>> values = new LinkedHashMap<>();
            tables.forEach((server, table) -> values.put(server, Optional.ofNullable(table.get(key))));
            if (new LinkedHashSet<>(values.values()).size() > 1) {
                Map<String, String> descriptions = new LinkedHashMap<>();
                values.forEach((server, value) -> descriptions.put(
                        server, value.map(KVComparator::describeValue).orElse(Difference.MISSING)));
                differences.add(Difference.of(DifferenceKind.KV, namespace + "/" + key, descriptions));
            }
        }
        return differences;
    }

    private static Difference namespaceMissing(
            String namespace, Map<String, SortedMap<String, String>> tables, Set<String> emptyServers) {
        Map<String, String> descriptions = new LinkedHashMap<>();
        tables.forEach((server, table) ->
                descriptions.put(server, emptyServers.contains(server) ? Difference.MISSING : table.size() + " keys"));
        return Difference.of(DifferenceKind.KV, "namespace " + namespace, descriptions);
    }

    /**
     * Quotes a value. Long values are truncated and followed by a hash, so that different values have different
     * descriptions.
     */
    private static String describeValue(String value) {
        return value.length() <= MAX_VALUE_LENGTH
                ? '"' + value + '"'
                : '"' + UntrustedText.sanitize(value, MAX_VALUE_LENGTH) + "\" (" + value.length() + " characters, hash "
                        + Integer.toHexString(value.hashCode()) + ")";
    }
}
