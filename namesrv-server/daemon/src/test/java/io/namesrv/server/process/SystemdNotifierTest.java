package io.namesrv.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.namesrv.server.support.NotifySocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class SystemdNotifierTest {
    @TempDir
    private Path directory;

    @Test
    void ready_and_stopping_are_reported() throws Exception {
        String name = directory.resolve("notify").toString();
        try (NotifySocket socket = new NotifySocket(name)) {
            SystemdNotifier notifier = new SystemdNotifier(Map.of("NOTIFY_SOCKET", name));

            notifier.ready("listening on 0.0.0.0:9876");
            notifier.stopping(Duration.ofSeconds(40));

            assertThat(socket.next()).isEqualTo("READY=1\nSTATUS=listening on 0.0.0.0:9876");
            assertThat(socket.next()).isEqualTo("STOPPING=1\nSTATUS=stopping\nEXTEND_TIMEOUT_USEC=40000000");
        }
    }

    @Test
    void abstract_socket_names_are_supported() throws Exception {
        String name = "namesrv-test-" + ProcessHandle.current().pid();
        try (NotifySocket socket = new NotifySocket("\0" + name)) {
            new SystemdNotifier(Map.of("NOTIFY_SOCKET", "@" + name)).stopping(Duration.ZERO);

            assertThat(socket.next()).startsWith("STOPPING=1\n");
        }
    }

    @Test
    void missing_or_closed_socket_is_ignored() {
        Map<String, String> closedSocket =
                Map.of("NOTIFY_SOCKET", directory.resolve("none").toString());

        assertThatCode(() -> {
                    new SystemdNotifier(Map.of()).ready("");
                    new SystemdNotifier(closedSocket).ready("");
                })
                .doesNotThrowAnyException();
    }
}
