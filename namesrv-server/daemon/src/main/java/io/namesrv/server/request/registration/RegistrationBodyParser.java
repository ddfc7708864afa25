package io.namesrv.server.request.registration;

import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.json.StringInterner;
import io.namesrv.server.client.wire.TopicJson;
import io.namesrv.server.protocol.NameValidator;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Parses the JSON bodies that brokers send: registrations (103), data version queries (322) and registrations of single
 * topics (217). A member with the value null is treated as missing. Unknown members are skipped. Invalid JSON and
 * values of an unexpected type cause a {@link JsonFormatException}.
 */
public final class RegistrationBodyParser {
    /** The maximum number of filter servers that are stored for a broker. Further filter servers are ignored. */
    private static final int FILTER_SERVERS_MAX = 64;

    /** The maximum number of brokers in the body of a 217 request. */
    private static final int QUEUE_DATAS_MAX = 10_000;

    /** The size of a topic with a name of ten characters and without attributes, as a 5.x broker writes it. */
    private static final int SMALL_TOPIC_BYTES = 160;

    /** The content of a registration body. */
    record Body(TopicTable table, FilterServers filterServers) {
        /** The content of an empty body. */
        static final Body NONE = new Body(TopicTable.NONE, FilterServers.NONE);
        /**
         * The content of an empty body from a broker older than release 3.0.11. Such a body does not change the
         * broker's registered filter servers.
         */
        static final Body UNSTATED = new Body(TopicTable.NONE, FilterServers.UNSPECIFIED);
    }

    private final NameValidator validator;
    private final int jsonMaxDepth;
    private final int jsonMaxNumberLength;

    /**
     * Creates the parser.
     *
     * @param jsonMaxDepth the maximum nesting depth
     * @param jsonMaxNumberLength the maximum number of digits of a number
     */
    public RegistrationBodyParser(NameValidator validator, int jsonMaxDepth, int jsonMaxNumberLength) {
        this.validator = validator;
        this.jsonMaxDepth = jsonMaxDepth;
        this.jsonMaxNumberLength = jsonMaxNumberLength;
    }

    /** Parses a complete JSON text. */
    private <T> T parse(byte[] text, Function<JsonReader, T> reader) {
        JsonReader json = new JsonReader(text, 0, text.length, jsonMaxDepth, jsonMaxNumberLength);
        T value = reader.apply(json);
        json.end();
        return value;
    }

    private <T> T parseOrDefault(byte[] text, Function<JsonReader, T> reader, T absent) {
        return text.length == 0 ? absent : parse(text, json -> json.tryNull() ? absent : reader.apply(json));
    }

    /**
     * Creates a reader for a topic table. The reader returns the same instance for equal strings. This saves memory,
     * because the same names occur many times in a table.
     */
    private JsonReader newTableReader(ByteBuffer text) {
        return JsonReader.withInterner(
                new StringInterner(),
                text.array(),
                text.arrayOffset(),
                text.limit(),
                jsonMaxDepth,
                jsonMaxNumberLength);
    }

    /** Creates a builder for the topics of one body. */
    TopicTableBuilder newTableBuilder(GlobalInboundQuota.DecodeReservation reservation, int expectedTopics) {
        return new TopicTableBuilder(validator, reservation, expectedTopics);
    }

    /**
     * Parses a registration body in the format that brokers use since release 3.0.11. The body contains the filter
     * servers, and the topic table in a wrapper object.
     *
     * @param reservation the quota reservation, to which the size of the parsed objects is added
     * @throws QuotaExceededException if the quota is used up
     */
    Body parseWrapped(ByteBuffer body, GlobalInboundQuota.DecodeReservation reservation) {
        JsonReader json = newTableReader(body);
        TopicTableBuilder table = newTableBuilder(reservation, body.limit() / SMALL_TOPIC_BYTES);
        List<String> filterServers = new ArrayList<>();
        json.beginObject();
        while (json.nextNonNullMember()) {
            switch (json.name()) {
                case "topicConfigSerializeWrapper" -> readWrapper(json, table);
                case "filterServerList" -> readFilterServers(json, filterServers);
                default -> json.skip();
            }
        }
        json.end();
        return new Body(table.build(), new FilterServers(true, filterServers));
    }

