package io.namesrv.system.process;

import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the main program: its arguments, exit codes and console output. */
final class NamesrvStartupDaemonTest {
    private static final String SUCCESS =
            "The Name Server boot success. serializeType=%s, address 127.0.0.1:%d" + System.lineSeparator();

    @TempDir
    private Path home;

    // ---- runs that do not start the server

    @ParameterizedTest
    @ValueSource(strings = {"-h", "--help", "-help", "help"})
    void help_prints_the_usage_and_exits_with_0(String flag) throws Exception {
        ExitResult result = run(flag);

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).startsWith("usage: mqnamesrv ").contains("-c", "-n", "-p", "-h", "-V");
    }

    @Test
    void version_prints_one_line_and_exits_with_0_without_a_home() throws Exception {
        try (DaemonProcess daemon = new DaemonProcess(home, Map.of(), List.of("-V"))) {
            ExitResult result = daemon.awaitExit();

            assertThat(result.exitCode()).isZero();
            assertThat(result.err()).isEmpty();
            assertThat(result.out()).matches("namesrv \\S+ \\(commit \\S+, java [0-9.]+\\S*\\)\\R");
        }
    }

    @Test
    void print_config_prints_all_settings_and_exits_with_0() throws Exception {
        Path file = file("listenPort=1\nsomebodyElses=x");

        ExitResult result = run("-p", "-c", file.toString());

        Properties settings = new Properties();
        settings.load(new StringReader(result.out()));
        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(settings)
                .containsEntry("listenPort", "1")
                .containsEntry("somebodyElses", "x")
                .containsEntry("scanNotActiveBrokerInterval", "5000")
                .containsEntry("configStorePath", file.toString());
        assertThat(result.out()).doesNotContain("boot success");
        assertThat(home.resolve("namesrv")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-x", "--no-such", "-c", "-n"})
    void unknown_option_or_missing_value_refers_to_the_help_and_exits_with_1(String flag) throws Exception {
        ExitResult result = run(flag);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("option " + flag).contains("see mqnamesrv --help");
    }

    @Test
    void unknown_command_refers_to_the_help_and_exits_with_1() throws Exception {
        ExitResult result = run("statu");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .startsWith("unknown command statu (did you mean status?)" + System.lineSeparator()
                        + "see mqnamesrv --help");
    }

    @Test
    void all_invalid_values_are_named() throws Exception {
        String file = file("listenPort=no\norderMessageEnable=maybe").toString();

        for (List<String> arguments : List.of(List.of("-c", file), List.of("-p", "-c", file))) {
            ExitResult result = run(arguments.toArray(String[]::new));

            assertThat(result.exitCode()).isEqualTo(255);
            assertThat(result.err().lines())
                    .satisfiesExactlyInAnyOrder(
                            line -> assertThat(line).startsWith("listenPort: no "),
                            line -> assertThat(line).startsWith("orderMessageEnable: maybe "));
        }
    }

    @Test
    void missing_home_exits_with_254() throws Exception {
        try (DaemonProcess daemon = new DaemonProcess(home, Map.of(), List.of())) {
            ExitResult result = daemon.awaitExit();

            assertFailed(result, 254, "ROCKETMQ_HOME");
            assertThat(result.out()).isEmpty();
        }
    }

    @Test
    void missing_settings_file_is_named_and_exits_with_255() throws Exception {
        assertFailed(run("-c", home + "/no-such.properties"), 255, home + "/no-such.properties");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"listenPort=99999", "listenPort=no", "orderMessageEnable=maybe", "waitSecondsForService=-1"})
    void invalid_value_is_named_with_its_file_and_exits_with_255(String line) throws Exception {
        Path file = file(line);

        ExitResult result = run("-c", file.toString());

        assertFailed(result, 255, line.replace("=", ": "));
        assertThat(result.err()).contains(file.toString());
    }

    @Test
    void malformed_settings_file_is_named_and_exits_with_255() throws Exception {
        Path file = file("productEnvName=\\u12");

        assertFailed(run("-c", file.toString()), 255, file.toString());
    }

    @Test
    void built_in_controller_is_rejected_with_a_hint_to_apaches_controller() throws Exception {
        ExitResult result = run("-c", file("enableControllerInNamesrv=true").toString());

        assertFailed(result, 255, "enableControllerInNamesrv: true");
        assertThat(result.err()).contains("mqcontroller");
    }

    @Test
    void cluster_test_is_rejected() throws Exception {
        assertFailed(run("-c", file("clusterTest=true").toString()), 255, "clusterTest: true");
    }

    @Test
    void port_in_use_is_named_and_exits_with_255() throws Exception {
        try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Path file = file("bindAddress=127.0.0.1\nlistenPort=" + occupied.getLocalPort());

            ExitResult result = run("-c", file.toString());

            assertFailed(
                    result,
                    255,
                    "cannot listen on 127.0.0.1:" + occupied.getLocalPort()
                            + ": address already in use (change listenPort or stop the other process)");
            assertThat(result.out()).isEqualTo("load config properties file OK, " + file + System.lineSeparator());
            assertThat(home.resolve("namesrv/namesrv.pid")).doesNotExist();
        }
    }

    @Test
    void second_start_names_the_running_process_in_one_line() throws Exception {
        String file = file("bindAddress=127.0.0.1\nlistenPort=" + FreePorts.forServer())
                .toString();
        try (DaemonProcess first =
                new DaemonProcess(home, Map.of("ROCKETMQ_HOME", home.toString()), List.of("-c", file))) {
            first.awaitStarted();

            assertThat(run("-c", file))
                    .isEqualTo(new ExitResult(
                            255,
                            "",
                            "the name server is already running as process " + first.pid()
                                    + " (to stop it, run: mqshutdown namesrv)" + System.lineSeparator()));
        }
    }

    @Test
    void admin_server_of_another_name_server_on_the_listen_port_is_named() throws Exception {
        int port = FreePorts.forServer();
        Path otherHome = Files.createDirectory(home.resolve("other"));
        Map<String, String> environment = Map.of(
                "ROCKETMQ_HOME",
                otherHome.toString(),
                "NAMESRV_CONF_BIND_ADDRESS",
                "127.0.0.1",
                "NAMESRV_CONF_LISTEN_PORT",
                "0",
                "NAMESRV_CONF_ADMIN_PORT",
                Integer.toString(port));
        try (DaemonProcess other = new DaemonProcess(otherHome, environment, List.of())) {
            other.awaitStarted();

            assertFailed(
                    run("-c", file("bindAddress=127.0.0.1\nlistenPort=" + port).toString()),
                    255,
                    "listenPort: port " + port + " is used by the admin server of another name server");
        }
    }

    @Test
    void unknown_serialize_type_is_named_and_exits_with_255() throws Exception {
        Map<String, String> environment = Map.of(
                "ROCKETMQ_HOME", home.toString(), "ROCKETMQ_SERIALIZE_TYPE", "XML", "NAMESRV_CONF_LISTEN_PORT", "0");
        try (DaemonProcess daemon = new DaemonProcess(home, environment, List.of())) {
            assertFailed(daemon.awaitExit(), 255, "rocketmq.serialize.type: XML");
        }
    }

    // ---- runs that start the server

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "INT"})
    void server_reports_its_start_once_and_exits_with_0_after_a_signal(String signal) throws Exception {
        assumeFalse(signal.equals("INT") && DaemonProcess.isSigintIgnored(), "child processes of this JVM ignore INT");
        int port = FreePorts.forServer();
        Path file = file("bindAddress=127.0.0.1\nlistenPort=" + port);
        try (DaemonProcess daemon = launch("-n", "localhost:1", "-configFile", file.toString())) {
            daemon.awaitStarted();
            try (DaemonConnection peer = new DaemonConnection(port)) {
                TestDaemon.register(peer, TestBroker.master());
                assertThat(home.resolve("namesrv/namesrv.pid")).hasContent(Long.toString(daemon.pid()));

                daemon.signal(signal);
                ExitResult result = daemon.awaitExit();

                assertThat(result)
                        .isEqualTo(new ExitResult(
                                0,
                                "load config properties file OK, " + file + System.lineSeparator()
                                        + SUCCESS.formatted("JSON", port),
                                ""));
                assertThat(peer.isClosedByServer()).isTrue();
                assertThat(home.resolve("namesrv/namesrv.pid")).doesNotExist();
            }
        }
    }

    @Test
    void warnings_and_the_address_of_the_console_are_printed() throws Exception {
        int port = FreePorts.forServer();
        Path file = file("bindAddress=127.0.0.1\nlistenPort=0\nlistnPort=1");
        Map<String, String> environment =
                Map.of("ROCKETMQ_HOME", home.toString(), "NAMESRV_CONF_ADMIN_PORT", Integer.toString(port));
        try (DaemonProcess daemon = new DaemonProcess(home, environment, List.of("-c", file.toString()))) {
            daemon.awaitStarted();

            assertThat(daemon.out().lines()).contains("console: http://127.0.0.1:" + port + "/");
            assertThat(daemon.err())
                    .contains("warning: unknown setting listnPort (did you mean listenPort?)")
                    .contains("warning: access control is off");
        }
    }

    @Test
    void settings_are_read_from_the_home_directory_and_the_environment() throws Exception {
        int port = FreePorts.forServer();
        Path file = home.resolve("conf/namesrv.properties");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "bindAddress=127.0.0.1\nlistenPort=1");
        Map<String, String> environment = Map.of(
                "ROCKETMQ_HOME",
                home.toString(),
                "ROCKETMQ_SERIALIZE_TYPE",
                "ROCKETMQ",
                "NAMESRV_CONF_LISTEN_PORT",
                Integer.toString(port),
                "NAMESRV_CONF_ADMIN_PORT",
                "0",
                "NAMESRV_CONF_ADMIN_ALLOW_CIDRS",
                "127.0.0.1");
        try (DaemonProcess daemon = new DaemonProcess(home, environment, List.of())) {
            daemon.awaitStarted();
            daemon.terminate();

            assertThat(daemon.awaitExit())
                    .isEqualTo(new ExitResult(
                            0,
                            "load config properties file OK, " + file + System.lineSeparator()
                                    + SUCCESS.formatted("ROCKETMQ", port),
                            ""));
        }
    }

    @Test
    void acknowledged_changes_survive_a_kill_of_the_process() throws Exception {
        int port = FreePorts.forServer();
        String file = file("bindAddress=127.0.0.1\nlistenPort=" + port).toString();
        Request put = Request.of(PUT_KV_CONFIG)
                .with("namespace", "ns")
                .with("key", "k")
                .with("value", "v");
        try (DaemonProcess first = launch("-c", file)) {
            first.awaitStarted();
            try (DaemonConnection peer = new DaemonConnection(port)) {
                assertThat(peer.request(put)).isEqualTo(Reply.SUCCESS);
                assertThat(peer.request(Request.of(UPDATE_NAMESRV_CONFIG).body("orderMessageEnable=true")))
                        .isEqualTo(Reply.SUCCESS);
                first.signal("KILL");
                first.awaitExit();
            }
        }

        try (DaemonProcess second = launch("-c", file)) {
            second.awaitStarted();
            try (DaemonConnection peer = new DaemonConnection(port)) {
                assertThat(peer.request(Request.of(GET_KVLIST_BY_NAMESPACE).with("namespace", "ns")))
                        .isEqualTo(Reply.json("{\"table\":{\"k\":\"v\"}}"));
                assertThat(peer.request(Request.of(GET_NAMESRV_CONFIG)).body()).contains("\norderMessageEnable=true\n");
            }
            second.terminate();
            assertThat(second.awaitExit().exitCode()).isZero();
        }
    }

    private DaemonProcess launch(String... arguments) throws IOException {
        Map<String, String> environment = Map.of(
                "ROCKETMQ_HOME",
                home.toString(),
                "NAMESRV_CONF_ADMIN_PORT",
                "0",
                "NAMESRV_CONF_ADMIN_ALLOW_CIDRS",
                "127.0.0.1");
        return new DaemonProcess(home, environment, List.of(arguments));
    }

    @Test
    void limit_that_exceeds_the_memory_exits_with_253() throws Exception {
        Path file = file("routeTablesMax=2000000000");

        assertFailed(run("-c", file.toString()), 253, "routeTablesMax: 2000000000 may need ");
    }

    private ExitResult run(String... arguments) throws IOException, InterruptedException {
        try (DaemonProcess daemon = launch(arguments)) {
            return daemon.awaitExit();
        }
    }

    private Path file(String content) throws IOException {
        return Files.writeString(home.resolve("my.properties"), content);
    }

    /** Asserts that standard error has one or two lines and no stack trace, and that no success message was printed. */
    private static void assertFailed(ExitResult result, int exitCode, String text) {
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
        assertThat(result.err().lines()).hasSizeBetween(1, 2);
        assertThat(result.err()).contains(text).doesNotContain("Exception", "\tat ");
        assertThat(result.out()).doesNotContain("boot success");
    }
}
