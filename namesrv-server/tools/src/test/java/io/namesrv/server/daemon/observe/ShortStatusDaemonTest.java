package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that {@code status} at a terminal is true, and leads to the causes and repairs of the full report. */
class ShortStatusDaemonTest extends ProblemsFixture {
    @RegisterExtension
    final TestDaemon otherServer = new TestDaemon().with(clock);

    private void advanceBothServers(long millis) {
        clock.setTickTask(() -> List.of(daemon, otherServer)
                .forEach(server -> server.internals().tick()));
        clock.advance(millis);
    }

    private CliInvocation cli() {
        return new CliInvocation(daemon.home()).with("adminPort", port);
    }

    private String atTerminal(String... command) {
        return cli().terminal(80).run(command).out();
    }

    private void awaitStatus(String... parts) {
        await().untilAsserted(() -> {
            daemon.internals().peers().refresh();
            assertThat(atTerminal("status")).contains(parts);
        });
    }

    private void registerAndCrash(TestBroker broker) throws IOException {
        try (DaemonConnection connection = daemon.connect()) {
            TestDaemon.register(connection, broker);
        }
        awaitStatus("OUTAGE");
    }

    @Test
    void borrowed_brokers_are_not_counted_as_lost() throws Exception {
        daemon.with("comparePeers", otherServer.address())
                .with("repairFromPeers", true)
                .restart();
        daemon.register(broker(1, "orders"), broker(2, "orders"));
        otherServer.register(broker(1, "orders"), broker(2, "orders"));
        advanceBothServers(125_000);
        otherServer.register(broker(1, "orders"), broker(2, "orders"));
        daemon.internals().repairNow();

        awaitStatus("OUTAGE", "broker_borrowed", "\nbrokers   2 (PROVISIONAL 2)\n");
    }

    @Test
    void brokers_that_are_cut_off_are_not_counted_as_lost() throws Exception {
        daemon.with("comparePeers", otherServer.address()).restart();
        daemon.register(broker(1, "orders"), broker(2, "orders"));
        advanceBothServers(75_000);
        otherServer.register(broker(1, "orders"), broker(2, "orders"));

        awaitStatus("OUTAGE", "broker_cut_off", "\nbrokers   2 (ALIVE 2)\n");
    }

    @Test
    void rejected_brokers_are_not_counted_as_lost() throws Exception {
        daemon.register(broker(1, "orders"), broker(2, "orders"));
        daemon.request(broker(1, "orders").with("bodyCrc32", 1).register());
        daemon.request(broker(2, "orders").with("bodyCrc32", 1).register());

        awaitStatus("OUTAGE", "broker_rejected", "\nbrokers   2 (ALIVE 2)\n");
    }

    @Test
    void master_that_has_become_a_slave_is_not_counted_as_lost() throws Exception {
        daemon.register(
                broker(1, "orders"), broker(2, "orders"), broker(1, "orders").id(1));

        awaitStatus("OUTAGE", "\nbrokers   2 (ALIVE 2)\n");
    }

    @Test
    void restored_broker_is_not_counted_as_working() throws Exception {
        daemon.with("routeSnapshotEnable", true).restart();
        daemon.register(broker(1, "orders"));
        daemon.restart();
        registerAndCrash(broker(2, "orders"));

        awaitStatus("\nbrokers   1 (PROVISIONAL 1)\n");
    }

    @Test
    void outage_beside_a_drain_leads_to_the_undo_even_if_other_topics_come_first() throws Exception {
        daemon.register(broker(1, "orders"));
        drain("b1");
        registerAndCrash(broker(2, "audit", "orders"));

        awaitStatus(
                "\nERROR topic_unavailable: audit; see mqnamesrv explain audit\n",
                "\nERROR topic_unavailable: orders; see mqnamesrv explain orders\n");
        assertThat(atTerminal("explain", "orders")).containsPattern("mqnamesrv drain b1 .* --undo");
    }

    @Test
    void suggested_topic_is_quoted_and_does_not_look_like_an_option() throws Exception {
        registerAndCrash(broker(1, "-x", "a|b"));

        awaitStatus("see mqnamesrv explain 'a|b'\n");
    }

