package io.namesrv.core.route;

import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import java.util.List;

/**
 * How the topics of a registration relate to the topics that its group had before it. These are the inputs of
 * {@link RegistrationScope}.
 *
 * @param size the number of topics in the registration
 * @param builtInTopics one bit for each built-in topic in the registration; 0 for a single topic, which an operator has changed
 * @param omitsBuiltInTopic whether it omits a built-in topic of the group that the master is not known to lack
 * @param coversGroup whether it contains all topics of the group
 * @param omitsRegisteredTopic whether it omits a topic that counts as {@linkplain TopicQueueEntry#isRegistered registered}
 * @param repeatsAllRegistered whether it omits no such topic, and its built-in topics are among them
 * @param hasAwaitedTopic whether it contains a topic that is restored or awaited, and that no whole table has omitted
 * @param hasOnlyInternalTopics whether it is small, and has no topic of an application
 * @param omitsSystemTopic whether it omits a system topic of the group; examined only if a small registration has all built-in topics
 */
record TableOverlap(
        int size,
        int builtInTopics,
        boolean omitsBuiltInTopic,
        boolean coversGroup,
        boolean omitsRegisteredTopic,
        boolean repeatsAllRegistered,
        boolean hasAwaitedTopic,
        boolean hasOnlyInternalTopics,
        boolean omitsSystemTopic) {

    /** Counts the topics of a registration that its group already has. */
    static final class Counts {
        private int known;
        private int registered;
        private boolean awaited;

        void add(TopicQueueEntry entry) {
            known++;
            registered += entry.isRegistered() ? 1 : 0;
            awaited |= !entry.isRegistered() && !entry.omission().isLikely();
        }
    }

    /**
     * Compares a registration with the tables. Must be called before its topics are written.
     *
     * @param returned whether the broker has returned. Only then is it worth reading all topics of the group.
     */
    static TableOverlap of(
            RouteTables tables, Registration registration, RegistrationTopicWriter topics, boolean returned) {
        Broker broker = registration.broker();
        int size = registration.table().size();
        int builtInTopics = 0;
        boolean omitsBuiltIn = false;
        boolean repeatsBuiltIn = false;
        List<String> names = size > 1 ? builtInTopicsOf(broker) : List.of();
        for (int i = 0; i < names.size(); i++) {
            TopicQueueEntry entry = tables.topicQueueTable.find(names.get(i), broker.brokerName());
            if (topics.contains(names.get(i))) {
                builtInTopics |= 1 << i;
                repeatsBuiltIn |= entry != null && entry.isRegistered();
            } else {
                omitsBuiltIn |= entry != null && !entry.omission().isConfirmed();
            }
        }
        Counts counts = topics.counts();
        BrokerTopics group = tables.topicQueueTable.topicsOf(broker.brokerName());
        boolean omitsRegistered = group != null && group.registeredTopics() > counts.registered;
        boolean mayBeSmallTable =
                returned && size < RegistrationScope.USUAL_PART_TOPICS_MIN && builtInTopics != 0 && !omitsBuiltIn;
        return new TableOverlap(
                size,
                builtInTopics,
                omitsBuiltIn,
                group == null || group.entries().size() <= counts.known,
                omitsRegistered,
                repeatsBuiltIn && !omitsRegistered,
                counts.awaited,
                mayBeSmallTable && registration.table().topics().stream().allMatch(topic -> isInternal(topic, broker)),
                mayBeSmallTable
                        && topics.missingTopics().stream()
                                .anyMatch(entry -> TopicKind.of(entry.topic()) == TopicKind.SYSTEM));
    }

    private static List<String> builtInTopicsOf(Broker broker) {
        return List.of(
                broker.brokerName(),
                broker.clusterName(),
                "SELF_TEST_TOPIC",
                "BenchmarkTest",
                "OFFSET_MOVED_EVENT",
                "SCHEDULE_TOPIC_XXXX");
    }

    private static boolean isInternal(TopicConfig topic, Broker broker) {
        return TopicKind.of(
                        topic.topicName(),
                        name -> name.equals(broker.brokerName()) || name.equals(broker.clusterName()))
                != TopicKind.NORMAL;
    }
}
