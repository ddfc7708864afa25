package io.namesrv.server.client;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Thrown if no name server of the list responded. */
public final class NoServerException extends IOException {
    @SuppressWarnings("serial") // the constructor creates a serializable map
    private final Map<String, IOException> failures;

    NoServerException(Map<String, IOException> failures) {
        super("no name server answers: "
                + failures.values().stream().map(Throwable::getMessage).toList());
        this.failures = Collections.unmodifiableMap(new LinkedHashMap<>(failures));
    }

    /** Returns the failure of each server, in the order in which they were queried. */
    public Map<String, IOException> failures() {
        return failures;
    }
}
