package io.namesrv.server.peer.compare;

import static io.namesrv.core.kv.KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG;
import static io.namesrv.core.kv.KVConfigManager.NAMESPACE_WRITE_PERM_WIPED;

import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.ValueExcerpt;
import io.namesrv.server.protocol.KnownNamespaces;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Compares key/value settings. A missing namespace is treated like an empty namespace. */
final class KVComparator {
    private static final int MAX_VALUE_LENGTH = 120;

    private KVComparator() {}

    /**
     * Queries and compares all known namespaces. Handles one at a time to save memory, because a namespace can be
     * megabytes in size.
     */
    static void compareAll(ServerInventories inventories, Set<String> named, Consumer<Difference> differences) {
        SortedSet<String> namespaces = new TreeSet<>(named);
        namespaces.add(NAMESPACE_ORDER_TOPIC_CONFIG);
        Set<String> unlisted = new LinkedHashSet<>();
        inventories
                .descriptions()
                .forEach((server, description) -> description.ifPresentOrElse(
                        present -> namespaces.addAll(present.namespaces()), () -> unlisted.add(server)));
        if (!unlisted.isEmpty()) {
            namespaces.addAll(KnownNamespaces.OF_APACHE);
            Phrase note = Phrase.of(
                    "{} cannot list key/value namespaces; name any others with --namespace. Compared: {}",
                    String.join(", ", unlisted),
                    String.join(", ", namespaces));
            differences.accept(Difference.of(DifferenceKind.NAMESPACES_UNKNOWN, note, Map.of()));
        }
        List<ServerProbe> servers = new ArrayList<>(inventories.responding());
        servers.removeIf(server -> !inventories.orderConfs().containsKey(server.address()));
        for (String namespace : namespaces) {
            Map<String, SortedMap<String, String>> tables = namespace.equals(NAMESPACE_ORDER_TOPIC_CONFIG)
                    ? inventories.orderConfs()
                    : ServerInventories.queryNamespace(servers, namespace, differences);
            // Skip a failed server for the remaining namespaces, so that it causes only one report and one timeout.
            servers.removeIf(server -> !tables.containsKey(server.address()));
            if (named.contains(namespace)
                    && inventories.unreachable().isEmpty()
                    && tables.size() == inventories.responding().size()
                    && tables.values().stream().allMatch(Map::isEmpty)) {
                differences.accept(
                        Difference.of(DifferenceKind.NOT_FOUND, Phrase.of("the namespace {}", namespace), Map.of()));
            }
            compare(namespace, namespace.equals(NAMESPACE_WRITE_PERM_WIPED) ? drains(tables, unlisted) : tables)
                    .forEach(differences);
        }
    }

    /**
     * Prepares the sticky drains for a comparison. Drops their author and time, which differ at each server. Skips
     * Apache's servers, which have no sticky drains.
     */
    private static Map<String, SortedMap<String, String>> drains(
            Map<String, SortedMap<String, String>> tables, Set<String> unlisted) {
        Map<String, SortedMap<String, String>> drains = new LinkedHashMap<>();
        tables.forEach((server, table) -> {
            if (!unlisted.contains(server) || !table.isEmpty()) {
                SortedMap<String, String> brokers = new TreeMap<>(table);
                brokers.replaceAll((broker, mark) -> "drained");
                drains.put(server, brokers);
            }
        });
        return drains;
    }

    /**
     * Returns the differences of a namespace.
     *
     * @param tables the key/value settings of each server, by server address
     */
    static List<Difference> compare(String namespace, Map<String, SortedMap<String, String>> tables) {
        SortedSet<String> keys = new TreeSet<>();
        tables.values().forEach(table -> keys.addAll(table.keySet()));
        List<SortedMap<String, String>> present =
                tables.values().stream().filter(table -> !table.isEmpty()).toList();
        List<Difference> differences = new ArrayList<>();
        if (!present.isEmpty() && present.size() < tables.size()) {
            Map<String, Phrase> sizes = new LinkedHashMap<>();
            tables.forEach((server, table) -> sizes.put(server, describeSize(table.size())));
            differences.add(Difference.of(DifferenceKind.KV, Phrase.of("namespace {}", namespace), sizes));
        }
        for (String key : keys) {
            if (present.stream().map(table -> table.get(key)).distinct().count() > 1) {
                List<String> all = tables.values().stream()
                        .map(table -> table.getOrDefault(key, ""))
                        .toList();
                Map<String, Phrase> values = new LinkedHashMap<>();
                tables.forEach((server, table) -> values.put(server, describeValue(table.get(key), all)));
                differences.add(Difference.of(DifferenceKind.KV, namespace + "/" + key, values));
            }
        }
        return List.copyOf(differences);
    }

    private static Phrase describeSize(int keys) {
        return switch (keys) {
            case 0 -> Difference.MISSING;
            case 1 -> Phrase.of("1 key");
            default -> Phrase.of("{} keys", keys);
        };
    }

    /**
     * Quotes a value. Long values are truncated and followed by a hash, so that different values have different
     * descriptions.
     */
    private static Phrase describeValue(@Nullable String value, List<String> all) {
        if (value == null) {
            return Difference.MISSING;
        }
        return value.length() <= MAX_VALUE_LENGTH
                ? Phrase.literal('"' + value + '"')
                : Phrase.of(
                        "{} ({} characters, hash {})",
                        '"' + ValueExcerpt.of(value, all, MAX_VALUE_LENGTH) + '"',
                        value.length(),
                        Integer.toHexString(value.hashCode()));
    }
}
