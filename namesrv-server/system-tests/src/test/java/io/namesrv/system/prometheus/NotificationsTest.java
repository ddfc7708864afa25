package io.namesrv.system.prometheus;

import io.namesrv.core.testing.Rounds;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.system.prometheus.RecordedCluster.Fault;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which incidents cause a critical notification about brokers, and when, with the metrics of real servers. */
@EnabledIf(value = Promtool.IS_INSTALLED, disabledReason = "promtool is not on the PATH")
final class NotificationsTest {
    private static final String MASTER_A = "The master of a at 10.2.1.1:10911 in zone z1";
    private static final String GROUP_A = "Outage in group a: " + MASTER_A;
    private static final String GROUP_B = "Outage in group b: The master of b at 10.2.2.1:10911 in zone z2";
    private static final String ROUTED = " does not respond, and producers are still routed to it";
    private static final String LOST = " is lost, and producers cannot send to its group";

    @AutoClose
    private final RecordedCluster cluster = new RecordedCluster();

    private final AlertReplay alerts = new AlertReplay();

    @TempDir
    private Path directory;

    @BeforeEach
    void startCluster() throws Exception {
        cluster.start();
    }

    private void expectAfter(int seconds, String... titles) throws Exception {
        cluster.run(seconds);
        alerts.expectAt(cluster.now(), titles);
    }

    /** The delay lets each failure just miss a run of the checks. */
    @ParameterizedTest
    @CsvSource({
        "DEAD_MACHINE, a, 5, 90",
        "DEAD_MACHINE, b, 5, 90",
        "KILL, a, 7, 90",
        "KILL, b, 7, 90",
        "FREEZE, a, 0, 130"
    })
    void dead_master_notifies_once_until_it_is_dismissed(Fault fault, String group, int delay, int limit)
            throws Exception {
        String title = group.equals("a") ? GROUP_A : GROUP_B;
        cluster.run(delay);
        cluster.fail(fault, group + 0);
        expectAfter(limit, title + (fault == Fault.KILL ? LOST : ROUTED));
        cluster.drain(group);
        expectAfter(600 - limit, title + LOST);
        if (group.equals("a")) {
            cluster.fail(Fault.SHUTDOWN, "a1");
        }
        cluster.dismiss(group);
        expectAfter(150);

        alerts.verify(cluster, directory);
    }

    @Test
    void second_master_notifies_again_but_a_recovery_does_not() throws Exception {
        cluster.fail(Fault.KILL, "a0");
        expectAfter(300, GROUP_A + LOST);
        cluster.fail(Fault.KILL, "b0");
        expectAfter(90, "Outage in group a: 2 of 5 brokers are lost", "Outage in group b: 2 of 5 brokers are lost");
        cluster.recover("a0");
        expectAfter(180, AlertReplay.ENDED, GROUP_B + LOST);
        cluster.recover("b0");
        expectAfter(150);

        alerts.verify(cluster, directory);
    }

