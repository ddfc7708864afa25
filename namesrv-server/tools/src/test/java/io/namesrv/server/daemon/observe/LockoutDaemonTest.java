package io.namesrv.server.daemon.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.config.TlsOptionsLoader;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.protocol.PeerQuery;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestAuthority;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the commands show about programs that the server rejects, or would reject. */
class LockoutDaemonTest {
    private static final Request QUERY =
            Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
    private static final byte[] TLS_RECORD = {0x16, 3, 1};
    private static final String ACCOUNTS = """
            accounts:
            - {accessKey: clients, secretKey: secret-1}
            - {accessKey: retired, secretKey: secret-2, namesrvPerm: DENY}
            - {accessKey: brokers, secretKey: secret-3, namesrvPerm: REGISTER}
            """;

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final int port = FreePorts.forServer();
    private final Http http = new Http(port);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", port)
            .with("checksSilenced", "server_degraded:scanner, certificate_expiring")
            .with(clock);

    @RegisterExtension
    final TestDaemon other = new TestDaemon();

    @TempDir
    Path directory;

    private CliInvocation.Result run(String... arguments) {
        return new CliInvocation(daemon.home()).with("adminPort", port).run(arguments);
    }

    private List<String> causes() throws Exception {
        return http.json("/api/v1/problems").getList("items", JSONObject.class).stream()
                .map(problem -> problem.getJSONObject("cause").getString("text"))
                .toList();
    }

    private void restartWithAccounts(String text) throws Exception {
        daemon.with("aclEnable", true)
                .with("aclFile", Files.writeString(directory.resolve("acl.yml"), text))
                .restart();
        daemon.request(TestBroker.master().register().signed("brokers", "secret-3"));
    }

    private void restartWithTls(String mode, String clientAuth) throws Exception {
        TestAuthority.write(new TestAuthority().issue("CN=server"), directory, "server");
        Map<String, String> properties = Map.of(
                "tls.config.file",
                Files.writeString(directory.resolve("tls.properties"), "").toString(),
                "tls.server.mode",
                mode,
                "tls.server.need.client.auth",
                clientAuth,
                "tls.test.mode.enable",
                "false",
                "tls.server.keyPath",
                directory.resolve("server.key").toString(),
                "tls.server.certPath",
                directory.resolve("server.pem").toString());
        daemon.with(TlsOptionsLoader.load(properties, Map.of(), warning -> {})).restart();
    }

    private void sendRejected(byte[] bytes) throws IOException {
        try (DaemonConnection connection = daemon.connect()) {
            connection.writeBytes(bytes);
            assertThat(connection.isClosedByServer()).isTrue();
        }
    }

    private static Request query(@Nullable String account, String secret) {
        return account == null ? QUERY : QUERY.signed(account, secret);
    }

    @ParameterizedTest
    @CsvSource({
        ", '', it does not sign its requests",
        "nobody, secret-1, its account nobody does not exist",
        "clients, secret-0, its signature for the account clients is wrong",
        "retired, secret-2, its account lacks a permission (retired: READ)"
    })
    void denied_client_is_a_problem_from_its_second_poll_until_it_stops(
            @Nullable String account, String secret, String reason) throws Exception {
        restartWithAccounts(ACCOUNTS);
        String cause = "This name server rejects a client at 127.0.0.1: " + reason + ".";

        daemon.request(query(account, secret));
        assertThat(causes()).isEmpty();
        assertThat(run("explain", "t1").out().lines())
                .startsWith("t1 has a route, but clients that this name server rejects do not get it.", cause);
        assertThat(run("explain", "t1", "--client", "203.0.113.1").out())
                .startsWith("Producers can send to t1, and consumers can read it.\n\n");

        clock.advance(30_000);
        daemon.request(query(account, secret));
        assertThat(causes()).containsExactly(cause);
        assertThat(run("status").out()).startsWith("ERROR locked_out\n  " + cause);

        clock.advance(70_000);
        assertThat(causes()).doesNotContain(cause);
    }

