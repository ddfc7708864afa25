package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.CommandSuggester;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.finding.Repair;
import io.namesrv.server.observe.doctor.source.ClusterSources;
import io.namesrv.server.observe.layout.ClusterLayout;
import io.namesrv.server.observe.layout.GroupState;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.OrderConf;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.observe.layout.Placement;
import io.namesrv.server.peer.directory.PeerView;
import io.namesrv.server.protocol.NameValidator;
import io.namesrv.server.request.usage.TopicUsage.MissingTopic;
import io.namesrv.server.route.incident.RemovedTopics.RemovedQueues;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The checks of topics that clients cannot use. */
final class TopicChecks {
    private TopicChecks() {}

    /** Returns the queues of replaced groups that clients still need. The other topics were probably given up with them. */
    static Map<String, List<RemovedQueues>> neededOfReplacedGroups(ClusterSources sources, Instant now) {
        Map<String, List<RemovedQueues>> needed =
                sources.removals().neededQueuesOf(sources.removals().brokers().replacedGroups());
        if (!needed.isEmpty()) {
            needed.keySet()
                    .retainAll(missingTopics(sources, needed::containsKey, now).keySet());
        }
        return needed;
    }

    static Map<String, MissingTopic> missingTopics(ClusterSources sources, Predicate<String> filter, Instant now) {
        Map<String, MissingTopic> all = new LinkedHashMap<>();
        sources.usage().missingTopics(filter).forEach(local -> all.put(local.topic(), local));
        for (PeerView peer : sources.servers().peers()) {
            for (String topic : peer.responds() ? peer.brokers().missingTopics() : List.<String>of()) {
                if (filter.test(topic) && sources.routes().topic(topic).isEmpty()) {
                    all.putIfAbsent(
                            topic, new MissingTopic(topic, now, now, 0, List.of("clients of " + peer.address())));
                }
            }
        }
        return all;
    }

    /** Returns the names that a client can have mistyped: the topics with a route, and the removed ones that are still queried. */
    static List<String> namesInUse(Inspection inspection) {
        ClusterSources sources = inspection.sources();
        Set<String> removed = sources.removals().topics().names();
        List<String> names = new ArrayList<>(sources.routes().allTopicList());
        names.addAll(missingTopics(sources, removed::contains, inspection.now()).keySet());
        return names;
    }

    /** Returns the sorted topics whose writable groups all fail to respond, although no peer has confirmed their failure. */
    static List<String> inDoubt(Inspection inspection) {
        GroupStates states = inspection.states();
        if (states.outages().stream().noneMatch(Outage::isUnresponsive)) {
            return List.of();
        }
        TopicDiagnosis diagnosis = new TopicDiagnosis(inspection, false);
        Set<String> unresponsive = states.groups().keySet().stream()
                .filter(group -> states.of(group) == GroupState.UNRESPONSIVE)
                .collect(Collectors.toSet());
        List<String> topics = new ArrayList<>();
        for (Placement placement : inspection.layout().placements()) {
            List<String> writers = placement.queues().stream()
                    .filter(entry -> diagnosis.isWritable(placement.topics().getFirst(), entry))
                    .map(TopicQueueEntry::brokerName)
                    .toList();
            if (!writers.isEmpty() && unresponsive.containsAll(writers)) {
                topics.addAll(placement.topics());
            }
        }
        return topics.stream().sorted().toList();
    }

    /** Finds order configurations that cannot be parsed, or that name queues that are not in the route of their topic. */
    static void brokenOrderConfs(Inspection inspection, Findings findings) {
        ClusterLayout layout = inspection.layout();
        for (String topic : layout.orderTopics()) {
            OrderConf conf = layout.orderConf(topic);
            Map<String, QueueData> route = new TreeMap<>();
            Placement placement = layout.pinned().get(topic);
            if (placement != null) {
                placement.queues().forEach(queue -> route.put(queue.brokerName(), queue.declared()));
            }
            // An operator can store the configuration before creating the topic.
            Predicate<String> exists = route.isEmpty()
                    ? group -> layout.states().groups().containsKey(group)
                    : group -> conf.queues().getOrDefault(group, 0) <= queueCount(route.get(group));
            List<String> missing = conf.queues().keySet().stream()
                    .filter(exists.negate())
                    .map(NameValidator::sanitizeIfInvalid)
                    .toList();
            Optional<Outage> outage = missing.stream()
                    .filter(group -> conf.valid() && !route.containsKey(group))
                    .flatMap(group -> layout.states().outageOf(group).stream())
                    .filter(cause -> cause.kind().isRemoval() || cause.kind() == Outage.Kind.REJECTED)
                    .findFirst();
            if (outage.isPresent()) {
                // The configuration is right again when the broker returns. A change would move the message keys.
                Phrase cause = Phrase.of(
                        "The order configuration of {} names {}, which is not registered.",
                        topic,
                        outage.get().group());
                findings.add(
                        OutageChecks.advise(Finding.ofTopic(topic, cause), outage.get(), inspection),
                        Doubts.aboutBroker(outage.get()));
            } else if (!conf.valid() || !missing.isEmpty()) {
                // The repair of the topic brings its queues back. A change would move the message keys for good.
                boolean awaitsRepair = conf.valid()
                        && placement != null
                        && inspection.expected().isReduced(topic, placement.queues());
                findings.addAll(List.of(topic), name -> {
                    Finding finding = describeOrderConf(name, conf, route, missing, inspection.suggester());
                    return awaitsRepair
                            ? finding.repairedBy(Repair.omitting(Phrase.of(
                                    "No command for {}: first restore the queues that its master has lost.", name)))
                            : finding;
                });
            }
        }
    }

    /** Returns the number of queues for which a broker accepts messages, or -1 if the broker lacks the topic. */
    private static int queueCount(@Nullable QueueData queues) {
        return queues == null ? -1 : Math.max(queues.readQueueNums(), queues.writeQueueNums());
    }

    private static Finding describeOrderConf(
            String topic,
            OrderConf conf,
            Map<String, QueueData> route,
            List<String> missing,
            CommandSuggester suggester) {
        Phrase cause = conf.valid()
                ? Phrase.of("The order configuration of {} names a broker or queues that are not in the route.", topic)
                : Phrase.of("The order configuration of {} does not have the form name:number;name:number.", topic);
        if (route.isEmpty()) {
            // There is no command, because the only broker of the topic may just be restarting.
            return Finding.ofTopic(
                            topic, Phrase.of("{} If the topic was deleted, use updateOrderConf -m delete.", cause))
                    .affecting(missing);
        }

        return Finding.ofTopic(topic, cause)
                .affecting(missing)
                .repairedBy(
                        suggester.updateOrderConf(topic, correct(conf, route)).toRepair(topic));
    }

    /**
     * Returns a corrected order configuration, with the entries in their original order. Appends the missing groups of
     * the route in two cases: no entry names a group of the route, or an entry is malformed and could mean any group.
     */
    private static String correct(OrderConf conf, Map<String, QueueData> route) {
        Map<String, Integer> entries = new LinkedHashMap<>();
        conf.queues().forEach((group, number) -> {
            QueueData queues = route.get(group);
            if (queues != null) {
                boolean usable = number <= queueCount(queues) && (number > 0 || conf.valid());
                entries.put(group, usable ? number : queues.writeQueueNums());
            }
        });
        if (entries.isEmpty() || (!conf.valid() && conf.queues().containsValue(0))) {
            route.forEach((group, queues) -> entries.putIfAbsent(group, queues.writeQueueNums()));
        }
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + ":" + entry.getValue())
                .collect(Collectors.joining(";"));
    }
}
