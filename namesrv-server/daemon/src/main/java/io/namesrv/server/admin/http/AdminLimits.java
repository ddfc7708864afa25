package io.namesrv.server.admin.http;

import java.time.Duration;

/**
 * The resource limits for the connections of a port.
 *
 * @param connections the maximum number of connections. A further connection replaces an idle one, or gets status 503.
 * @param idleTimeout the time without received data after which a connection is closed. It is also the maximum time
 *     that the caller can take to read a response.
 * @param requestTimeout the maximum time from the first to the last byte of a request
 * @param unsentBytes the maximum total size of the responses that are not sent yet. A request whose response would
 *     exceed this total gets status 503. If no other response is waiting, a response of any size is sent.
 */
public record AdminLimits(int connections, Duration idleTimeout, Duration requestTimeout, int unsentBytes) {
    /** The maximum length of the request line in bytes. It fits the addresses of about 1,000 brokers. */
    public static final int LINE_MAX = 32 << 10;

    /** The maximum total length of the headers in bytes. */
    static final int HEADERS_MAX = 6 << 10;

    static final int BODY_MAX = 64 << 10;

    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Duration REQUEST = Duration.ofSeconds(10);
    private static final int UNSENT_BYTES = 16 << 20;

    /** Returns the default limits with the given maximum number of connections. */
    public static AdminLimits of(int connections) {
        return new AdminLimits(connections, IDLE, REQUEST, UNSENT_BYTES);
    }
}
