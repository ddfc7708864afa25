package io.namesrv.server.route.kv;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.protocol.RemotingCommand;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * When the key/value settings of a server were last put or deleted, in milliseconds since 1970.
 *
 * @param unknownUntil the start of the records. A key without a record may have changed at any time up to this one.
 * @param recorded the time of each later change, also for deleted keys
 */
public record KeyTimes(long unknownUntil, Map<QualifiedKey, Long> recorded) {
    /** The placeholder for an implausible change time. Every change with a known time counts as later. */
    static final long LONG_AGO = 1;

    /** A clock that is off by less than this counts as correct. */
    static final long CLOCK_TOLERANCE_MILLIS = 1_000;

    /**
     * Times before 1980 count as {@link #LONG_AGO}. A conversion between clocks can shift that placeholder, so a test
     * for equality would miss it.
     */
    private static final long EARLIEST_MILLIS = Duration.ofDays(3_652).toMillis();

    private static final String AGE_FIELD = "ageMillis";
    private static final String NOW_FIELD = "nowMillis";

    /** A key with its namespace. */
    public record QualifiedKey(String namespace, String name) implements Comparable<QualifiedKey> {
        /** Returns the key that stores the sticky drain of a group. */
        public static QualifiedKey ofDrain(String group) {
            return new QualifiedKey(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED, group);
        }

        public boolean isDrain() {
            return namespace.equals(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED);
        }

        @Override
        public int compareTo(QualifiedKey other) {
            return Comparator.comparing(QualifiedKey::namespace)
                    .thenComparing(QualifiedKey::name)
                    .compare(this, other);
        }
    }

    /** Returns when a key was last put or deleted. */
    public ChangeTime timeOf(QualifiedKey key) {
        Long time = recorded.get(key);
        return time == null ? ChangeTime.notAfter(unknownUntil) : ChangeTime.at(time);
    }

    /** Returns the time, or {@link #LONG_AGO} if it cannot be right. A time in the future comes from a wrong clock. */
    static long plausible(long time, long now) {
        return time < EARLIEST_MILLIS || time > now + CLOCK_TOLERANCE_MILLIS ? LONG_AGO : time;
    }

    /** Returns the response to a peer. It contains ages, so that the clocks of the servers need not agree. */
    public RemotingCommand toResponse(long now) {
        return RemotingCommand.success(JSON.toJSONBytes(toTree(time -> now - time)))
                .withExtField(AGE_FIELD, Long.toString(now - unknownUntil))
                .withExtField(NOW_FIELD, Long.toString(now));
    }

    /**
     * Reads a peer's response, and converts its ages to times on this server's clock. The result is exact if the clocks
     * of both servers agree.
     */
    public static KeyTimes fromResponse(RemotingCommand response, long sent, long received) {
        long now = Math.max(
                sent,
                Math.min(received, response.fields().optionalLong(NOW_FIELD).orElse(sent)));
        long unknownUntil =
                now - Math.max(0, response.fields().optionalLong(AGE_FIELD).orElse(0));
        return new KeyTimes(
                unknownUntil, read(new JsonReader(response.bodyBytes(), 2), age -> plausible(now - age, now)));
    }

    Map<String, Map<String, Long>> toTree(LongUnaryOperator convert) {
        Map<String, Map<String, Long>> tree = new HashMap<>();
        recorded.forEach((key, time) -> tree.computeIfAbsent(key.namespace(), namespace -> new HashMap<>())
                .put(key.name(), convert.applyAsLong(time)));
        return tree;
    }

    static Map<QualifiedKey, Long> read(JsonReader json, LongUnaryOperator convert) {
        Map<QualifiedKey, Long> times = new HashMap<>();
        json.beginObject();
        while (json.nextNonNullMember()) {
            String namespace = json.name();
            json.beginObject();
            while (json.nextNonNullMember()) {
                times.put(new QualifiedKey(namespace, json.name()), convert.applyAsLong(json.longValue()));
            }
        }
        return times;
    }
}
