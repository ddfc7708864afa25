package io.namesrv.core.data;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The order of the broker groups in responses. Some clients select the queue of an ordered message by its position in
 * the route, so all name servers of a cluster must use the same order.
 */
public enum RouteOrder {
    /**
     * The order of Apache's NameServer, which lists the buckets of a {@link java.util.HashMap}. Within a bucket,
     * Apache's order depends on the time of registration. Here the shorter name comes first, and then the
     * alphabetically first name, so that all servers agree.
     */
    APACHE,
    /** The alphabetical order. */
    NAME;

    private static final int ROUTE_BUCKETS_MIN = 16;
    private static final int GROUP_TABLE_BUCKETS_MIN = 256;

    /**
     * Returns the order of the broker names in the route of a topic.
     *
     * @param groups the number of groups that have the topic, including groups that the response omits
     */
    public Comparator<String> inRoute(int groups) {
        return comparator(bucketCount(ROUTE_BUCKETS_MIN, groups));
    }

    /** Returns the order of the broker names in the table of all groups, whose first group provides system topics. */
    public Comparator<String> inGroupTable(int groups) {
        // This table is a ConcurrentHashMap, which grows one entry earlier than a HashMap.
        return comparator(bucketCount(GROUP_TABLE_BUCKETS_MIN, groups + 1));
    }

    /**
     * Returns a route with its queues and groups in this order.
     *
     * @param groups as in {@link #inRoute}
     */
    public TopicRouteData apply(TopicRouteData route, int groups) {
        return new TopicRouteData(
                sorted(route.queueDatas(), QueueData::brokerName, groups),
                sorted(route.brokerDatas(), BrokerData::brokerName, groups),
                route.filterServerTable(),
                route.topicQueueMappingByBroker());
    }

    private <T> List<T> sorted(List<T> entries, Function<T, String> brokerName, int groups) {
        List<T> sorted = new ArrayList<>(entries);
        sorted.sort(Comparator.comparing(brokerName, inRoute(groups)));
        return List.copyOf(sorted);
    }

    /** Returns whether Apache's NameServer can list names in this order, from a table that grew to so many groups. */
    public static boolean isPossibleAtApache(List<String> brokerNames, int groups) {
        int buckets = bucketCount(ROUTE_BUCKETS_MIN, groups);
        for (int i = 1; i < brokerNames.size(); i++) {
            if (bucket(brokerNames.get(i - 1), buckets) > bucket(brokerNames.get(i), buckets)) {
                return false;
            }
        }
        return true;
    }

    private Comparator<String> comparator(int buckets) {
        if (this == NAME) {
            return Comparator.naturalOrder();
        }
        return (first, second) -> {
            int order = Integer.compare(bucket(first, buckets), bucket(second, buckets));
            if (order == 0) {
                order = Integer.compare(first.length(), second.length());
            }
            return order == 0 ? first.compareTo(second) : order;
        };
    }

    /** Returns the size of a hash table that doubles when it is more than three quarters full. */
    private static int bucketCount(int initial, int entries) {
        int buckets = initial;
        while (entries > buckets / 4 * 3) {
            buckets *= 2;
        }
        return buckets;
    }

    private static int bucket(String name, int buckets) {
        int hash = name.hashCode();
        return (hash ^ (hash >>> 16)) & (buckets - 1);
    }
}
