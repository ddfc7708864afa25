package io.namesrv.server.cli.command;

import io.namesrv.remoting.UserText;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.admin.http.ServerSelector;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that can use the settings of the name server on this machine. */
abstract class ConfiguredCommand extends CliCommand implements Callable<Integer> {
    static final int DEFAULT_ADMIN_PORT = 19_876;

    @Option(
            names = {"-c", "--configFile"},
            paramLabel = "FILE",
            description =
                    "configuration file of the name server on this machine, with its ports, token and peers (default: conf/namesrv.properties in the installation directory)")
    @Nullable
    Path configFile; // picocli completes file names only for the type Path, not for Optional<Path>

    /**
     * Creates the clients for the name server on this machine, in the order in which to try them.
     *
     * @param explicitToken replaces the token in the settings
     * @param probe whether to start with the metrics server, which needs no token
     */
    final List<AdminClient> localClients(Optional<CommandToken> explicitToken, boolean probe) throws CliException {
        Optional<NamesrvConfig> localConfig =
                cliContext.localSettings(configFile, ConfigKeys.ADMIN_PORT, ConfigKeys.ADMIN_BIND_ADDRESS);
        if (localConfig.isEmpty()) {
            return List.of(new AdminClient("127.0.0.1:" + DEFAULT_ADMIN_PORT, explicitToken));
        }
        NamesrvConfig settings = localConfig.get();
        List<AdminClient> clients = new ArrayList<>();
        if (probe && settings.get(ConfigKeys.METRICS_PORT) > 0) {
            clients.add(new AdminClient(
                    HostPort.ofLocalServer(
                            settings.get(ConfigKeys.METRICS_BIND_ADDRESS), settings.get(ConfigKeys.METRICS_PORT)),
                    Optional.empty()));
        }
        if (settings.get(ConfigKeys.ADMIN_PORT) > 0) {
            clients.add(new AdminClient(
                    HostPort.ofLocalServer(
                            settings.get(ConfigKeys.ADMIN_BIND_ADDRESS), settings.get(ConfigKeys.ADMIN_PORT)),
                    explicitToken.or(() -> Optional.of(CommandToken.of(settings)))));
        }
        if (clients.isEmpty()) {
            throw new CliException(ExitCode.UNREACHABLE, describeDisabled(settings));
        }
        if (configFile == null) {
            return List.copyOf(clients);
        }
        ServerSelector server = ServerSelector.of(settings, ServerSelector.pathsOf(configFile));
        return clients.stream().map(client -> client.onlyFor(server)).toList();
    }

    private static String describeDisabled(NamesrvConfig settings) {
        String cause = Stream.of(ConfigKeys.LISTEN_PORT, ConfigKeys.METRICS_PORT)
                .filter(port -> settings.get(port) == DEFAULT_ADMIN_PORT)
                .map(port -> ", and " + port.name() + " uses its default port " + DEFAULT_ADMIN_PORT)
                .findFirst()
                .orElse("");
        return "adminPort is 0: the admin server is disabled" + cause
                + " (set adminPort to a free port, or use --admin for another server)";
    }

    /** Returns this token, or else the one in the environment. */
    final Optional<CommandToken> tokenOrVariable(Optional<String> token) {
        String source = (token.isPresent() ? "--token" : "NAMESRV_ADMIN_TOKEN")
                + (configFile == null ? "" : ", which overrides -c FILE");
        return token.or(() -> Optional.ofNullable(cliContext.environment().get("NAMESRV_ADMIN_TOKEN")))
                .map(UserText::strip)
                .filter(text -> !text.isEmpty())
                .map(text -> CommandToken.of(source, text));
    }
}
