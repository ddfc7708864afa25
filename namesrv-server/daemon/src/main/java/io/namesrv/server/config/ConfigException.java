package io.namesrv.server.config;

/** Thrown if settings are unusable. The message tells the operator what was found, where, and what was expected. */
public sealed class ConfigException extends Exception {
    /** Thrown if a change contains a key that is unknown or cannot change at run time. */
    public static final class Forbidden extends ConfigException {
        Forbidden(String message) {
            super(message);
        }
    }

    ConfigException(String message) {
        super(message);
    }

    ConfigException(String message, Throwable cause) {
        super(message, cause);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