    @Test
    void outage_names_only_the_risks_that_can_be_its_cause() throws Exception {
        TestBroker master = broker(1, "audit");
        TestBroker twin = master.addr("10.2.0.1:10911");
        daemon.register(broker(2, "orders"), broker(3), master, twin, master);
        registerAndCrash(twin);

        awaitStatus("\nRISK broker_identity_contested: b1/0\n");
        assertThat(atTerminal("status")).doesNotContain("topic_on_one_broker");
        assertThat(atTerminal("doctor")).contains("topic_on_one_broker");
    }

    @Test
    void outage_shows_the_version() throws Exception {
        registerAndCrash(broker(1, "orders"));

        awaitStatus("\nversion   namesrv ");
    }

    @Test
    void row_of_problems_names_a_dead_peer_only_at_a_terminal() throws Exception {
        daemon.with("comparePeers", "127.0.0.1:" + FreePorts.forServer()).restart();
        daemon.internals().peers().refresh();
        advanceBothServers(300_000);
        daemon.register(broker(1, "orders"), broker(2));

        awaitStatus("\nproblems     1 warning (peer_unreachable), 2 risks; see mqnamesrv doctor\n");
        assertThat(cli().run("status").out()).contains("\nproblems     1 warning, 2 risks; see mqnamesrv doctor\n");
    }

    @Test
    void hints_select_the_same_server_on_one_line_and_omit_the_token() throws Exception {
        registerAndCrash(broker(1, "orders"));
        String admin = "127.0.0.1:" + port;
        Path file = Files.writeString(
                daemon.home().resolve("my $1.properties"), "adminPort=" + port + "\nlistenPort=" + daemon.port());

        assertThat(atTerminal("status", "--admin", admin, "--token", "secret"))
                .contains(
                        "mqnamesrv dismiss NAME --admin " + admin,
                        "mqnamesrv explain orders --admin " + admin + "\n",
                        "mqnamesrv doctor --admin " + admin + "\n")
                .doesNotContain("secret");
        assertThat(atTerminal("status", "-c", file.toString())).contains("mqnamesrv doctor -c '" + file + "'\n");
        assertThat(cli().run("impact", "unknown", "--admin", admin).err())
                .contains("(see mqnamesrv brokers --admin " + admin + " for all brokers)");
        assertThat(cli().run("doctor", "--json", "--admin", admin).out())
                .contains("mqnamesrv dismiss")
                .doesNotContain("--admin");
    }

    @Test
    void redirected_status_is_not_shortened() throws Exception {
        String[] topics = {"t1", "t2", "t3", "t4"};
        daemon.register(broker(1, topics), broker(2, topics), broker(3));

        assertThat(atTerminal("status")).contains("and 6 more commands");
        assertThat(cli().run("status").out()).contains("-t t4 ").doesNotContain("more command");
    }

    @Test
    void status_and_route_name_the_slave_that_acts_as_master() throws Exception {
        daemon.with("supportActingMaster", true).restart();
        TestBroker master = broker(1, "orders").with("enableActingMaster", true);
        daemon.register(master.id(1).addr("10.1.0.9:10911"));
        registerAndCrash(master);

        String acting = "b1/1 acts as master, so its group is read-only.";
        assertThat(atTerminal("status")).contains("Routes:   " + acting);
        assertThat(cli().run("status").out()).contains("b1 has no master. " + acting);
        assertThat(cli().run("route", "orders").out())
                .endsWith(
                        "0=10.1.0.9:10911\nb1/1 is a slave that acts as master: clients see it with ID 0, and cannot send to it.\n");

        daemon.request(Request.of(RequestCode.UPDATE_NAMESRV_CONFIG).body("supportActingMaster=false"));
        assertThat(cli().run("status").out()).contains("b1 has no master.").doesNotContain("acts as master");
        assertThat(cli().run("route", "orders").out()).endsWith("1=10.1.0.9:10911\n");
    }
}
