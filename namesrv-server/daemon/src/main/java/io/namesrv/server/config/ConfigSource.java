package io.namesrv.server.config;

import io.namesrv.server.json.Phrase;
import java.nio.file.Path;

/**
 * The source of a setting's value.
 *
 * @param kind the type of the source
 * @param place the name of the property or variable, or the path of the file; may be empty
 * @param line the line of the file, from 1; 0 if unknown
 */
record ConfigSource(Kind kind, String place, int line) {
    static final String PROPERTY_PREFIX = "namesrv.";
    static final String ENVIRONMENT_PREFIX = "NAMESRV_CONF_";
    static final String DEFAULT_PREFIX = "NAMESRV_DEFAULT_";

    /** The types of sources, highest priority first. */
    enum Kind {
        /** The setting was changed at run time (request code 318) since the server started. */
        RUN_TIME(Phrase.of("changed at run time")),
        SYSTEM_PROPERTY(Phrase.of("system property")),
        ENVIRONMENT(Phrase.of("environment")),
        /** The value was set with the option {@code -c}. Only {@code configStorePath} can have this source. */
        COMMAND_LINE(Phrase.of("command line")),
        /**
         * The setting was changed at run time before the server was last restarted. The value was saved in the file
         * {@code configStorePath}.
         */
        SAVED(Phrase.of("saved change in")),
        FILE(Phrase.of("file")),
        /** The value is derived from another setting in the file. */
        DERIVED(Phrase.of("derived from")),
        DEFAULT(Phrase.of("default"));

        @SuppressWarnings("ImmutableEnumChecker") // a phrase is immutable
        private final Phrase label;

        Kind(Phrase label) {
            this.label = label;
        }
    }

    ConfigSource(Kind kind, String place) {
        this(kind, place, 0);
    }

    static final ConfigSource DEFAULT = new ConfigSource(Kind.DEFAULT, "");
    static final ConfigSource RUN_TIME = new ConfigSource(Kind.RUN_TIME, "");
    static final ConfigSource INSTALLATION = new ConfigSource(Kind.DERIVED, "the installation");

    static ConfigSource file(Path file) {
        return new ConfigSource(Kind.FILE, file.toString());
    }

    static ConfigSource saved(Path file) {
        return new ConfigSource(Kind.SAVED, file.toString());
    }

    /** Returns whether this source has priority over the saved run-time changes at a start. */
    boolean overridesSavedChanges() {
        return (kind == Kind.ENVIRONMENT && place.startsWith(ENVIRONMENT_PREFIX))
                || (kind == Kind.SYSTEM_PROPERTY && place.startsWith(PROPERTY_PREFIX));
    }

    ConfigSource atLine(int number) {
        return new ConfigSource(kind, place, number);
    }

    /** Returns a description for error messages, such as {@code file /etc/namesrv.properties:12}. */
    String location() {
        return line == 0 ? toString() : this + ":" + line;
    }

    /** Returns a description for lists of settings, such as {@code environment NAMESRV_CONF_LISTEN_PORT}. */
    @Override
    public String toString() {
        return phrase().text();
    }

    Phrase phrase() {
        if (equals(INSTALLATION)) {
            return Phrase.of("derived from the installation");
        }
        return place.isEmpty() ? kind.label : Phrase.of("{} {}", kind.label, place);
    }
}
