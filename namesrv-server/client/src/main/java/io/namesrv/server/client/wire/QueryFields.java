package io.namesrv.server.client.wire;

/** The header fields that this project adds to RocketMQ's queries. */
public final class QueryFields {
    /** Names the address view of a query. */
    public static final String ADDRESS_VIEW = "addressView";

    /** The version of the route that the client has, or that the response contains. */
    public static final String ROUTE_VERSION = "routeVersion";

    /** How long the server may wait for a change before it responds. */
    public static final String ROUTE_WAIT_MILLIS = "routeWaitMillis";

    /** Marks a response without a body, because the client has the current version. */
    public static final String ROUTE_UNCHANGED = "routeUnchanged";

    private QueryFields() {}
}
