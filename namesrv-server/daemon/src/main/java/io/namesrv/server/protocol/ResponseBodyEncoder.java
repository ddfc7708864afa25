package io.namesrv.server.protocol;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONWriter;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerMemberGroup;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.server.client.wire.TopicJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes response bodies as UTF-8 JSON. The members of JSON objects are in alphabetical order, and absent members are
 * omitted. Broker groups and queues are written directly, which is faster than the library.
 *
 * <p>Maps with numeric keys can be written in two forms, see {@link Dialect}. Java clients can read both forms. A
 * client in another language may support only one of the two forms.
 */
public final class ResponseBodyEncoder {
    /** Determines how numeric keys and non-ASCII characters are written. */
    public enum Dialect {
        /**
         * Unquoted keys, {@code {0:"..."}}, and UTF-8 text. NameServer has always sent this form to clients older than
         * 4.9.4.
         */
        BARE_KEYS,
        /**
         * Standard JSON: quoted keys, {@code {"0":"..."}}, and non-ASCII characters as {@code \}{@code uXXXX}. Clients
         * since 4.9.4 receive routes in this form.
         */
        STANDARD;

        /** The version number of release 4.9.4. */
        private static final int SINCE_STANDARD_JSON = 401;

        /** Returns the dialect in which a client gets routes. */
        public static Dialect ofRoute(boolean acceptStandardJsonOnly, int callerVersion) {
            return acceptStandardJsonOnly || callerVersion >= SINCE_STANDARD_JSON ? STANDARD : BARE_KEYS;
        }
    }

    /** The typical length of a broker group with its queues in a route. */
    private static final int GROUP_CHARS = 256;

    private ResponseBodyEncoder() {}

    /**
     * Encodes the response to a route query (105).
     *
     * @param orderTopicConf the order configuration of the topic; empty if it has none. If it is empty, the response
     *     does not contain the member {@code orderTopicConf}. 5.x clients do not recognize a static topic if the
     *     response contains this member.
     */
    public static byte[] topicRoute(TopicRouteData route, String orderTopicConf, Dialect dialect) {
        StringBuilder json =
                new StringBuilder(GROUP_CHARS * (route.brokerDatas().size() + 1));
        json.append("{\"brokerDatas\":[");
        for (BrokerData group : route.brokerDatas()) {
            appendGroup(separate(json), group, dialect);
        }
        json.append("],\"filterServerTable\":")
                .append(route.filterServerTable().isEmpty() ? "{}" : toText(route.filterServerTable(), dialect));
        if (!orderTopicConf.isEmpty()) {
            appendString(json.append(",\"orderTopicConf\":"), orderTopicConf, dialect);
        }
        json.append(",\"queueDatas\":[");
        for (QueueData queue : route.queueDatas()) {
            appendQueue(separate(json), queue, dialect);
        }
        json.append(']');
        if (!route.topicQueueMappingByBroker().isEmpty()) {
            Map<String, Object> mappings = new TreeMap<>();
            route.topicQueueMappingByBroker().forEach((name, mapping) -> mappings.put(name, TopicJson.toJson(mapping)));
            json.append(",\"topicQueueMappingByBroker\":").append(toText(mappings, dialect));
        }
        return json.append('}').toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Encodes the response to a cluster query (106). */
    public static byte[] clusterInfo(ClusterInfo info, Dialect dialect) {
        StringBuilder json = new StringBuilder("{\"brokerAddrTable\":{");
        info.brokerAddrTable().forEach((name, group) -> {
            appendString(separate(json), name, dialect);
            appendGroup(json.append(':'), group, dialect);
        });
        json.append("},\"clusterAddrTable\":").append(toText(info.clusterAddrTable(), dialect));
        return json.append('}').toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Encodes the response to a member group query (901). */
    public static byte[] memberGroup(BrokerMemberGroup group) {
        Map<String, Object> members = new TreeMap<>();
        members.put("cluster", group.cluster());
        members.put("brokerName", group.brokerName());
        members.put("brokerAddrs", group.brokerAddrs());
        return JSON.toJSONBytes(Map.of("brokerMemberGroup", members));
    }

    /** Encodes the response to the topic list queries 206, 224 and 311 to 313. */
    public static byte[] topicList(List<String> topics) {
        return JSON.toJSONBytes(Map.of("topicList", topics));
    }

    /** Encodes the response to the system topic query (304). */
    public static byte[] systemTopics(SystemTopics topics) {
        Map<String, Object> body = new TreeMap<>();
        topics.brokerAddr().ifPresent(addr -> body.put("brokerAddr", addr));
        body.put("topicList", topics.names());
        return JSON.toJSONBytes(body);
    }

    /**
     * Encodes the response to a key/value list query (219). The response to a registration (103) has the same form and
     * contains the order configuration.
     */
    public static byte[] kvTable(Map<String, String> table) {
        return JSON.toJSONBytes(Map.of("table", table));
    }

    /** Encodes the response to a data version query (322). */
    public static byte[] dataVersion(DataVersion version) {
        return JSON.toJSONBytes(TopicJson.toJson(version));
    }

    private static void appendGroup(StringBuilder json, BrokerData group, Dialect dialect) {
        String quote = dialect == Dialect.STANDARD ? "\"" : "";
        json.append("{\"brokerAddrs\":{");
        group.brokerAddrs().forEach((id, address) -> {
            separate(json).append(quote).append(id.longValue()).append(quote);
            appendString(json.append(':'), address, dialect);
        });
        appendString(json.append("},\"brokerName\":"), group.brokerName(), dialect);
        appendString(json.append(",\"cluster\":"), group.cluster(), dialect);
        json.append(",\"enableActingMaster\":").append(group.enableActingMaster());
        if (!group.zoneName().isEmpty()) {
            appendString(json.append(",\"zoneName\":"), group.zoneName(), dialect);
        }
        json.append('}');
    }

    private static void appendQueue(StringBuilder json, QueueData queue, Dialect dialect) {
        appendString(json.append("{\"brokerName\":"), queue.brokerName(), dialect);
        json.append(",\"perm\":").append(queue.perm());
        json.append(",\"readQueueNums\":").append(queue.readQueueNums());
        json.append(",\"topicSysFlag\":").append(queue.topicSysFlag());
        json.append(",\"writeQueueNums\":").append(queue.writeQueueNums()).append('}');
    }

    /** Appends a comma, except at the start of an object or array. */
    private static StringBuilder separate(StringBuilder json) {
        char last = json.charAt(json.length() - 1);
        return last == '{' || last == '[' ? json : json.append(',');
    }

    /** Appends a string in quotes. Leaves all escaping to the library. */
    private static void appendString(StringBuilder json, String text, Dialect dialect) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                json.append(toText(text, dialect));
                return;
            }
        }
        json.append('"').append(text).append('"');
    }

    /**
     * Encodes a value in the given dialect. Standard JSON is not written as bytes, because fastjson2 2.0.64 then leaves
     * U+0080 to U+07FF unescaped.
     */
    private static String toText(Object value, Dialect dialect) {
        return dialect == Dialect.BARE_KEYS
                ? new String(JSON.toJSONBytes(value), StandardCharsets.UTF_8)
                : JSON.toJSONString(
                        value, JSONWriter.Feature.WriteNonStringKeyAsString, JSONWriter.Feature.EscapeNoneAscii);
    }
}
