package io.namesrv.server.snapshot;

import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.RouteSnapshot.Topic;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.server.file.AtomicFile.BadContentException;
import io.namesrv.server.protocol.TopicJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * Builds the latest state of the routes from a full snapshot file and its change log. Does not check whether rows
 * contradict each other. The route tables skip contradictory rows when they load the result.
 */
final class SnapshotBuilder {
    private static final int PROGRESS_INTERVAL = 1_000;

    private final IntConsumer progress;
    private final TopicQueueParseCache parseCache = new TopicQueueParseCache();

    /**
     * The names of the topics in {@link #topics}, grouped by broker group. The set of a group can contain topics that
     * the group no longer has. This index is built on first use.
     */
    private final Map<String, Set<String>> topicsByBroker = new HashMap<>();

    private boolean indexed;
    private long changes;
    private final Map<String, SnapshotRow> groups = new TreeMap<>();
    private final Map<String, SortedMap<Long, SnapshotRow>> members = new HashMap<>();
    private final Map<String, List<TopicQueueEntry>> topics = new LinkedHashMap<>();
    private final Map<String, Map<String, TopicQueueMappingInfo>> mappings = new HashMap<>();

    /**
     * Creates an empty builder.
     *
     * @param progress called at intervals with the number of topics read so far
     */
    SnapshotBuilder(IntConsumer progress) {
        this.progress = progress;
    }

    /** Reads the payload of a full snapshot file. */
    void readPayload(byte[] content, int offset, int length) {
        JsonReader reader = newReader(content, offset, length);
        reader.beginObject();
        while (reader.nextMember()) {
            switch (reader.name()) {
                case "groups" -> forEachRow(reader, () -> addGroup(SnapshotRow.of(reader, parseCache)));
                case "topics" -> forEachRow(reader, () -> addTopic(SnapshotRow.of(reader, parseCache)));
                case "mappings" -> forEachRow(reader, () -> putMapping(reader));
                default -> reader.skip();
            }
        }
        reader.end();
    }

    private static void forEachRow(JsonReader reader, Runnable readRow) {
        reader.beginArray();
        while (reader.nextElement()) {
            readRow.run();
        }
    }

    private void addGroup(SnapshotRow row) {
        groups.put(row.brokerName, row);
        row.members.forEach(member -> membersOf(row.brokerName).put(member.id, member));
    }

    private void addTopic(SnapshotRow row) {
        topics.put(row.topic, row.queues);
        if (topics.size() % PROGRESS_INTERVAL == 0) {
            progress.accept(topics.size());
        }
    }

    private JsonReader newReader(byte[] content, int offset, int length) {
        return JsonReader.withInterner(parseCache.names, content, offset, length, SnapshotRow.MAX_DEPTH);
    }

    /**
     * Reads one change and applies it. The input must end after this change.
     *
     * @param expectedNumber the sequence number that the change must have
     */
    void apply(byte[] content, int offset, int length, long expectedNumber) throws BadContentException {
        JsonReader reader = newReader(content, offset, length);
        SnapshotRow change = SnapshotRow.of(reader, parseCache);
        reader.end();
        if (change.n != expectedNumber) {
            throw new BadContentException("line " + expectedNumber + " has the number " + change.n);
        }
        switch (change.op) {
            case "putMember" -> putMember(change);
            case "removeMember" -> removeMember(change);
            case "putFilterServers" -> putFilterServers(change);
            case "group" -> {
                if (change.removed) {
                    removeGroup(change.brokerName);
                } else {
                    groups.put(change.brokerName, change);
                }
            }
            case "putQueue" -> putQueue(change.topic, parseCache.intern(change.queue()));
            case "putQueues" -> {
                TopicQueueEntry queue = parseCache.intern(change.queue());
                change.topics.forEach(topic -> putQueue(topic, queue));
            }
            case "removeQueue" -> removeQueue(change.topic, change.brokerName);
            case "putMapping" -> putMapping(newReader(content, offset, length));
            case "removeMapping" -> mappingsOf(change.brokerName).remove(change.topic);
            default -> throw new BadContentException("line " + expectedNumber + " has an unknown operation");
        }
        changes++;
    }

