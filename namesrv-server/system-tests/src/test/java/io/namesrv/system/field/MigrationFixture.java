package io.namesrv.system.field;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.support.Distribution;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;

/**
 * Runs {@code check-config --migration} beside Apache's name server, applies the repairs that it prints, and replaces the
 * server. Apache's server starts in {@code bin}, the check runs in {@code conf}, and namesrv starts in the home directory.
 */
abstract class MigrationFixture {
    static final Duration LIMIT = Duration.ofMinutes(2);
    static final Pattern STARTED = Pattern.compile("The Name Server boot success");
    private static final String ORDERS = "ORDER_TOPIC_CONFIG";

    @Parameter
    String version = "";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    final Processes processes = new Processes();
    final int port = FreePorts.forServer();
    final List<String> options = new ArrayList<>();
    final List<String> launcher = new ArrayList<>();
    Callable<Socket> connector = new NamesrvAddress(port, false)::connect;
    String oldLocale = "C.UTF-8";

    @SuppressWarnings("NullAway.Init") // each test starts it with its own settings
    ChildProcess old;

    Path home;
    Path conf;
    Path file;
    Path oldDirectory;

    @BeforeEach
    void create_the_file() throws IOException {
        directory = directory.toRealPath();
        home = Files.createDirectory(directory.resolve("home"));
        conf = Files.createDirectory(directory.resolve("conf"));
        oldDirectory = Files.createDirectory(directory.resolve("bin"));
        file = conf.resolve("namesrv.properties");
        Files.writeString(file, "listenPort=" + port + "\nadminPort=0\n");
        options.add("-Duser.home=" + home);
    }

    @AfterEach
    void stop_all_processes() {
        processes.close();
    }

    void startApache(String settings, String... jvmOptions) throws Exception {
        Files.writeString(file, settings + "\n", APPEND);
        ApachePeers programs = ApachePeers.allPrograms(version, directory, "").withJvmOptions(jvmOptions);
        List<String> command =
                programs.command(programs.createHome("home"), "-Xmx256m", "org.apache.rocketmq.namesrv.NamesrvStartup");
        command.remove("-Dtls.server.mode=disabled");
        command.addAll(List.of("-c", oldDirectory.relativize(file).toString()));
        old = processes.add(ChildProcess.start("apache", oldDirectory, Map.of("LC_ALL", oldLocale), command));
        old.awaitOutput(STARTED, LIMIT);
    }

    RawQuery.Response send(RawQuery query) throws Exception {
        try (Socket socket = connector.call()) {
            return query.send(socket);
        }
    }

    void saveOrderConfiguration() throws Exception {
        assertThat(send(RawQuery.of(PUT_KV_CONFIG, Map.of("namespace", ORDERS, "key", "orders", "value", "a:8")))
                        .code())
                .isZero();
    }

    ChildProcess mqnamesrv(Path workingDirectory, String... arguments) {
        List<String> command = new ArrayList<>(launcher);
        command.add(Distribution.root().resolve("bin/mqnamesrv").toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("-c", file.toString()));
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", BuildPaths.jdk().toString(),
                "JAVA_OPT", String.join(" ", options));
        return processes.add(ChildProcess.start("mqnamesrv", workingDirectory, environment, command));
    }

    String check(int exitCode) throws Exception {
        ChildProcess check = mqnamesrv(conf, "check-config", "--migration");
        assertThat(check.awaitExit(LIMIT)).as(check.output()).isEqualTo(exitCode);
        return check.output();
    }

    static List<String> find(String regex, String output) {
        return Pattern.compile(regex)
                .matcher(output)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Asserts that the check fails, and applies the settings and options that it prints. Returns its output. */
    String repair() throws Exception {
        String output = check(65);
        for (String line : find("(?:;|, or) set (\\w+=.*)", output)) {
            Files.writeString(file, line + "\n", APPEND);
        }
        options.addAll(find(" JAVA_OPT: (.*)", output));
        return output;
    }

    void assertThatNamesrvPassesAndServesTheOrderConfiguration() throws Exception {
        assertThat(check(0)).containsPattern("\nok(: no errors)?\n$");
        old.kill();
        mqnamesrv(home).awaitOutput(STARTED, LIMIT);
        assertThat(send(RawQuery.keyValue(ORDERS, "orders")).header()).contains("\"value\":\"a:8\"");
    }
}
