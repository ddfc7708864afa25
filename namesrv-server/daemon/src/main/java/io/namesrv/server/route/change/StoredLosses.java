package io.namesrv.server.route.change;

import io.namesrv.core.data.DataVersion;
import io.namesrv.server.event.Event;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The part of the {@link RemovalHistory} that is persisted: all that a current finding needs. The names of the components
 * are the members of the file, so they must not change.
 *
 * @param lastEvent the sequence number of the last event whose effect is included
 * @param members the addresses of the other members of the groups with a loss. Only a new address can end a loss.
 * @param removals the topics of the lost groups, the oldest removal first
 */
public record StoredLosses(
        int version,
        long lastEvent,
        List<Broker> brokers,
        Map<String, List<String>> members,
        List<AbsentMaster> absentMasters,
        List<Removal> removals,
        List<Lack> lacks) {
    public static final int VERSION = 1;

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
            boolean wasConfirmed, boolean idTaken, boolean dismissed, boolean demotedOnPurpose, boolean replaced) {}

    /** The last data version of a master that has left its group at the given time. */
    public record AbsentMaster(String group, DataVersion dataVersion, Instant at) {}

    /** The topics of the groups that one transaction has removed. */
    public record Removal(
            Map<String, String> clusterOfGroup, String reason, String by, Instant at, StoredTopics topics) {}

    /** The topics that the master of a group lacks. See {@link LackingTopics} for the components. */
    public record Lack(
            String cluster,
            String group,
            Instant since,
            boolean newStore,
            boolean slaveAtRisk,
            StoredTopics topics,
            StoredTopics pending) {}

    /**
     * Checks a value that was read from a file.
     *
     * @throws IllegalArgumentException if it has another version, or is inconsistent
     */
    public void validate() {
        if (version != VERSION) {
            throw new IllegalArgumentException("found version " + version + ", expected " + VERSION);
        }
        for (Broker broker : brokers) {
            RemovalReason.parse(broker.reason());
            if (broker.event().broker().isEmpty() || broker.event().id().isEmpty()) {
                throw new IllegalArgumentException("a loss names no broker");
            }
        }
        for (Removal removal : removals) {
            RemovalReason.parse(removal.reason());
            removal.topics().validate();
        }
        for (Lack lack : lacks) {
            lack.topics().validate();
            lack.pending().validate();
        }
    }

    /** Returns a hash code that ignores {@link #lastEvent}. */
    public int contentHash() {
        return Objects.hash(brokers, members, absentMasters, removals, lacks);
    }

    /** Returns whether there is nothing to store. The members and the removals belong to lost brokers. */
    public boolean isEmpty() {
        return brokers.isEmpty() && absentMasters.isEmpty() && lacks.isEmpty();
    }
}
