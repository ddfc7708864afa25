package io.namesrv.core.route;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.internal.SplitRegistration;
import java.util.List;
import java.util.Objects;

/**
 * The topics of a group that its new master has not registered. They were read-only while a slave acted as master, and
 * stay so, as in NameServer 5.3.3. The stored permission loses its write bit, so snapshots and peers need no further
 * mark, and the registration of a topic makes it writable again.
 */
final class UnregisteredTopics {
    /** The template from which a broker with {@code autoCreateTopicEnable} creates topics. */
    private static final String AUTO_CREATE_TOPIC = "TBW102";

    private UnregisteredTopics() {}

    /**
     * Removes the write bit. A topic is exempt if the master creates topics and no other group can take its sends,
     * because the first send then creates the topic again.
     *
     * @param registration the master's first registration, whose topics are already written
     * @param missing the topics of the group that this registration does not contain
     */
    static void keepReadOnly(
            RouteTables tables, RouteTransaction transaction, Registration registration, List<TopicEntry> missing) {
        String group = registration.broker().brokerName();
        boolean createsTopics = createsTopics(tables, registration, missing);
        for (TopicEntry entry : missing) {
            if (!createsTopics || entry.queues().stream().anyMatch(queue -> isOtherWriter(tables, queue, group))) {
                TopicQueueEntry current = Objects.requireNonNull(entry.find(group));
                QueueData readOnly = current.declared()
                        .withPerm(PermName.withoutWrite(current.declared().perm()));
                // The registration of a new master ends the permission changes of operators.
                transaction.putQueue(
                        entry, current, new TopicQueueEntry(readOnly, PermOverride.NONE, current.restored()));
            }
        }
    }

    /**
     * Returns whether a registration is only a list of changed topics. A whole table has system topics, and a broker that
     * splits its table sends all parts anyway. The data version cannot decide this, because a list can repeat it.
     */
    static boolean hasOnlyChangedTopics(RouteTables tables, Registration registration) {
        String group = registration.broker().brokerName();
        return tables.topicQueueTable.topicCount(group) > registration.table().size()
                && registration.table().topics().stream().noneMatch(topic -> isSystemTopic(topic.topicName(), group));
    }

    private static boolean isSystemTopic(String topic, String group) {
        return TopicKind.of(topic, group::equals) == TopicKind.SYSTEM;
    }

    /** If the template can still follow in another registration, the template that the group already has decides. */
    private static boolean createsTopics(RouteTables tables, Registration registration, List<TopicEntry> missing) {
        String group = registration.broker().brokerName();
        TopicEntry template = tables.topicQueueTable.get(AUTO_CREATE_TOPIC);
        TopicQueueEntry queue = template == null ? null : template.find(group);
        if (queue == null || (queue.declared().perm() & PermName.INHERIT) == 0) {
            return false;
        }
        return !missing.contains(template)
                || SplitRegistration.hasSizeOfPart(registration.table().size())
                || missing.stream()
                        .map(TopicEntry::topic)
                        .filter(topic -> !topic.equals(AUTO_CREATE_TOPIC))
                        .anyMatch(topic -> isSystemTopic(topic, group));
    }

    private static boolean isOtherWriter(RouteTables tables, TopicQueueEntry queue, String group) {
        BrokerGroupEntry other = Objects.requireNonNull(tables.brokerAddrTable.get(queue.brokerName()));
        return !queue.brokerName().equals(group)
                && (queue.perm() & PermName.WRITE) != 0
                && queue.declared().writeQueueNums() > 0
                && !other.stickyDrain()
                && other.forClients().filter(BrokerData::hasMaster).isPresent();
    }
}
