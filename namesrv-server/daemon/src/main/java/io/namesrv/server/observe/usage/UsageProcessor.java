package io.namesrv.server.observe.usage;

import io.namesrv.remoting.protocol.ExtFields;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.protocol.PeerQuery;
import io.namesrv.server.request.usage.AskedTopics;
import io.namesrv.server.request.usage.QueriedTopics;
import io.namesrv.server.request.usage.TopicUsage;
import io.namesrv.server.route.incident.RemovedTopics;
import java.util.List;

/**
 * Provides the recorded queries to peers. The requests are queries for the settings (319) with an additional field, so
 * they need the permission of an operator. Other name servers ignore the field and respond with their settings.
 */
public final class UsageProcessor {
    /** In a request, this field selects the {@link PeerQuery}. In a response, it contains the ID of the records. */
    static final String FIELD = PeerQuery.USAGE_FIELD;

    static final String TOPIC = "topic";
    static final String CLIENT = "client";
    static final String LIMIT = "limit";
    static final String OBSERVED_MILLIS = "observedMillis";
    static final String COMPLETE = "complete";

    /** The number of recorded topics that a response lacks. */
    static final String OMITTED = "omitted";

    /** The number of clients that fit into a response. */
    private static final int CLIENTS_MAX = 100_000;

    /** The number of topics that fit into a response, even with the longest names. */
    private static final int TOPICS_MAX = 32_768;

    record Rows(List<TopicUsage.Client> items, int total, int oneOff, List<String> oneOffAddresses, int tools) {}

    private final TopicUsage usage;
    private final RemovedTopics removals;

    public UsageProcessor(TopicUsage usage, RemovedTopics removals) {
        this.usage = usage;
        this.removals = removals;
    }

    public RemotingCommand respond(ExtFields fields) throws RemotingCommandException {
        if (fields.required(FIELD).equals(PeerQuery.USED_TOPICS.value())) {
            AskedTopics asked = usage.askedTopics();
            return response(asked.encode(), asked.isComplete());
        }
        if (fields.required(FIELD).equals(PeerQuery.TOPICS_OF_CLIENT.value())) {
            QueriedTopics topics = topicsOf(fields.required(CLIENT)).limit(TOPICS_MAX);
            return response(RecordJson.encode(topics), topics);
        }
        TopicUsage.Clients clients = usage.clients(fields.required(TOPIC));
        List<TopicUsage.Client> rows = clients.items().stream()
                .limit(Math.clamp(fields.requiredLong(LIMIT), 0, CLIENTS_MAX))
                .toList();
        return response(
                RecordJson.encode(new Rows(
                        rows, clients.items().size(), clients.oneOff(), clients.oneOffAddresses(), clients.tools())),
                clients.complete());
    }

    /** Returns a denial with the ID of the records, so that a server recognizes that it has queried its own address. */
    public RemotingCommand deny(RemotingCommandException cause) {
        return RemotingCommand.error(cause.code(), cause.remark()).withExtField(FIELD, usage.id());
    }

    QueriedTopics topicsOf(String client) {
        return usage.topicsOf(client, removals);
    }

    /** Returns a response whose fields say how complete the topics are. */
    RemotingCommand response(byte[] body, QueriedTopics topics) {
        RemotingCommand response = response(body, topics.complete() && topics.omitted() == 0);
        return topics.omitted() > 0 ? response.withExtField(OMITTED, Integer.toString(topics.omitted())) : response;
    }

    private RemotingCommand response(byte[] body, boolean complete) {
        return RemotingCommand.success(body)
                .withExtField(FIELD, usage.id())
                .withExtField(OBSERVED_MILLIS, Long.toString(usage.observed().toMillis()))
                .withExtField(COMPLETE, Boolean.toString(complete));
    }
}
