package io.namesrv.core.route;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.TopicNameHash;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Remembers the brokers that were removed and have not returned. The oldest records are forgotten first. The records
 * have two purposes:
 *
 * <ul>
 *   <li>A peer may still list a dead broker until the broker expires there. The record of the removal keeps this server
 *       from borrowing that broker.
 *   <li>When a group returns, the tables may be too full for all of its topics, for example because of
 *       {@code routeTablesMax}. The record shows which topics the group had before, so that they get priority over new
 *       topics. Otherwise, the arbitrary order of the topics in the registration would decide which ones get a route.
 * </ul>
 */
final class RemovedBrokers {
    private static final int BROKERS_MAX = 2_000;

    /**
     * A broker's last request can reach a peer after this server has removed the broker. This is the longest expected
     * delay.
     */
    private static final long PEER_DELAY_MILLIS = 1_000;

    /** The estimated bytes of a map entry with its broker name. */
    private static final int GROUP_BYTES = 640;

    /**
     * How long a removal is reported to peers: one hour. A peer needs the report while it may still list the broker, or
     * restore it from a snapshot. One hour covers every broker timeout, and the default maximum age of a snapshot.
     */
    private static final long RETENTION_MILLIS = 3_600_000;

    private record Removal(BrokerOffer offer, long at) {}

    private final Map<BrokerKey, Removal> brokers = new LinkedHashMap<>();

    /**
     * group → the low bits of its topics' {@link TopicNameHash}. An entry stays after the group returns, because
     * a broker can send its topics in several registrations.
     */
    private final Map<String, int[]> hashesByGroup = new LinkedHashMap<>();

    /** The groups that were {@linkplain RouteInfoManager#isInService in service} when they were last removed. */
    private final Set<String> groupsInService = new LinkedHashSet<>();

    private final MonotonicClock clock;
    private final long maxBytes;
    private long bytes;

    RemovedBrokers(MonotonicClock clock, long maxBytes) {
        this.clock = clock;
        this.maxBytes = maxBytes;
    }

    /**
     * Records a removal, with the last time at which the broker may have been alive.
     *
     * <p>If the lease has not expired, the broker counts as alive until now. If it has expired, the broker was alive
     * until its last heartbeat. Both times get a small margin, because peers may receive the broker's last request
     * later. For an expired broker that never registered here, the time is unknown.
     */
    void add(BrokerLiveInfo live) {
        Lease lease = live.lease();
        long now = clock.millis();
        OptionalLong expired =
                lease.hasRegistered() ? OptionalLong.of(lease.lastHeartbeatAtPeersMillis()) : OptionalLong.empty();
        add(
                Member.of(live, List.of()),
                now - lease.deadlineMillis() <= 0 ? OptionalLong.of(now + PEER_DELAY_MILLIS) : expired);
    }

    /** Records a removal. {@code aliveUntil} is the last time at which the broker may have been alive, if known. */
    void add(Member member, OptionalLong aliveUntil) {
        returned(member.broker());
        brokers.put(
                BrokerKey.of(member.broker()),
                new Removal(new BrokerOffer(member.withRemainingMillis(0), aliveUntil), clock.millis()));
        if (brokers.size() > BROKERS_MAX) {
            brokers.remove(brokers.keySet().iterator().next());
        }
    }

    void returned(Broker broker) {
        brokers.remove(BrokerKey.of(broker));
    }

    Optional<BrokerOffer> find(Broker broker) {
        return Optional.ofNullable(brokers.get(BrokerKey.of(broker))).map(Removal::offer);
    }

    List<BrokerOffer> recent() {
        long now = clock.millis();
        return brokers.values().stream()
                .filter(removal -> now - removal.at() < RETENTION_MILLIS)
                .map(Removal::offer)
                .toList();
    }

    boolean wasInService(String brokerName) {
        return groupsInService.contains(brokerName);
    }

    void setInService(String brokerName, boolean inService) {
        groupsInService.remove(brokerName);
        if (inService) {
            groupsInService.add(brokerName);
        }
        if (groupsInService.size() > BROKERS_MAX) {
            groupsInService.remove(groupsInService.iterator().next());
        }
    }

    /** Records the {@linkplain TopicEntry#shortHashesOf topics} of a group that is being removed. */
    void addTopics(String brokerName, int[] hashes) {
        if (bytesOf(hashes) > maxBytes) {
            return;
        }
        int[] replaced = hashesByGroup.remove(brokerName);
        bytes -= replaced == null ? 0 : bytesOf(replaced);
        hashesByGroup.put(brokerName, hashes);
        bytes += bytesOf(hashes);
        for (Iterator<int[]> oldest = hashesByGroup.values().iterator(); bytes > maxBytes; oldest.remove()) {
            bytes -= bytesOf(oldest.next());
        }
    }

    /** Returns a predicate that matches the hashes of the topics that the group had when it was removed. */
    LongPredicate topicsOf(String brokerName) {
        int[] hashes = hashesByGroup.getOrDefault(brokerName, new int[0]);
        Arrays.sort(hashes);
        return hash -> Arrays.binarySearch(hashes, (int) hash) >= 0;
    }

    private static long bytesOf(int[] hashes) {
        return GROUP_BYTES + (long) Integer.BYTES * hashes.length;
    }
}