    int topics() {
        return topics.size();
    }

    /** Returns the number of changes applied so far. */
    long changes() {
        return changes;
    }

    private void putMember(SnapshotRow change) {
        // The line of a new or moved group follows the line of its member, and can be lost in a crash.
        groups.computeIfAbsent(change.brokerName, name -> change).cluster = change.cluster;
        membersAt(change.brokerName, change).forEach(previous -> change.filterServers = previous.filterServers);
        removeMember(change);
        membersOf(change.brokerName).put(change.id, change);
    }

    private void removeMember(SnapshotRow change) {
        membersOf(change.brokerName).values().removeAll(membersAt(change.brokerName, change));
    }

    private void putFilterServers(SnapshotRow change) {
        for (String brokerName : groups.keySet()) {
            membersAt(brokerName, change).forEach(member -> member.filterServers = change.filterServers);
        }
    }

    /** Returns the members of a group whose cluster and address match the row {@code change}. */
    private List<SnapshotRow> membersAt(String brokerName, SnapshotRow change) {
        SnapshotRow group = groups.get(brokerName);
        if (group == null || !group.cluster.equals(change.cluster)) {
            return List.of();
        }
        return membersOf(brokerName).values().stream()
                .filter(member -> member.addr.equals(change.addr))
                .toList();
    }

    private SortedMap<Long, SnapshotRow> membersOf(String brokerName) {
        return members.computeIfAbsent(brokerName, name -> new TreeMap<>());
    }

    private Map<String, TopicQueueMappingInfo> mappingsOf(String brokerName) {
        return mappings.computeIfAbsent(brokerName, name -> new HashMap<>());
    }

    private void putQueue(String topic, TopicQueueEntry queue) {
        List<TopicQueueEntry> queues = topics.computeIfAbsent(topic, name -> new ArrayList<>(1));
        for (int i = 0; i < queues.size(); i++) {
            if (queues.get(i).brokerName().equals(queue.brokerName())) {
                queues.set(i, queue);
                return;
            }
        }
        queues.add(queue);
        index(topic, queue);
    }

    private void removeQueue(String topic, String brokerName) {
        List<TopicQueueEntry> queues = topics.getOrDefault(topic, List.of());
        if (!queues.isEmpty() && queues.removeIf(row -> row.brokerName().equals(brokerName)) && queues.isEmpty()) {
            topics.remove(topic);
        }
    }

    private void removeGroup(String brokerName) {
        groups.remove(brokerName);
        members.remove(brokerName);
        mappings.remove(brokerName);
        if (!indexed) {
            indexed = true;
            topics.forEach((topic, queues) -> queues.forEach(queue -> index(topic, queue)));
        }
        topicsByBroker.getOrDefault(brokerName, Set.of()).forEach(topic -> removeQueue(topic, brokerName));
        topicsByBroker.remove(brokerName);
    }

    private void index(String topic, TopicQueueEntry queue) {
        if (indexed) {
            topicsByBroker
                    .computeIfAbsent(queue.brokerName(), name -> new HashSet<>())
                    .add(topic);
        }
    }

    private void putMapping(JsonReader reader) {
        TopicQueueMappingInfo mapping = TopicJson.readMapping(reader, () -> {});
        mappingsOf(mapping.bname()).put(mapping.topic(), mapping);
    }

    /** Returns the snapshot. */
    RouteSnapshot build() {
        List<Member> brokers = new ArrayList<>();
        groups.forEach((name, group) -> membersOf(name).values().forEach(row -> brokers.add(row.memberOf(group))));
        List<Topic> rows = new ArrayList<>(topics.size());
        topics.forEach((topic, queues) -> rows.add(new Topic(topic, List.copyOf(queues))));
        List<TopicQueueMappingInfo> mappingRows = new ArrayList<>();
        mappings.values().forEach(byTopic -> mappingRows.addAll(byTopic.values()));
        return new RouteSnapshot(0, brokers, rows, mappingRows);
    }
}
