package io.namesrv.server.request.registration;

import io.namesrv.core.data.Registration;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.internal.SplitRegistration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics that are in the routes of one group, although its master no longer registers them. Routes outlive a topic
 * if it is deleted only at the broker, or if the master loses its store while a slave runs.
 *
 * <p>One registration proves little. A broker registers new topics without the others, and can split its table into
 * several registrations. An omitted topic is therefore only a suspect until a time has passed. A master that
 * evidently splits its table has no suspects, apart from its {@link LoweredTopics}. Thread-safe.
 */
final class StaleTopics {
    /** A master that returns registers its whole table. Further parts normally follow within this time. */
    static final long RETURN_MILLIS = 3_000;

    /**
     * Longer than the usual period of registrations, so that the next one can clear a suspect. Also longer than the 24
     * seconds that a broker waits after each part while another name server hangs.
     */
    private static final long CONFIRMATION_MILLIS = 35_000;

    private static final int SYSTEM_TOPICS_MAX = 32;

    /** The system topics that a new store can lack, because a transaction, a proxy or an operator creates them. */
    private static final Set<String> CREATED_ON_DEMAND = Set.of(
            "RMQ_SYS_TRANS_HALF_TOPIC",
            "RMQ_SYS_TRANS_OP_HALF_TOPIC",
            "TRANS_CHECK_MAX_TIME_TOPIC",
            "RMQ_SYS_TRACE_TOPIC",
            "DefaultHeartBeatSyncerTopic",
            "CHECKPOINT_TOPIC",
            "TBW102",
            "AUTO_CREATE_TOPIC_KEY");

    /** The time from which each omitted topic counts as stale. */
    private Map<String, Long> staleFrom = new HashMap<>();

    private LoweredTopics lowered = new LoweredTopics(Set.of());

    /** The system topics of the latest registration that had any. */
    private Set<String> previousSystemTopics = Set.of();

    /**
     * Applies a registration that has fewer topics than the routes of its group.
     *
     * @param returned whether the master is new in its group; it then registers its whole table
     * @param newStore whether the data version has decreased. The master may have lost its store, but a killed master
     *     that splits its table also returns with an older version.
     * @param routed supplies the topics in the routes of the group
     * @return whether the omitted topics are stale unless they are registered within {@link #RETURN_MILLIS}
     */
    synchronized boolean record(
            Registration registration,
            boolean returned,
            boolean newStore,
            Supplier<Collection<String>> routed,
            long now) {
        String group = registration.broker().brokerName();
        Set<String> topics = registration.table().topics().stream()
                .map(TopicConfig::topicName)
                .collect(Collectors.toSet());
        Set<String> systemTopics = systemTopicsOf(group, topics);
        topics.forEach(staleFrom::remove);
        lowered.record(topics, systemTopics);
        if (!returned && topics.size() <= 1) {
            return false;
        }
        boolean seemsWhole = false;
        if (isPart(systemTopics)) {
            staleFrom.clear();
        } else if (returned || !systemTopics.isEmpty()) {
            List<String> omitted = routed.get().stream()
                    .filter(topic -> !topics.contains(topic))
                    .toList();
            seemsWhole = returned
                    && !SplitRegistration.hasSizeOfPart(registration.table().size())
                    && systemTopicsOf(group, omitted).stream()
                            .allMatch(topic -> newStore && CREATED_ON_DEMAND.contains(topic));
            suspect(omitted, now + (seemsWhole ? RETURN_MILLIS : CONFIRMATION_MILLIS));
        } else {
            // The registration has either new topics, or a part of a table whose next part can clear the suspects.
            staleFrom.replaceAll((topic, time) -> time <= now ? time : now + CONFIRMATION_MILLIS);
        }
        if (!systemTopics.isEmpty()) {
            previousSystemTopics = systemTopics;
        }
        return seemsWhole;
    }

    /**
     * Records that a master has entered the group. Call it before {@link #record}.
     *
     * @param changed the topics that its registration has changed, and that are read-only now
     */
    synchronized void recordEntry(Set<String> changed, Collection<String> routed) {
        lowered = new LoweredTopics(routed.stream()
                .filter(topic -> changed.contains(topic) || lowered.contains(topic))
                .collect(Collectors.toSet()));
    }

    /** Returns the topics that a broker creates for itself. Only a whole table, or a part of it, contains them. */
    private static Set<String> systemTopicsOf(String group, Collection<String> topics) {
        return topics.stream()
                .filter(topic -> TopicKind.of(topic, group::equals) == TopicKind.SYSTEM)
                .limit(SYSTEM_TOPICS_MAX)
                .collect(Collectors.toSet());
    }

    /** Two whole tables share system topics, but two parts of a table share none. */
    private boolean isPart(Set<String> systemTopics) {
        return !systemTopics.isEmpty()
                && !previousSystemTopics.isEmpty()
                && Collections.disjoint(systemTopics, previousSystemTopics);
    }

    private void suspect(List<String> omitted, Long time) {
        Map<String, Long> previous = staleFrom;
        staleFrom = new HashMap<>();
        omitted.forEach(topic -> staleFrom.put(topic, previous.getOrDefault(topic, time)));
    }

    /** Returns whether a topic is a suspect or stale. */
    synchronized boolean isOmitted(String topic) {
        return staleFrom.containsKey(topic) || lowered.contains(topic);
    }

    synchronized Set<String> confirmed(long now) {
        Stream<String> suspects = staleFrom.entrySet().stream()
                .filter(entry -> entry.getValue() <= now)
                .map(Map.Entry::getKey);
        return Stream.concat(suspects, lowered.confirmed().stream()).collect(Collectors.toSet());
    }
}
