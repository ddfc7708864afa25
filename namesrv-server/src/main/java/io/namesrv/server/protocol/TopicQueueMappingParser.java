package io.namesrv.server.protocol;

import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import java.util.SortedMap;
import java.util.TreeMap;

/** Parses mappings of static topics, as brokers since release 5.0.0 send them. A null value counts as missing. */
public final class TopicQueueMappingParser {
    private TopicQueueMappingParser() {}

    /**
     * Parses the mapping at the current position of the reader.
     *
     * @param onQueue called before each queue of the mapping is read
     */
    public static TopicQueueMappingInfo parse(JsonReader json, Runnable onQueue) {
        String topic = "";
        String scope = "__global__";
        int totalQueues = 0;
        String bname = "";
        long epoch = 0;
        boolean dirty = false;
        SortedMap<Integer, Integer> currIdMap = new TreeMap<>();
        json.beginObject();
        while (json.nextNonNullMember()) {
            switch (json.name()) {
                case "topic" -> topic = json.stringOrText();
                case "scope" -> scope = json.stringOrText();
                case "totalQueues" -> totalQueues = json.intValue();
                case "bname" -> bname = json.stringOrText();
                case "epoch" -> epoch = json.longValue();
                case "dirty" -> dirty = json.booleanValue();
                case "currIdMap" -> readQueueIds(json, currIdMap, onQueue);
                default -> json.skip();
            }
        }
        return new TopicQueueMappingInfo(topic, scope, totalQueues, bname, epoch, dirty, currIdMap);
    }

    private static void readQueueIds(JsonReader json, SortedMap<Integer, Integer> target, Runnable onQueue) {
        json.beginObject();
        while (json.nextMember()) {
            String logicalId = json.name();
            if (json.tryNull()) {
                continue;
            }
            onQueue.run();
            int physicalId = json.intValue();
            try {
                target.put(Integer.valueOf(logicalId), physicalId);
            } catch (NumberFormatException e) {
                throw new JsonFormatException("malformed JSON: currIdMap has a key that is not a queue ID");
            }
        }
    }
}
