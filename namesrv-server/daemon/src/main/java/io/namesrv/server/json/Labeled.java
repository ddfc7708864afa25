package io.namesrv.server.json;

import java.util.Locale;

/** An enum whose constants appear in lower case in the HTTP API, in metrics and in the output of commands. */
public interface Labeled {
    String name();

    /** Returns the name as operators see it, for example {@code broker_registered}. */
    default String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
