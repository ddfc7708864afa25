package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.route.TopicKinds;
import io.namesrv.remoting.UserText;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Severity;
import io.namesrv.server.observe.doctor.finding.Verdict;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.route.incident.RemovedTopics.RemovedQueues;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Explains why a topic that RocketMQ names itself does not exist. */
final class ReservedTopics {
    private static final String CLOUD_TRACE_PREFIX = "rmq_sys_TRACE_DATA_";

    private ReservedTopics() {}

    /** Returns the kind of a removed topic, whose cluster and group may no longer exist. */
    static TopicKind kindOf(String topic, RemovedQueues row) {
        return TopicKind.of(
                topic,
                name -> name.equals(row.cluster()) || name.equals(row.queues().brokerName()));
    }

    /** Returns an empty result for the name of an application's topic, and for an illegal consumer group. */
    static Optional<Verdict> explain(String topic, GroupStates states) {
        Set<String> clusters = states.groups().values().stream()
                .map(BrokerData::cluster)
                .collect(Collectors.toCollection(TreeSet::new));
        if (clusters.isEmpty()) {
            return Optional.empty();
        } else if (topic.contains("%RETRY%")) {
            return unusedByGroup(
                    topic,
                    Phrase.of(
                            "{} does not exist. A broker creates it when a consumer of this group needs it. If the consumers run but receive nothing, the brokers may lack the group: create it with mqadmin updateSubGroup.",
                            topic));
        } else if (topic.contains("%DLQ%")) {
            return unusedByGroup(
                    topic,
                    Phrase.of(
                            "{} does not exist. A broker creates it when a message of this group has used up its retries.",
                            topic));
        } else if (topic.contains("%LMQ%")) {
            return harmless(Phrase.of(
                    "{} is a light message queue, which only its broker knows. Do not create it. Clients use the route of its parent topic, so explain that topic.",
                    topic));
        } else if (topic.equals(TopicKind.AUTO_CREATE_TOPIC)) {
            return harmless(Phrase.of(
                    "{} does not exist, so automatic topic creation is off (autoCreateTopicEnable). This is harmless. Producers query it after they have found no route for their own topic.",
                    topic));
        } else if (topic.equals("AUTO_CREATE_TOPIC_KEY")) {
            return failure(Phrase.of(
                    "Clients of 4.3.0 query {} instead of TBW102, so they cannot create topics automatically. Upgrade them, or create their topics.",
                    topic));
        } else if (topic.equals("RMQ_SYS_TRACE_TOPIC")) {
            return failure(Phrase.of(
                    "{} does not exist, so message traces are lost. Set traceTopicEnable=true in a broker, and restart it.",
                    topic));
        } else if (topic.startsWith(CLOUD_TRACE_PREFIX)) {
            return failure(Phrase.of(
                    "{} does not exist, so the traces of clients with accessChannel=CLOUD are lost. No broker creates this topic. Set accessChannel=LOCAL in these clients, and traceTopicEnable=true in a broker.",
                    topic));
        } else if (topic.equals(TopicKinds.PROXY_TOPIC)
                && states.groups().keySet().stream().anyMatch(states::isOnlyRestored)) {
            return harmless(Phrase.of(
                    "{} gets a route when a master registers it, because a start of this name server does not restore it.",
                    topic));
        } else if (topic.equals(TopicKinds.PROXY_TOPIC)) {
            return failure(Phrase.of(
                    "{} does not exist. Proxies need it to share their consumers. A proxy creates it only at its start, and only if the brokers accept its credentials. If you run proxies, create it with mqadmin updateTopic.",
                    topic));
        } else if (clusters.stream().anyMatch(cluster -> topic.equals(cluster + TopicKind.REPLY_SUFFIX))) {
            return failure(Phrase.of(
                    "{} does not exist. Brokers create this topic for the replies of their cluster since 4.6.0. Only requests that wait for a reply need it.",
                    topic));
        } else if (clusters.contains(topic) || states.groups().containsKey(topic)) {
            return failure(Phrase.of(
                    "{} is the name of a cluster or a broker group. Brokers create this topic unless clusterTopicEnable or brokerTopicEnable is false.",
                    topic));
        } else if (topic.equals("DefaultCluster")
                || clusters.stream().anyMatch(cluster -> UserText.strip(cluster).equalsIgnoreCase(topic))) {
            return failure(Phrase.of(
                    "{} is named after a cluster that does not exist. The clusters are: {}. A proxy takes this name from rocketMQClusterName.",
                    topic,
                    String.join(", ", clusters)));
        } else if (TopicKind.of(topic) == TopicKind.SYSTEM) {
            return harmless(Phrase.of(
                    "{} does not exist. Its name is reserved for RocketMQ. A broker creates such a topic only if it knows the name and uses its feature.",
                    topic));
        }
        return Optional.empty();
    }

    private static Optional<Verdict> unusedByGroup(String topic, Phrase text) {
        return ClientTopicRules.checkName(topic).isPresent()
                ? Optional.empty()
                : harmless(ClientTopicRules.withGroupLimit(topic, text));
    }

    private static Optional<Verdict> harmless(Phrase text) {
        return Optional.of(Verdict.failure(Severity.INFO, text));
    }

    private static Optional<Verdict> failure(Phrase text) {
        return Optional.of(Verdict.failure(Severity.ERROR, text));
    }
}
