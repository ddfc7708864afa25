package io.namesrv.server.config;

import static io.namesrv.server.config.ValueType.LIMIT;
import static io.namesrv.server.config.ValueType.LONG_LIMIT;
import static io.namesrv.server.config.ValueType.NON_NEGATIVE;
import static io.namesrv.server.config.ValueType.limitUpTo;
import static io.namesrv.server.config.ValueType.millis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Declares the limits for the data that callers can send, and for the data that the server stores for them. The limits
 * are read at startup. The value 0 disables a limit. See also {@link ConfigKeys}.
 */
public final class LimitKeys {
    private static final List<ConfigKey<?>> DECLARED = new ArrayList<>();

    // Single requests
    public static final ConfigKey<Integer> FRAME_MAX_LENGTH = key("frameMaxLength", LIMIT, 16_777_216)
            .defaultFrom("com.rocketmq.remoting.frameMaxLength")
            .doc("Maximum size of a request in bytes. If a request is larger, its connection is closed. The "
                    + "exception is a connected broker, which gets an error response and keeps its connection.");
    public static final ConfigKey<Integer> HEADER_MAX_LENGTH = key("headerMaxLength", LIMIT, 1_048_576)
            .doc("Maximum size of a request header in bytes. If a header is larger, its connection is closed.");
    public static final ConfigKey<Integer> EXT_FIELDS_MAX = key("extFieldsMax", LIMIT, 256)
            .doc("Maximum number of fields in a request header. A request with more fields is rejected.");
    public static final ConfigKey<Integer> EXT_FIELD_NAME_MAX = key("extFieldNameMax", LIMIT, 256)
            .doc("Maximum length of the name of a header field in bytes. A request with a longer name is rejected.");
    public static final ConfigKey<Integer> EXT_FIELD_VALUE_MAX = key("extFieldValueMax", LIMIT, 65_536)
            .doc("Maximum length of the value of a header field in bytes. A request with a longer value is "
                    + "rejected. For the values of key/value settings, kvValueMax applies instead.");
    public static final ConfigKey<Integer> JSON_MAX_DEPTH = key("jsonMaxDepth", limitUpTo(1024), 32)
            .doc("Maximum nesting depth of JSON in requests. If a body is nested more deeply, the request "
                    + "is rejected. If a header is nested more deeply, its connection is closed.");
    public static final ConfigKey<Integer> JSON_MAX_NUMBER_LENGTH = key("jsonMaxNumberLength", LIMIT, 64)
            .doc("Maximum number of digits of a number in JSON, without the exponent, which can have up to "
                    + "3 digits. If a body contains a longer number, the request is rejected. If a header "
                    + "contains a longer number, its connection is closed.");
    public static final ConfigKey<Integer> BODY_MAX_DECOMPRESSED = key("bodyMaxDecompressed", LIMIT, 67_108_864)
            .doc("Maximum size of a compressed request body in bytes after decompression. A request with a "
                    + "larger body is rejected.");
    public static final ConfigKey<Duration> FRAME_DEADLINE_MILLIS = key(
                    "frameDeadlineMillis", millis(NON_NEGATIVE), 30_000)
            .doc("Maximum time in milliseconds from the first to the last byte of a request. If a request "
                    + "takes longer to arrive, its connection is closed.");
    public static final ConfigKey<Duration> HANDSHAKE_DEADLINE_MILLIS = key(
                    "handshakeDeadlineMillis", millis(NON_NEGATIVE), 10_000)
            .doc("Maximum time in milliseconds for the TLS handshake of a connection, and for its PROXY "
                    + "protocol header. If either takes longer, the connection is closed.");

    // Connections
    public static final ConfigKey<Integer> CONNECTIONS_MAX = key("connectionsMax", LIMIT, 1_000_000)
            .doc("Maximum number of open connections. Further connections are closed, but brokers, peers and operators "
                    + "can exceed the limit by 5 %. If the limit is not set, it follows the heap that the route tables leave. The "
                    + "system's limit of open files and the memory for TLS can lower it in any case.");
    public static final ConfigKey<Integer> CONNECTIONS_PER_IP_MAX = key("connectionsPerIpMax", LIMIT, 1_000_000)
            .doc("Maximum number of open connections from one IP address, with the same reserve as connectionsMax. If "
                    + "the limit is not set, an address must leave one place free for every 20 of its connections. If connectionsMax "
                    + "is set, this rule begins at 10,000 connections from the address.");
    public static final ConfigKey<Integer> CHANNEL_PENDING_MAX = key("channelPendingMax", LIMIT, 1024)
            .doc("Maximum number of unanswered requests per connection. When a connection reaches this "
                    + "number, the server stops reading from it until responses are sent.");
    public static final ConfigKey<Integer> ROUTE_WAITERS_MAX = key("routeWaitersMax", LIMIT, 10_000)
            .doc("Maximum number of route queries that wait for a route change, for all connections together. "
                    + "A query requests this wait with the header field routeWaitMillis. Further queries get a "
                    + "response immediately.");
    public static final ConfigKey<Long> ROUTE_WATCH_MEMORY_MAX = key("routeWatchMemoryMax", LONG_LIMIT, 4_294_967_296L)
            .doc(
                    "Maximum memory in bytes for all clients that use namesrv-route-watch. If this memory is "
                            + "used up, further clients poll their routes instead of watching them. The default is at most 1/12 of the heap.");
    public static final ConfigKey<Integer> CHANNEL_OUTBOUND_MAX = key("channelOutboundMax", LIMIT, 8_388_608)
            .doc("Maximum size of the unsent responses of one connection in bytes. If the unsent responses "
                    + "exceed the limit, the connection is closed. A single response can be larger than the "
                    + "limit.");
    public static final ConfigKey<Long> OUTBOUND_TOTAL_MAX = key("outboundTotalMax", LONG_LIMIT, 134_217_728)
            .doc("Maximum size of the unsent responses of all connections together in bytes. If the unsent "
                    + "responses exceed the limit, the connections with the most unsent bytes are closed.");
    public static final ConfigKey<Long> REGISTRATION_IN_FLIGHT_MAX = key(
                    "registrationInFlightMax", LONG_LIMIT, 268_435_456)
            .doc("Maximum total size in bytes of the unanswered requests of all connections. If more than half "
                    + "of the limit is in use, large requests wait until the server has memory for them. A second "
                    + "limit of the same size applies to the memory for decoding registrations.");

