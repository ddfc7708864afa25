package io.namesrv.server.route.snapshot;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.RouteSnapshot.Topic;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.server.client.wire.TopicJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes and decodes a part of the route tables for the transfer between name servers. The rows have the same JSON as
 * in the snapshot files. An instance shares equal rows between the parts that it decodes, and is not thread-safe.
 */
public final class SnapshotPart {
    private final TopicQueueParseCache parseCache = new TopicQueueParseCache();

    public static byte[] encode(RouteSnapshot part) {
        Map<TopicQueueEntry, JSONObject> queues = new HashMap<>();
        List<JSONObject> topics = part.topics().stream()
                .map(topic -> JSONObject.of(
                        "topic",
                        topic.topic(),
                        "queues",
                        topic.queues().stream()
                                .map(queue -> queues.computeIfAbsent(queue, SnapshotJson::queue))
                                .toList()))
                .toList();
        return SnapshotJson.encode(JSONObject.of(
                "members",
                part.members().stream().map(SnapshotPart::toJson).toList(),
                "topics",
                topics,
                "mappings",
                part.mappings().stream().map(TopicJson::toJson).toList()));
    }

    private static JSONObject toJson(Member member) {
        Broker broker = member.broker();
        JSONObject row = SnapshotJson.member(member).fluentPut("remainingMillis", member.remainingMillis());
        row.putAll(SnapshotJson.group(
                broker.clusterName(), broker.brokerName(), broker.enableActingMaster(), broker.zoneName()));
        return row;
    }

    /**
     * Decodes a part.
     *
     * @throws JsonFormatException if the JSON is malformed
     */
    public RouteSnapshot decode(byte[] json) {
        List<Member> members = List.of();
        List<Topic> topics = List.of();
        List<TopicQueueMappingInfo> mappings = List.of();
        JsonReader reader = JsonReader.withInterner(parseCache.names, json, 0, json.length, SnapshotRow.MAX_DEPTH);
        reader.beginObject();
        while (reader.nextNonNullMember()) {
            switch (reader.name()) {
                case "members" -> members = SnapshotRow.list(reader, () -> readMember(reader));
                case "topics" -> topics = SnapshotRow.list(reader, () -> readTopic(reader));
                case "mappings" -> mappings = SnapshotRow.list(reader, () -> TopicJson.readMapping(reader, () -> {}));
                default -> reader.skip();
            }
        }
        reader.end();
        return new RouteSnapshot(0, members, topics, mappings);
    }

    private Member readMember(JsonReader reader) {
        SnapshotRow row = SnapshotRow.of(reader, parseCache);
        return row.memberOf(row).withRemainingMillis(row.remainingMillis);
    }

    private Topic readTopic(JsonReader reader) {
        SnapshotRow row = SnapshotRow.of(reader, parseCache);
        return new Topic(row.topic, row.queues);
    }
}