    @ParameterizedTest
    @CsvSource({
        ", '', - +unsigned",
        "clients, secret-1, clients +valid",
        "nobody, secret-1, nobody +unknown_account",
        "clients, secret-0, clients +wrong_signature",
        "retired, secret-2, retired +no_permission"
    })
    void clients_shows_the_signature_while_everybody_is_trusted(@Nullable String account, String secret, String cells)
            throws Exception {
        restartWithAccounts(ACCOUNTS + "trusted: [{address: '*'}]");

        try (DaemonConnection client = daemon.connect()) {
            assertThat(client.requestCode(query(account, secret))).isZero();

            await().untilAsserted(() -> assertThat(run("clients").out()).containsPattern("client .* no +- +" + cells));
        }
    }

    @Test
    void connection_that_signs_only_some_requests_counts_as_unsigned() throws Exception {
        DaemonConnection client = daemon.connect();
        client.request(query("clients", "secret-1"));
        await().untilAsserted(() -> assertThat(run("clients").out()).containsPattern("clients +unverified"));

        client.request(Request.of(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER));
        client.request(query("clients", "secret-1"));

        assertThat(run("clients", "unsigned").out()).contains("127.0.0.1:" + client.localPort());
    }

    @Test
    void address_behind_a_proxy_is_named_with_its_list() throws Exception {
        daemon.with("proxyProtocolFrom", "127.0.0.1")
                .with("clientAllowCidrs", "10.0.0.0/8")
                .restart();
        assertThat(run("explain", "t1", "--client", "203.0.113.1").out())
                .startsWith("A client at 203.0.113.1 gets no routes: its address is not in clientAllowCidrs.");
        DaemonConnection client = daemon.connectFrom("203.0.113.1");

        client.request(QUERY);
        clock.advance(30_000);
        client.request(QUERY);
        sendRejected(QUERY.frame());

        assertThat(causes())
                .containsExactly(
                        "This name server rejects a client at 127.0.0.1: it sends no PROXY header.",
                        "This name server rejects a client at 203.0.113.1: its address is not in clientAllowCidrs.");
    }

