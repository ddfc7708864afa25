package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private static String find(String pattern, String output) {
        Matcher matcher = Pattern.compile(pattern).matcher(output);
        assertThat(matcher.find()).as(output).isTrue();
        return matcher.group(1);
    }
}
