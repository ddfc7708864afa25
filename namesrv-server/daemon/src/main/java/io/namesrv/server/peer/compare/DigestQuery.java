package io.namesrv.server.peer.compare;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.route.RouteDigests;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.peer.directory.PeerClient;
import io.namesrv.server.protocol.PeerQuery;
import io.namesrv.server.request.query.RouteQueryService;
import io.namesrv.server.request.query.StartupGate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Sends and handles the query {@link PeerQuery#DIGESTS}. The response maps group names to digests. */
public final class DigestQuery {
    private static final String TOPICS_FIELD = "topicCount";

    private final RouteQueryService queries;
    private final StartupGate startupGate;
    private final DynamicConfig config;

    public DigestQuery(RouteQueryService queries, StartupGate startupGate, DynamicConfig config) {
        this.queries = queries;
        this.startupGate = startupGate;
        this.config = config;
    }

    public RemotingCommand respond() {
        if (startupGate.remainingMillis() > 0 || !config.get(ConfigKeys.ENABLE_ALL_TOPIC_LIST)) {
            return RemotingCommand.success(); // no digests, so the caller queries the topics and sees the rejection
        }
        RouteDigests digests = queries.digests();
        return RemotingCommand.success(JSON.toJSONBytes(digests.byGroup()))
                .withExtField(TOPICS_FIELD, Integer.toString(digests.topics()));
    }

    /** Queries a server. The result is empty if the server provides no digests. */
    static CompletableFuture<Optional<RouteDigests>> send(PeerClient server) {
        return server.query(PeerQuery.DIGESTS.request()).thenApply(DigestQuery::read);
    }

    private static Optional<RouteDigests> read(RemotingCommand response) {
        OptionalLong topics = response.fields().optionalLong(TOPICS_FIELD);
        if (topics.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Long> byGroup = new HashMap<>();
        RecordJson.decode(response.bodyBytes())
                .forEach((group, digest) -> byGroup.put(group, RecordJson.read(digest, Long.class)));
        return Optional.of(new RouteDigests(Math.toIntExact(topics.getAsLong()), byGroup));
    }
}
