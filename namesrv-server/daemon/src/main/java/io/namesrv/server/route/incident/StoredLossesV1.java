package io.namesrv.server.route.incident;

import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.route.change.RemovalReason;
import io.namesrv.server.route.incident.RememberedRow.Status;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The topics in version 1 of {@link StoredLosses}, which release 2.1.0 has written. Its other members are unchanged. */
record StoredLossesV1(
        long lastEvent,
        List<StoredLosses.Broker> brokers,
        List<AbsentMaster> absentMasters,
        List<Removal> removals,
        List<Lack> lacks) {

    record AbsentMaster(String group, DataVersion dataVersion, Instant at) {}

    record Removal(Map<String, String> clusterOfGroup, String reason, String by, Instant at, Topics topics) {}

    record Lack(String cluster, String group, Instant since, Topics topics, Topics pending) {}

    record Topics(@RecordJson.Inline StoredTopics stored, boolean complete) {}

    /** A group whose slave was running has no topics here, but the snapshot has them. */
    List<RememberedGroup> toGroups() {
        Map<String, RememberedGroup> groups = new HashMap<>();
        for (Removal removal : removals) {
            var how = new RememberedGroup.Removal(RemovalReason.parse(removal.reason()), removal.by(), removal.at());
            Map<String, Map<TopicQueueEntry, List<String>>> byGroup = byGroup(removal.topics());
            removal.clusterOfGroup().forEach((name, cluster) -> {
                // These topics include those that the master had dropped, so they count as copied.
                RememberedGroup group = RememberedGroup.empty(cluster, name, how);
                GroupTopics topics = group.plus(byGroup.getOrDefault(name, Map.of()), false);
                groups.put(name, group.withTopics(removal.topics().complete() ? topics : topics.incomplete()));
            });
        }
        lacks.forEach(lack -> groups.put(lack.group(), withLack(groups.get(lack.group()), lack)));
        for (AbsentMaster master : absentMasters) {
            var how = new RememberedGroup.Removal(RemovalReason.NO_LONGER_REGISTERED, "", master.at());
            RememberedGroup group = groups.getOrDefault(
                    master.group(), RememberedGroup.empty(clusterOf(master.group()), master.group(), how));
            groups.put(master.group(), with(group, master.dataVersion().counter(), group.lackingSince()));
        }
        return List.copyOf(groups.values());
    }

    private String clusterOf(String group) {
        return brokers.stream()
                .filter(broker -> broker.event().broker().equals(Optional.of(group)))
                .flatMap(broker -> broker.event().cluster().stream())
                .findAny()
                .orElse("");
    }

    private RememberedGroup withLack(@Nullable RememberedGroup lost, Lack lack) {
        // Sequence numbers start at the time of the server's start, and a lack has no start if only marks showed it.
        Instant since = lack.since().equals(Instant.EPOCH) ? Instant.ofEpochMilli(lastEvent) : lack.since();
        var how = new RememberedGroup.Removal(RemovalReason.NO_LONGER_REGISTERED, "", since);
        RememberedGroup group = lost != null ? lost : RememberedGroup.empty(lack.cluster(), lack.group(), how);
        Map<String, RememberedRow> rows = new HashMap<>();
        group.topics().names().forEach((row, names) -> names.forEach(topic -> rows.put(topic, row)));
        putAll(lack.pending(), Status.REGISTERED, rows);
        putAll(lack.topics(), Status.MISSING, rows);
        GroupTopics.Builder topics = new GroupTopics.Builder();
        rows.forEach((topic, row) -> topics.namesOf(row).add(topic));
        boolean complete = group.topics().complete() && lack.topics().complete();
        return with(group.withTopics(topics.build(complete)), 0, Optional.of(since));
    }

    private static void putAll(Topics topics, Status status, Map<String, RememberedRow> rows) {
        topics.stored().byQueues().forEach((queues, names) -> {
            RememberedRow row = new RememberedRow(queues.toEntry(), status);
            names.forEach(topic -> rows.put(topic, row));
        });
    }

    private static Map<String, Map<TopicQueueEntry, List<String>>> byGroup(Topics topics) {
        Map<String, Map<TopicQueueEntry, List<String>>> byGroup = new HashMap<>();
        topics.stored()
                .byQueues()
                .forEach((queues, names) -> byGroup.computeIfAbsent(
                                queues.declared().brokerName(), _ -> new HashMap<>())
                        .put(queues.toEntry(), names));
        return byGroup;
    }

    private static RememberedGroup with(RememberedGroup group, long counter, Optional<Instant> lackingSince) {
        RemovalReason reason = group.removal().reason();
        boolean crashed = reason != RemovalReason.UNREGISTERED && reason != RemovalReason.STOPPED;
        int topics = lackingSince.isPresent() ? 0 : group.topics().count(Status::isExpected);
        return new RememberedGroup(
                group.cluster(),
                group.name(),
                group.topics(),
                group.removal(),
                new RememberedGroup.Master(counter, topics, 0, crashed, List.of(), false),
                group.lastMemberAt(),
                lackingSince,
                group.comparison());
    }
}
