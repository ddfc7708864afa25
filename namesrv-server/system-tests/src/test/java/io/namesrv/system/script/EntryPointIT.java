package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Scripts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the entry point script of the container image, with the commands that are used for Apache's image. */
final class EntryPointIT {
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
                "./docker-entrypoint.sh nameserver -c FILE",
                "./docker-entrypoint.sh -c FILE",
                "./docker-entrypoint.sh sh mqnamesrv -c FILE"
            })
    void name_server_starts_with_the_given_file(String command) throws Exception {
        int port = FreePorts.forServer();
        Path file = Files.writeString(home.resolve("namesrv.p"), "listenPort=" + port + "\nbindAddress=127.0.0.1\n");

        try (DaemonProcess daemon = scripts.withoutConfigVariables()
                .start(command.replace("FILE", file.toString()).split(" "))) {
            assertThat(daemon.awaitStarted()).isEqualTo(port);
            daemon.terminate(); // the script has replaced itself by the JVM, so the signal reaches it

            assertThat(daemon.awaitExit())
                    .isEqualTo(new ExitResult(
                            0, "load config properties file OK, " + file + "\n" + scripts.startedMessages(port), ""));
        }
    }

    @Test
    void node_role_nameserver_starts_the_name_server() throws Exception {
        try (DaemonProcess daemon = scripts.with("NODE_ROLE", "nameserver").start("./docker-entrypoint.sh")) {
            assertThat(daemon.awaitStarted()).isPositive();
        }
    }

    @ParameterizedTest
    @CsvSource({"broker,", "controller,", "proxy,", "nameserver,broker", ",proxy"})
    void other_roles_of_apaches_image_are_rejected(String argument, String role) throws Exception {
        if (role != null) {
            scripts.with("NODE_ROLE", role);
        }

        ExitResult result = argument == null
                ? scripts.run("./docker-entrypoint.sh")
                : scripts.run("./docker-entrypoint.sh", argument);

        assertThat(result)
                .isEqualTo(new ExitResult(
                        64,
                        "",
                        "docker-entrypoint.sh: unsupported role: " + (role == null ? argument : role)
                                + "; this image has only a name server, use Apache's image for the others\n"));
    }

    @Test
    void other_commands_are_run_unchanged() throws Exception {
        assertThat(scripts.run("./docker-entrypoint.sh", "sh", "-c", "echo \"$1\"; exit 3", "sh", "a  b *"))
                .isEqualTo(new ExitResult(3, "a  b *\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh mqadmin", "./docker-entrypoint.sh mqadmin"})
    void mqadmin_reports_that_it_is_not_included(String command) throws Exception {
        ExitResult result = scripts.run((command + " clusterList -n 127.0.0.1:9876").split(" "));

        assertThat(result.exitCode()).isEqualTo(64);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).startsWith("mqadmin is not included: it is part of Apache RocketMQ.");
    }
}