    /** Alertmanager has not noticed the end of the first alert yet, so the second one needs other labels. */
    @Test
    void second_master_notifies_although_the_first_has_just_recovered() throws Exception {
        cluster.fail(Fault.KILL, "a0");
        expectAfter(180, GROUP_A + LOST);
        cluster.recover("a0");
        cluster.run(120);
        cluster.fail(Fault.KILL, "b0");
        expectAfter(90, AlertReplay.ENDED, GROUP_B + LOST);

        alerts.verify(cluster, directory);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void zone_that_dies_with_name_servers_notifies_once(int servers) throws Exception {
        cluster.fail(Fault.DEAD_MACHINE, "a0", "c1");
        for (int server = 0; server < servers; server++) {
            cluster.stopServer(server);
        }
        expectAfter(90, "Outage in zone z1: " + MASTER_A + ROUTED);
        expectAfter(510, "Outage in zone z1: " + MASTER_A + LOST);

        alerts.verify(cluster, directory);
    }

    @Test
    void restart_of_the_name_servers_during_an_outage_does_not_notify_again() throws Exception {
        cluster.fail(Fault.DEAD_MACHINE, "a0");
        expectAfter(90, GROUP_A + ROUTED);
        for (int server = 0; server < 3; server++) {
            cluster.stopServer(server);
            cluster.startServer(server);
            cluster.run(40);
        }
        expectAfter(400, GROUP_A + LOST);

        alerts.verify(cluster, directory);
    }

    /** The ten repetitions of the long run meet the checks at each second of their interval. */
    @ParameterizedTest
    @CsvSource({"FREEZE, 10", "DEAD_MACHINE, 10", "KILL, 15"})
    void short_failure_of_a_master_does_not_notify(Fault fault, int seconds) throws Exception {
        for (int i = 0; i < Rounds.of(3, 10); i++) {
            cluster.fail(fault, "a0");
            cluster.run(seconds);
            cluster.recover("a0");
            cluster.run(63 - seconds);
        }

        alerts.verify(cluster, directory);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEAD_MACHINE", "KILL"})
    void failover_and_dead_slave_do_not_notify(Fault fault) throws Exception {
        cluster.fail(fault, "a0");
        cluster.run(15);
        cluster.promote("a1");
        cluster.run(200);
        cluster.fail(fault, "c1");
        cluster.run(600);

        alerts.verify(cluster, directory);
    }

    @Test
    void name_server_that_is_cut_off_does_not_notify() throws Exception {
        cluster.cutOffFromBrokers(0);
        cluster.run(600);

        alerts.verify(cluster, directory);
    }

    @Test
    void rolling_restart_does_not_notify() throws Exception {
        for (String broker : List.of("a1", "a0", "b0", "c1", "c0")) {
            cluster.fail(Fault.SHUTDOWN, broker);
            cluster.run(100);
            cluster.recover(broker);
        }

        alerts.verify(cluster, directory);
    }

    /** The name server of the zone misses the shutdown of the brokers, and returns before them. */
    @Test
    void maintenance_of_a_zone_does_not_notify() throws Exception {
        alerts.silenceForMaintenance();
        cluster.drain("a");
        cluster.stopServer(0);
        cluster.run(10);
        cluster.fail(Fault.SHUTDOWN, "c1", "a0");
        cluster.run(300);
        cluster.startServer(0);
        cluster.run(300);

        alerts.verify(cluster, directory);
    }

    private void expectMasterMissingAfter(int seconds, String title) throws Exception {
        cluster.run(seconds);
        alerts.expectMasterMissingAt(cluster.now(), title);
    }

    @Test
    void shutdown_notifies_after_five_minutes_although_another_group_has_an_outage() throws Exception {
        cluster.fail(Fault.KILL, "a0");
        expectAfter(90, GROUP_A + LOST);
        cluster.fail(Fault.SHUTDOWN, "b0");
        expectMasterMissingAfter(295, AlertReplay.ENDED);
        expectMasterMissingAfter(10, "b has no master");
        alerts.verify(cluster, directory);
    }

    @Test
    void shutdown_of_a_borrowed_master_is_no_outage() throws Exception {
        cluster.cutOffFromBrokers(0);
        cluster.run(150);
        cluster.fail(Fault.SHUTDOWN, "b0");
        expectMasterMissingAfter(305, "b has no master");
        cluster.dismissAt(1, "b");
        cluster.dismissAt(2, "b");
        cluster.run(45);
        alerts.verify(cluster, directory);
    }

    @ParameterizedTest
    @EnumSource(names = {"KILL", "DEAD_MACHINE"})
    void drained_group_notifies_after_five_minutes_and_only_while_a_slave_runs(Fault fault) throws Exception {
        cluster.drain("a");
        cluster.drain("b");
        cluster.fail(fault, "a0", "b0");
        expectMasterMissingAfter(295, AlertReplay.ENDED);
        expectMasterMissingAfter(10, "a has no master");
        cluster.fail(Fault.KILL, "a1");
        expectMasterMissingAfter(30, AlertReplay.ENDED);
        alerts.verify(cluster, directory);
    }

    @Test
    void master_that_is_demoted_without_a_successor_notifies() throws Exception {
        cluster.startLike("a0", "a0", master -> master.id(2));
        expectAfter(90, GROUP_A + " has become a slave, and producers cannot send to its group");
        cluster.promote("a1");
        expectAfter(150);
        alerts.verify(cluster, directory);
    }

    @Test
    void renamed_group_and_group_without_topics_of_applications_do_not_notify() throws Exception {
        cluster.startLike(
                "a0",
                "test0",
                broker -> broker.name("test").addr("10.2.9.1:10911").topics(new Topic("TBW102"), new Topic("test")));
        cluster.startLike("test0", "test1", broker -> broker.id(1).addr("10.2.9.2:10911"));
        cluster.fail(Fault.KILL, "test0", "b0");
        cluster.run(10);
        cluster.startLike("b0", "renamed0", broker -> broker.name("renamed"));
        cluster.run(330);
        alerts.verify(cluster, directory);
    }

    @Test
    void delay_of_the_page_ignores_shorter_outages() throws Exception {
        alerts.delayPage("1m");
        cluster.fail(Fault.KILL, "b0");
        cluster.run(60);
        cluster.recover("b0");
        expectAfter(120);
        cluster.fail(Fault.KILL, "b0");
        expectAfter(150, GROUP_B + LOST);
        alerts.verify(cluster, directory);
    }
}
