package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how users of Apache's scripts, images and charts start and stop a name server. */
final class ScriptStartIT {
    /** The command with which Apache's mqshutdown finds the processes to stop, word for word. */
    private static final String APACHES_LOOK_UP = "ps ax | grep -i 'org.apache.rocketmq.namesrv.NamesrvStartup' "
            + "|grep java | grep -v grep | awk '{print $1}'";

    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void setUp() {
        scripts = new Scripts(home);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sh mqnamesrv -c FILE",
                "./mqnamesrv -c FILE",
                "/bin/bash mqnamesrv -c FILE",
                "/bin/sh -c './mqnamesrv -c FILE'",
                "sh runserver.sh org.apache.rocketmq.namesrv.NamesrvStartup -c FILE"
            })
    void daemon_starts_and_is_found_and_stopped_like_apaches(String commandLine) throws Exception {
        Path file = Files.writeString(home.resolve("namesrv.p"), "listenPort=0\nbindAddress=127.0.0.1\n");
        String[] command = words(commandLine.replace("FILE", file.toString()));
        assumeTrue(Files.exists(scripts.bin().resolve(command[0])) || onPath(command[0]), "no " + command[0]);

        try (DaemonProcess daemon = scripts.withoutConfigVariables().start(command)) {
            int port = daemon.awaitStarted();
            assertThat(findLikeApache()).singleElement().matches(ProcessHandle::destroy, "can be terminated");

            assertThat(daemon.awaitExit())
                    .isEqualTo(new ExitResult(
                            0, "load config properties file OK, " + file + "\n" + scripts.startedMessages(port), ""));
        }
    }

    /** Splits a command at blanks. A part in single quotes is one word. */
    private static String[] words(String command) {
        int quote = command.indexOf('\'');
        List<String> words = new ArrayList<>(Arrays.asList(
                (quote < 0 ? command : command.substring(0, quote)).strip().split(" ")));
        if (quote >= 0) {
            words.add(command.substring(quote + 1, command.length() - 1));
        }
        return words.toArray(String[]::new);
    }

    /** Returns the processes that Apache's command finds, but only descendants of this test. */
    private List<ProcessHandle> findLikeApache() throws IOException, InterruptedException {
        assumeTrue(onPath("ps") && onPath("awk"), "no ps or awk");
        Set<Long> pids = new Scripts(home)
                .run("sh", "-c", APACHES_LOOK_UP)
                .out()
                .lines()
                .map(Long::valueOf)
                .collect(Collectors.toSet());
        return ProcessHandle.current()
                .descendants()
                .filter(process -> pids.contains(process.pid()))
                .toList();
    }

    @Test
    void daemon_starts_through_links_and_from_paths_with_blanks() throws Exception {
        scripts.useCopyAt(home.resolve("a tree/of its own"));
        Path script =
                Files.createSymbolicLink(home.resolve("start it"), scripts.bin().resolve("mqnamesrv"));
        Path settings = Files.createSymbolicLink(
                home.resolve("my settings"),
                Files.writeString(home.resolve("..data"), "listenPort=0\nbindAddress=127.0.0.1\n"));

        try (DaemonProcess daemon = scripts.withoutConfigVariables()
                .workingDirectory(home)
                .start(script.toString(), "-c", settings.toString())) {
            int port = daemon.awaitStarted();
            daemon.terminate();

            assertThat(daemon.awaitExit())
                    .isEqualTo(new ExitResult(
                            0,
                            "load config properties file OK, " + settings + "\n" + scripts.startedMessages(port),
                            ""));
            assertThat(home.resolve("logs/rocketmqlogs/namesrv.log"))
                    .content()
                    .contains(" home=" + scripts.root() + "\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash", "busybox"})
    void scripts_run_in_any_posix_shell(String shell) throws Exception {
        assumeTrue(onPath(shell), "no " + shell);
        scripts.with("PATH", shell.equals("busybox") ? busyboxPath() : pathWithShell(shell));

        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            int port = daemon.awaitStarted();
            ExitResult shutdown = scripts.run("sh", "mqshutdown", "namesrv");

            assertThat(daemon.awaitExit())
                    .isEqualTo(new ExitResult(0, scripts.configLoadedMessage() + scripts.startedMessages(port), ""));
            assertThat(shutdown.out().replaceFirst("\n\\.+\n$", "\n")).isEqualTo("""
                            The mqnamesrv(%1$d) is running...
                            Send shutdown request to mqnamesrv(%1$d) OK
                            """.formatted(daemon.pid()));
            assertThat(shutdown.err()).isEmpty();
            assertThat(shutdown.exitCode()).isZero();
        }
    }

    private String pathWithShell(String shell) throws IOException {
        Path directory = Files.createDirectory(home.resolve("path"));
        Files.copy(whereOnPath(shell), directory.resolve("sh"));
        return directory + ":" + System.getenv("PATH");
    }

    /** Returns a PATH with the programs of BusyBox only, as in an Alpine container. */
    private String busyboxPath() throws IOException, InterruptedException {
        Path directory = Files.createDirectory(home.resolve("path"));
        Path busybox = Files.copy(whereOnPath("busybox"), directory.resolve("busybox"));
        List<String> applets =
                scripts.run(busybox.toString(), "--list").out().lines().toList();
        for (String applet : applets) {
            if (!applet.equals("busybox")) {
                Files.createSymbolicLink(directory.resolve(applet), busybox);
            }
        }
        return directory.toString();
    }

    private static boolean onPath(String program) {
        return directoriesOfPath().anyMatch(directory -> Files.isExecutable(directory.resolve(program)));
    }

    private static Path whereOnPath(String program) {
        return directoriesOfPath()
                .map(directory -> directory.resolve(program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Path> directoriesOfPath() {
        return Arrays.stream(System.getenv("PATH").split(":")).map(Path::of);
    }
}
