package io.namesrv.server.config;

import io.namesrv.remoting.protocol.UntrustedText;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the settings without starting the server. The check finds the same mistakes as a start, and changes no files.
 */
public final class ConfigValidator {
    /** The severity of a finding. */
    public enum Level {
        /** The server would not start with these settings. */
        ERROR,
        /** The server would start, but a setting is probably wrong. */
        WARNING,
        /** The finding is only for information and requires no action. */
        NOTE;

        /** Returns the prefix of a printed finding, such as {@code error}. */
        public String label() {
            return switch (this) {
                case ERROR -> "error";
                case WARNING -> "warning";
                case NOTE -> "note";
            };
        }
    }

    /** One line of the report. */
    public record Finding(Level level, String text) {}

    /**
     * The result of a check.
     *
     * @param loaded the settings, with defaults instead of invalid values; absent if the file could not be read
     */
    public record Result(Optional<LoadedConfig> loaded, List<Finding> findings) {}

    private final Set<Finding> findings = new LinkedHashSet<>();

    private ConfigValidator() {}

    /**
     * Checks all settings.
     *
     * @param file the file of the option {@code -c}; if absent, {@code conf/namesrv.properties} is checked if it exists
     */
    public static Result check(
            Map<String, String> systemProperties, Map<String, String> environment, Optional<Path> file) {
        ConfigValidator validator = new ConfigValidator();
        Optional<LoadedConfig> loaded = validator.load(systemProperties, environment, file);
        loaded.ifPresent(validator::validate);
        return new Result(loaded, List.copyOf(validator.findings));
    }

    private Optional<LoadedConfig> load(
            Map<String, String> systemProperties, Map<String, String> environment, Optional<Path> file) {
        ConfigProblems problems = new ConfigProblems();
        try {
            LoadedConfig loaded =
                    new ConfigLoader(systemProperties, environment).readOnly().load(file, problems);
            return Optional.of(loaded);
        } catch (ConfigException e) {
            problems.error(e.getMessage());
            return Optional.empty();
        } finally {
            problems.errors().forEach(text -> findings.add(new Finding(Level.ERROR, text)));
            problems.warnings().forEach(text -> findings.add(new Finding(Level.WARNING, text)));
        }
    }

    private void validate(LoadedConfig loaded) {
        for (String name : loaded.config().unknown().keySet()) {
            if (UnknownKeys.isForeignKey(name)) {
                findings.add(new Finding(
                        Level.NOTE,
                        UntrustedText.sanitizeForLog(name)
                                + ": not used here, it belongs to a client, the controller or JRaft"));
            }
        }
        ConfigKeys.ALL.forEach(key -> reportSavedChange(loaded.config(), key));
    }

    /**
     * Adds a note if the value of this setting is a saved run-time change. Operators may not expect this value, because
     * Apache's NameServer ignores saved changes when it is restarted without {@code -c}.
     */
    private void reportSavedChange(NamesrvConfig config, ConfigKey<?> key) {
        ConfigSource source = config.source(key);
        String value = config.text(key);
        if (source.kind() == ConfigSource.Kind.SAVED && !value.equals(key.defaultText())) {
            findings.add(new Finding(
                    Level.NOTE, key.name() + ": " + UntrustedText.sanitizeForLog(value) + ", from " + source));
        }
    }

    /**
     * Returns an error if the limits that the operator has set do not fit into the memory; see {@link MemoryBudget#fit}.
     *
     * @param heapMax the maximum size of the heap in bytes
     * @param directMax the maximum size of the direct memory in bytes
     */
    public static List<Finding> checkMemory(LoadedConfig loaded, long heapMax, long directMax) {
        try {
            MemoryBudget.FittedConfig ignored = MemoryBudget.fit(loaded, heapMax, directMax);
            return List.of();
        } catch (ConfigException e) {
            return List.of(new Finding(Level.ERROR, e.getMessage()));
        }
    }
}
