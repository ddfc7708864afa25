package io.namesrv.core.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The topic names of a simulated 5.5.1 broker. Like the real one, it keeps them in a {@link ConcurrentHashMap}. */
public final class BrokerTable {
    /** A size of parts with which a broker does not split its table. */
    public static final int UNSPLIT = Integer.MAX_VALUE;

    private final Set<String> topics = ConcurrentHashMap.newKeySet();

    /** Creates the table of a new store, without the template for automatic creation. */
    public BrokerTable(String cluster, String broker) {
        topics.addAll(List.of(
                "SELF_TEST_TOPIC",
                "BenchmarkTest",
                "OFFSET_MOVED_EVENT",
                "SCHEDULE_TOPIC_XXXX",
                "RMQ_SYS_TRANS_HALF_TOPIC",
                "RMQ_SYS_TRANS_OP_HALF_TOPIC",
                "RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC",
                "RMQ_SYS_ROCKSDB_TRANS_OP_HALF_TOPIC",
                "rmq_sys_wheel_timer",
                "rmq_sys_REVIVE_LOG_" + cluster,
                "rmq_sys_SYNC_BROKER_MEMBER_" + broker,
                cluster + "_REPLY_TOPIC",
                cluster,
                broker));
    }

    /** Returns the names, which the caller can change. */
    public Set<String> topics() {
        return topics;
    }

    /** Returns the registrations of one period: the full parts and then the rest, which can be empty. */
    public List<List<String>> parts(int size) {
        List<String> all = List.copyOf(topics);
        List<List<String>> parts = new ArrayList<>();
        for (long start = 0; start <= all.size(); start += size) {
            parts.add(all.subList((int) start, (int) Math.min(all.size(), start + size)));
        }
        return parts;
    }
}
