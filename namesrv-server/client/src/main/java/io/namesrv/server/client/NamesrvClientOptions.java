package io.namesrv.server.client;

import io.namesrv.remoting.netty.ClientOptions;
import java.time.Duration;

/**
 * The options of a {@link NamesrvClient}.
 *
 * @param requestTimeout the maximum time to wait for the response of one server, including the time to connect. For a
 *     query that waits for a route change, the requested waiting time is added
 * @param measureEvery the interval at which the response time of a healthy server is measured
 * @param retryAfter the time after a failure until the client checks whether the server has recovered
 * @param remoting the options of the connections
 */
public record NamesrvClientOptions(
        Duration requestTimeout, Duration measureEvery, Duration retryAfter, ClientOptions remoting) {
    /** The default options: a request timeout of 3 s, measurements every 30 s, and retries after 10 s. */
    public static final NamesrvClientOptions DEFAULT = new NamesrvClientOptions(
            Duration.ofSeconds(3), Duration.ofSeconds(30), Duration.ofSeconds(10), ClientOptions.DEFAULT);

    public NamesrvClientOptions {
        require(requestTimeout.toMillis() > 0, "requestTimeout", requestTimeout);
        require(measureEvery.toMillis() > 0, "measureEvery", measureEvery);
        require(retryAfter.toMillis() > 0, "retryAfter", retryAfter);
    }

    private static void require(boolean valid, String name, Duration value) {
        if (!valid) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: 1 ms or more)");
        }
    }

    /** Returns a copy of these options with another request timeout. */
    public NamesrvClientOptions withRequestTimeout(Duration requestTimeout) {
        return new NamesrvClientOptions(requestTimeout, measureEvery, retryAfter, remoting);
    }

    /** Returns a copy of these options with other connection options. */
    public NamesrvClientOptions withRemoting(ClientOptions remoting) {
        return new NamesrvClientOptions(requestTimeout, measureEvery, retryAfter, remoting);
    }
}
