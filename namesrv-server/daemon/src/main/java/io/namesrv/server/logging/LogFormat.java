package io.namesrv.server.logging;

import java.util.Map;

/** Where the log goes, as set by the environment variable {@code NAMESRV_LOG_FORMAT}. */
public enum LogFormat {
    FILE,
    STDOUT,
    JSON;

    /**
     * Returns the format that the environment variables select. The start scripts have already replaced invalid values.
     */
    public static LogFormat of(Map<String, String> environment) {
        return switch (environment.getOrDefault("NAMESRV_LOG_FORMAT", "file")) {
            case "stdout" -> STDOUT;
            case "json" -> JSON;
            default -> FILE;
        };
    }
}
