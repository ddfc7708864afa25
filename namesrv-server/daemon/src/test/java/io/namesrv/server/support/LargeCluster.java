package io.namesrv.server.support;

import io.namesrv.server.support.TestBroker.Topic;
import java.util.List;
import java.util.stream.IntStream;

/** The brokers of a cluster with four zones and five brokers per machine. Each group has 50 topics of its own. */
public final class LargeCluster {
    private static final List<String> ZONES = List.of("east-a", "east-b", "east-c", "east-d");
    private static final int BROKERS_PER_MACHINE = 5;
    private static final int TOPICS_PER_GROUP = 50;

    private LargeCluster() {}

    /** Returns masters and their slaves. The members of a group run in one zone, on different machines. */
    public static List<TestBroker> brokers(int count) {
        return IntStream.range(0, count).mapToObj(i -> broker(i / 2, i % 2)).toList();
    }

    private static TestBroker broker(int group, int id) {
        int zone = group % ZONES.size();
        int position = group / ZONES.size();
        int machine = 1 + 2 * (position / BROKERS_PER_MACHINE) + id;
        int port = 10_911 + 10 * (position % BROKERS_PER_MACHINE);
        Topic[] topics = IntStream.range(0, TOPICS_PER_GROUP)
                .mapToObj(i -> new Topic("topic-" + group + "-" + i))
                .toArray(Topic[]::new);
        return TestBroker.master()
                .name("broker-" + group)
                .id(id)
                .addr("10.8." + zone + "." + machine + ":" + port)
                .with("__ZONE_NAME", ZONES.get(zone))
                .topics(topics);
    }
}
