package io.namesrv.server.observe.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CommandResult;
import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.peer.directory.PeerTimeouts;
import io.namesrv.server.protocol.PeerQuery;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterUsageTest {
    private final AtomicLong millis = new AtomicLong();

    /** Keeps the sockets from being closed by the garbage collector. */
    private final List<DaemonConnection> connections = new ArrayList<>();

    @RegisterExtension
    final TestDaemon daemon = newDaemon();

    @RegisterExtension
    final TestDaemon peer = newDaemon();

    private TestDaemon newDaemon() {
        return new TestDaemon()
                .with(millis::get)
                .with("adminPort", FreePorts.forServer())
                .with("brokerExpiredTimeMillis", 3_600_000);
    }

    private void start(String... peers) throws Exception {
        daemon.with("comparePeers", String.join(";", peers))
                .with("bootstrapTimeoutSeconds", 0)
                .restart();
        TestBroker broker = TestBroker.master()
                .name("broker-a")
                .cluster("c1")
                .topics(Stream.of("orders", "payments", "idle", "c1", "broker-a", "c1_REPLY_TOPIC", "%DLQ%g")
                        .map(Topic::new)
                        .toArray(Topic[]::new));
        daemon.register(broker);
        peer.register(broker);
    }

    private void observeTwoMinutes() {
        for (int i = 0; i < 120; i++) {
            millis.addAndGet(1000);
            daemon.internals().tick();
            peer.internals().tick();
        }
    }

    /** Returns the address of a new client. */
    private String query(TestDaemon server, String topic) throws IOException {
        DaemonConnection client = server.connect();
        connections.add(client);
        client.request(Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC).with("topic", topic));
        return "127.0.0.1:" + client.localPort();
    }

    private CommandResult run(String line) {
        return CommandResult.run(
                (line + " --admin 127.0.0.1:" + daemon.controller().adminPort()).split(" "));
    }

    private static List<String> column(CommandResult result, int index) {
        return result.lines().stream()
                .skip(1)
                .map(line -> line.strip().split(" +", -1)[index])
                .toList();
    }

    @Test
    void clients_of_all_servers_are_listed_once_and_page_by_page() throws Exception {
        start(peer.address(), "localhost:" + peer.port());
        List<String> clients = Stream.of(query(daemon, "orders"), query(peer, "orders"), query(peer, "orders"))
                .sorted()
                .toList();

        CommandResult result = run("clients --topic orders");

        assertThat(column(result, 0)).isEqualTo(clients);
        assertThat(column(result, 4)).containsExactlyInAnyOrder(daemon.address(), peer.address(), peer.address());
        Http http = new Http(daemon.controller().adminPort());
        for (int i = 0; i < 3; i++) {
            var page = http.json("/api/v1/topics/orders/clients?limit=1&cursor=" + i);
            assertThat(page.getJSONArray("items").getJSONObject(0).getString("address"))
                    .isEqualTo(clients.get(i));
            assertThat(page.getString("next")).isEqualTo(i < 2 ? Integer.toString(i + 1) : null);
        }
        assertThat(run("clients --topic none").err()).startsWith("no route for this topic");
    }

    @Test
    void topics_of_a_connection_and_of_its_host_include_those_at_peers_and_missing_ones() throws Exception {
        start(peer.address());
        observeTwoMinutes();
        String here = query(daemon, "orders");
        connections.get(0).request(Request.route("Payments"));
        String atPeer = query(peer, "payments");

        CommandResult host = run("clients --topics-of 127.0.0.1");

        assertThat(host.lines())
                .map(line -> line.replaceAll(" +\\d{4}-\\S+Z", "").replaceAll(" +", " "))
                .containsExactly(
                        "TOPIC STATE LAST QUERY SIMILAR SENDS REASON",
                        "Payments missing payments missing -",
                        "orders exists - unresponsive broker-a does not respond",
                        "payments exists - unresponsive broker-a does not respond");
        assertThat(host.err()).doesNotContain("incomplete");
        assertThat(column(run("clients --topics-of " + here), 0)).containsExactly("Payments", "orders");
        assertThat(column(run("clients --topics-of " + atPeer), 0)).containsExactly("payments");
        assertThat(run("clients --topics-of 10.0.0.9").exitCode()).isOne();
        assertThat(run("clients --topics-of orders").err()).startsWith("expected the IP address of a client");
    }

    @Test
    void narrow_terminal_shows_the_reason_instead_of_the_time() throws Exception {
        start();
        observeTwoMinutes();
        query(daemon, "orders");

        CliInvocation.Result result = new CliInvocation(daemon.home())
                .with("adminPort", daemon.controller().adminPort())
                .terminal(80)
                .run("clients", "--topics-of", "127.0.0.1");

        assertThat(result.out()).contains("broker-a does not respond").doesNotContain("LAST QUERY");
    }

    @Test
    void removed_topic_of_a_client_is_not_taken_for_a_typing_error() throws Exception {
        start();
        daemon.register(TestBroker.numbered(2), TestBroker.numbered(3));
        daemon.request(TestBroker.numbered(3).unregister());
        connections.add(daemon.connect());
        connections.get(0).requestAll(List.of(Request.route("t3a"), Request.route("t4a")));

        assertThat(column(run("clients --topics-of 127.0.0.1"), 3)).containsExactly("-", "t2a");
    }

    @Test
    void topics_that_have_lost_their_route_come_first_whether_or_not_the_client_has_noticed() throws Exception {
        start();
        observeTwoMinutes();
        List<String> lost = IntStream.range(100, 200).mapToObj(i -> "z" + i).toList();
        TestBroker broker =
                TestBroker.numbered(2).topics(lost.stream().map(Topic::new).toArray(Topic[]::new));
        daemon.register(broker);
        query(daemon, "orders");
        DaemonConnection client = connections.get(0);
        client.requestAll(lost.stream().map(Request::route).toList());
        daemon.request(broker.unregister());
        daemon.awaitGroupRemoved("b2");
        client.requestAll(lost.subList(0, 50).stream().map(Request::route).toList());
        client.request(Request.route("typo"));

        CommandResult result = run("clients --topics-of 127.0.0.1");

        assertThat(column(result, 0))
                .isEqualTo(Stream.concat(lost.stream(), Stream.of("typo", "orders"))
                        .toList());
        assertThat(result.err()).doesNotContain("incomplete", "has not recorded", "cannot name");
    }

    @Test
    void further_pages_of_the_topics_of_a_host_continue_the_first_page() throws Exception {
        daemon.with(Clock.fixed(Instant.now(), ZoneOffset.UTC));
        start();
        Http http = new Http(daemon.controller().adminPort());
        String path = "/api/v1/clients/127.0.0.1/topics?limit=1";
        query(daemon, "orders");
        query(daemon, "payments");
        assertThat(http.json(path).getIntValue("total")).isEqualTo(2);

        query(daemon, "idle");

        assertThat(http.json(path + "&cursor=1").getIntValue("total")).isEqualTo(2);
        assertThat(http.json(path).getIntValue("total")).isEqualTo(3);
    }

    @Test
    void topics_of_a_client_are_incomplete_above_the_limit_of_missing_names() throws Exception {
        start();
        observeTwoMinutes();
        query(daemon, "orders");
        for (int i = 0; i < 33; i++) {
            connections.get(0).request(Request.route("missing" + i));
        }

        assertThat(run("clients --topics-of 127.0.0.1").err())
                .contains("has not recorded all queries", "the client may have queried more topics");
    }

    @Test
    void closed_connection_is_marked_and_one_that_lists_all_topics_is_counted() throws Exception {
        start();
        query(daemon, "orders");
        observeTwoMinutes();
        daemon.internals().usage().tick();
        connections.get(0).close();
        query(daemon, "payments");
        connections.get(1).request(Request.of(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER));

        await().untilAsserted(() ->
                assertThat(column(run("clients --topic orders"), 5)).containsExactly("closed"));
        assertThat(run("clients --topic payments").err())
                .contains(
                        "no regular client asks for payments", "not listed: 1 connection with requests of admin tools");
    }

    @Test
    void unused_topics_are_certain_only_after_two_minutes() throws Exception {
        start(peer.address());
        query(daemon, "orders");
        query(peer, "payments");
        CommandResult early = run("topics --unused");
        assertThat(early.exitCode()).isEqualTo(1);
        assertThat(early.err()).contains("but started less than 2 minutes ago", "listed topics may be in use");

        observeTwoMinutes();
        CommandResult result = run("topics --unused");

        assertThat(column(result, 0)).containsExactly("idle");
        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains(daemon.address() + " is covered since", peer.address() + " is covered since");
        assertThat(column(run("topics --kind system"), 0)).containsExactly("broker-a", "c1", "c1_REPLY_TOPIC");
    }

    private void restartPeerWithAccounts() throws Exception {
        Path accounts = Files.writeString(peer.home().resolve("acl.yml"), """
                accounts:
                  - {accessKey: operators, secretKey: secret-of-operators, namesrvPerm: ADMIN}
                trusted:
                  - {address: 127.0.0.1, namesrvPerm: REGISTER}
                """);
        peer.with("aclEnable", true).with("aclFile", accounts).restart();
    }

    private void writeAccount() throws IOException {
        Files.writeString(
                daemon.home().resolve("conf/tools.yml"), "accessKey: operators\nsecretKey: secret-of-operators\n");
    }

    @Test
    void server_without_peers_signs_its_queries_to_the_listed_servers() throws Exception {
        restartPeerWithAccounts();
        writeAccount();
        daemon.with("nsaddrList", peer.address());
        start();

        assertThat(run("clients --topic orders").err()).contains(peer.address() + " is covered");
    }

    @Test
    void peer_that_does_not_respond_is_not_covered() throws Exception {
        daemon.with(new PeerTimeouts(Duration.ofMillis(200), Duration.ZERO, Duration.ZERO));
        try (FakeNamesrv frozen = FakeNamesrv.unresponsive()) {
            start(frozen.address());
            observeTwoMinutes();

            CommandResult result = run("topics --unused --json");

            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.err()).contains(frozen.address() + " is not covered: ");
        }
    }

    @Test
    void peer_that_lists_only_the_clients_of_a_topic_is_not_said_to_lack_records() throws Exception {
        try (FakeNamesrv earlier = FakeNamesrv.unresponsive()) {
            earlier.respondWith(request -> CompletableFuture.completedFuture(
                    PeerQuery.TOPICS_OF_CLIENT
                                    .value()
                                    .equals(request.extFields().get(PeerQuery.USAGE_FIELD))
                            ? FakeNamesrv.body("listenPort=9876")
                            : peer.respondTo(request)));
            start(earlier.address());
            query(daemon, "orders");

            assertThat(run("clients --topic orders").err()).contains(earlier.address() + " is covered");
            assertThat(run("clients --topics-of 127.0.0.1").err())
                    .contains(earlier.address()
                            + " is not covered: does not support this query (Apache's server or an earlier release)");
        }
    }

    @Test
    void peers_that_deny_access_or_do_not_record_are_not_covered() throws Exception {
        restartPeerWithAccounts();
        try (FakeNamesrv apache = FakeNamesrv.responding(FakeNamesrv.body("listenPort=9876"))) {
            start(peer.address(), apache.address());
            observeTwoMinutes();

            CommandResult result = run("topics --unused --json");

            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.err())
                    .contains(
                            peer.address() + " is not covered: access denied",
                            apache.address() + " is not covered: does not support this query");

            writeAccount();
            await().untilAsserted(() ->
                    assertThat(run("clients --topic orders").err()).contains(peer.address() + " is covered"));
        }
    }

    @Test
    void further_pages_of_unused_topics_continue_the_first_page() throws Exception {
        start(peer.address());
        Http http = new Http(daemon.controller().adminPort());
        assertThat(http.json("/api/v1/topics?unused=true&limit=1").getIntValue("total"))
                .isEqualTo(3);
        query(peer, "idle");
        assertThat(http.json("/api/v1/topics?unused=true&cursor=1").getIntValue("total"))
                .isEqualTo(3);
        assertThat(http.json("/api/v1/topics?unused=true").getIntValue("total")).isEqualTo(2);
    }

    @Test
    void client_library_is_a_user_but_comparisons_are_not() throws Exception {
        start(peer.address());
        CommandResult.run("compare", daemon.address(), peer.address());
        try (NamesrvClient application = new NamesrvClient(daemon.address())) {
            application.topicList().join();
            application.route("orders").join();
            application.route("orders").join();

            CommandResult unused = run("topics --unused");

            assertThat(column(unused, 0)).containsExactly("idle", "payments");
            assertThat(unused.err()).doesNotContain("not listed");
            await().untilAsserted(() -> assertThat(column(run("clients --sort requests --limit 1"), 2))
                    .containsExactly("client"));
        }
    }

    @Test
    void stated_type_is_kept_until_a_registration() throws Exception {
        DaemonConnection connection = daemon.connect();
        connection.request(Request.of(RequestCode.GET_BROKER_MEMBER_GROUP).with("peerType", "PEER"));
        await().untilAsserted(() -> assertThat(column(run("clients"), 2)).contains("peer"));
        TestDaemon.register(connection, TestBroker.master());
        await().untilAsserted(() -> assertThat(column(run("clients"), 2)).contains("broker"));
    }

    @Test
    void unused_topics_state_their_period_and_reject_other_kinds() throws Exception {
        start(peer.address());
        observeTwoMinutes();
        observeTwoMinutes();

        assertThat(run("topics --unused --kind normal").err())
                .containsPattern("this covers only the last 4m \\d+s, so a topic that is used less often looks unused");
        assertThat(run("topics --unused --kind dlq")).satisfies(result -> {
            assertThat(result.exitCode()).isOne();
            assertThat(result.err()).startsWith("only normal topics can be listed as unused");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"topics --unused", "clients --topic orders"})
    void single_server_is_advised_to_set_peers_unless_it_names_itself(String command) throws Exception {
        start();
        assertThat(run(command).err()).contains("(set comparePeers)");

        int port = FreePorts.forServer();
        daemon.with("listenPort", port);
        start("127.0.0.1:" + port);

        assertThat(run(command).err()).contains(" is covered since ").doesNotContain("comparePeers");
    }

    @Test
    void topics_of_a_broker_begin_with_those_that_have_no_other_group() throws Exception {
        start();
        daemon.register(TestBroker.master()
                .name("eastern")
                .addr("10.0.0.9:10911")
                .cluster("c1")
                .topics(new Topic("orders"), new Topic("refunds"), new Topic("%DLQ%shop")));

        CommandResult result = run("topics --broker eastern");

        assertThat(column(result, 0)).containsExactly("%DLQ%shop", "refunds", "orders");
        assertThat(column(result, 5)).containsExactly("1", "1", "2");
        assertThat(column(run("topics --broker eastern --kind dlq"), 0)).containsExactly("%DLQ%shop");
        assertThat(run("topics --broker easten"))
                .isEqualTo(
                        new CommandResult(1, "", "no broker with this name is registered (did you mean eastern?)\n"));

        daemon.request(
                TestBroker.master().name("eastern").addr("10.0.0.9:10911").unregister());
        await().untilAsserted(() -> assertThat(run("topics --broker eastern"))
                .isEqualTo(new CommandResult(
                        1, "", "eastern is not registered, so its topics are unknown (start it first)\n")));
    }
}
