package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.LargeCluster;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the first lines of {@code status} when several of 200 brokers fail. */
class LargeOutageDaemonTest {
    private static final List<TestBroker> BROKERS = LargeCluster.brokers(200);

    /** Patterns for the addresses of the brokers that fail. */
    private static final String MACHINE = "10.8.2.3:.*";

    private static final String ZONE = "10.8.1..*";
    private static final String ALL = ".*";
    private static final String UNRELATED = "10.8.(0.1|1.3|2.5|3.7|0.10):10911";

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final int port = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = server().with("adminPort", port);

    @RegisterExtension
    final TestDaemon peer = server();

    private TestDaemon server() {
        return new TestDaemon().with(clock).with("brokersPerChannelMax", BROKERS.size());
    }

    private void start(boolean withPeer) throws Exception {
        if (withPeer) {
            daemon.with("comparePeers", "127.0.0.1:" + peer.port()).restart();
        }
        clock.setTickTask(() ->
                Stream.of(daemon, peer).forEach(server -> server.internals().tick()));
    }

    private static DaemonConnection register(TestDaemon server, Predicate<String> address) throws IOException {
        DaemonConnection connection = server.connect();
        for (TestBroker broker : BROKERS) {
            if (address.test(broker.addr())) {
                TestDaemon.register(connection, broker);
            }
        }
        return connection;
    }

    private void fail(String addresses, boolean hangs) throws IOException {
        Predicate<String> fails = address -> address.matches(addresses);
        List<DaemonConnection> failing = List.of(register(daemon, fails), register(peer, fails));
        clock.advance(75_000);
        register(daemon, fails.negate());
        register(peer, fails.negate());
        if (!hangs) {
            for (DaemonConnection connection : failing) {
                connection.close();
            }
        }
    }

    private String run(String command) {
        return new CliInvocation(daemon.home())
                .with("adminPort", port)
                .run(command)
                .out()
                .replace("127.0.0.1:" + peer.port(), "PEER");
    }

    private void awaitSummary(String headline, String cause, String evidence) {
        await().untilAsserted(() -> {
            daemon.internals().peers().refresh();
            assertThat(run("status").lines().limit(5))
                    .startsWith("OUTAGE " + headline, "  Cause:    " + cause)
                    .contains("  Evidence: " + evidence);
        });
    }

    static Stream<Arguments> outages() {
        return Stream.of(false, true)
                .flatMap(
                        hangs -> Stream.of(
                                Arguments.of(
                                        MACHINE,
                                        hangs,
                                        "5 of 200",
                                        "250",
                                        "The failures point to machine 10.8.2.3: 5 of 5 brokers there are affected."),
                                Arguments.of(
                                        ZONE,
                                        hangs,
                                        "50 of 200",
                                        "1,250",
                                        "The failures point to zone east-b: 50 of 50 brokers there are affected."),
                                Arguments.of(
                                        ALL,
                                        hangs,
                                        "All 200",
                                        "5,000",
                                        "Brokers are down everywhere, and not only for this name server."),
                                Arguments.of(
                                        UNRELATED,
                                        hangs,
                                        "5 of 200",
                                        "200",
                                        "No common cause was found: no single machine, zone or cluster explains the failures.")));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void status_starts_with_size_and_cause(String addresses, boolean hangs, String brokers, String topics, String cause)
            throws Exception {
        start(true);

        fail(addresses, hangs);

        awaitSummary(
                "%s brokers %s, and %s topics are unavailable."
                        .formatted(brokers, hangs ? "do not respond" : "are lost", topics),
                cause,
                "Other name servers miss these brokers too (PEER).");
    }

    @ParameterizedTest
    @CsvSource({"false, 'are lost, and 5,000 topics are'", "true, 'do not respond, and 5,000 topics may be'"})
    void server_that_alone_misses_all_brokers_suspects_its_network(boolean hangs, String size) throws Exception {
        start(false);

        fail(ALL, hangs);

        awaitSummary(
                "All 200 brokers " + size + " unavailable.",
                "The network of this name server is the first suspect.",
                "No other name server has confirmed the failure of these brokers.");
    }

    @Test
    void brokers_that_the_peer_hears_are_cut_off() throws Exception {
        start(true);
        fail(ALL, true);

        register(peer, address -> true);

        awaitSummary(
                "All 200 brokers are cut off from this name server, and all topics are available.",
                "The brokers run, but do not reach this name server.",
                "Other name servers still hear these brokers (PEER).");
    }

    @Test
    void status_only_counts_the_risks_while_there_are_errors() throws Exception {
        start(true);

        fail(ZONE, true);

        await().untilAsserted(() ->
                assertThat(run("status")).doesNotContain("RISK").containsPattern("\nproblems .* risks; "));
        assertThat(run("doctor")).startsWith("OUTAGE 50 of 200").contains("RISK topic_on_one_broker");
    }

    @Test
    void silenced_brokers_are_no_outage() throws Exception {
        daemon.with("checksSilenced", "broker_late").restart();
        start(false);

        fail(ZONE, true);

        assertThat(run("status")).contains("problems").doesNotContain("OUTAGE");
    }

    @Test
    void retired_brokers_do_not_hide_a_failed_machine() throws Exception {
        start(false);
        for (int i = 0; i < 10; i++) {
            daemon.register(TestBroker.numbered(i));
            daemon.request(TestBroker.numbered(i).unregister());
        }

        fail(MACHINE, true);

        assertThat(run("status")).contains("point to machine 10.8.2.3: 5 of 5", "Affected brokers elsewhere: 10.");
    }

    @Test
    void silenced_topics_are_not_called_available() throws Exception {
        daemon.with("checksSilenced", "topic_unavailable").restart();
        start(false);

        fail(ZONE, false);

        await().untilAsserted(() -> assertThat(run("status"))
                .startsWith("OUTAGE 50 of 200 brokers are lost, and topics may be unavailable."));
    }
}
