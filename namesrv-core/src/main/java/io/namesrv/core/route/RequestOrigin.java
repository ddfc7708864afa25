package io.namesrv.core.route;

import io.namesrv.core.data.ConnectionId;

/**
 * Where and when a request of a broker has arrived.
 *
 * @param host the host that has opened the connection
 * @param wallMillis the system time, which can be set back
 */
public record RequestOrigin(ConnectionId connection, String host, long wallMillis) {
    /** Returns this origin if the next request has used the same connection, and otherwise that of the next request. */
    public RequestOrigin firstOnConnectionOf(RequestOrigin next) {
        return connection.equals(next.connection) && host.equals(next.host) ? this : next;
    }
}
