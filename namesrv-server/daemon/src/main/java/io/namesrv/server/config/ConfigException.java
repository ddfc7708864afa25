package io.namesrv.server.config;

import io.namesrv.server.json.Phrase;
import org.jspecify.annotations.Nullable;

/** Thrown if settings are unusable. The message tells the operator what was found, where, and what was expected. */
public sealed class ConfigException extends Exception {
    /** Thrown if a change contains a key that is unknown or cannot change at run time. */
    public static final class Forbidden extends ConfigException {
        Forbidden(Phrase message) {
            super(message, null);
        }
    }

    private final transient @Nullable Phrase phrase;

    /** Creates the exception for a rejected change at run time, which the console shows. */
    ConfigException(Phrase message, @Nullable Throwable cause) {
        super(message.text(), cause);
        this.phrase = message;
    }

    ConfigException(String message) {
        super(message);
        this.phrase = null;
    }

    ConfigException(String message, Throwable cause) {
        super(message, cause);
        this.phrase = null;
    }

    public Phrase phrase() {
        return phrase != null ? phrase : Phrase.quoted(getMessage());
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
