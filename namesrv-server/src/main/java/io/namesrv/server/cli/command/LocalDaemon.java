package io.namesrv.server.cli.command;

import io.namesrv.server.config.ConfigValidator;
import io.namesrv.server.config.ConfigValidator.Result;
import io.namesrv.server.config.LoadedConfig;
import io.namesrv.server.config.NamesrvConfig;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the name server on this machine. Reads the same settings as the name server does when it starts. */
final class LocalDaemon {
    private LocalDaemon() {}

    /**
     * Loads the settings of the name server on this machine. Returns an empty value if the settings are invalid and no
     * file was specified.
     *
     * @throws CliException if the settings are invalid and a file was specified
     */
    static Optional<NamesrvConfig> settings(CliContext cliContext, Optional<Path> file) throws CliException {
        Result checked = ConfigValidator.check(cliContext.properties(), cliContext.environment(), file);
        if (checked.loaded().isEmpty() && file.isPresent()) {
            throw new CliException(ExitCode.FAILURE, checked.findings().get(0).text());
        }
        return checked.loaded().map(LoadedConfig::config);
    }
}
