package io.namesrv.server.request.query;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.VersionedRoute;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.protocol.RouteFragment;
import io.namesrv.server.route.view.AddressView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Assembles route responses from one cached fragment per broker group. Thread-safe; never waits for the route lock. */
final class RouteAssembler {
    // Larger routes would occupy the I/O thread for too long.
    private static final int GROUPS_MAX = 512;
    private static final int BYTES_MAX = 64 << 10;

    private static final int ALL_PERM_BITS = -1;

    /**
     * Identifies a fragment. Comparable, so that lookups stay fast if broker names have equal hash codes.
     *
     * @param variant the view, the dialect, and whether the route is for replication
     */
    private record Key(String brokerName, int variant) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int order = brokerName.compareTo(other.brokerName);
            return order == 0 ? Integer.compare(variant, other.variant) : order;
        }

        // The generated equals and hashCode would be linked during the first query, on the I/O thread.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && variant == key.variant && brokerName.equals(key.brokerName);
        }

        @Override
        public int hashCode() {
            return 31 * brokerName.hashCode() + variant;
        }
    }

    private final RouteQueryService queryService;
    private final VersionedCache<Key, RouteFragment> fragments;

    RouteAssembler(RouteQueryService queryService, long cacheBytesMax) {
        this.queryService = queryService;
        this.fragments = new VersionedCache<>(cacheBytesMax);
    }

    /**
     * Returns the body of a route without order configuration. Returns null if the route is large, has mappings or
     * filter servers, or shows no broker, or if a missing fragment cannot be read from the tables now.
     */
    byte @Nullable [] assemble(RouteLayout layout, AddressView view, Dialect dialect, String epoch) {
        if (layout.queues().size() > GROUPS_MAX || !layout.mappings().isEmpty()) {
            return null;
        }
        List<TopicQueueEntry> queues = new ArrayList<>(layout.queues());
        Comparator<String> order = queryService.order().inRoute(queues.size());
        queues.sort((first, second) -> order.compare(first.brokerName(), second.brokerName()));
        int variant = 4 * view.id() + (dialect == Dialect.STANDARD ? 2 : 0) + (layout.forReplication() ? 1 : 0);
        RouteFragment[] parts = new RouteFragment[queues.size()];
        int length = 0;
        for (int i = 0; i < parts.length; i++) {
            Key key = new Key(queues.get(i).brokerName(), variant);
            RouteFragment part = fragments.get(key, epoch, layout.groupsVersion());
            if (part == null) {
                part = encode(key.brokerName, layout, view, dialect);
                if (part == null) {
                    return null;
                }
                fragments.put(key, epoch, layout.groupsVersion(), part, part.length() + (long) key.brokerName.length());
            }
            parts[i] = part;
            length += part.length();
            if (length > BYTES_MAX) {
                return null;
            }
        }
        return length == 0 ? null : RouteFragment.join(parts, queues);
    }

    /**
     * Derives a fragment from the route of a sample topic that exists only on this group and has all permission bits.
     * Fragments therefore follow the same rules as all other routes.
     */
    private @Nullable RouteFragment encode(String brokerName, RouteLayout layout, AddressView view, Dialect dialect) {
        TopicQueueEntry queue =
                new TopicQueueEntry(new QueueData(brokerName, 0, 0, ALL_PERM_BITS, 0), PermOverride.NONE);
        RouteLayout sample =
                new RouteLayout(List.of(queue), layout.mappings(), layout.forReplication(), layout.groupsVersion());
        VersionedRoute stored = queryService.tryRoute(sample).orElse(null);
        if (stored == null) {
            return null;
        }
        TopicRouteData registered = stored.route().orElse(null);
        if (registered == null || !view.showsAnyBroker(registered, stored.actingMasterIds())) {
            return RouteFragment.HIDDEN;
        }
        TopicRouteData route = view.apply(registered, stored.actingMasterIds());
        if (!route.filterServerTable().isEmpty()) {
            return null;
        }
        return RouteFragment.of(
                route.brokerDatas().get(0), route.queueDatas().get(0).perm(), dialect);
    }

    /** Returns the size of the cached fragments in bytes. */
    long bytes() {
        return fragments.bytes();
    }
}
