package io.namesrv.server.config;

import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.json.Labeled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the settings without starting the server. The check finds the same mistakes as a start, and changes no files.
 */
public final class ConfigValidator {
    /** The severity of a finding. */
    public enum Level implements Labeled {
        /** The server would not start with these settings. */
        ERROR,
        /** The server would start, but a setting is probably wrong. */
        WARNING,
        /** The finding is only for information and requires no action. */
        NOTE
    }

    /** One line of the report. */
    public record Finding(Level level, String text) {}

    /**
     * The result of a check.
     *
     * @param loaded the settings, with defaults instead of invalid values; absent if the file could not be read
     * @param invalidValues the error of each setting that has its default instead of an invalid value
     */
    public record Result(
            Optional<LoadedConfig> loaded, List<Finding> findings, Map<ConfigKey<?>, String> invalidValues) {}

    private ConfigValidator() {}

    /**
     * Checks all settings.
     *
     * @param file the file of the option {@code -c}; if absent, {@code conf/namesrv.properties} is checked if it exists
     */
    public static Result check(
            Map<String, String> systemProperties, Map<String, String> environment, Optional<Path> file) {
        ConfigLoader loader = new ConfigLoader(systemProperties, environment);
        Optional<LoadedConfig> loaded = Optional.empty();
        try {
            loaded = Optional.of(loader.read(file, false));
        } catch (ConfigException e) {
            loader.problems().error(e.getMessage());
        }
        List<Finding> findings = new ArrayList<>();
        loader.problems().errors().forEach(text -> findings.add(new Finding(Level.ERROR, text)));
        loader.problems().warnings().forEach(text -> findings.add(new Finding(Level.WARNING, text)));
        loaded.ifPresent(result -> addNotes(result.config(), findings));
        return new Result(loaded, List.copyOf(findings), loader.problems().invalidValues());
    }

    private static void addNotes(NamesrvConfig config, List<Finding> findings) {
        for (String name : config.unknown().keySet()) {
            if (UnknownKeys.isForeignKey(name)) {
                findings.add(new Finding(
                        Level.NOTE,
                        UntrustedText.sanitizeForLog(name)
                                + ": not used here, it belongs to a client, the controller or JRaft"));
            }
        }
        // Operators may not expect saved changes, because Apache's NameServer ignores them after a start without -c.
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            ConfigSource source = config.source(key);
            String value = config.text(key);
            if (source.kind() == ConfigSource.Kind.SAVED && !value.equals(key.defaultText())) {
                findings.add(new Finding(
                        Level.NOTE, key.name() + ": " + UntrustedText.sanitizeForLog(value) + ", from " + source));
            }
        }
    }
}
