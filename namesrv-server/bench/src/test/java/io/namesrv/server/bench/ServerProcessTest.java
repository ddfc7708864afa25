package io.namesrv.server.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.MostlyWaits;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests start commands that fail. {@code BenchIT} starts real servers. */
@EnabledOnOs(OS.LINUX)
@Isolated("starts processes")
final class ServerProcessTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

    private final Socket notListening = new Socket();

    @BeforeEach
    void reservePort() throws IOException {
        notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void releasePort() throws IOException {
        notListening.close();
    }

    private Target target() {
        return new Target("s", (InetSocketAddress) notListening.getLocalSocketAddress());
    }

    private static void assertStartFails(Target target, Duration timeout, String command, String message)
            throws IOException {
        try (IoLoop loop = new IoLoop(timeout);
                ServerProcess process = new ServerProcess(target, timeout)) {
            assertThatIOException()
                    .isThrownBy(() -> process.start(command, loop))
                    .withMessage(message);
        }
    }

    @Test
    void failed_command_is_reported_with_its_output() throws Exception {
        assertStartFails(
                target(),
                TIMEOUT,
                "echo no java >&2; exit 3",
                "s: the start command ended with code 3; last output: no java");
    }

    @Test
    @MostlyWaits
    void command_that_opens_no_port_times_out() throws Exception {
        assertStartFails(target(), SHORT_TIMEOUT, "exec sleep 120", "s: no connection 2000 ms after the start");
    }

    @Test
    void port_of_another_server_is_rejected() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Target target = new Target("s", (InetSocketAddress) other.getLocalSocketAddress());

            assertStartFails(
                    target, TIMEOUT, "true", "s: the port is in use (expected with --start: a stopped server)");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep 120 &", "trap '' TERM; sleep 120 &"})
    @MostlyWaits
    void cancelled_start_stops_the_children_of_the_command(String command, @TempDir Path directory) throws Exception {
        Path pidFile = Files.createFile(directory.resolve("pid"));
        ProcessHandle child;
        try (IoLoop loop = new IoLoop(TIMEOUT);
                ServerProcess process = new ServerProcess(target(), SHORT_TIMEOUT)) {
            loop.fail(new InterruptedIOException("cancelled"));
            assertThatIOException()
                    .isThrownBy(() -> process.start(command + " echo $! >'" + pidFile + "'", loop))
                    .withMessage("cancelled");
            String pid = await().atMost(TIMEOUT).until(() -> Files.readString(pidFile), text -> text.endsWith("\n"));
            child = ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
            assertThat(ServerProcess.isRunning(child)).isTrue();
        }

        assertThat(ServerProcess.isRunning(child)).isFalse();
    }
}
