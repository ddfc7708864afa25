package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands that {@code mqnamesrv} suggests, with a PATH that lacks the directory {@code bin}. */
final class PrintedCommandsIT {
    private static final String SCRIPT = "my apps/bin/mqnamesrv";

    /** Matches a command up to the end of its line, or up to its last option if a sentence continues. */
    private static final Pattern COMMAND = Pattern.compile("\\bnamesrv [a-z](.*?--admin [\\d.]+:\\d+|.*)");

    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void install() throws IOException {
        Path links = Files.createDirectory(home.resolve("links"));
        Files.createSymbolicLink(links.resolve("namesrv"), home.resolve(SCRIPT));
        scripts = new Scripts(home)
                .useCopyAt(home.resolve("my apps"))
                .workingDirectory(home)
                .with("PATH", links + ":" + System.getenv("PATH"))
                .with("NAMESRV_CONF_LISTEN_PORT", Integer.toString(FreePorts.forServer()));
    }

    @Test
    void suggested_stop_command_stops_the_server() throws Exception {
        try (DaemonProcess daemon = scripts.start("sh", SCRIPT)) {
            daemon.awaitStarted();
            String command = find("run: (.*)\\)", scripts.run("sh", SCRIPT).err());

            assertThat(scripts.run("sh", SCRIPT, "stop").err()).contains(command);
            assertThat(scripts.run("sh", SCRIPT, "--help").out()).contains(command);
            assertThat(scripts.run("sh", "-c", command).exitCode()).isZero();
            assertThat(daemon.awaitExit().exitCode()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"namesrv", "'" + SCRIPT + "'"})
    void undo_that_a_terminal_shows_ends_the_drain(String program) throws Exception {
        scripts.assumeCommandWorks("script", "-qec", "true", "/dev/null");
        try (DaemonProcess daemon = scripts.start("sh", SCRIPT);
                DaemonConnection broker = new DaemonConnection(daemon.awaitStarted())) {
            TestDaemon.register(broker, TestBroker.master());
            String drain = program + " drain b1 --yes -n 127.0.0.1:" + daemon.awaitStarted();

            String undo = find(
                    "To undo.*?: (.*)",
                    scripts.run("script", "-qec", drain, "/dev/null").out());

            assertThat(undo).startsWith(program + " drain ");
            assertThat(scripts.run("sh", "-c", undo).out()).contains("write permission restored");
        }
    }

    @Test
    void commands_of_the_demo_reach_its_server_while_another_uses_the_default_ports() throws Exception {
        scripts.assumeCommandWorks("script", "-qec", "true", "/dev/null");
        scripts.assumeCommandWorks("unshare", "-rn", "sh", "-c", "ip link set lo up && nsenter --version");
        scripts.without("NAMESRV_CONF_LISTEN_PORT")
                .without("NAMESRV_CONF_ADMIN_PORT")
                .with("NO_COLOR", "1")
                .with("COLUMNS", "80");
        try (DaemonProcess other = scripts.start("unshare", "-rn", "sh", "-c", "ip link set lo up && exec namesrv")) {
            assertThat(other.awaitStarted()).isEqualTo(9876);
            try (DaemonProcess demo = scripts.start(atTerminalBeside(other, "namesrv demo"))) {
                await().atMost(Duration.ofMinutes(5)).until(() -> demo.out().contains("Ctrl-C") || !demo.isAlive());
                List<String> commands = new ArrayList<>(commandsIn(demo.out()));
                assertThat(commands)
                        .map(command -> command.split(" ", -1)[1])
                        .contains("doctor", "explain", "dismiss", "drain");

                // Each report names a drained group, and only the server of the demo has this group.
                String[] drain = atTerminalBeside(other, find("\\$ (namesrv drain .*)", demo.out()));
                scripts.run(drain);
                for (int i = 0; i < commands.size(); i++) {
                    String command = commands.get(i).replace(" NAME ", " broker-a ");
                    assertThat(command).containsPattern(" (--admin|--on|-n) 127.0.0.1:(?!1?9876\\b)");
                    String[] arguments = atTerminalBeside(other, command);
                    // The checks need a moment to find the drain. Commands that change something run only once.
                    String output = command.matches("namesrv (drain|dismiss) .*")
                            ? scripts.run(arguments).out()
                            : await(command)
                                    .atMost(Duration.ofMinutes(2))
                                    .until(() -> scripts.run(arguments).out(), text -> text.contains("broker-a"));

                    assertThat(output).as(command).contains(expectedOf(command)).doesNotContain("--help");
                    if (command.contains("--undo")) {
                        scripts.run(drain);
                    }
                    commandsIn(output).stream()
                            .filter(next -> !commands.contains(next))
                            .forEach(commands::add);
                }
            }
        }
    }

    private static String expectedOf(String command) {
        if (command.startsWith("namesrv drain")) {
            return command.contains("--undo") ? "write permission restored" : "write permission removed";
        }
        // At the end of the demo, all brokers run.
        return command.startsWith("namesrv dismiss") ? "no lost broker matches broker-a" : "broker-a";
    }

    /** Returns the arguments that run a command at a terminal, in the network namespace of a process. */
    private static String[] atTerminalBeside(DaemonProcess process, String command) {
        String target = "--target=" + process.pid();
        return new String[] {
            "nsenter", target, "-U", "-n", "--preserve-credentials", "script", "-qfec", command, "/dev/null"
        };
    }

    private static List<String> commandsIn(String output) {
        return COMMAND.matcher(output)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    private static String find(String pattern, String output) {
        Matcher matcher = Pattern.compile(pattern).matcher(output);
        assertThat(matcher.find()).as(output).isTrue();
        return matcher.group(1);
    }
}
