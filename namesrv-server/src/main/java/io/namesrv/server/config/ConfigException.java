package io.namesrv.server.config;

/** Thrown if settings are unusable. The message tells the operator what was found, where, and what was expected. */
public final class ConfigException extends Exception {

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
