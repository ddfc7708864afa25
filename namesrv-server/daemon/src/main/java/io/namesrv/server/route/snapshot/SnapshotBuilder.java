package io.namesrv.server.route.snapshot;

import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.RouteSnapshot.Topic;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.server.client.wire.TopicJson;
import io.namesrv.server.file.AtomicFile.BadContentException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * Builds the latest state of the routes from a full snapshot file and its change log. Does not check whether rows
 * contradict each other. The route tables skip contradictory rows when they load the result.
 */
final class SnapshotBuilder {
    private static final int PROGRESS_INTERVAL = 1_000;

    // Estimates of the heap in bytes that the rows of a full snapshot need in the builder and in its result.
    private static final int TOPIC_BYTES = 200;
    private static final int QUEUE_BYTES = 16;
    private static final int DIFFERENT_QUEUE_BYTES = 144;
    private static final int BYTES_PER_JSON_BYTE = 4;

    private final long maxBytes;
    private final IntConsumer progress;
    private final TopicQueueParseCache parseCache;

    /**
     * The names of the topics in {@link #topics}, grouped by broker group. The list of a group can contain duplicates,
     * and topics that the group no longer has. This index is built on first use.
     */
    private final Map<String, List<String>> topicsByBroker = new HashMap<>();

    private boolean indexed;
    private long changes;
    private long rowBytes;
    private final Map<String, SnapshotRow> groups = new TreeMap<>();
    private final Map<String, SortedMap<Long, SnapshotRow>> members = new HashMap<>();
    private final Map<String, List<TopicQueueEntry>> topics = new LinkedHashMap<>();
    private final Map<String, Map<String, TopicQueueMappingInfo>> mappings = new HashMap<>();

    /**
     * Creates an empty builder that uses at most half of the heap for the routes of a full snapshot, and a further
     * sixteenth for attributes.
     *
     * @param progress called at intervals with the number of topics read so far
     */
    SnapshotBuilder(IntConsumer progress) {
        this(progress, Runtime.getRuntime().maxMemory() / 2);
    }

    SnapshotBuilder(IntConsumer progress, long maxBytes) {
        this.progress = progress;
        this.maxBytes = maxBytes;
        this.parseCache = new TopicQueueParseCache(maxBytes / 8);
    }

    /**
     * Reads the payload of a full snapshot file.
     *
     * @throws IOException if the input cannot be read, or if the rows need too much memory
     */
    void readPayload(InputStream input) throws IOException {
        JsonStream json = new JsonStream(input, parseCache.names, (int) Math.min(maxBytes / 8, 1 << 30));
        json.begin('{');
        while (json.next('}')) {
            switch (json.name()) {
                case "groups" -> readRows(json, this::readRow, this::addGroup);
                case "topics" -> readTopics(json);
                case "mappings" -> readRows(json, SnapshotBuilder::readMapping, this::putMapping);
                default -> json.skip();
            }
        }
        json.end();
    }

    private <T> void readRows(JsonStream json, Function<JsonReader, T> parser, Consumer<T> action) throws IOException {
        json.begin('[');
        while (json.next(']')) {
            long start = json.offset();
            action.accept(json.value(parser));
            reserve(BYTES_PER_JSON_BYTE * (json.offset() - start));
        }
    }

    /** Topics share their queue entries, so they need much less memory than their JSON. */
    private void readTopics(JsonStream json) throws IOException {
        json.begin('[');
        while (json.next(']')) {
            SnapshotRow row = json.value(this::readRow);
            addTopic(row);
            reserve(TOPIC_BYTES + 2L * row.topic.length() + (long) QUEUE_BYTES * row.queues.size());
        }
    }

    private void reserve(long bytes) throws IOException {
        rowBytes += bytes;
        if (rowBytes + (long) DIFFERENT_QUEUE_BYTES * parseCache.differentQueues() > maxBytes) {
            throw new IOException("the routes are too large for this heap: they need more than " + maxBytes + " bytes");
        }
    }

    private SnapshotRow readRow(JsonReader reader) {
        return SnapshotRow.of(reader, parseCache);
    }

    private static TopicQueueMappingInfo readMapping(JsonReader reader) {
        return TopicJson.readMapping(reader, () -> {});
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
        SnapshotRow change = readRow(reader);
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
            case "putMapping" -> putMapping(readMapping(newReader(content, offset, length)));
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
        // Older files identify the broker only by its cluster and address.
        for (String brokerName : change.brokerName.isEmpty() ? groups.keySet() : Set.of(change.brokerName)) {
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
        topicsByBroker.getOrDefault(brokerName, List.of()).forEach(topic -> removeQueue(topic, brokerName));
        topicsByBroker.remove(brokerName);
    }

    private void index(String topic, TopicQueueEntry queue) {
        if (indexed) {
            topicsByBroker
                    .computeIfAbsent(queue.brokerName(), name -> new ArrayList<>())
                    .add(topic);
        }
    }

    private void putMapping(TopicQueueMappingInfo mapping) {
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