    @Test
    void programs_without_tls_are_named_but_probes_and_one_command_are_not() throws Exception {
        restartWithTls("enforcing", "none");
        sendRejected(Request.of(RequestCode.GET_NAMESRV_CONFIG).frame());
        for (int round = 0; round < 2; round++) {
            clock.advance(30_000);
            daemon.connect().close();
            sendRejected("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));
            sendRejected(new byte[64]);
        }
        assertThat(causes()).isEmpty();

        sendRejected(QUERY.frame());
        sendRejected(TestBroker.master().register().frame());

        assertThat(causes())
                .containsExactly(
                        "This name server rejects a client at 127.0.0.1: it does not use TLS.",
                        "This name server rejects the registrations of b1/0 at 10.0.0.1:10911: tls.server.mode=enforcing, but the client does not use TLS.");
        assertThat(run("events", "--kind", "access_refused").out()).hasLineCount(3);
    }

    @ParameterizedTest
    @CsvSource({"permissive, its handshake does not complete", "disabled, 'it uses TLS, which is disabled here'"})
    void lost_broker_that_may_fail_in_the_handshake_is_not_told_to_start(String mode, String reason) throws Exception {
        restartWithTls(mode, "require");
        TestBroker broker = TestBroker.master().addr("127.0.0.1:10911");
        daemon.register(broker);
        daemon.request(broker.unregister());
        await().untilAsserted(() -> assertThat(run("status").out()).contains("Start the broker"));

        assertThat(run("drain", "b1", "--tls", "-n", "127.0.0.1:" + daemon.port())
                        .exitCode())
                .isEqualTo(69);

        await().untilAsserted(() -> assertThat(run("status").out())
                .contains("It may be the program at 127.0.0.1 that this name server rejects: " + reason)
                .doesNotContain("Start the broker"));
    }

    @ParameterizedTest
    @CsvSource({"accounts, true", "accounts, false", "tls, true", "tls, false"})
    void broker_that_is_evicted_after_denied_heartbeats_is_not_told_to_start(String restriction, boolean hasOwnCode)
            throws Exception {
        TestBroker broker = TestBroker.slave().with("heartbeatTimeoutMillis", 10_000);
        Request heartbeat = hasOwnCode ? broker.heartbeat() : broker.queryDataVersion();
        if (restriction.equals("accounts")) {
            restartWithAccounts(ACCOUNTS);
            daemon.request(broker.register().signed("brokers", "secret-3"));
            daemon.request(heartbeat);
        } else {
            daemon.with("routeSnapshotEnable", true).restart();
            daemon.register(broker);
            restartWithTls("enforcing", "none");
            sendRejected(heartbeat.frame());
        }

        clock.advance(11_000);
        daemon.internals().scanNow();

        assertThat(daemon.routes().brokers())
                .noneMatch(live -> live.brokerAddr().equals(TestBroker.SLAVE_ADDR));
        assertThat(causes())
                .singleElement()
                .asString()
                .startsWith("This name server rejects the registrations of b1/1 at 10.0.0.2:10911");
    }

    @Test
    void rejection_of_a_broker_whose_name_is_escaped_ends_with_its_registration() throws Exception {
        restartWithAccounts(ACCOUNTS);
        Request registration =
                TestBroker.numbered(2).cluster("c2").name("b2\u200E").register();

        daemon.request(registration);
        assertThat(causes()).hasSize(1);

        daemon.request(registration.signed("brokers", "secret-3"));
        assertThat(causes()).isEmpty();
    }

    @Test
    void silenced_probe_does_not_change_the_advice_for_a_lost_broker() throws Exception {
        daemon.with("checksSilenced", "locked_out:127.0.0.1/*");
        restartWithTls("disabled", "none");
        sendRejected(TLS_RECORD);
        clock.advance(10_000);
        sendRejected(TLS_RECORD);

        daemon.register(TestBroker.master());
        daemon.request(TestBroker.master().unregister());

        await().untilAsserted(() -> assertThat(run("status").out()).contains("Start the broker"));
    }

    @Test
    void rejected_client_fails_only_the_verdicts_on_its_topics_and_its_address() throws Exception {
        restartWithAccounts(ACCOUNTS);

        daemon.request(QUERY.with("topic", "other"));
        CliInvocation.Result unrelated = run("explain", "t1", "--strict");
        assertThat(unrelated.exitCode()).isZero();
        assertThat(unrelated.out()).contains("rejects a client at 127.0.0.1");
        assertThat(run("explain", "t1", "--strict", "--client", "127.0.0.1").exitCode())
                .isOne();

        daemon.request(QUERY);
        assertThat(run("explain", "t1", "--strict").exitCode()).isOne();
    }

    @Test
    void explain_finds_a_rejected_consumer_of_a_read_only_topic_among_many() throws Exception {
        daemon.with("proxyProtocolFrom", "127.0.0.1")
                .with("aclEnable", true)
                .with("aclFile", Files.writeString(directory.resolve("acl.yml"), ACCOUNTS))
                .restart();
        TestBroker readOnly =
                TestBroker.master().topics(new TestBroker.Topic("t1").perm(4), new TestBroker.Topic("t2"));
        daemon.connectFrom("10.0.0.1").request(readOnly.register().signed("brokers", "secret-3"));
        for (int host = 0; host < Findings.LIMIT; host++) {
            daemon.connectFrom("192.0.2." + host).request(QUERY);
        }
        daemon.connectFrom("203.0.113.1").request(QUERY);

        CliInvocation.Result result = run("explain", "t1", "--strict", "--client", "203.0.113.1");

        assertThat(result.out()).contains("rejects a client at 203.0.113.1").doesNotContain("192.0.2.");
        assertThat(result.exitCode()).isOne();
    }

    @Test
    void proxy_that_is_not_listed_is_named() throws Exception {
        DaemonConnection client = daemon.connectFrom("203.0.113.1");
        client.send(QUERY);

        assertThat(client.isClosedByServer()).isTrue();
        assertThat(causes())
                .containsExactly(
                        "This name server rejects a client at 127.0.0.1: it sends a PROXY header, but its address is not in proxyProtocolFrom.");
    }

    @Test
    void clients_shows_that_the_account_of_a_peer_can_only_read() throws Exception {
        restartWithAccounts(ACCOUNTS + "trusted: [{address: '*', namesrvPerm: ANY}]");
        Request clusters = Request.of(RequestCode.GET_BROKER_CLUSTER_INFO);
        DaemonConnection peer = daemon.connect();

        peer.requestCode(clusters.signed("clients", "secret-1"));
        peer.requestCode(
                clusters.with(PeerQuery.TABLE_FIELD, PeerQuery.BROKERS.value()).signed("clients", "secret-1"));

        await().untilAsserted(() -> assertThat(run("clients").out()).containsPattern("clients +no_permission"));
    }

    @Test
    void client_beyond_the_limit_of_connections_is_named() throws Exception {
        daemon.with("connectionsPerIpMax", 1).restart();
        daemon.request(QUERY);

        sendRejected(QUERY.frame());

        assertThat(causes())
                .contains(
                        "This name server rejects a client at 127.0.0.1: too many connections are open (connectionsPerIpMax).");
    }

    @Test
    void printed_undo_of_a_mistyped_drain_works_if_tls_is_enforced() throws Exception {
        int listenPort = FreePorts.forServer();
        daemon.with("listenPort", listenPort)
                .with("comparePeers", "127.0.0.1:" + listenPort)
                .with("permWipeSticky", true);
        restartWithTls("enforcing", "none");

        String undo = run("drain", "typo").out().split("run: mqnamesrv ", 2)[1].strip();

        assertThat(run(undo.split(" ")).exitCode()).isZero();
        assertThat(daemon.controller().kvConfig().all()).isEmpty();
    }

    @Test
    void drain_takes_tls_and_the_only_server_from_the_local_name_server() throws Exception {
        int listenPort = FreePorts.forServer();
        daemon.with("listenPort", listenPort).with("comparePeers", "127.0.0.1:" + listenPort);
        restartWithTls("enforcing", "none");

        var drain = run("drain", "b1");

        assertThat(drain.err()).contains("127.0.0.1:" + listenPort + " (from the running name server), with TLS");
        assertThat(drain.out()).isEqualTo("No name server knows a broker b1 (no broker is registered).\n");
        assertThat(run("compare").err()).contains("is the only name server");
    }

    @Test
    void drain_without_tls_names_the_option_if_tls_is_enforced() throws Exception {
        restartWithTls("enforcing", "none");

        assertThat(run("drain", "b1", "-n", "127.0.0.1:" + daemon.port()).out())
                .contains("; the server may require TLS (--tls)\n");
    }

    @Test
    @MostlyWaits
    void repeated_comparison_without_the_admin_permission_is_no_lockout() throws Exception {
        restartWithAccounts(ACCOUNTS + "trusted: [{address: 127.0.0.1, namesrvPerm: READ}]");

        for (int i = 0; i < 2; i++) {
            clock.advance(15_000);
            assertThat(run("compare", "127.0.0.1:" + daemon.port(), "127.0.0.1:" + other.port())
                            .out())
                    .contains("access denied");
        }

        assertThat(causes()).isEmpty();
    }

    @Test
    void denied_client_is_shown_with_its_topics_until_reloaded_accounts_admit_it() throws Exception {
        restartWithAccounts(ACCOUNTS);
        DaemonConnection client = daemon.connect();
        client.request(QUERY.with("topic", "TBW102"));
        clock.advance(30_000);
        client.request(QUERY);

        assertThat(run("status").out()).contains("\n    affected: t1\n");
        await().untilAsserted(() -> assertThat(run("clients", "denied").out())
                .hasLineCount(2)
                .containsPattern(":" + client.localPort() + " .* unsigned +denied "));

        Files.writeString(directory.resolve("acl.yml"), ACCOUNTS + "trusted: [{address: 127.0.0.1}]");

        await().untilAsserted(() -> assertThat(
                        run("events", "--kind", "accounts_reloaded").out())
                .containsOnlyOnce("accounts: 3, trusted entries: 1"));
        assertThat(client.requestCode(QUERY)).isZero();
        assertThat(run("clients").out()).contains("unsigned").doesNotContain("denied");
    }
}
