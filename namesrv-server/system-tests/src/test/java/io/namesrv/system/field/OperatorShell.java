package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.ApacheScripts;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.NetworkNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs commands of the manual with this build's {@code mqnamesrv} and Apache's {@code mqadmin} on the path. */
final class OperatorShell {
    /** A script that adds queues waits 2 minutes for the consumers, and a recipe can join two such scripts. */
    private static final Duration LIMIT = Duration.ofMinutes(6);

    private final Path directory;
    private final Map<String, String> environment;
    private int scripts;

    /** @param adminPort the admin port of the name server on this machine */
    OperatorShell(Path parent, ApachePeers programs, int adminPort) throws IOException {
        directory = Files.createDirectories(parent.resolve("shell"));
        Path installation = parent.resolve("rocketmq");
        ApacheScripts.write(installation, programs, "operator");
        Path mqadmin = installation.resolve("bin/mqadmin");
        assertThat(mqadmin.toFile().setExecutable(true)).isTrue();
        Path bin = Files.createDirectories(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("mqadmin"), mqadmin);
        Files.createSymbolicLink(bin.resolve("mqnamesrv"), BuildPaths.home().resolve("bin/mqnamesrv"));
        environment = Map.of(
                "PATH", bin + ":" + System.getenv("PATH"),
                "JAVA_HOME", BuildPaths.jdk().toString(),
                "JAVA_OPT_EXT", "-Duser.home=" + directory,
                "NAMESRV_CONF_ADMIN_PORT", Integer.toString(adminPort),
                "NAMESRV_ADDR", programs.namesrvAddresses(),
                "LIST", programs.namesrvAddresses());
    }

    /** Starts a script that ends at its first failing command. */
    ChildProcess start(String script, Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(variables);
        return ChildProcess.start("script-" + ++scripts, directory, all, List.of("sh", "-ec", script));
    }

    /** Starts a script on another host. */
    ChildProcess startOn(NetworkNamespace host, String script) {
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of("sh", "-ec", script));
        return host.start("script-" + ++scripts, command.toArray(String[]::new));
    }

    /** Runs a script, which must succeed, and returns its output. */
    String run(String script, Map<String, String> variables) throws InterruptedException {
        try (ChildProcess shell = start(script, variables)) {
            assertThat(shell.awaitExit(LIMIT))
                    .as("%s%n%s", script, shell.output())
                    .isZero();
            return shell.output();
        }
    }
}
