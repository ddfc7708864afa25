package io.namesrv.server.registration;

import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.json.StringInterner;
import io.namesrv.server.protocol.NameValidator;
import io.namesrv.server.protocol.TopicQueueMappingParser;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the JSON bodies that brokers send: registrations (103), data version queries (322) and registrations of single
 * topics (217). A member with the value null is treated as missing. Unknown members are skipped. Invalid JSON and
 * values of an unexpected type cause a {@link JsonFormatException}.
 */
public final class RegistrationBodyParser {
    /**
     * The default number of queues, for topics whose JSON does not contain this number. NameServer 4.9.7 and 5.3.3 use
     * the same default.
     */
    private static final int DEFAULT_QUEUES = 16;
    /** The maximum number of filter servers that are stored for a broker. Further filter servers are ignored. */
    private static final int FILTER_SERVERS_MAX = 64;

    /** The maximum number of brokers in the body of a 217 request. */
    private static final int QUEUE_DATAS_MAX = 10_000;

    /**
     * The maximum number of characters of an integer. A longer value is treated as out of range without parsing it,
     * because the parsing time grows with the square of the length.
     */
    private static final int NUMBER_MAX = 100;

    private static final String TOPIC_NAME = "topicName";

    /** The default permission, for topics whose JSON does not contain a permission: read and write. */
    private static final int DEFAULT_PERM = 6;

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
    private final int topicsMax;

    /**
     * Creates a parser.
     *
     * @param jsonMaxDepth the maximum nesting depth
     * @param jsonMaxNumberLength the maximum number of digits of a number
     * @param topicsMax the maximum number of topics of one registration
     */
    public RegistrationBodyParser(NameValidator validator, int jsonMaxDepth, int jsonMaxNumberLength, int topicsMax) {
        this.validator = validator;
        this.jsonMaxDepth = jsonMaxDepth;
        this.jsonMaxNumberLength = jsonMaxNumberLength;
        this.topicsMax = topicsMax;
    }

    private JsonReader newReader(byte[] text) {
        return new JsonReader(text, 0, text.length, jsonMaxDepth, jsonMaxNumberLength, JsonReader.MAX_EXPONENT_LENGTH);
    }

    /**
     * Creates a reader for a topic table. The reader returns the same instance for equal strings. This saves memory,
     * because the same names occur many times in a table.
     */
    private JsonReader newTableReader(byte[] text) {
        return JsonReader.withInterner(new StringInterner(), text, 0, text.length, jsonMaxDepth, jsonMaxNumberLength);
    }

    /** Creates a builder for the topics of one body. */
    TopicTableBuilder newTableBuilder(GlobalInboundQuota.DecodeReservation reservation) {
        return new TopicTableBuilder(validator, topicsMax, reservation);
    }

    /**
     * Parses a registration body in the format that brokers use since release 3.0.11. The body contains the filter
     * servers, and the topic table in a wrapper object.
     *
     * @param reservation the quota reservation, to which the size of the parsed objects is added
     * @throws QuotaExceededException if the quota is used up
     */
    Body parseWrapped(byte[] body, GlobalInboundQuota.DecodeReservation reservation) {
        JsonReader json = newTableReader(body);
        TopicTableBuilder table = newTableBuilder(reservation);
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
    Body parseUnwrapped(byte[] body, GlobalInboundQuota.DecodeReservation reservation) {
        JsonReader json = newTableReader(body);
        TopicTableBuilder table = newTableBuilder(reservation);
        readWrapper(json, table);
        json.end();
        return new Body(table.build(), FilterServers.UNSPECIFIED);
    }

    private void readWrapper(JsonReader json, TopicTableBuilder table) {
        json.beginObject();
        while (json.nextNonNullMember()) {
            switch (json.name()) {
                case "dataVersion" -> table.dataVersion(readDataVersion(json));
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
            } else {
                TopicConfig cached = templates.read(json);
                table.add(cached == null ? readTopic(json, templates) : cached);
            }
        }
    }

    /** Reads a topic without the template cache. */
    static TopicConfig readTopic(JsonReader json) {
        return readQueueConfig(json, TOPIC_NAME, DEFAULT_QUEUES, DEFAULT_PERM);
    }

    private static TopicConfig readTopic(JsonReader json, TopicTemplateCache templates) {
        int start = json.position();
        TopicConfig topic = readTopic(json);
        templates.remember(json.text(), start, json.position(), topic);
        return topic;
    }

    /**
     * Reads the numbers of queues and the permission of a topic on one broker. A number that is out of range becomes
     * {@link NameValidator#OUT_OF_RANGE}, so that only this topic is rejected and not the whole body.
     *
     * @param nameMember the member that contains the name: {@code topicName} in a registration, {@code brokerName} in a
     *     route
     */
    private static TopicConfig readQueueConfig(JsonReader json, String nameMember, int defaultQueues, int defaultPerm) {
        String name = "";
        int readQueues = defaultQueues;
        int writeQueues = defaultQueues;
        int permission = defaultPerm;
        int sysFlag = 0;
        json.beginObject();
        while (json.nextNonNullMember()) {
            switch (json.name()) {
                case "readQueueNums" -> readQueues = readInt(json);
                case "writeQueueNums" -> writeQueues = readInt(json);
                case "perm" -> permission = readInt(json);
                case "topicSysFlag" -> sysFlag = readInt(json);
                default -> {
                    if (json.name().equals(nameMember)) {
                        name = json.stringOrText();
                    } else {
                        json.skip();
                    }
                }
            }
        }
        return new TopicConfig(name, readQueues, writeQueues, permission, sysFlag);
    }

    private static int readInt(JsonReader json) {
        long integer = json.tryPlainInteger();
        if (integer != JsonReader.NOT_PLAIN) {
            return integer == (int) integer ? (int) integer : NameValidator.OUT_OF_RANGE;
        }
        String text = json.stringOrText();
        if (text.length() > NUMBER_MAX) {
            return NameValidator.OUT_OF_RANGE;
        }
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException ignored) {
            return parseLenientInt(text);
        }
    }

