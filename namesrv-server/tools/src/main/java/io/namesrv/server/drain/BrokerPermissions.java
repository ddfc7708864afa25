package io.namesrv.server.drain;

import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The topics of one broker group in the routes of one server, by write permission. Stores one bit per topic, because a
 * zone can have hundreds of groups. Thread-safe until all routes are added; read it only afterwards.
 */
final class BrokerPermissions {
    /** A topic that every broker creates with write permission. */
    static final String SELF_TEST_TOPIC = "SELF_TEST_TOPIC";

    private final List<String> topics;
    private final BitSet writable = new BitSet();
    private final BitSet readOnly = new BitSet();

    /** @param topics all queried topics, sorted. Only instances with the same list can be compared. */
    BrokerPermissions(List<String> topics) {
        this.topics = topics;
    }

    synchronized void add(String topic, QueueData queues) {
        ((queues.perm() & PermName.WRITE) == 0 ? readOnly : writable).set(Collections.binarySearch(topics, topic));
    }

    Stream<String> writable() {
        return writable.stream().mapToObj(topics::get);
    }

    boolean isReadOnly(String topic) {
        int index = Collections.binarySearch(topics, topic);
        return index >= 0 && readOnly.get(index);
    }

    /** Returns whether a topic is read-only although the broker declares it writable. */
    boolean isDrained(BrokerPermissions declared) {
        return readOnly.intersects(declared.writable);
    }

    /**
     * Returns whether the routes show a drain, if the declared permissions are unknown. A single writable topic does
     * not exclude a drain, because a topic that is created or changed during a drain becomes writable.
     */
    boolean looksDrained() {
        return writable.isEmpty() || isReadOnly(SELF_TEST_TOPIC);
    }
}
