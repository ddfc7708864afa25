package io.namesrv.server.request.usage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The topics that the connected clients in zone mode keep querying. Like routes, it ignores the case of zones. */
public final class ZoneQueries {
    /** Clients poll every 30 seconds. */
    private static final int CURRENT_SECONDS = 60;

    private final Map<String, List<ConnectionUsage>> byZone = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final int now;
    private long version;

    ZoneQueries(Collection<ConnectionUsage> connections, int now) {
        this.now = now;
        for (ConnectionUsage usage : connections) {
            String zone = usage.zone();
            if (!zone.isEmpty() && !usage.isClosed() && usage.user() != null) {
                byZone.computeIfAbsent(zone, first -> new ArrayList<>()).add(usage);
                version += (long) (System.identityHashCode(usage) ^ zone.hashCode()) * usage.topicCount();
            }
        }
        version += byZone.isEmpty() ? 0 : now / CURRENT_SECONDS;
    }

    /** Returns a value that changes with the clients and their topics, and once a minute while there are any. */
    public long version() {
        return version;
    }

    /** Returns the zones as the clients have stated them, sorted. */
    public Set<String> zones() {
        return byZone.keySet();
    }

    /** Returns a test for the topics that the clients of a zone query. Reads the records of all these clients. */
    public Predicate<String> topicsOf(String zone) {
        QueryTable queried = new QueryTable();
        byZone.getOrDefault(zone, List.of()).stream()
                .flatMapToLong(ConnectionUsage::countedEntries)
                .filter(entry -> QueryTable.isRegular(entry) && QueryTable.age(entry, now) <= CURRENT_SECONDS)
                .filter(entry -> queried.get(QueryTable.keyOf(entry)) == 0)
                .forEach(queried::put);
        return topic -> queried.get(QueryTable.key(topic)) != 0;
    }
}