    /** Parses an integer that is written with a decimal point, such as 6.0, or that exceeds 32 bits. */
    private static int parseLenientInt(String text) {
        try {
            BigDecimal number = new BigDecimal(text).stripTrailingZeros();
            if (number.scale() <= 0) {
                boolean fits = number.compareTo(BigDecimal.valueOf(number.intValue())) == 0;
                return fits ? number.intValue() : NameValidator.OUT_OF_RANGE;
            }
        } catch (NumberFormatException ignored) {
            // rejected below, like a fraction
        }
        throw new JsonFormatException("malformed JSON: a topic has a value that is not an integer");
    }

    private static void readMappings(JsonReader json, TopicTableBuilder table) {
        json.beginObject();
        while (json.nextNonNullMember()) {
            table.add(TopicQueueMappingParser.parse(json, table::countMappedQueue));
        }
    }

    /**
     * Parses the body of a 217 request and returns the numbers of queues on each broker. The body has the same JSON
     * members as a route, but only {@code queueDatas} is read. If a broker occurs more than once, its last entry is
     * used.
     */
    public List<QueueData> parseRouteQueues(byte[] body) {
        JsonReader json = newReader(body);
        Map<String, QueueData> queues = new LinkedHashMap<>();
        json.beginObject();
        while (json.nextNonNullMember()) {
            if (json.name().equals("queueDatas")) {
                readRouteQueues(json, queues);
            } else {
                json.skip();
            }
        }
        json.end();
        return List.copyOf(queues.values());
    }

    private static void readRouteQueues(JsonReader json, Map<String, QueueData> target) {
        json.beginArray();
        while (json.nextNonNullElement()) {
            TopicConfig queue = readQueueConfig(json, "brokerName", 0, 0);
            target.put(queue.topicName(), queue.queuesOn(queue.topicName()));
            if (target.size() > QUEUE_DATAS_MAX) {
                throw new JsonFormatException("queueDatas has more than " + QUEUE_DATAS_MAX + " brokers");
            }
        }
    }

    private void readFilterServers(JsonReader json, List<String> target) {
        json.beginArray();
        while (json.nextNonNullElement()) {
            String filterServer = json.stringOrText();
            if (target.size() < FILTER_SERVERS_MAX
                    && validator.checkText(filterServer).isEmpty()) {
                target.add(filterServer);
            }
        }
    }

    // ---- parts of a compressed body

    /** Parses a data version. Returns {@link DataVersion#NONE} for an empty array. */
    DataVersion parseDataVersion(byte[] text) {
        if (text.length == 0) {
            return DataVersion.NONE;
        }
        JsonReader json = newReader(text);
        DataVersion version = json.tryNull() ? DataVersion.NONE : readDataVersion(json);
        json.end();
        return version;
    }

    /** Parses a list of filter servers. Returns an empty list for an empty array. */
    List<String> parseFilterServers(byte[] text) {
        if (text.length == 0) {
            return List.of();
        }
        JsonReader json = newReader(text);
        List<String> filterServers = new ArrayList<>();
        if (!json.tryNull()) {
            readFilterServers(json, filterServers);
        }
        json.end();
        return filterServers;
    }

    /**
     * Parses the mapping of a static topic.
     *
     * @param onQueue called before each queue of the mapping is read
     */
    TopicQueueMappingInfo parseMapping(byte[] text, Runnable onQueue) {
        JsonReader json = newReader(text);
        TopicQueueMappingInfo mapping = TopicQueueMappingParser.parse(json, onQueue);
        json.end();
        return mapping;
    }

    private static DataVersion readDataVersion(JsonReader json) {
        long counter = 0;
        long stateVersion = 0;
        long timestamp = 0;
        json.beginObject();
        while (json.nextNonNullMember()) {
            switch (json.name()) {
                case "counter" -> counter = json.longValue();
                case "stateVersion" -> stateVersion = json.longValue();
                case "timestamp" -> timestamp = json.longValue();
                default -> json.skip();
            }
        }
        return new DataVersion(stateVersion, timestamp, counter);
    }
}
