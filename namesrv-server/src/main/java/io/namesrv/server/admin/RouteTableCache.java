package io.namesrv.server.admin;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Caches copies of the route tables. Each copy is used for 250 ms, so that frequent requests do not compete with
 * brokers for the lock of the tables. Topics and clusters are only copied again if the tables have changed.
 * Thread-safe.
 */
public final class RouteTableCache {
    private static final Duration MAX_AGE = Duration.ofMillis(250);

    private static final Comparator<BrokerLiveInfo> BY_NAME = Comparator.comparing(BrokerLiveInfo::clusterName)
            .thenComparing(BrokerLiveInfo::brokerName)
            .thenComparing(BrokerLiveInfo::brokerId);

    /**
     * A copy of data from the route tables.
     *
     * @param version the version of the tables immediately before the value was copied
     */
    record VersionedCopy<T>(T value, long version) {}

    /** A cached copy that is refreshed when it is older than {@link #MAX_AGE}. */
    private final class CachedCopy<T> {
        private final Function<RouteInfoManager, T> copier;
        private final boolean byVersion;
        private @Nullable VersionedCopy<T> latest;
        private long copiedAt;

        CachedCopy(Function<RouteInfoManager, T> copier, boolean byVersion) {
            this.copier = copier;
            this.byVersion = byVersion;
        }

        synchronized VersionedCopy<T> get() {
            long now = nanoTime.getAsLong();
            VersionedCopy<T> current = latest;
            if (current != null && now - copiedAt < MAX_AGE.toNanos()) {
                return current;
            }
            long version = routes.publishedVersion();
            if (current == null || !byVersion || current.version() != version) {
                current = new VersionedCopy<>(copier.apply(routes), version);
                latest = current;
            }
            copiedAt = now;
            return current;
        }
    }

    private final RouteInfoManager routes;
    private final LongSupplier nanoTime;
    private final CachedCopy<List<BrokerLiveInfo>> brokers =
            new CachedCopy<>(tables -> tables.brokers().stream().sorted(BY_NAME).toList(), false);
    private final CachedCopy<Map<Long, List<String>>> brokersByConnection =
            new CachedCopy<>(tables -> byConnection(brokers()), false);
    private final CachedCopy<ClusterInfo> clusters = new CachedCopy<>(RouteInfoManager::clusterInfo, true);
    private final SortedTopicList sorter = new SortedTopicList();
    private final CachedCopy<List<TopicListItem>> topics = new CachedCopy<>(sorter::sorted, true);

    /** A random text that is part of each ETag, so that ETags change after a restart even if version numbers repeat. */
    private final String epoch = Long.toHexString(ThreadLocalRandom.current().nextLong());

    private final CachedCopy<Set<String>> withheldBrokers;
    private @Nullable TopicCounts counts;

    public RouteTableCache(RouteInfoManager routes, KVConfigManager kvConfig) {
        this(
                routes,
                () -> kvConfig.getKVListByNamespace(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED)
                        .orElse(Map.of())
                        .keySet(),
                System::nanoTime);
    }

    /**
     * Creates a cache.
     *
     * @param withheld returns the names of the broker groups whose write permission was removed
     * @param nanoTime returns the current time in nanoseconds, like {@link System#nanoTime}
     */
    RouteTableCache(RouteInfoManager routes, Supplier<Set<String>> withheld, LongSupplier nanoTime) {
        this.routes = routes;
        this.withheldBrokers = new CachedCopy<>(tables -> withheld.get(), false);
        this.nanoTime = nanoTime;
    }

    /** Returns all brokers, ordered by cluster, name and ID. */
    List<BrokerLiveInfo> brokers() {
        return brokers.get().value();
    }

    /**
     * Returns the registered brokers of each connection, by connection number. A broker is written as name and ID, for
     * example {@code broker-a/0}.
     */
    Map<Long, List<String>> brokersByConnection() {
        return brokersByConnection.get().value();
    }

    private static Map<Long, List<String>> byConnection(List<BrokerLiveInfo> brokers) {
        return brokers.stream()
                .filter(row -> !row.isRestored())
                .collect(Collectors.groupingBy(
                        row -> row.connection().value(),
                        Collectors.mapping(row -> row.brokerName() + "/" + row.brokerId(), Collectors.toList())));
    }

    ClusterInfo clusters() {
        return clusters.get().value();
    }

    /** Returns all topics, ordered by name. */
    List<TopicListItem> topics() {
        return topics.get().value();
    }

    /** Returns all topics, ordered by name, with the version of the route tables. */
    VersionedCopy<List<TopicListItem>> versionedTopics() {
        return topics.get();
    }

    /** Returns the ETag of a cached copy of the tables. The ETag changes with the version and after each restart of the server. */
    String etag(VersionedCopy<?> copy) {
        return "\"" + epoch + "-" + copy.version() + "\"";
    }

    /**
     * Returns the topic counts. The counts are cached until the route tables change or the write permission of a broker
     * changes.
     */
    synchronized TopicCounts topicCounts() {
        TopicCounts.Input input = new TopicCounts.Input(
                topics.get(), clusters.get(), withheldBrokers.get().value());
        TopicCounts current = counts;
        if (current == null || !current.input().isSameAs(input)) {
            current = new TopicCounts(input);
            counts = current;
        }
        return current;
    }
}
