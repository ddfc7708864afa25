package io.namesrv.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import com.sun.net.httpserver.HttpServer;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the findings and exit codes of {@code check-config}. */
final class CheckConfigCommandTest {
    @TempDir
    private Path home;

    /**
     * Creates an invocation with settings that are valid on every machine. Only notes about memory limits are possible.
     */
    private CliInvocation invocation() {
        return new CliInvocation(home)
                .with("bindAddress", "127.0.0.1")
                .with("listenPort", 0)
                .with("adminPort", 0);
    }

    private static List<String> errors(Result end) {
        return lines(end, "error: ");
    }

    private static List<String> lines(Result end, String prefix) {
        return end.out()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    @Test
    void valid_settings_exit_with_0_and_create_no_files() throws Exception {
        Result end = invocation().run("check-config");

        assertThat(end.exitCode()).isZero();
        assertThat(errors(end)).isEmpty();
        assertThat(lines(end, "warning: ")).isEmpty();
        try (Stream<Path> files = Files.list(home)) {
            assertThat(files).isEmpty();
        }
    }

    @Test
    void findings_are_printed_one_per_line_and_errors_exit_with_65() throws Exception {
        Path file = Files.writeString(
                home.resolve("given"), "scanNotActiveBrokerInterval=soon\nlistnPort=1\nconnectTimeoutMillis=3000\n");

        Result end = invocation().run("check-config", "-c", file.toString());

        assertThat(end.exitCode()).isEqualTo(65);
        assertThat(errors(end))
                .containsExactly(
                        "scanNotActiveBrokerInterval: soon (expected: 1..2147483647), from file " + file + ":1");
        assertThat(lines(end, "warning: "))
                .containsExactly("unknown setting listnPort (did you mean listenPort?), from file " + file + ":2");
        assertThat(lines(end, "note: ")).anyMatch(line -> line.startsWith("connectTimeoutMillis: not used here"));
    }

    @Test
    void address_views_are_validated() throws Exception {
        Path file = Files.writeString(home.resolve("views.yml"), "views:\n- {name: a, networks: 10.0.0.0/8}\n");
        CliInvocation invocation = invocation().with("addressViewsFile", file);
        assertThat(invocation.run("check-config").exitCode()).isZero();

        Files.writeString(file, "- {name: b, networks: 10.0.0.1}", StandardOpenOption.APPEND);

        assertThat(errors(invocation.run("check-config")))
                .containsExactly(
                        "addressViewsFile: " + file
                                + ": line 3: networks: 10.0.0.1 overlaps 10.0.0.0/8 of view a in line 2 (use except to separate them)");
    }

    @Test
    void json_contains_the_findings() {
        Result end = invocation().with("listenPort", "x").run("check-config", "--json");

        assertThat(end.exitCode()).isEqualTo(65);
        JSONObject first = JSON.parseObject(end.out()).getJSONArray("findings").getJSONObject(0);
        assertThat(first)
                .isEqualTo(JSONObject.of(
                        "level",
                        "error",
                        "text",
                        "listenPort: x (expected: 0..65535), from system property namesrv.listenPort"));
    }

    @Test
    void missing_configuration_file_exits_with_65() {
        Result end = invocation().run("check-config", "-c", home.resolve("none").toString());

        assertThat(end.exitCode()).isEqualTo(65);
        assertThat(errors(end)).singleElement().asString().endsWith("no such file");
    }

    @Test
    void missing_token_file_is_an_error() throws Exception {
        Path file = home.resolve("token");
        int port = FreePorts.forServer();

        Result end = invocation()
                .with("adminPort", port)
                .with("adminTokenFile", file)
                .run("check-config");

        assertThat(errors(end)).containsExactly("adminTokenFile: cannot read " + file + ": no such file or directory");
    }

    @Test
    @MostlyWaits
    void port_in_use_is_an_error() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = socket.getLocalPort();

            Result end = invocation().with("listenPort", port).run("check-config");

            assertThat(end.exitCode()).isEqualTo(65);
            assertThat(errors(end))
                    .singleElement()
                    .asString()
                    .startsWith("listenPort: cannot listen on 127.0.0.1:" + port);
        }
    }

    @Test
    void foreign_address_is_an_error_even_while_the_daemon_runs() throws Exception {
        assumeFalse(canBind("192.0.2.1"), "this machine can listen on foreign addresses (ip_nonlocal_bind)");
        Path pidFile = home.resolve("pid");
        Files.writeString(pidFile, ProcessHandle.current().pid() + "\n");

        Result end = invocation()
                .with("bindAddress", "192.0.2.1")
                .with("pidFile", pidFile)
                .run("check-config");

        assertThat(end.exitCode()).isEqualTo(65);
        assertThat(errors(end)).singleElement().asString().startsWith("listenPort: cannot listen on 192.0.2.1:");
    }

    private static boolean canBind(String address) {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(address))) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void port_of_the_running_daemon_is_a_warning() throws Exception {
        Path pidFile = home.resolve("pid");
        Files.writeString(pidFile, ProcessHandle.current().pid() + "\n");
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Result end = invocation()
                    .with("listenPort", socket.getLocalPort())
                    .with("pidFile", pidFile)
                    .run("check-config");

            assertThat(end.exitCode()).isZero();
            assertThat(lines(end, "warning: "))
                    .singleElement()
                    .asString()
                    .contains("while the process in pidFile is running");
        }
    }

    @Test
    void ports_of_the_running_daemon_do_not_hide_two_settings_with_the_same_port() throws Exception {
        Path pidFile =
                Files.writeString(home.resolve("pid"), ProcessHandle.current().pid() + "\n");
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = socket.getLocalPort();

            Result end = invocation()
                    .with("adminPort", port)
                    .with("metricsPort", port)
                    .with("pidFile", pidFile)
                    .run("check-config");

            assertThat(errors(end))
                    .containsExactly(
                            "metricsPort: cannot listen on 127.0.0.1:" + port + ": adminPort has the same port");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void port_of_another_program_is_an_error_while_the_daemon_is_running() throws Exception {
        Path pidFile = Files.writeString(
                home.resolve("pid"),
                ProcessHandle.current().parent().orElseThrow().pid() + "\n");
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> exchange.sendResponseHeaders(200, -1));
        other.start();
        try {
            Result end = invocation()
                    .with("adminPort", other.getAddress().getPort())
                    .with("pidFile", pidFile)
                    .run("check-config");

            assertThat(errors(end)).singleElement().asString().startsWith("adminPort: cannot listen on");
        } finally {
            other.stop(0);
        }
    }

    @Test
    void same_port_for_two_settings_is_an_error() throws Exception {
        int port = FreePorts.forServer();

        Result end =
                invocation().with("listenPort", port).with("adminPort", port).run("check-config");

        assertThat(errors(end)).singleElement().asString().startsWith("adminPort: cannot listen on");
    }

    @Test
    void admin_port_on_non_loopback_address_requires_a_token() {
        CliInvocation invocation =
                invocation().with("adminBindAddress", "0.0.0.0").with("adminPort", 1);

        assertThat(errors(invocation.run("check-config"))).anyMatch(line -> line.contains("requires adminToken"));
        assertThat(errors(invocation.with("adminToken", "t").run("check-config")))
                .noneMatch(line -> line.contains("requires adminToken"));
    }

    @Test
    void unreadable_tls_files_are_an_error() throws Exception {
        Path tls = Files.writeString(
                home.resolve("tls"),
                "tls.test.mode.enable=false\ntls.server.keyPath=/none\ntls.server.certPath=/none\n");

        Result end = invocation().property("tls.config.file", tls.toString()).run("check-config");

        assertThat(end.exitCode()).isEqualTo(65);
        assertThat(errors(end)).singleElement().asString().contains("/none");
    }

    @Test
    void invalid_tls_settings_are_errors_and_ineffective_ones_warnings() throws Exception {
        Path tls = Files.writeString(home.resolve("tls"), "tls.server.mode=disabled\n");
        CliInvocation invocation = invocation().property("tls.config.file", tls.toString());

        assertThat(lines(invocation.run("check-config"), "warning: "))
                .singleElement()
                .asString()
                .startsWith("tls.server.mode has no effect in a file");
        assertThat(errors(invocation
                        .property("tls.server.mode", "enforce")
                        .property("tls.server.authClient", "yes")
                        .run("check-config")))
                .hasSize(2);
    }

    @Test
    @NeedsPosix
    void invalid_accounts_file_is_an_error_and_world_readable_one_a_warning() throws Exception {
        Path accounts =
                Files.writeString(home.resolve("accounts.yml"), "accounts: [{accessKey: a, secretKey: made-up}]");
        CliInvocation invocation = invocation().with("aclEnable", true).with("aclFile", accounts);
        Files.setPosixFilePermissions(accounts, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(invocation.run("check-config").out()).matches("capacity with a heap of .*\nok\n");

        Files.setPosixFilePermissions(accounts, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(lines(invocation.run("check-config"), "warning: "))
                .singleElement()
                .asString()
                .startsWith("aclFile: " + accounts + " contains secrets, but all users of this machine can read it");

        Files.writeString(accounts, "accounts: [");
        assertThat(errors(invocation.run("check-config")))
                .singleElement()
                .asString()
                .startsWith("aclFile: " + accounts + ": line 1");
    }

    @Test
    void unwritable_directories_are_warnings() throws Exception {
        Path file = Files.writeString(home.resolve("file"), "");

        Result end = invocation()
                .with("configStorePath", home.resolve("made/by/a/start/x.properties"))
                .with("pidFile", file.resolve("pid"))
                .with("routeSnapshotDir", file.resolve("routes"))
                .environment("NAMESRV_LOG_DIR", file.toString())
                .run("check-config");

        assertThat(end.exitCode()).isZero();
        assertThat(lines(end, "warning: "))
                .containsExactly(
                        "pidFile: cannot write to " + file + ", so mqshutdown cannot find the name server",
                        "routeSnapshotDir: cannot write to " + file + ", so routes are lost at a restart",
                        "NAMESRV_LOG_DIR: cannot write to " + file + ", so no log files are written");
    }

    @Test
    void effective_saved_changes_are_notes() throws Exception {
        Path saved = home.resolve("saved.properties");
        Files.writeString(saved, "orderMessageEnable=true\nenableTopicList=true\nserverSelectorThreads=7\n");

        Result end = invocation().with("configStorePath", saved).run("check-config");

        assertThat(lines(end, "note: ")).contains("orderMessageEnable: true, from saved change in " + saved);
        assertThat(end.out()).doesNotContain("enableTopicList", "serverSelectorThreads");
    }

    @Test
    void kv_file_that_exceeds_a_limit_is_a_warning() throws Exception {
        Path kv = Files.writeString(home.resolve("kv.json"), "{\"configTable\":{\"A\":{\"k\":\"v\",\"l\":\"w\"}}}");

        Result end = invocation().with("kvConfigPath", kv).with("kvKeysMax", 1).run("check-config");

        assertThat(end.exitCode()).isZero();
        assertThat(lines(end, "warning: "))
                .containsExactly(
                        "kvConfigPath: " + kv + " exceeds kvKeysMax (1), so new key/value settings are rejected");
        assertThat(end.out()).endsWith("\nok: no errors\n");
    }

    @Test
    void corrupt_kv_file_is_a_warning_and_stays_unchanged() throws Exception {
        Path kv = Files.writeString(home.resolve("kv.json"), "{");

        Result end = invocation().with("kvConfigPath", kv).run("check-config");

        assertThat(lines(end, "warning: "))
                .singleElement()
                .asString()
                .startsWith("kvConfigPath: " + kv + " is corrupt");
        assertThat(kv).hasContent("{");
    }

    @Test
    void limits_larger_than_memory_are_an_error() {
        Result end = invocation().with("routeTablesMax", Long.MAX_VALUE / 4).run("check-config");

        assertThat(end.exitCode()).isEqualTo(65);
        assertThat(errors(end)).singleElement().asString().startsWith("routeTablesMax: ");
    }

    @Test
    void unknown_serialize_type_is_an_error() {
        Result end = invocation().environment("ROCKETMQ_SERIALIZE_TYPE", "XML").run("check-config");

        assertThat(errors(end)).containsExactly("rocketmq.serialize.type: XML (expected: JSON or ROCKETMQ)");
    }

    @Test
    void deny_under_trusted_is_a_warning() throws Exception {
        Path file = Files.writeString(home.resolve("acl.yml"), """
                trusted:
                  - address: 10.2.0.0/16
                  - address: 10.2.0.7
                    namesrvPerm: DENY
                """);

        Result end = invocation().with("aclEnable", true).with("aclFile", file).run("check-config");

        assertThat(end.exitCode()).isZero();
        assertThat(lines(end, "warning: aclFile: " + file + ": "))
                .containsExactly(
                        "DENY under trusted has no effect, because it overrides no other entry or account; narrow the entries that grant access instead");
    }

    @Test
    void large_pid_file_is_named_and_not_read() throws Exception {
        Path file =
                Files.writeString(home.resolve("pid"), ProcessHandle.current().pid() + " ".repeat(100));
        try (StubAdmin other = new StubAdmin()) {
            Result end = invocation()
                    .with("pidFile", file)
                    .with("adminPort", other.address().split(":", -1)[1])
                    .run("check-config");

            assertThat(lines(end, "warning: "))
                    .containsExactly("pidFile: " + file + " is too large for a process ID, a start overwrites it");
        }
    }
}
