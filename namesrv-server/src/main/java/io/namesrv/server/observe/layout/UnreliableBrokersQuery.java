package io.namesrv.server.observe.layout;

import io.namesrv.remoting.RequestProcessor;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.json.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The query for {@link GroupStates#unreliableBrokers}, which routes do not show. It is a cluster query (106) with an
 * additional field. Other name servers ignore the field and respond with their clusters.
 */
public final class UnreliableBrokersQuery {
    private static final String FIELD = "unreliableBrokers";

    record Body(List<String> brokers) {}

    private UnreliableBrokersQuery() {}

    public static RemotingCommand request() {
        return RemotingCommand.request(RequestCode.GET_BROKER_CLUSTER_INFO, Map.of(FIELD, "true"));
    }

    /** Returns a processor that passes all other cluster queries to {@code clusterQueries}. */
    public static RequestProcessor processor(Supplier<GroupStates> states, RequestProcessor clusterQueries) {
        return (connection, request) -> {
            if (!request.fields().has(FIELD)) {
                return clusterQueries.process(connection, request);
            }
            Body body = new Body(List.copyOf(states.get().unreliableBrokers()));
            return RemotingCommand.success(RecordJson.encode(body)).withExtField(FIELD, "true");
        };
    }

    /**
     * Returns the brokers in a response; empty if the server does not support the query.
     *
     * @throws IllegalArgumentException if the response is a rejection
     */
    public static Optional<List<String>> read(RemotingCommand response) {
        if (response.code() != ResponseCode.SUCCESS) {
            throw new IllegalArgumentException("rejected with code " + response.code() + ": "
                    + response.remark().orElse(""));
        } else if (!response.fields().has(FIELD)) {
            return Optional.empty();
        }
        String json = new String(response.bodyBytes(), StandardCharsets.UTF_8);
        return Optional.of(
                RecordJson.read(RecordJson.parse(json).orElse(json), Body.class).brokers());
    }
}
