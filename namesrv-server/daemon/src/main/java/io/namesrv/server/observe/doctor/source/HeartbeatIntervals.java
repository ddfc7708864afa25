package io.namesrv.server.observe.doctor.source;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.Lease;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Decides when the heartbeat of a broker is late. Brokers register every 30 seconds by default and every 60 seconds
 * at most, but do not report their interval. The longest interval is therefore assumed until a broker has been observed
 * for that long. Thread-safe.
 */
final class HeartbeatIntervals {

    private static final long USUAL_INTERVAL_MILLIS = 30_000;
    private static final long LONGEST_INTERVAL_MILLIS = Lease.REGISTRATION_INTERVAL_MAX_MILLIS;
    private static final long TOLERANCE_MILLIS = 10_000;

    /** The time after which the heartbeat of any broker is late. */
    static final long LATE_AFTER_MAX_MILLIS = LONGEST_INTERVAL_MILLIS + TOLERANCE_MILLIS;

    /** A gap counts for one or two periods, so that one missed heartbeat does not pass for the interval for good. */
    private static final long PERIOD_MILLIS = 300_000;

    /**
     * The heartbeats of one broker. Only gaps that a broker can be configured for count.
     *
     * @param currentGap the longest time between two heartbeats in the period of {@code lastSeen}
     * @param previousGap the same for the period before
     */
    private record History(long observedSince, long lastSeen, long currentGap, long previousGap) {
        History with(long heartbeat) {
            long gap = heartbeat - lastSeen < LATE_AFTER_MAX_MILLIS ? heartbeat - lastSeen : 0;
            return periodOf(heartbeat) == periodOf(lastSeen)
                    ? new History(observedSince, heartbeat, Math.max(currentGap, gap), previousGap)
                    : new History(observedSince, heartbeat, gap, currentGap);
        }

        private long periodOf(long millis) {
            return (millis - observedSince) / PERIOD_MILLIS;
        }
    }

    private volatile Map<BrokerAddrInfo, History> histories = Map.of();

    /** Records the latest heartbeats of all brokers. */
    synchronized void observe(List<BrokerLiveInfo> brokers) {
        Map<BrokerAddrInfo, History> current = new HashMap<>();
        for (BrokerLiveInfo broker : brokers) {
            if (!broker.isProvisional()) {
                current.put(broker.key(), historyOf(broker).with(broker.lastSeen()));
            }
        }
        histories = current;
    }

    private History historyOf(BrokerLiveInfo broker) {
        return histories.getOrDefault(broker.key(), new History(broker.lastSeen(), broker.lastSeen(), 0, 0));
    }

    /** Returns the time after its last heartbeat at which a broker is late: after its interval, and before its timeout. */
    long lateAfterMillis(BrokerLiveInfo broker) {
        History history = historyOf(broker);
        long timeout = broker.timeoutMillis();
        boolean isNew = history.lastSeen() - history.observedSince() < LONGEST_INTERVAL_MILLIS;
        long usual = timeout > USUAL_INTERVAL_MILLIS ? USUAL_INTERVAL_MILLIS : timeout / 3;
        long interval = LongStream.of(history.currentGap(), history.previousGap(), isNew ? LONGEST_INTERVAL_MILLIS : 0)
                .filter(millis -> millis < timeout)
                .reduce(usual, Math::max);
        return Math.min(interval + TOLERANCE_MILLIS, (interval + timeout) / 2);
    }
}
