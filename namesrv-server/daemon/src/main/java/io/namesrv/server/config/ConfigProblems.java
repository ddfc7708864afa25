package io.namesrv.server.config;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the mistakes in the settings, so that one start or check reports all of them. Not thread-safe. */
final class ConfigProblems {
    private final Set<String> errors = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    private final Map<ConfigKey<?>, String> invalidValues = new HashMap<>();

    /** Adds a mistake that prevents a start. */
    void error(String text) {
        errors.add(text);
    }

    void error(String text, ConfigSource source) {
        error(text + ", from " + source.location());
    }

    /** Adds the error for a value that is replaced by its default. */
    void invalidValue(ConfigKey<?> key, String text, ConfigSource source) {
        error(text, source);
        invalidValues.put(key, text + ", from " + source.location());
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

    Map<ConfigKey<?>, String> invalidValues() {
        return Map.copyOf(invalidValues);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }
}
