package io.namesrv.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@link ConfigLoader}.
 *
 * @param file the properties file that was read, if there was one
 * @param warnings one line for each possible mistake; the caller must log these lines as WARN
 */
public record LoadedConfig(NamesrvConfig config, Optional<Path> file, List<String> warnings) {
    public LoadedConfig {
        warnings = List.copyOf(warnings);
    }

    /** Returns these settings with default limits that fit this JVM; see {@link MemoryBudget#fit}. */
    public LoadedConfig fittedToMemory() throws ConfigException {
        return new LoadedConfig(MemoryBudget.of(config).fit(), file, warnings);
    }

    /** Returns the settings for display. */
    public ConfigFormatter configValues() {
        return new ConfigFormatter(config);
    }
}
