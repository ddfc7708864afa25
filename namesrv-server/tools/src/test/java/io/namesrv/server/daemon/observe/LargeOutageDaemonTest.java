package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Http;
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
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the first lines of {@code status} when brokers fail. {@code OutageSummarizerTest} has more cases. */
class LargeOutageDaemonTest {
    private static final List<TestBroker> BROKERS = LargeCluster.brokers(40);

    /** Patterns for the addresses of the brokers that fail. */
    private static final String ZONE = "10.8.1..*";

    private static final String ALL = ".*";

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

    private String run(String... command) {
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

    @ParameterizedTest
    @CsvSource({"false, are lost", "true, do not respond"})
    void status_starts_with_size_and_cause(boolean hangs, String state) throws Exception {
        start(true);

        fail(ZONE, hangs);

        awaitSummary(
                "10 of 40 brokers " + state + ", and 250 topics are unavailable.",
                "The failures point to zone east-b: 10 of 10 brokers there are affected.",
                "Other name servers miss these brokers too (PEER).");
        assertThat(run("status")).doesNotContain("RISK").containsPattern("\nproblems .* risks; ");
        assertThat(run("doctor"))
                .startsWith("OUTAGE 10 of 40")
                .contains("RISK topic_on_one_broker", Advice.FOLLOW_OUTAGE.text())
                .doesNotContain("Start the", "restart it");
        assertThat(run("brokers")).contains(" east-b\n");
        assertThat(new Http(port).get("/metrics").body())
                .contains("place=\"\"", "scope=\"zone\",state=\"pending\"} 10.0")
                .doesNotContain("east-b");
    }

    @ParameterizedTest
    @CsvSource({"false, 'are lost, and 1,000 topics are'", "true, 'do not respond, and 1,000 topics may be'"})
    void server_that_alone_misses_all_brokers_suspects_its_network(boolean hangs, String size) throws Exception {
        start(false);

        fail(ALL, hangs);

        awaitSummary(
                "All 40 brokers " + size + " unavailable.",
                "The network of this name server is the first suspect.",
                "This name server has lost contact with these brokers.");
    }

    @ParameterizedTest
    @CsvSource({
        "true, 'does not respond, and producers are still routed to it', b1: id 0 at 10.0.0.1:10911 does not respond",
        "false, 'is lost, and producers cannot send to its group', b1: this group has no master"
    })
    void all_reports_name_one_dead_master_and_not_its_slave(boolean hangs, String headline, String step)
            throws Exception {
        start(true);
        List<DaemonConnection> links = List.of(daemon.connect(), peer.connect());
        for (DaemonConnection link : links) {
            TestDaemon.register(link, TestBroker.master());
        }
        clock.advance(75_000);
        daemon.register(TestBroker.slave(), TestBroker.master().name("b2").addr("10.0.0.3:10911"));
        if (!hangs) {
            for (DaemonConnection link : links) {
                link.close();
            }
        }
        daemon.internals().peers().refresh();

        await().untilAsserted(() -> assertThat(run("status"))
                .startsWith("OUTAGE The master of b1 at 10.0.0.1:10911 " + headline + ".")
                .contains(hangs ? " 3 (1 not responding)" : "affected: 10.0.0.1:10911")
                .doesNotContain(TestBroker.SLAVE_ADDR));
        assertThat(run("status").contains("Routes:")).isEqualTo(hangs);
        assertThat(run("explain", "t1").lines().filter(line -> line.endsWith(step)))
                .singleElement()
                .asString()
                .doesNotStartWith("ok");
        assertThat(new Http(port).get("/metrics").body())
                .contains("headline=\"A master " + headline)
                .doesNotContain(TestBroker.ADDR)
                .doesNotContainPattern("\\bb1\\b");
    }

    @Test
    void brokers_that_the_peer_hears_are_cut_off() throws Exception {
        start(true);
        fail(ALL, true);

        register(peer, address -> true);

        awaitSummary(
                "All 40 brokers are cut off from this name server.",
                "The brokers run, but do not reach this name server.",
                "Other name servers still hear these brokers (PEER).");
    }

    @Test
    void silenced_brokers_are_no_outage() throws Exception {
        daemon.with("checksSilenced", "broker_late").restart();
        start(false);

        fail(ZONE, true);

        assertThat(run("status")).contains("problems").doesNotContain("OUTAGE");
    }

    @ParameterizedTest
    @CsvSource({"false, 39 of 40 left", "true, 39 of 40 left (1 not responding)"})
    void status_of_a_dead_master_fits_a_small_terminal(boolean hangs, String brokers) throws Exception {
        start(true);
        fail("10.8.0.1:10911", hangs);
        CliInvocation terminal =
                new CliInvocation(daemon.home()).with("adminPort", port).terminal(80);

        await().untilAsserted(() -> {
            daemon.internals().peers().refresh();
            String status = terminal.run("status").out();
            assertThat(status)
                    .startsWith("OUTAGE The master of broker-0 ")
                    .containsOnlyOnce("Action:")
                    .doesNotContain("broker_lost", "broker_late", "group_without_master");
            assertThat(status.lines())
                    .hasSizeLessThan(23)
                    .allMatch(line -> line.length() <= 80)
                    .contains("brokers   " + brokers)
                    .anyMatch(line -> line.startsWith("ERROR topic_unavailable: topic-0-0, "));
        });
        assertThat(List.of(run("status"), terminal.run("status", "--full").out()))
                .allSatisfy(
                        status -> assertThat(status).contains(hangs ? "broker_late" : "broker_lost", "\nsnapshot "));
    }

    @Test
    void silenced_topics_are_not_called_available() throws Exception {
        daemon.with("checksSilenced", "topic_unavailable").restart();
        start(false);

        fail(ZONE, false);

        await().untilAsserted(() -> assertThat(run("status"))
                .startsWith("OUTAGE 10 of 40 brokers are lost, and topics may be unavailable."));
    }
}
