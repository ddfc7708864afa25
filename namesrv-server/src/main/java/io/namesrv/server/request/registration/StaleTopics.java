package io.namesrv.server.request.registration;

import io.namesrv.core.data.Registration;
import io.namesrv.core.data.TopicKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The topics that are in the routes of one group, although its master no longer registers them. Routes outlive a topic
 * if it is deleted only at the broker, or if the master loses its store while a slave runs.
 *
 * <p>One registration proves little. A broker registers new topics without the others, and can split its table into
 * several registrations. An omitted topic is therefore only a suspect until a time has passed. Thread-safe.
 */
final class StaleTopics {
    /** The parts of a split table follow each other within this time. */
    private static final long SPLIT_GAP_MILLIS = 3_000;

    /** Longer than the usual period of registrations, so that the next one can clear a suspect. */
    private static final long CONFIRMATION_MILLIS = 35_000;

    /** The time from which each omitted topic counts as stale. */
    private Map<String, Long> staleFrom = new HashMap<>();

    /** The time of the first part of the latest table. */
    private long tableStart;

    /** Until this time, a registration is a further part of the previous table. */
    private long nextPartUntil = Long.MIN_VALUE;

    /**
     * Applies a registration that has fewer topics than the routes of its group.
     *
     * @param returned whether the master is new in its group; it then registers its whole table
     * @param routed supplies the topics in the routes of the group
     */
    synchronized void record(
            Registration registration, boolean returned, Supplier<Collection<String>> routed, long now) {
        if (now >= nextPartUntil) {
            tableStart = now;
        }
        if (returned || (now >= nextPartUntil && isWholeTable(registration))) {
            Long time = now + (returned ? SPLIT_GAP_MILLIS : CONFIRMATION_MILLIS);
            Map<String, Long> previous = staleFrom;
            staleFrom = new HashMap<>();
            routed.get().forEach(topic -> staleFrom.put(topic, previous.getOrDefault(topic, time)));
        }
        registration.table().topics().forEach(topic -> staleFrom.remove(topic.topicName()));
        if (registration.table().size() > 1) {
            nextPartUntil = now + SPLIT_GAP_MILLIS;
        }
    }

    /** Only a whole table, or a part of it, contains the topics that a broker creates for itself. */
    private static boolean isWholeTable(Registration registration) {
        return registration.table().size() > 1
                && registration.table().topics().stream()
                        .anyMatch(topic -> TopicKind.of(
                                        topic.topicName(), registration.broker().brokerName()::equals)
                                == TopicKind.SYSTEM);
    }

    /** Returns whether a topic is a suspect or stale. */
    synchronized boolean isOmitted(String topic) {
        return staleFrom.containsKey(topic);
    }

    synchronized Set<String> confirmed(long now) {
        // While parts arrive, only the topics count that were stale before.
        long limit = now < nextPartUntil ? tableStart : now;
        return staleFrom.entrySet().stream()
                .filter(entry -> entry.getValue() <= limit)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
