package io.namesrv.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.NamesrvConfig;
import java.util.Optional;

/**
 * Applies the setting {@code logLevel} to Logback: at startup, after each change of the setting, and after each change
 * of the Logback file, which also sets the level.
 */
public final class LogLevelUpdater {
    private static volatile Optional<String> current = Optional.empty();

    private LogLevelUpdater() {}

    public static void subscribe(DynamicConfig config) {
        apply(level(config.current()));
        config.addListener((before, after) -> {
            if (!level(before).equals(level(after))) {
                apply(level(after));
            }
        });
    }

    /** Returns the configured level; empty if the Logback file determines it. */
    private static Optional<String> level(NamesrvConfig config) {
        return config.isSet(ConfigKeys.LOG_LEVEL) ? Optional.of(config.get(ConfigKeys.LOG_LEVEL)) : Optional.empty();
    }

    static void apply(Optional<String> level) {
        current = level;
        LoggingBackend.logbackContext().ifPresent(context -> restore((LoggerContext) context));
    }

    /** Sets the level again after Logback has read its file. */
    static void restore(LoggerContext logging) {
        current.ifPresent(level -> logging.getLogger("io.namesrv").setLevel(Level.toLevel(level)));
    }
}
