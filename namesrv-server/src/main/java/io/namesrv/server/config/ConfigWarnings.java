package io.namesrv.server.config;

import io.namesrv.remoting.protocol.UntrustedText;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds settings that do not prevent a start but are probably mistakes. */
final class ConfigWarnings {
    /**
     * The minimum idle timeout that causes no warning. Brokers send a heartbeat only every 30 seconds, so a shorter
     * timeout would disconnect healthy brokers.
     */
    private static final int MIN_IDLE_SECONDS = 35;

    /** A property of the start script, by which scripts for Apache's NameServer find the process. */
    private static final String COMPATIBILITY_PROPERTY = "namesrv.compat";

    private ConfigWarnings() {}

    /** Reports settings that are probably mistakes. */
    static void report(NamesrvConfig config, ConfigProblems problems) {
        long idle = config.get(ConfigKeys.SERVER_CHANNEL_MAX_IDLE_TIME_SECONDS).toSeconds();
        String idleName = ConfigKeys.SERVER_CHANNEL_MAX_IDLE_TIME_SECONDS.name();
        if (idle == 0) {
            problems.warning(idleName + ": 0 disables this limit");
        } else if (idle < MIN_IDLE_SECONDS) {
            problems.warning(idleName + ": " + idle
                    + " disconnects healthy brokers, because they send only every 30 seconds (expected: "
                    + MIN_IDLE_SECONDS + " or more)");
        }
        for (String name : DynamicConfig.blackList(config.get(ConfigKeys.CONFIG_BLACK_LIST))) {
            if (ConfigKeys.find(name).isEmpty()) {
                UnknownKeys.suggest(name)
                        .ifPresent(known -> problems.warning(ConfigKeys.CONFIG_BLACK_LIST.name() + ": unknown setting "
                                + UntrustedText.sanitizeForLog(name) + " (did you mean " + known + "?)"));
            }
        }
        for (ConfigKey<?> limit : LimitKeys.ALL) {
            if (config.text(limit).equals("0")) {
                problems.warning(limit.name() + ": 0 disables this limit");
            }
        }
    }

    /**
     * Reports values of files that have no effect because of a variable, if they can be changes that were made at run
     * time.
     */
    static void reportOverridden(ConfigLayer variables, ConfigLayer files, ConfigProblems problems) {
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            Optional<ConfigLayer.RawValue> variable = variables.find(key);
            Optional<ConfigLayer.RawValue> saved = files.find(key);
            if (key.updatable()
                    && variable.isPresent()
                    && saved.isPresent()
                    && !variable.get()
                            .text()
                            .strip()
                            .equalsIgnoreCase(saved.get().text().strip())) {
                problems.warning(key.name() + ": the value from "
                        + saved.get().source().location() + " has no effect, because "
                        + variable.get().source() + " has priority");
            }
        }
    }

    /** Reports environment variables and system properties that begin like settings but are unknown. */
    static void reportUnknown(
            Map<String, String> systemProperties, Map<String, String> environment, ConfigProblems problems) {
        Set<String> known = new HashSet<>(Set.of(COMPATIBILITY_PROPERTY));
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            known.add(ConfigSource.PROPERTY_PREFIX + key.name());
            known.add(key.environmentName());
            known.add(key.defaultVariable());
        }
        reportUnknown(environment, ConfigSource.ENVIRONMENT_PREFIX, ConfigSource.Kind.ENVIRONMENT, known, problems);
        reportUnknown(
                systemProperties, ConfigSource.PROPERTY_PREFIX, ConfigSource.Kind.SYSTEM_PROPERTY, known, problems);
    }

    private static void reportUnknown(
            Map<String, String> values,
            String prefix,
            ConfigSource.Kind kind,
            Set<String> known,
            ConfigProblems problems) {
        new TreeMap<>(values).forEach((name, value) -> {
            if (name.regionMatches(true, 0, prefix, 0, prefix.length()) && !known.contains(name)) {
                UnknownKeys.report(name, value, new ConfigSource(kind, name), problems);
            }
        });
    }
}
