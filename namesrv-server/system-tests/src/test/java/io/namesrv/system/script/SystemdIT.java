package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.server.support.NotifySocket;
import io.namesrv.system.support.Scripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the systemd service without a running systemd. */
final class SystemdIT {
    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void setUp() {
        scripts = new Scripts(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"namesrv.service", "namesrv-plain.service", "rocketmq-controller.service"})
    void unit_file_is_valid(String name) throws Exception {
        scripts.assumeCommandWorks("systemd-analyze", "--version");
        String unit = Files.readString(scripts.root().resolve("share/systemd/" + name));
        Path installed = Files.writeString(
                home.resolve(name), unit.replace("/opt/namesrv", scripts.root().toString()));

        ExitResult result = scripts.run("systemd-analyze", "verify", installed.toString());

        assertThat(result.exitCode()).as(result.err()).isZero();
        // The command also warns about other units of this machine.
        assertThat(result.out() + result.err()).doesNotContain(name);
    }

    /** Before you add a directive here, find it in {@code src/core/load-fragment-gperf.gperf.m4} of systemd 219. */
    @Test
    void plain_unit_has_the_values_of_the_main_unit_and_only_directives_of_systemd_219() throws Exception {
        String shared = "(Description|Wants|After|Type|NotifyAccess|User|Environment|ExecStart|Restart|RestartSec"
                + "|StartLimitBurst|TimeoutStopSec|SuccessExitStatus|LimitNOFILE|PrivateTmp|WantedBy)=.*";
        Path units = scripts.root().resolve("share/systemd");
        Stream<String> expected = Stream.concat(
                Files.readAllLines(units.resolve("namesrv.service")).stream().filter(line -> line.matches(shared)),
                Stream.of("StartLimitInterval=120", "ProtectSystem=full"));

        assertThat(Files.readAllLines(units.resolve("namesrv-plain.service")))
                .filteredOn(line -> line.matches("\\w+=.*"))
                .containsExactlyInAnyOrderElementsOf(expected.toList());
    }

    @Test
    void exposure_of_the_unit_is_at_most_three() throws Exception {
        scripts.assumeCommandWorks("sh", "-c", "systemd-analyze --help | grep -q -e --offline");
        String unit = scripts.root().resolve("share/systemd/namesrv.service").toString();

        ExitResult result = scripts.run("systemd-analyze", "security", "--offline=true", "--threshold=30", unit);

        assertThat(result.exitCode()).as(result.out()).isZero();
    }

    @Test
    void daemon_notifies_systemd_when_it_is_ready_and_when_it_stops() throws Exception {
        String name = home.resolve("notify").toString();
        try (NotifySocket socket = new NotifySocket(name);
                DaemonProcess daemon = scripts.with("NOTIFY_SOCKET", name).start("sh", "mqnamesrv")) {
            String ready = socket.next();
            int port = daemon.awaitStarted();
            daemon.terminate();

            assertThat(ready).isEqualTo("READY=1\nSTATUS=listening on 127.0.0.1:" + port);
            assertThat(socket.next()).isEqualTo("STOPPING=1\nSTATUS=stopping\nEXTEND_TIMEOUT_USEC=9500000");
            assertThat(daemon.awaitExit().exitCode()).isZero();
        }
    }
}