    /**
     * Parses a registration body in the format that brokers used before release 3.0.11. The body contains only the
     * topic table.
     */
    Body parseUnwrapped(ByteBuffer body, GlobalInboundQuota.DecodeReservation reservation) {
        JsonReader json = newTableReader(body);
        TopicTableBuilder table = newTableBuilder(reservation, body.limit() / SMALL_TOPIC_BYTES);
        readWrapper(json, table);
        json.end();
        return new Body(table.build(), FilterServers.UNSPECIFIED);
    }

    private void readWrapper(JsonReader json, TopicTableBuilder table) {
        json.beginObject();
        while (json.nextNonNullMember()) {
            switch (json.name()) {
                case "dataVersion" -> table.dataVersion(TopicJson.readDataVersion(json));
                case "topicConfigTable" -> readTopics(json, table);
                case "topicQueueMappingInfoMap" -> readMappings(json, table);
                default -> json.skip();
            }
        }
    }

    /**
     * Reads the topic table. The name of a topic is read from its member {@code topicName}, not from the key in the
     * table.
     */
    private static void readTopics(JsonReader json, TopicTableBuilder table) {
        TopicTemplateCache templates = new TopicTemplateCache();
        json.beginObject();
        while (json.skipToNextMember()) {
            if (json.tryNull()) {
                table.skip();
            } else if (!templates.read(json, table)) {
                table.add(readTopic(json, templates));
            }
        }
    }

    private static TopicConfig readTopic(JsonReader json, TopicTemplateCache templates) {
        int start = json.position();
        TopicConfig topic = TopicJson.readTopic(json);
        templates.remember(json.text(), start, json.position(), topic);
        return topic;
    }

    private static void readMappings(JsonReader json, TopicTableBuilder table) {
        json.beginObject();
        while (json.nextNonNullMember()) {
            table.add(TopicJson.readMapping(json, table::countMappedQueue));
        }
    }

    /**
     * Parses the body of a 217 request and returns the numbers of queues on each broker. The body has the same JSON
     * members as a route, but only {@code queueDatas} is read. If a broker occurs more than once, its last entry is
     * used.
     */
    public List<QueueData> parseRouteQueues(byte[] body) {
        return parse(body, RegistrationBodyParser::readRoute);
    }

    private static List<QueueData> readRoute(JsonReader json) {
        Map<String, QueueData> queues = new LinkedHashMap<>();
        json.beginObject();
        while (json.nextNonNullMember()) {
            if (json.name().equals("queueDatas")) {
                readRouteQueues(json, queues);
            } else {
                json.skip();
            }
        }
        return List.copyOf(queues.values());
    }

    private static void readRouteQueues(JsonReader json, Map<String, QueueData> target) {
        json.beginArray();
        while (json.nextNonNullElement()) {
            QueueData queue = TopicJson.readQueue(json);
            target.put(queue.brokerName(), queue);
            if (target.size() > QUEUE_DATAS_MAX) {
                throw new JsonFormatException("queueDatas has more than " + QUEUE_DATAS_MAX + " brokers");
            }
        }
    }

    private List<String> readFilterServers(JsonReader json, List<String> target) {
        json.beginArray();
        while (json.nextNonNullElement()) {
            String filterServer = json.stringOrText();
            if (target.size() < FILTER_SERVERS_MAX
                    && validator.checkText(filterServer).isEmpty()) {
                target.add(filterServer);
            }
        }
        return target;
    }

    // ---- parts of a compressed body

    /** Parses a data version. Returns {@link DataVersion#NONE} for an empty array. */
    DataVersion parseDataVersion(byte[] text) {
        return parseOrDefault(text, TopicJson::readDataVersion, DataVersion.NONE);
    }

    /** Parses the attributes of a topic. They are unknown if the text is invalid. */
    TopicAttributes parseAttributes(String text) {
        try {
            return parseOrDefault(
                    text.getBytes(StandardCharsets.UTF_8), TopicJson::readAttributes, TopicAttributes.NONE);
        } catch (JsonFormatException _) {
            return TopicAttributes.UNKNOWN;
        }
    }

    /** Parses a list of filter servers. Returns an empty list for an empty array. */
    List<String> parseFilterServers(byte[] text) {
        return parseOrDefault(text, json -> readFilterServers(json, new ArrayList<>()), List.of());
    }

    /**
     * Parses the mapping of a static topic.
     *
     * @param onQueue called before each queue of the mapping is read
     */
    TopicQueueMappingInfo parseMapping(byte[] text, Runnable onQueue) {
        return parse(text, json -> TopicJson.readMapping(json, onQueue));
    }
}
