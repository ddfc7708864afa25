package io.namesrv.server.route.incident;

import io.namesrv.server.event.Event;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.route.change.RemovalReason;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The part of the {@link RemovalHistory} that is persisted. The names of the components are the members of the file, so
 * they must not change.
 *
 * @param lastEvent the sequence number of the last event whose effect is included
 * @param members the addresses of the other members of the groups with a loss. Only a new address can end a loss.
 * @param topics the topics of all {@code groups}
 */
public record StoredLosses(
        int version,
        long lastEvent,
        List<Broker> brokers,
        Map<String, List<String>> members,
        List<Group> groups,
        StoredTopics topics) {

    public static final int VERSION = 2;

    /**
     * A lost broker. See {@link LostBrokers.LostBroker} for the components.
     *
     * @param event the event that has started the loss, which also names the broker
     * @param parts the phrase of the event, as in the event log
     */
    public record Broker(
            Event.Json event,
            List<Object> parts,
            long id,
            String reason,
            Instant at,
            Instant lastSeen,
            boolean outOfService,
            Flags flags) {}

    /** What has happened since a loss began. {@link Loss} explains the flags. */
    public record Flags(
            boolean wasConfirmed,
            boolean hadLasted,
            boolean idTaken,
            boolean dismissed,
            boolean demotedOnPurpose,
            boolean replaced) {}

    /** A {@link RememberedGroup} without its topics. */
    public record Group(
            String cluster,
            String name,
            String reason,
            String by,
            Instant at,
            RememberedGroup.Master master,
            Instant lastMemberAt,
            Optional<Instant> lackingSince,
            boolean complete) {

        static Group of(RememberedGroup group, boolean isCut) {
            return new Group(
                    group.cluster(),
                    group.name(),
                    group.removal().reason().label(),
                    group.removal().by(),
                    group.removal().at(),
                    group.master(),
                    group.lastMemberAt(),
                    group.lackingSince(),
                    group.topics().complete() && !isCut);
        }

        private RememberedGroup toRemembered(GroupTopics.Builder topics) {
            var removal = new RememberedGroup.Removal(RemovalReason.parse(reason), by, at);
            return new RememberedGroup(
                    cluster,
                    name,
                    topics.build(complete),
                    removal,
                    master,
                    lastMemberAt,
                    lackingSince,
                    RememberedGroup.Comparison.NONE);
        }
    }

    /**
     * The content of a file of any version.
     *
     * @param lastEvent see {@link StoredLosses#lastEvent}
     */
    public record Content(
            int version,
            long lastEvent,
            List<Broker> brokers,
            Map<String, List<String>> members,
            List<RememberedGroup> groups) {

        /** Returns this content after a long time without this server, in which any master can have run. */
        public Content outdated() {
            return new Content(
                    version,
                    lastEvent,
                    brokers,
                    members,
                    groups.stream().map(RememberedGroup::asCopied).toList());
        }
    }

    /**
     * Converts the JSON of a file.
     *
     * @throws RuntimeException if it has an unknown version, or is inconsistent
     */
    public static Content read(Map<String, Object> json) {
        StoredLosses stored = RecordJson.read(json, StoredLosses.class);
        List<RememberedGroup> groups = switch (stored.version) {
            case 1 -> RecordJson.read(json, StoredLossesV1.class).toGroups();
            case VERSION -> stored.toGroups();
            default -> throw new IllegalArgumentException("found version " + stored.version + ", expected " + VERSION);
        };
        for (Broker broker : stored.brokers) {
            RemovalReason.parse(broker.reason());
            if (broker.event().broker().isEmpty() || broker.event().id().isEmpty()) {
                throw new IllegalArgumentException("a loss names no broker");
            }
        }
        return new Content(stored.version, stored.lastEvent, stored.brokers, stored.members, groups);
    }

    private List<RememberedGroup> toGroups() {
        Map<String, GroupTopics.Builder> builders = new HashMap<>();
        Function<String, GroupTopics.Builder> builderOf =
                name -> builders.computeIfAbsent(name, _ -> new GroupTopics.Builder());
        topics.byQueues()
                .forEach((queues, names) -> queues.toRow()
                        .ifPresent(row -> builderOf
                                .apply(queues.declared().brokerName())
                                .namesOf(row)
                                .addAll(names)));
        return groups.stream()
                .map(group -> group.toRemembered(builderOf.apply(group.name())))
                .toList();
    }

    public boolean isEmpty() {
        return brokers.isEmpty() && groups.isEmpty();
    }
}
