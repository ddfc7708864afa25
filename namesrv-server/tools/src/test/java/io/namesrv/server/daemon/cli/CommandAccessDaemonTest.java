package io.namesrv.server.daemon.cli;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.TestDaemon;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands find the admin server, and how they get access to it. */
final class CommandAccessDaemonTest {
    private final int port = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", port).with("adminToken", "secret");

    private CliInvocation invocation() {
        return new CliInvocation(daemon.home());
    }

    /** Sends the headers as UTF-8, as curl does. */
    private String statusOf(String host, String token) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String request = "GET /livez HTTP/1.1\r\nHost: " + host + "\r\nAuthorization: Bearer " + token + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8).substring(9);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret\n", "secret\r\n", "\uFEFFsecret", " secret\u00A0"})
    void token_is_stripped_in_every_source(String token) throws Exception {
        String admin = "127.0.0.1:" + port;
        assertThat(invocation().environment("NAMESRV_ADMIN_TOKEN", token).run("health", "--admin", admin))
                .isEqualTo(new Result(0, "", ""));
        assertThat(invocation().run("health", "--admin", admin, "--token", token))
                .isEqualTo(new Result(0, "", ""));

        daemon.with("adminTokenFile", Files.writeString(daemon.home().resolve("token"), token))
                .restart();
        assertThat(statusOf("localhost", "secret")).isEqualTo("200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u53E3\u4EE4 100%", "voil\u00E0", "\uD83D\uDD11$1"})
    void token_with_any_characters_works_for_commands_and_curl(String token) throws Exception {
        daemon.with("adminToken", token).restart();

        assertThat(invocation().run("health")).isEqualTo(new Result(0, "", ""));
        assertThat(statusOf("localhost", token)).isEqualTo("200");
        assertThat(statusOf("localhost", token + "\u4EE4")).isEqualTo("401");
    }

    @Test
    void token_with_a_line_break_is_rejected_by_check_config_but_the_server_starts() throws Exception {
        daemon.with("adminToken", "first\nsecond").restart();
        daemon.register(master());

        Result result = invocation().run("check-config");

        assertThat(result.exitCode()).isEqualTo(65);
        assertThat(result.out() + result.err())
                .contains("error: adminToken: the token contains a line break or another control character")
                .doesNotContain("second");
    }

    @Test
    void token_is_not_printed_in_errors() {
        assertThat(invocation().run("status", "--tokn=hunter2").err())
                .startsWith("Unknown option: '--tokn' (did you mean --token?)\n");
        assertThat(invocation().run("status", "--tokn", "hunter2").err()).doesNotContain("hunter2");
        assertThat(invocation().run("status", "--token", "hunter\n2").err())
                .startsWith("authentication required")
                .doesNotContain("hunter");
    }

    @Test
    void loopback_names_are_always_allowed_and_other_hosts_are_compared_by_value() throws Exception {
        daemon.with("adminHosts", "NS1.example.com:19876, 2001:db8:0::7").restart();

        assertThat(Stream.of("localhost:1", "[::1]", "127.0.0.1:1", "ns1.example.com", "[2001:DB8::7]:1"))
                .allSatisfy(host -> assertThat(statusOf(host, "secret")).isEqualTo("200"));
        assertThat(Stream.of("ns2.example.com", "localhost.example.com", "127.0.0.1.example.com", "[2001:db8::8]"))
                .allSatisfy(host -> assertThat(statusOf(host, "secret")).isEqualTo("403"));
        assertThat(invocation()
                        .run("health", "--admin", "localhost:" + port, "--token", "secret")
                        .exitCode())
                .isZero();
    }

    @Test
    void health_without_the_token_exits_with_77_unless_there_is_a_metrics_port() throws Exception {
        assertThat(invocation().run("health", "--token", "wrong"))
                .isEqualTo(
                        new Result(
                                77,
                                "",
                                "not allowed to query the health: authentication required (the server has rejected the token from --token)\n"));

        daemon.with("metricsPort", FreePorts.forServer()).restart();
        assertThat(invocation().run("health", "--token", "wrong")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void denial_names_the_source_of_the_token() throws Exception {
        Path token = Files.writeString(daemon.home().resolve("token"), "previous");
        Path settings = Files.writeString(
                daemon.home().resolve("other.properties"),
                "bindAddress=127.0.0.1\nlistenPort=" + daemon.port() + "\nadminPort=" + port);
        CliInvocation withFile = invocation().with("adminTokenFile", token);

        assertThat(invocation()
                        .environment("NAMESRV_ADMIN_TOKEN", "previous")
                        .run("clusters", "-c", settings.toString())
                        .err())
                .isEqualTo("authentication required (the server has rejected the token from NAMESRV_ADMIN_TOKEN,"
                        + " which overrides -c FILE)\n");
        assertThat(withFile.run("clusters").err())
                .isEqualTo("authentication required (the server has rejected the token from adminTokenFile " + token
                        + ")\n");
        Files.delete(token);
        assertThat(withFile.run("clusters").err())
                .startsWith("authentication required (adminTokenFile: cannot read " + token);
    }

    @Test
    void watch_continues_with_the_new_token_of_the_file() throws Exception {
        Path token = Files.writeString(daemon.home().resolve("token"), "previous");
        daemon.with("adminTokenFile", token).restart();

        Result result = invocation()
                .with("adminTokenFile", token)
                .maxPauses(1)
                .duringPauses(() -> replace(token))
                .run("clusters", "--watch", "1");

        assertThat(result.err()).doesNotContain("authentication required");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void followed_events_continue_with_the_new_token_of_the_file() throws Exception {
        Path token = Files.writeString(daemon.home().resolve("token"), "previous");
        daemon.with("adminTokenFile", token).restart();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CliInvocation following =
                invocation().with("adminTokenFile", token).maxPauses(2).captureOutput(out);
        Thread.ofPlatform().daemon().start(() -> following.run("events", "-f"));
        await().until(() -> out.toString(StandardCharsets.UTF_8).contains("daemon_started"));

        replace(token);
        daemon.register(master());

        await().until(() -> out.toString(StandardCharsets.UTF_8).contains("broker_registered  b1/0"));
    }

    private void replace(Path tokenFile) {
        try {
            Files.writeString(tokenFile, "next");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await().until(() -> statusOf("localhost", "next").equals("200"));
    }

    @Test
    void invalid_admin_port_stops_a_command_but_other_invalid_settings_do_not() throws IOException {
        Path file = Files.writeString(daemon.home().resolve("other.properties"), "adminPort=2987b\n");

        assertThat(invocation().run("status", "-c", file.toString()))
                .isEqualTo(new Result(1, "", "adminPort: 2987b (expected: 0..65535), from file " + file + ":1\n"));
        assertThat(invocation().with("eventsCapacity", "many").run("health").exitCode())
                .isZero();
    }

    @Test
    void admin_port_that_gave_way_to_the_listen_port_is_not_queried() throws IOException {
        Path file = Files.writeString(daemon.home().resolve("other.properties"), "listenPort=19876\n");

        assertThat(invocation().run("status", "-c", file.toString()))
                .isEqualTo(
                        new Result(
                                69,
                                "",
                                "adminPort is 0: the admin server is disabled, and listenPort uses its default port 19876 (set adminPort to a free port, or use --admin for another server)\n"));
    }

    @Test
    void drain_command_signs_with_the_account_in_the_mqadmin_credentials_file(@TempDir Path directory)
            throws Exception {
        Path accounts = Files.writeString(
                directory.resolve("plain_acl.yml"),
                "accounts: [{accessKey: operator, secretKey: made-up-secret, admin: true}]");
        daemon.with("aclEnable", true).with("aclFile", accounts).restart();
        String server = "127.0.0.1:" + daemon.port();
        daemon.request(master().register().signed("operator", "made-up-secret"));
        Path home = Files.createDirectories(directory.resolve("home"));

        Result denied = new CliInvocation(home).run("drain", "b1", "--on", server);
        assertThat(denied.exitCode()).isEqualTo(1);
        assertThat(denied.out()).contains("access denied: the request needs the signature of an account");

        Path tools = Files.createDirectories(home.resolve("conf")).resolve("tools.yml");
        Files.writeString(tools, "accessKey: operator\nsecretKey: made-up-secret\n");
        Result result = new CliInvocation(home).run("drain", "b1", "--on", server);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(daemon.routes().topicCount("b1")).isEqualTo(2);
        assertThat(new CliInvocation(directory)
                        .run("drain", "b1", "--undo", "--on", server, "--credentials", tools.toString())
                        .exitCode())
                .isZero();
    }
}
