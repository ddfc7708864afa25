package io.namesrv.server.peer.directory;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.remoting.netty.ManagedConnection;
import io.namesrv.remoting.netty.TimedResponse;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.client.ResponseBodyParser;
import io.namesrv.server.client.wire.QueryFields;
import io.namesrv.server.request.usage.MissingTopicsField;
import io.namesrv.server.route.snapshot.SnapshotPart;
import io.namesrv.server.route.view.AddressView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Sends queries to one peer. Queries for its tables are cluster queries (106) with an additional field. Apache's servers
 * ignore the field, whereas those of 4.x would not respond to an unknown request code.
 */
public final class PeerClient {
    /** The time in which a peer must respond to each query, including the time to connect. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    /** The field that selects a table, with one of the following values. */
    public static final String TABLE_FIELD = "routeTable";

    public static final String BROKERS = "brokers";
    public static final String ACTIVITY = "activity";
    public static final String KEY_VALUE_TIMES = "keyValueTimes";

    /** Requests the names of the topics of the group in the field {@code brokerName}. */
    public static final String TOPICS_OF_GROUP = "topicsOfGroup";

    /** Requests the topics that the body names, as a JSON array. */
    public static final String TOPICS = "topics";

    /** Limits {@link #TOPICS} to the queues of some groups, as a JSON array. Earlier releases ignore it. */
    public static final String GROUPS_FIELD = "brokerNames";

    private final ManagedConnection connection;
    private final Duration timeout;

    PeerClient(ManagedConnection connection) {
        this(connection, REQUEST_TIMEOUT);
    }

    public PeerClient(ManagedConnection connection, Duration timeout) {
        this.connection = connection;
        this.timeout = timeout;
    }

    /** Queries a table. The result fails if the peer rejects the query. */
    public CompletableFuture<RemotingCommand> table(String table, Map<String, String> fields, byte[] body) {
        return send(RemotingCommand.request(RequestCode.GET_BROKER_CLUSTER_INFO, fields)
                        .withExtField(TABLE_FIELD, table)
                        .withBody(body))
                .thenApply(PeerClient::requireSuccess);
    }

    public CompletableFuture<RemotingCommand> table(String table) {
        return table(table, Map.of(), new byte[0]);
    }

    /** Returns the body of the response; empty if the topic or namespace does not exist. */
    public CompletableFuture<Optional<byte[]>> find(int code, Map<String, String> fields) {
        return send(RemotingCommand.request(code, fields))
                .thenApply(response -> response.code() == ResponseCode.TOPIC_NOT_EXIST
                                || response.code() == ResponseCode.QUERY_NOT_FOUND
                        ? Optional.empty()
                        : Optional.of(requireSuccess(response).bodyBytes()));
    }

    /** Sends a request for the addresses that the brokers registered, without a view. */
    public CompletableFuture<RemotingCommand> send(RemotingCommand request) {
        return connection
                .send(request.withExtField(QueryFields.ADDRESS_VIEW, AddressView.NONE.name()), timeout)
                .thenApply(TimedResponse::command);
    }

    private static RemotingCommand requireSuccess(RemotingCommand response) {
        if (response.code() != ResponseCode.SUCCESS) {
            throw new CompletionException(new IOException("rejected with code " + response.code() + ": "
                    + response.remark().orElse("")));
        }
        return response;
    }

    /**
     * Queries the brokers of the peer.
     *
     * @param now the time before the query, so that no heartbeat seems too recent
     * @param onBrokers called as soon as the peer is known to have registered brokers
     */
    CompletableFuture<PeerBrokers> brokers(long now, long defaultTimeout, Runnable onBrokers) {
        return table(BROKERS, Map.of(MissingTopicsField.NAME, "true"), new byte[0])
                .thenCompose(response -> {
                    List<String> missingTopics = MissingTopicsField.read(response);
                    boolean providesTables = response.fields().has(TABLE_FIELD);
                    List<Member> members = providesTables
                            ? new SnapshotPart().decode(response.bodyBytes()).members()
                            : listed(response.bodyBytes(), defaultTimeout);
                    if (members.stream().anyMatch(member -> member.remainingMillis() == Member.UNLIMITED)) {
                        onBrokers.run();
                    }
                    if (!providesTables) {
                        return CompletableFuture.completedFuture(
                                PeerBrokers.of(now, false, members, Map.of(), missingTopics));
                    }
                    return table(ACTIVITY)
                            .thenApply(activity -> PeerBrokers.of(
                                    now, true, members, GroupActivity.decode(activity.bodyBytes()), missingTopics));
                });
    }

    /** Returns the brokers of a cluster list. It has the registered IDs, whereas a route shows an acting master as 0. */
    private static List<Member> listed(byte[] clusterList, long timeout) {
        List<Member> members = new ArrayList<>();
        for (BrokerData group :
                ResponseBodyParser.clusterInfo(clusterList).brokerAddrTable().values()) {
            ActingMasterSupport acting =
                    group.enableActingMaster() ? ActingMasterSupport.ENABLED : ActingMasterSupport.DISABLED;
            group.brokerAddrs().forEach((id, address) -> {
                Broker broker = new Broker(
                        group.cluster(), group.brokerName(), id, address, "", acting, group.zoneName(), timeout);
                members.add(new Member(broker, DataVersion.NONE, List.of()));
            });
        }
        return members;
    }
}
