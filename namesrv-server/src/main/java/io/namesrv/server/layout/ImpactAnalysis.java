package io.namesrv.server.layout;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.TopicQueueEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Compares the queues that clients can use now with the queues that remain if some brokers stop. Producers need the
 * master of a group, because an acting master is read-only. Consumers can read from any member.
 */
public final class ImpactAnalysis {
    /** The running members of a group. */
    private enum Members {
        NONE,
        SLAVES,
        MASTER;

        static Members of(Set<Long> ids) {
            if (ids.isEmpty()) {
                return NONE;
            }
            return ids.contains(MasterAddress.ID) ? MASTER : SLAVES;
        }
    }

    private record UsableQueues(long writable, long readable) {}

    private final ClusterLayout layout;
    private final boolean orderConfsApply;
    private final Map<String, Members> before = new HashMap<>();
    private final Map<String, Members> after = new HashMap<>();
    private final List<String> stoppedBrokers = new ArrayList<>();

    /**
     * Prepares an analysis.
     *
     * @param stops selects the brokers that stop, by group name and broker ID
     * @param orderConfsApply whether routes contain order configurations ({@code orderMessageEnable})
     */
    public ImpactAnalysis(ClusterLayout layout, BiPredicate<String, Long> stops, boolean orderConfsApply) {
        this.layout = layout;
        this.orderConfsApply = orderConfsApply;
        layout.groups().forEach((name, group) -> {
            Set<Long> remaining = new HashSet<>();
            for (long id : group.brokerAddrs().keySet()) {
                if (stops.test(name, id)) {
                    stoppedBrokers.add(name + "/" + id);
                } else {
                    remaining.add(id);
                }
            }
            before.put(name, Members.of(group.brokerAddrs().keySet()));
            after.put(name, Members.of(remaining));
        });
    }

    /** Calculates the impact, with at most {@code limit} names in each list of losses. */
    public Impact run(int limit) {
        NameSample unwritable = new NameSample(limit);
        NameSample unreadable = new NameSample(limit);
        NameSample reduced = new NameSample(limit);
        for (Placement placement : layout.placements()) {
            UsableQueues current = usableQueues(placement, before);
            UsableQueues remaining = usableQueues(placement, after);
            boolean losesWrites = current.writable() > 0 && remaining.writable() == 0;
            boolean losesReads = current.readable() > 0 && remaining.readable() == 0;
            boolean losesMost =
                    2 * remaining.writable() < current.writable() || 2 * remaining.readable() < current.readable();
            if (losesWrites) {
                placement.topics().forEach(unwritable::add);
            }
            if (losesReads) {
                placement.topics().forEach(unreadable::add);
            }
            if (losesMost && !losesWrites && !losesReads) {
                placement.topics().forEach(reduced::add);
            }
        }
        NameSample orderConfs = new NameSample(limit);
        layout.placements().stream()
                .filter(Placement::pinned)
                .map(placement -> placement.topics().get(0))
                .filter(topic ->
                        layout.orderConf(topic).queues().keySet().stream().anyMatch(this::isAffected))
                .forEach(orderConfs::add);
        NameSample masterless = new NameSample(limit);
        after.keySet().stream()
                .filter(group -> isAffected(group) && after.get(group) == Members.SLAVES)
                .forEach(masterless::add);
        return new Impact(
                List.copyOf(stoppedBrokers),
                unwritable.names(),
                unreadable.names(),
                reduced.names(),
                orderConfs.names(),
                masterless.names(),
                orderConfsApply);
    }

    private boolean isAffected(String group) {
        return before.get(group) != after.get(group);
    }

    private UsableQueues usableQueues(Placement placement, Map<String, Members> running) {
        Map<String, Integer> ordered = orderConfsApply && placement.pinned()
                ? layout.orderConf(placement.topics().get(0)).queues()
                : Map.of();
        long writable = 0;
        long readable = 0;
        for (TopicQueueEntry queue : placement.queues()) {
            Members members = running.getOrDefault(queue.brokerName(), Members.NONE);
            if (members == Members.MASTER && !ordered.isEmpty()) {
                // Producers use exactly the queues of an order configuration, and ignore the permission.
                writable += ordered.getOrDefault(queue.brokerName(), 0);
            } else if (members == Members.MASTER && layout.allowsWrites(queue)) {
                writable += Math.max(0, queue.declared().writeQueueNums());
            }
            if (members != Members.NONE && (queue.perm() & PermName.READ) != 0) {
                readable += Math.max(0, queue.declared().readQueueNums());
            }
        }
        return new UsableQueues(writable, readable);
    }
}
