package io.namesrv.server.client;

import io.namesrv.core.data.ClusterInfo;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Creates all requests except {@linkplain RouteRequests route queries}. */
final class CommonRequests {
    /**
     * The header field that requests standard JSON. Without this field, some servers return JSON with unquoted keys.
     * {@link ResponseBodyParser} supports both forms.
     */
    static final Map<String, String> STANDARD_JSON = Map.of("acceptStandardJsonOnly", "true");

    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,18}");

    private CommonRequests() {}

    static RequestSpec<ClusterInfo> clusterInfo() {
        return RequestSpec.of(
                RequestCode.GET_BROKER_CLUSTER_INFO,
                STANDARD_JSON,
                response -> ResponseBodyParser.clusterInfo(response.bodyBytes()));
    }

    static RequestSpec<List<String>> topicList() {
        return RequestSpec.of(
                RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                Map.of(),
                response -> ResponseBodyParser.topicList(response.bodyBytes()));
    }

    /**
     * Creates a request for a key/value setting. A successful response without a value is valid, because Apache's
     * servers can store a key without a value.
     */
    static RequestSpec<Optional<String>> kvConfig(String namespace, String key) {
        Map<String, String> fields = Map.of("namespace", namespace, "key", key);
        return RequestSpec.optional(
                RequestCode.GET_KV_CONFIG, fields, response -> response.fields().optional("value"));
    }

    static RequestSpec<Optional<SortedMap<String, String>>> kvList(String namespace) {
        Map<String, String> fields = Map.of("namespace", namespace);
        return RequestSpec.optional(
                RequestCode.GET_KVLIST_BY_NAMESPACE,
                fields,
                response -> Optional.of(ResponseBodyParser.kvTable(response.bodyBytes())));
    }

    /** Creates a request for a namespace that no server has, with a field that Apache's servers ignore. */
    static RequestSpec<Optional<ServerDescription>> description() {
        return RequestSpec.optional(
                RequestCode.GET_KVLIST_BY_NAMESPACE,
                Map.of("namespace", "RMQ_SYS_NO_NAMESPACE", "listNamespaces", "true"),
                response -> Optional.of(new ServerDescription(
                        response.fields().optional("serverId"),
                        ResponseBodyParser.kvTable(response.bodyBytes()).keySet())));
    }

    static RequestSpec<SortedMap<String, String>> namesrvConfig() {
        return RequestSpec.of(
                RequestCode.GET_NAMESRV_CONFIG,
                Map.of(),
                response -> ResponseBodyParser.properties(response.bodyBytes()));
    }

    /** Creates a request whose response contains only a response code. */
    static RequestSpec<Integer> write(int code, Map<String, String> fields) {
        return RequestSpec.of(code, fields, RemotingCommand::code);
    }

    /** @param countField the header field of the response that contains the number of changed topics */
    static RequestSpec<Long> writePerm(int code, String countField, String brokerName) {
        return RequestSpec.of(code, Map.of("brokerName", brokerName), response -> topicCount(response, countField));
    }

    /**
     * Creates a request that restores the declared permissions of a broker. A server that does not know the field
     * {@code restoreBroker} changes nothing, because the field {@code brokerName} names no broker.
     */
    static RequestSpec<Optional<RestoredWritePerm>> restoreWritePerm(String brokerName) {
        return RequestSpec.of(
                RequestCode.ADD_WRITE_PERM_OF_BROKER,
                Map.of("brokerName", "RMQ_SYS_NO_BROKER", "restoreBroker", brokerName),
                response -> response.fields()
                        .optional("masterConfirmed")
                        .map(confirmed -> new RestoredWritePerm(
                                topicCount(response, "addTopicCount"),
                                Boolean.parseBoolean(confirmed),
                                !response.fields().has("unchanged"))));
    }

    private static long topicCount(RemotingCommand response, String countField) {
        String changedTopics = response.fields().optional(countField).orElse("");
        if (!DIGITS.matcher(changedTopics).matches()) {
            throw new JsonFormatException("no number in " + countField);
        }
        return Long.parseLong(changedTopics);
    }
}
