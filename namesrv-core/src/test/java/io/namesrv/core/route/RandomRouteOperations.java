package io.namesrv.core.route;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Generates random operations. They use few different names and addresses, so that conflicts are frequent. */
final class RandomRouteOperations {
    static final List<String> CLUSTERS = List.of("c1", "c2");
    static final List<String> NAMES = List.of("b1", "b2", "b3");
    static final List<String> ADDRS = List.of("a1", "a2", "a3", "a4", "a5");
    static final List<String> TOPICS = List.of("t1", "t2", "t3", "TBW102", "rmq_sys_SYNC_BROKER_MEMBER_b1");
    private static final List<Long> TIMEOUTS = List.of(5_000L, 20_000L, 120_000L);
    private static final List<DataVersion> VERSIONS =
            List.of(DataVersion.NONE, new DataVersion(0, 7, 1), new DataVersion(1, 7, 1), new DataVersion(1, 7, 2));

    /** An operation on the route tables. */
    sealed interface Operation {}

    record Register(Registration registration, ConnectionId connection, boolean deleteMissing) implements Operation {
        String host() {
            return hostOf(connection);
        }
    }

    record Unregister(String cluster, String name, String addr) implements Operation {}

    record Close(ConnectionId connection) implements Operation {}

    record Scan(long millisLater, int evictionMisses) implements Operation {}

    record Pause(long millis) implements Operation {}

    record Restart() implements Operation {}

    record Heartbeat(String cluster, String name, String addr) implements Operation {}

    record Query(String cluster, String name, String addr) implements Operation {}

    record Wipe(String name) implements Operation {}

    record Add(String name) implements Operation {}

    record Withhold(Set<String> names) implements Operation {}

    record DeleteTopic(String topic) implements Operation {}

    record DeleteTopicInCluster(String topic, String cluster) implements Operation {}

    record RegisterTopic(String topic, List<QueueData> queues) implements Operation {}

    record OrderConfig(String topic) implements Operation {}

    private final Random random;
    private final List<Register> sentRegistrations = new ArrayList<>();

    RandomRouteOperations(long seed) {
        this.random = new Random(seed);
    }

    /** Returns the host of a connection. Most connections come from the same host. */
    static String hostOf(ConnectionId connection) {
        return connection.value() == 1 ? "host-1" : "host-2";
    }

    Operation next() {
        int dice = random.nextInt(100);
        if (dice < 42) {
            return register();
        }
        if (dice < 52) {
            return sentRegistrations.isEmpty()
                    ? register()
                    : sentRegistrations.get(
                            sentRegistrations.size() - 1 - random.nextInt(Math.min(4, sentRegistrations.size())));
        }
        if (dice < 58) {
            return new Unregister(pick(CLUSTERS), pick(NAMES), pick(ADDRS));
        }
        if (dice < 63) {
            return new Close(connection());
        }
        if (dice < 71) {
            return new Scan(random.nextInt(15_000), 1 + random.nextInt(3));
        }
        if (dice < 73) {
            return random.nextInt(3) == 0 ? new Restart() : new Pause(5_001 + random.nextInt(200_000));
        }
        if (dice < 77) {
            return new Heartbeat(pick(CLUSTERS), pick(NAMES), pick(ADDRS));
        }
        if (dice < 81) {
            return new Query(pick(CLUSTERS), pick(NAMES), pick(ADDRS));
        }
        if (dice < 84) {
            return new Wipe(pick(NAMES));
        }
        if (dice < 87) {
            return new Add(pick(NAMES));
        }
        if (dice < 89) {
            return withhold();
        }
        if (dice < 92) {
            return new DeleteTopic(pick(TOPICS));
        }
        if (dice < 95) {
            return new DeleteTopicInCluster(pick(TOPICS), pick(CLUSTERS));
        }
        return dice < 98 ? new RegisterTopic(pick(TOPICS), queues()) : new OrderConfig(pick(TOPICS));
    }

    private Withhold withhold() {
        Set<String> names = new HashSet<>(NAMES);
        names.removeIf(name -> random.nextInt(2) == 0);
        return new Withhold(names);
    }

    private Register register() {
        String name = pick(NAMES);
        List<TopicConfig> topics = new ArrayList<>();
        Set<String> skipped = new HashSet<>();
        for (int count = random.nextInt(4); count > 0; count--) {
            topics.add(new TopicConfig(pick(TOPICS), 4, 1 + random.nextInt(2), random.nextInt(16), random.nextInt(4)));
        }
        if (random.nextInt(8) == 0) {
            skipped.add(pick(TOPICS));
        }
        List<TopicQueueMappingInfo> mappings = new ArrayList<>();
        while (random.nextInt(4) == 0) {
            mappings.add(new TopicQueueMappingInfo(
                    pick(TOPICS),
                    "__global__",
                    2,
                    random.nextInt(4) == 0 ? pick(NAMES) : name,
                    random.nextInt(3),
                    false,
                    new TreeMap<>(Map.of(0, random.nextInt(2)))));
        }
        TopicTable table = new TopicTable(pick(VERSIONS), topics.size() + skipped.size(), topics, skipped, mappings);
        Registration registration = new Registration(
                new Registration.Broker(
                        pick(CLUSTERS),
                        name,
                        random.nextInt(10) == 0 ? -1 : random.nextInt(3),
                        pick(ADDRS),
                        pick(List.of("", "ha1", "ha2")),
                        pick(List.of(ActingMasterSupport.values())),
                        pick(List.of("", "z1")),
                        pick(TIMEOUTS)),
                table,
                pick(List.of(
                        FilterServers.NONE,
                        FilterServers.UNSPECIFIED,
                        new FilterServers(true, List.of("f1")),
                        new FilterServers(true, List.of("f1", "f2")))));
        Register operation = new Register(registration, connection(), random.nextInt(4) == 0);
        sentRegistrations.add(operation);
        return operation;
    }

    private List<QueueData> queues() {
        List<QueueData> queues = new ArrayList<>();
        for (int count = random.nextInt(3); count > 0; count--) {
            queues.add(new QueueData(pick(NAMES), 2, 2, random.nextInt(16), random.nextInt(4)));
        }
        return queues;
    }

    private ConnectionId connection() {
        return new ConnectionId(1 + random.nextInt(5));
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