    // Route tables
    public static final ConfigKey<Integer> TOPICS_MAX = key("topicsMax", LIMIT, 50_000_000)
            .doc("Maximum number of topics. Further topics of a registration are skipped and reported. The "
                    + "broker stays registered, and its known topics are updated.");
    public static final ConfigKey<Integer> TOPICS_PER_BROKER_MAX = key("topicsPerBrokerMax", LIMIT, 1_000_000)
            .doc("Maximum number of topics of one broker group. Further topics are skipped, as for topicsMax.");
    public static final ConfigKey<Integer> BROKERS_MAX = key("brokersMax", LIMIT, 10_000)
            .doc("Maximum number of brokers. The registration of a further broker is rejected.");
    public static final ConfigKey<Integer> BROKERS_PER_GROUP_MAX = key("brokersPerGroupMax", LIMIT, 1000)
            .doc("Maximum number of brokers in a broker group, that is, a master and its slaves. The "
                    + "registration of a further broker in the group is rejected.");
    public static final ConfigKey<Integer> BROKERS_PER_CHANNEL_MAX = key("brokersPerChannelMax", LIMIT, 64)
            .doc("Maximum number of brokers that share one connection, as in a broker container. The "
                    + "registration of a further broker on the connection is rejected.");
    public static final ConfigKey<Integer> CLUSTERS_MAX = key("clustersMax", LIMIT, 1000)
            .doc("Maximum number of clusters. A registration that would add a further cluster is rejected.");
    public static final ConfigKey<Long> ROUTE_TABLES_MAX = key("routeTablesMax", LONG_LIMIT, 17_179_869_184L)
            .doc("Heap memory for the route tables in bytes, above which further topics are skipped, as for "
                    + "topicsMax. Brokers and their known topics may exceed the limit by 25 %. The memory is "
                    + "estimated: about 200 bytes for each topic, 30 bytes for each broker group that has the topic, "
                    + "and 150 bytes if no other topic of the group has the same queues and permission.");
    public static final ConfigKey<Integer> TOPIC_NAME_MAX = key("topicNameMax", LIMIT, 1024)
            .doc("Maximum length of a topic name in bytes. Topics with longer names are ignored.");
    public static final ConfigKey<Integer> BROKER_NAME_MAX = key("brokerNameMax", LIMIT, 1024)
            .doc("Maximum length of a broker name in bytes. A registration with a longer broker name is rejected.");
    public static final ConfigKey<Integer> CLUSTER_NAME_MAX = key("clusterNameMax", LIMIT, 1024)
            .doc("Maximum length of a cluster name in bytes. A registration with a longer cluster name is rejected.");
    public static final ConfigKey<Integer> ADDRESS_MAX = key("addressMax", LIMIT, 1024)
            .doc("Maximum length of a broker address in bytes. A registration with a longer address is rejected.");

    // Key/value settings
    public static final ConfigKey<Integer> KV_NAMESPACES_MAX = key("kvNamespacesMax", LIMIT, 1000)
            .doc("Maximum number of namespaces of key/value settings. A change that would add a further "
                    + "namespace is rejected.");
    public static final ConfigKey<Integer> KV_KEYS_MAX = key("kvKeysMax", LIMIT, 100_000)
            .doc("Maximum number of key/value settings in all namespaces together. A change that would add "
                    + "a further key is rejected.");
    public static final ConfigKey<Integer> KV_VALUE_MAX = key("kvValueMax", LIMIT, 1_048_576)
            .doc("Maximum length of the value of a key/value setting in bytes. A change with a longer "
                    + "value is rejected. Requests contain the value in their header, so headerMaxLength also "
                    + "limits its length.");
    public static final ConfigKey<Long> KV_NAMESPACE_MAX = key("kvNamespaceMax", LONG_LIMIT, 4_194_304)
            .doc("Maximum size of the keys and values of one namespace in bytes, encoded as JSON. The "
                    + "limit exists because a response can contain a whole namespace. A change that would "
                    + "exceed the limit is rejected.");
    public static final ConfigKey<Long> KV_TOTAL_MAX = key("kvTotalMax", LONG_LIMIT, 67_108_864)
            .doc("Maximum size of all namespaces, keys and values together in bytes, encoded as JSON. A "
                    + "change that would exceed the limit is rejected.");

    /** All limits in the order of the documentation. */
    static final List<ConfigKey<?>> ALL = List.copyOf(DECLARED);

    private LimitKeys() {}

    private static <T> ConfigKey<T> key(String name, ValueType<T> type, Object defaultValue) {
        ConfigKey<T> key = new ConfigKey<>(name, type, defaultValue);
        DECLARED.add(key);
        return key;
    }
}
