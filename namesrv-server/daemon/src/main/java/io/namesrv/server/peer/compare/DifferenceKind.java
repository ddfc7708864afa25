package io.namesrv.server.peer.compare;

/** The kinds of differences between name servers. */
public enum DifferenceKind {
    /** A server did not respond, or its data is incomplete. */
    UNANSWERED,
    /** The operator named a topic or a namespace that no server has. */
    NOT_FOUND,
    /** Some servers do not have a cluster and its brokers. */
    CLUSTER,
    /** Some servers do not have all members of a broker group. */
    BROKER,
    /** A broker has different addresses at different servers. */
    BROKER_ADDRESS,
    /** A broker group belongs to different clusters at different servers. */
    BROKER_CLUSTER,
    /** Some servers have no route for a topic, although its brokers are registered there. */
    TOPIC,
    /** At some servers, a topic's route lacks the queues of a broker, although the broker is registered there. */
    TOPIC_QUEUES,
    /** The number of queues differs. */
    QUEUES,
    /** Permissions differ, for example because the write permission was removed at one server only. */
    PERM,
    /** System flags of topics differ. */
    SYS_FLAG,
    /**
     * Routes contain different members of a broker group, for example because only some servers use an acting master.
     */
    ROUTE_BROKERS,
    /** Mappings of static topics differ. */
    MAPPING,
    /** Filter servers of brokers differ. */
    FILTER_SERVERS,
    /**
     * Only some servers include a topic's order configuration in its route, although all servers store the same order
     * configuration for the topic.
     */
    ORDER_CONF,
    /** Routes list the same broker groups in different orders. */
    ROUTE_ORDER,
    /** Only some servers include a topic in their topic list, although its route is the same at all servers. */
    TOPIC_LIST,
    /** A key/value setting or a whole namespace differs. */
    KV,
    /** The name servers have different values for a setting that affects their responses. */
    SETTING,
    /** Permissions differ only in the inherit flag, which only brokers use. */
    INHERIT_FLAG,
    /**
     * Routes list the same broker groups in different orders, but Apache's server could return each of these orders.
     * Unlike {@link #ROUTE_ORDER}, no setting can remove this difference.
     */
    UNDETERMINED_ORDER,
    /** A server did not return its configuration, for example because only operators may read it. */
    SETTINGS_UNKNOWN,
    /** Some servers cannot list their namespaces, so they can have key/value settings that were not compared. */
    NAMESPACES_UNKNOWN,
    /** Two addresses may lead to one server, but there is no proof. */
    IDENTITY_UNKNOWN,
    /** Two addresses lead to one server, which is compared once. */
    ALIAS;

    /**
     * Returns whether this kind is only a note, which is reported but does not make the servers count as different. A
     * note describes a harmless or unavoidable difference, an alias, or something that could not be compared.
     */
    boolean isNote() {
        return this == INHERIT_FLAG || this == UNDETERMINED_ORDER || this == ALIAS || isUnknown();
    }

    /** Returns whether this kind is a note about something that could not be compared. */
    boolean isUnknown() {
        return this == SETTINGS_UNKNOWN || this == NAMESPACES_UNKNOWN || this == IDENTITY_UNKNOWN;
    }
}
