package io.namesrv.server.route.incident;

import io.namesrv.core.data.Omission;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.server.route.incident.RememberedRow.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Topics with their queues, as {@link StoredLosses} contains them. Most topics have the same queues, so each value is stored once. */
public record StoredTopics(List<Queues> queues, List<Placement> placements) {

    /** A {@link RememberedRow}. Unknown attributes are absent. */
    public record Queues(
            QueueData declared, boolean permInDoubt, Optional<String> attributes, boolean order, String status) {

        static Queues of(RememberedRow row) {
            TopicAttributes attributes = row.queues().attributes();
            return new Queues(
                    row.queues().declared(),
                    row.queues().permInDoubt(),
                    attributes.known() ? Optional.of(attributes.text()) : Optional.empty(),
                    attributes.order(),
                    row.status().label());
        }

        TopicQueueEntry toEntry() {
            TopicAttributes parsed = TopicAttributes.parse(attributes, order);
            return new TopicQueueEntry(declared, PermOverride.NONE, Omission.NONE, false, false, permInDoubt, parsed);
        }

        /** Returns no row for a dismissed topic of release 3.0.0, because the start removes that topic from the routes. */
        Optional<RememberedRow> toRow() {
            return status.equals("dismissed")
                    ? Optional.empty()
                    : Optional.of(new RememberedRow(toEntry(), Status.valueOf(status.toUpperCase(Locale.ROOT))));
        }

        Queues withoutAttributes() {
            return new Queues(declared, permInDoubt, Optional.empty(), order, status);
        }
    }

    /** Topics that have the same queues, which are indexes into {@link StoredTopics#queues}. */
    public record Placement(List<Integer> queues, List<String> topics) {}

    /**
     * Returns the names of the topics, by their queues.
     *
     * @throws IndexOutOfBoundsException if topics refer to unknown queues
     */
    Map<Queues, List<String>> byQueues() {
        Map<Queues, List<String>> byQueues = new HashMap<>();
        List<List<String>> names = queues.stream()
                .map(stored -> byQueues.computeIfAbsent(stored, _ -> new ArrayList<>()))
                .toList();
        placements.forEach(placement ->
                placement.queues().forEach(index -> names.get(index).addAll(placement.topics())));
        return byQueues;
    }
}
