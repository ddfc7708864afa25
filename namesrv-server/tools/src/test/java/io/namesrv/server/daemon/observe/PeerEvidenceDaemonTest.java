package io.namesrv.server.daemon.observe;

import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.support.ClockWithoutPauses;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that three servers tell a broker that is down from a broker that one of them cannot hear. */
class PeerEvidenceDaemonTest {

    private final MonotonicClock realTime = new ClockWithoutPauses(MonotonicClock.system());
    private final AtomicLong skippedMillis = new AtomicLong();
    private final List<Integer> ports =
            Stream.generate(FreePorts::forServer).limit(3).toList();
    private final String all = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(";"));
    private final int adminPort = FreePorts.forServer();
    private final TestBroker healthy = numbered(1).topics(new Topic("orders"), new Topic("b1"));
    private TestBroker suspect = numbered(2).topics(new Topic("orders"), new Topic("b2"));

    @RegisterExtension
    final TestDaemon first = server(0).with("adminPort", adminPort);

    @RegisterExtension
    final TestDaemon second = server(1);

    @RegisterExtension
    final TestDaemon third = server(2);

    private TestDaemon server(int index) {
        MonotonicClock shared = () -> realTime.millis() + skippedMillis.get();
        return new TestDaemon()
                .with("listenPort", ports.get(index))
                .with("comparePeers", all)
                .with(shared)
                .with("checksSilenced", "server_degraded,topic_on_one_broker,peer_unreachable");
    }

    @BeforeEach
    void registerEverywhere() throws IOException {
        for (TestDaemon server : List.of(first, second, third)) {
            server.register(healthy, suspect);
        }
    }

    /** Lets time pass, after which the suspect reaches only some servers. */
    private void pass(int seconds, TestDaemon... reached) throws IOException {
        for (int i = 0; i < seconds; i++) {
            skippedMillis.addAndGet(1_000);
            Stream.of(first, second, third).forEach(server -> server.internals().tick());
        }
        for (TestDaemon server : List.of(first, second, third)) {
            server.register(healthy);
        }
        for (TestDaemon server : reached) {
            server.register(suspect);
        }
    }

    private String run(String... arguments) {
        return new CliInvocation(first.home())
                .with("adminPort", adminPort)
                .run(arguments)
                .out()
                .replace(all, "ALL")
                .replace("127.0.0.1:" + ports.get(0), "ns1")
                .replace("127.0.0.1:" + ports.get(1), "ns2")
                .replace("127.0.0.1:" + ports.get(2), "ns3")
                .replaceAll(" \\((new|for .*)\\)|  Effect: .*\n", "");
    }

    private void awaitStatus(String check, String cause, Advice advice, String command) {
        String expected = check + "\n  " + cause + "\n  Action: " + advice.text() + "\n"
                + (command.isEmpty() ? "" : "    " + command + "\n") + "\n";
        await().untilAsserted(() -> assertThat(statusWithoutSummary()).startsWith(expected));
    }

    private String statusWithoutSummary() {
        return run("status").replaceFirst("(?s)^OUTAGE .*?\n\n", "");
    }

    @Test
    void broker_that_the_peers_hear_is_cut_off_before_and_after_its_eviction() throws Exception {
        suspect = suspect.topics(new Topic("orders"), new Topic("invoices")).counter(2);
        pass(0, first, second, third);
        pass(75, second, third);
        String heard = " ns2 and ns3 still hear from b2.";
        String repair = "mqadmin updateNamesrvConfig -n ns1 -k repairFromPeers -v true";

        awaitStatus(
                "WARNING broker_cut_off",
                "b2/0 at 10.1.0.3:10911 is cut off from this name server." + heard,
                Advice.CHECK_LINK_OR_BORROW,
                repair);
        assertThat(run("brokers", "b2")).endsWith(" cut_off  -\n");
        assertThat(run("status")).doesNotContain("OUTAGE");
        assertThat(run("explain", "invoices"))
                .startsWith("Producers can send to invoices,")
                .doesNotContain("mqnamesrv drain");

        pass(50, second, third);
        first.internals().scanNow();

        awaitStatus(
                "ERROR topic_unavailable",
                "Producers cannot send to invoices: its only group b2 is cut off from this name server. Consumers cannot read it either."
                        + heard,
                Advice.CHECK_LINK_OR_BORROW,
                repair);
        assertThat(run("brokers", "b2")).endsWith(" cut_off  -\n");
        assertThat(run("doctor")).doesNotContain("evicted", "Start the broker", "updateTopic");
    }

    @ParameterizedTest(name = "evicted: {0}")
    @ValueSource(booleans = {false, true})
    void queues_that_are_reduced_while_a_master_is_cut_off_are_no_finding(boolean evicted) throws Exception {
        TestBroker changed =
                suspect.topics(new Topic("orders").queues(2), new Topic("b2")).counter(6);

        returnAfterPartition(changed, evicted);

        assertThat(run("doctor")).contains("uneven_queues").doesNotContain("master_lacks_topics");
    }

    @Test
    void older_store_of_a_master_that_was_cut_off_is_reported() throws Exception {
        TestBroker older = suspect.topics(new Topic("orders").queues(2), new Topic("b2"))
                .dataVersion(new DataVersion(0, 1_800_000_000_000L, 4));

        returnAfterPartition(older, true);

        assertThat(run("doctor")).contains("The master of b2 has fewer read queues than before its return: orders.");
    }

    private void returnAfterPartition(TestBroker returned, boolean evicted) throws IOException {
        suspect = suspect.counter(5);
        pass(0, first, second, third);
        pass(75, second, third);
        if (evicted) {
            pass(50, second, third);
            first.internals().scanNow();
        }
        await().untilAsserted(() -> assertThat(run("brokers", "b2")).endsWith(" cut_off  -\n"));
        assertThat(run("status")).contains("cut off");
        TestDaemon.register(first.connect(), returned);
    }

    @Test
    @MostlyWaits
    void borrowed_broker_is_late_when_its_peers_miss_it() throws Exception {
        first.request(Request.of(UPDATE_NAMESRV_CONFIG).body("repairFromPeers=true"));
        pass(125, second, third);
        first.internals().repairNow();
        await().untilAsserted(() -> assertThat(run("status"))
                .startsWith("WARNING broker_borrowed\n")
                .contains(". ns2 and ns3 still hear from b2.\n  Action: " + Advice.CHECK_LINK.text() + "\n\n"));

        pass(75);

        await().untilAsserted(() -> assertThat(statusWithoutSummary())
                .startsWith("WARNING broker_late\n")
                .contains(" ns2 and ns3 cannot hear it either."));
    }

    @Test
    void broker_that_no_server_hears_may_be_drained() throws Exception {
        pass(75);

        awaitStatus(
                "WARNING broker_late",
                "The heartbeat of b2/0 at 10.1.0.3:10911 is late. ns2 and ns3 cannot hear it either.",
                Advice.RESTART_OR_DRAIN,
                "mqnamesrv drain b2 -n 'ALL'");
        assertThat(run("explain", "orders"))
                .contains("Producers use 2 of its 2 groups, but sends to 1 of them fail: b2 does not respond.");
    }

    @Test
    void last_group_of_a_topic_is_not_drained() throws Exception {
        suspect = suspect.topics(new Topic("orders"), new Topic("invoices")).counter(2);
        pass(0, first, second, third);
        pass(75);

        awaitStatus(
                "ERROR topic_unavailable",
                "Producers cannot send to invoices: its only group b2 does not respond. Consumers cannot read it either. ns2 and ns3 cannot hear it either.",
                Advice.RESTART_LAST_GROUP,
                "");
        assertThat(run("doctor")).doesNotContain("mqnamesrv drain");
    }

    @Test
    void peers_at_which_a_broker_has_never_registered_confirm_nothing() throws Exception {
        first.register(numbered(3).topics(new Topic("orders"), new Topic("b3")));
        pass(75, first, second, third);
        first.internals().repairNow();

        awaitStatus(
                "WARNING broker_late",
                "The heartbeat of b3/0 at 10.1.0.4:10911 is late. No peer has confirmed this, so the cause can be the link to this name server.",
                Advice.CHECK_FIRST,
                "");
    }

    @Test
    void nothing_is_changed_while_the_peers_do_not_respond() throws Exception {
        pass(75);
        second.stop();
        third.stop();

        awaitStatus(
                "WARNING broker_late",
                "The heartbeat of b2/0 at 10.1.0.3:10911 is late. No peer has confirmed this, so the cause can be the link to this name server.",
                Advice.CHECK_FIRST,
                "");
    }

    @Test
    @MostlyWaits
    void heartbeat_from_before_a_closed_connection_proves_nothing() throws Exception {
        try (DaemonConnection connection = first.connect()) {
            TestDaemon.register(connection, suspect);
        }
        String cause = "b2/0 at 10.1.0.3:10911 lost its connection and has not returned. ";
        awaitStatus(
                "WARNING broker_lost",
                cause + "No peer has confirmed this, so the cause can be the link to this name server.",
                Advice.CHECK_FIRST,
                "");

        second.request(suspect.unregister());
        third.request(suspect.unregister());

        await().untilAsserted(() -> assertThat(run("status"))
                .contains("b2/0 at 10.1.0.3:10911 shut down and has not returned.\n  Action: Start the broker."));
    }
}
