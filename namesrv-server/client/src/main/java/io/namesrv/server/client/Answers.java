package io.namesrv.server.client;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The responses of all servers to the same request. Each server is in exactly one of the two maps.
 *
 * @param given the responses by server address, in the order of the server list
 * @param failures the failures by server address: a {@link RefusedException} if the server returned an error code,
 *     otherwise a {@link io.namesrv.remoting.netty.NoResponseException}
 */
public record Answers<T>(Map<String, Answer<T>> given, Map<String, IOException> failures) {
    public Answers {
        given = Collections.unmodifiableMap(new LinkedHashMap<>(given));
        failures = Collections.unmodifiableMap(new LinkedHashMap<>(failures));
    }

    /** Returns whether all servers responded successfully. */
    public boolean complete() {
        return failures.isEmpty();
    }
}
