package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.support.Http;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the admin token of three servers with the commands of {@code docs/security.md}. */
@Tag("field")
@NeedsPosix
final class AdminTokenFieldTest {
    @Test
    void each_server_accepts_only_the_new_token_after_its_commands(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root)
            throws Exception {
        List<String> blocks = ManualCommands.fencedBlocks("security.md", "Replace the admin token");
        assertThat(blocks).hasSize(2);
        run(blocks.getFirst(), root);
        String token = Files.readString(root.resolve("admin.token")).strip();

        try (Processes processes = new Processes()) {
            for (String name : List.of("ns1", "ns2", "ns3")) {
                Path machine = root.resolve(name);
                Path etc = Files.createDirectories(machine.resolve("namesrv"));
                Path file = Files.writeString(etc.resolve("admin.token"), "previous\n");
                int port = FreePorts.forServer();
                processes.add(NamesrvProcess.start(
                        machine, 0, Map.of("adminPort", Integer.toString(port), "adminTokenFile", file.toString())));
                assertThat(statusWith("previous", port)).isEqualTo(200);
                Files.copy(root.resolve("admin.token"), machine.resolve("admin.token"));

                run(withLocalPaths(blocks.getLast()), machine);

                assertThat(statusWith("previous", port)).isEqualTo(401);
                assertThat(statusWith(token, port)).isEqualTo(200);
                assertThat(machine.resolve("admin.token")).doesNotExist();
            }
        }
    }

    @Test
    void commands_fail_if_the_server_reads_another_file(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path machine)
            throws Exception {
        List<String> blocks = ManualCommands.fencedBlocks("security.md", "Replace the admin token");
        run(blocks.getFirst(), machine);
        Path file = Files.writeString(machine.resolve("other.token"), "previous\n");
        Map<String, String> settings =
                Map.of("adminPort", Integer.toString(FreePorts.forServer()), "adminTokenFile", file.toString());

        try (Processes processes = new Processes()) {
            processes.add(NamesrvProcess.start(machine, 0, settings));

            assertThat(run("(" + withLocalPaths(blocks.getLast()) + ") || echo failed", machine))
                    .contains("the server has rejected the token from NAMESRV_ADMIN_TOKEN")
                    .endsWith("failed\n");
            assertThat(machine.resolve("admin.token")).exists();
        }
    }

    private static String withLocalPaths(String script) {
        return script.replace("sudo ", "")
                .replace("-g namesrv", "-g $(id -g)")
                .replace("/etc/namesrv/namesrv.properties", "namesrv/settings.properties")
                .replace("/etc/namesrv/", "namesrv/");
    }

    private static String run(String script, Path directory) throws InterruptedException {
        Map<String, String> environment = Map.of(
                "PATH",
                BuildPaths.home().resolve("bin") + ":" + System.getenv("PATH"),
                "JAVA_HOME",
                BuildPaths.jdk().toString());
        try (ChildProcess shell = ChildProcess.start("script", directory, environment, List.of("sh", "-ec", script))) {
            assertThat(shell.awaitExit(Duration.ofMinutes(1)))
                    .as("%s%n%s", script, shell.output())
                    .isZero();
            return shell.output();
        }
    }

    private static int statusWith(String token, int port) throws Exception {
        return new Http(port)
                .get("/api/v1/status", "Authorization", "Bearer " + token)
                .statusCode();
    }
}
