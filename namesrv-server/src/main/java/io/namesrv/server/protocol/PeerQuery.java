package io.namesrv.server.protocol;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.RequestHeader;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The queries that name servers send to each other, in addition to RocketMQ's own queries for topics, routes and
 * key/value settings. docs/protocol.md shows the release that added each.
 *
 * <p>Each query is one of RocketMQ's requests with an additional header field. A server that does not know the query
 * ignores the field and sends its usual response. A new request code would not work, because Apache's 4.x server does
 * not respond to unknown codes.
 */
public enum PeerQuery {
    /** The registered, provisional and removed brokers. Part of each poll. */
    BROKERS("brokers"),
    /** For each group: the ages of its heartbeats, removals and drain, and a counter of changes. Part of each poll. */
    ACTIVITY("activity"),
    /** The age of the last change of each key/value setting. */
    KEY_VALUE_TIMES("keyValueTimes"),
    /** The names of the topics of the group in the field {@code brokerName}. */
    TOPICS_OF_GROUP("topicsOfGroup"),
    /** The queues of the topics that the body names in a JSON array. */
    TOPICS("topics"),
    /** A digest of the routes of each group. Part of each periodic comparison. */
    DIGESTS("digests"),
    /** The brokers that cannot replace a drained group. The command {@code drain} sends this query. */
    UNRELIABLE_BROKERS("unreliableBrokers"),
    /** The clients that query the topic in the field {@code topic}. */
    CLIENTS_OF_TOPIC(RequestCode.GET_NAMESRV_CONFIG, PeerQuery.USAGE_FIELD, "clients"),
    /** The topics that clients have queried. */
    USED_TOPICS(RequestCode.GET_NAMESRV_CONFIG, PeerQuery.USAGE_FIELD, "topics");

    /** The field that selects a query in a request for the clusters (106). */
    public static final String TABLE_FIELD = "routeTable";

    /** The field that selects a query in a request for the settings (319). */
    public static final String USAGE_FIELD = "topicUsage";

    private static final List<PeerQuery> ALL = List.of(values());

    private final int code;
    private final String field;
    private final String value;

    PeerQuery(String value) {
        this(RequestCode.GET_BROKER_CLUSTER_INFO, TABLE_FIELD, value);
    }

    PeerQuery(int code, String field, String value) {
        this.code = code;
        this.field = field;
        this.value = value;
    }

    /** Returns the query that a request selects; empty for an ordinary request. */
    public static Optional<PeerQuery> of(RequestHeader request) {
        return ALL.stream().filter(query -> query.matches(request)).findFirst();
    }

    public boolean matches(RequestHeader request) {
        return request.code() == code && value.equals(request.extField(field));
    }

    /** Returns the value of the field that selects this query. */
    public String value() {
        return value;
    }

    public RemotingCommand request() {
        return RemotingCommand.request(code, Map.of(field, value));
    }

    /**
     * Returns whether the sender needs the permission of an operator. Otherwise, a test server with a copied
     * configuration file would load the routes of production.
     */
    public boolean needsAdmin() {
        return this != UNRELIABLE_BROKERS;
    }
}
