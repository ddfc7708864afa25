package io.namesrv.server.protocol;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONWriter;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerMemberGroup;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.data.TopicRouteData;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes response bodies as UTF-8 JSON. The members of JSON objects are in alphabetical order, and absent members are
 * omitted.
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

    private ResponseBodyEncoder() {}

    /**
     * Encodes the response to a route query (105).
     *
     * @param orderTopicConf the order configuration of the topic; empty if it has none. If it is empty, the response
     *     does not contain the member {@code orderTopicConf}. 5.x clients do not recognize a static topic if the
     *     response contains this member.
     */
    public static byte[] topicRoute(TopicRouteData route, String orderTopicConf, Dialect dialect) {
        Map<String, Object> body = new TreeMap<>();
        body.put(
                "queueDatas", route.queueDatas().stream().map(TopicJson::toJson).toList());
        body.put(
                "brokerDatas",
                route.brokerDatas().stream().map(ResponseBodyEncoder::group).toList());
        body.put("filterServerTable", route.filterServerTable());
        if (!orderTopicConf.isEmpty()) {
            body.put("orderTopicConf", orderTopicConf);
        }
        if (!route.topicQueueMappingByBroker().isEmpty()) {
            Map<String, Object> mappings = new TreeMap<>();
            route.topicQueueMappingByBroker().forEach((name, mapping) -> mappings.put(name, TopicJson.toJson(mapping)));
            body.put("topicQueueMappingByBroker", mappings);
        }
        return encode(body, dialect);
    }

    /** Encodes the response to a cluster query (106). */
    public static byte[] clusterInfo(ClusterInfo info, Dialect dialect) {
        Map<String, Object> groups = new TreeMap<>();
        info.brokerAddrTable().forEach((name, group) -> groups.put(name, group(group)));
        Map<String, Object> body = new TreeMap<>();
        body.put("brokerAddrTable", groups);
        body.put("clusterAddrTable", info.clusterAddrTable());
        return encode(body, dialect);
    }

    /** Encodes the response to a member group query (901). */
    public static byte[] memberGroup(BrokerMemberGroup group) {
        Map<String, Object> members = new TreeMap<>();
        members.put("cluster", group.cluster());
        members.put("brokerName", group.brokerName());
        members.put("brokerAddrs", group.brokerAddrs());
        return encode(Map.of("brokerMemberGroup", members), Dialect.BARE_KEYS);
    }

    /** Encodes the response to the topic list queries 206, 224 and 311 to 313. */
    public static byte[] topicList(List<String> topics) {
        return encode(Map.of("topicList", topics), Dialect.BARE_KEYS);
    }

    /** Encodes the response to the system topic query (304). */
    public static byte[] systemTopics(SystemTopics topics) {
        Map<String, Object> body = new TreeMap<>();
        topics.brokerAddr().ifPresent(addr -> body.put("brokerAddr", addr));
        body.put("topicList", topics.names());
        return encode(body, Dialect.BARE_KEYS);
    }

    /**
     * Encodes the response to a key/value list query (219). The response to a registration (103) has the same form and
     * contains the order configuration.
     */
    public static byte[] kvTable(Map<String, String> table) {
        return encode(Map.of("table", table), Dialect.BARE_KEYS);
    }

    /** Encodes the response to a data version query (322). */
    public static byte[] dataVersion(DataVersion version) {
        return encode(TopicJson.toJson(version), Dialect.BARE_KEYS);
    }

    private static Map<String, Object> group(BrokerData group) {
        Map<String, Object> members = new TreeMap<>();
        members.put("brokerAddrs", group.brokerAddrs());
        members.put("brokerName", group.brokerName());
        members.put("cluster", group.cluster());
        members.put("enableActingMaster", group.enableActingMaster());
        if (!group.zoneName().isEmpty()) {
            members.put("zoneName", group.zoneName());
        }
        return members;
    }

    /**
     * Encodes a body as JSON in the given dialect. Standard JSON is first written to a string, because fastjson2 2.0.64
     * leaves U+0080 to U+07FF unescaped if it writes bytes.
     */
    private static byte[] encode(Map<String, ?> body, Dialect dialect) {
        return dialect == Dialect.BARE_KEYS
                ? JSON.toJSONBytes(body)
                : JSON.toJSONString(
                                body, JSONWriter.Feature.WriteNonStringKeyAsString, JSONWriter.Feature.EscapeNoneAscii)
                        .getBytes(StandardCharsets.US_ASCII);
    }
}
