package io.namesrv.server.config;

import io.namesrv.remoting.protocol.UntrustedText;
import java.nio.file.Path;
import java.util.List;

/** Finds configuration mistakes that validating each value against its type cannot detect. */
final class ConfigChecks {
    /**
     * The minimum idle timeout that causes no warning. Brokers send a heartbeat only every 30 seconds, so a shorter
     * timeout would disconnect healthy brokers.
     */
    private static final int MIN_IDLE_SECONDS = 35;

    private ConfigChecks() {}

    /** Reports values that prevent a start or are probably mistakes. */
    static void check(NamesrvConfig config, ConfigProblems problems) {
        if (config.text(ConfigKeys.ROCKETMQ_HOME).isBlank()) {
            problems.error(ConfigLoader.HOME_MISSING);
        }
        if (config.get(ConfigKeys.ACL_FILE).isPresent() && !config.isSet(ConfigKeys.ACL_ENABLE)) {
            problems.error(
                    "aclFile: has no effect without aclEnable=true; set aclEnable=false if everybody may have access",
                    config.source(ConfigKeys.ACL_FILE));
        }
        int high = config.get(ConfigKeys.WRITE_BUFFER_HIGH_WATER_MARK);
        int low = config.get(ConfigKeys.WRITE_BUFFER_LOW_WATER_MARK);
        if (high > 0 && low > high) {
            problems.error(
                    "writeBufferLowWaterMark: " + low + " (expected: at most writeBufferHighWaterMark, which is " + high
                            + ")",
                    config.source(ConfigKeys.WRITE_BUFFER_LOW_WATER_MARK));
        }
        long idle = config.get(ConfigKeys.SERVER_CHANNEL_MAX_IDLE_TIME_SECONDS).toSeconds();
        String idleName = ConfigKeys.SERVER_CHANNEL_MAX_IDLE_TIME_SECONDS.name();
        if (idle == 0) {
            problems.warning(idleName + ": 0 disables this limit");
        } else if (idle < MIN_IDLE_SECONDS) {
            problems.warning(idleName + ": " + idle
                    + " disconnects healthy brokers, because they send only every 30 seconds (expected: "
                    + MIN_IDLE_SECONDS + " or more)");
        }
        for (String name : config.get(ConfigKeys.CONFIG_BLACK_LIST)) {
            if (ConfigKeys.find(name).isEmpty()) {
                UnknownKeys.suggest(name)
                        .ifPresent(known -> problems.warning(ConfigKeys.CONFIG_BLACK_LIST.name() + ": unknown setting "
                                + UntrustedText.sanitizeForLog(name) + " (did you mean " + known + "?)"));
            }
        }
        for (String host : config.get(ConfigKeys.ADMIN_HOSTS)) {
            if (host.contains("/")) {
                problems.warning("adminHosts: " + UntrustedText.sanitizeForLog(host)
                        + " never matches (expected: a host name, not a URL)");
            }
        }
        for (ConfigKey<?> limit : LimitKeys.ALL) {
            if (config.text(limit).equals("0")) {
                problems.warning(limit.name() + ": 0 disables this limit");
            }
        }
    }

    /**
     * Warns if an environment variable or system property overrides a different value in a file. Checks only updatable
     * settings, because their value in the file may be a saved run-time change.
     */
    static void checkOverridden(RawSettings variables, RawSettings files, ConfigProblems problems) {
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            RawSettings.RawValue variable = variables.raw(key);
            RawSettings.RawValue saved = files.raw(key);
            boolean overridden = key.isUpdatable() && variables.contains(key) && files.contains(key);
            if (overridden
                    && !variable.text().strip().equalsIgnoreCase(saved.text().strip())) {
                problems.warning(key.name() + ": the value from "
                        + saved.source().location() + " has no effect, because " + variable.source() + " has priority");
            }
        }
    }

    /** Reports access restrictions in the file of saved run-time changes. The server ignores them there. */
    static void checkSaved(Path file, List<PropertiesEditor.Entry> entries, ConfigProblems problems) {
        for (PropertiesEditor.Entry entry : entries) {
            ConfigKeys.find(entry.key())
                    .filter(key -> !key.isUpdatable() && UnknownKeys.isRestriction(key.name()))
                    .filter(key -> !entry.value().equals(key.defaultText()))
                    .ifPresent(
                            key -> problems.warning(key.name() + ": has no effect in " + file + ":" + entry.lineNumber()
                                    + ", which contains only run-time changes; move it to the file for -c"));
        }
    }
}
