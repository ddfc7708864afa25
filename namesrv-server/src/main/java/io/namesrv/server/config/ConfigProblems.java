package io.namesrv.server.config;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the mistakes in the settings, so that one start or check reports all of them. Not thread-safe. */
final class ConfigProblems {
    private final Set<String> errors = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** Adds a mistake that prevents a start. */
    void error(String text) {
        errors.add(text);
    }

    void error(String text, ConfigSource source) {
        error(text + ", from " + source.location());
    }

    /** Adds a probable mistake. */
    void warning(String text) {
        warnings.add(text);
    }

    void warning(String text, ConfigSource source) {
        warning(text + ", from " + source.location());
    }

    /** Throws an exception with one line for each error, if there are errors. */
    void throwErrors() throws ConfigException {
        if (!errors.isEmpty()) {
            throw new ConfigException(String.join("\n", errors));
        }
    }

    List<String> errors() {
        return List.copyOf(errors);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }
}
