package io.namesrv.server.simulation;

import static io.namesrv.server.simulation.ClusterRuns.run;
import static io.namesrv.server.simulation.ClusterSettings.Feature.REPAIR;
import static io.namesrv.server.simulation.ClusterSettings.Feature.STICKY_DRAINS;
import static io.namesrv.server.simulation.SimulatedGroup.Kind.ACTING_MASTER;
import static io.namesrv.server.simulation.SimulatedGroup.Kind.VERSION_4;
import static io.namesrv.server.simulation.Step.ALL_SERVERS;

import io.namesrv.server.simulation.ClusterSettings.Peers;
import io.namesrv.server.simulation.SimulatedBroker.Stop;
import io.namesrv.server.simulation.Step.Broker;
import io.namesrv.server.simulation.Step.CrashServer;
import io.namesrv.server.simulation.Step.Cut;
import io.namesrv.server.simulation.Step.CutServers;
import io.namesrv.server.simulation.Step.Delay;
import io.namesrv.server.simulation.Step.DeleteKey;
import io.namesrv.server.simulation.Step.Drain;
import io.namesrv.server.simulation.Step.FreezeBroker;
import io.namesrv.server.simulation.Step.PutKey;
import io.namesrv.server.simulation.Step.RepairNetwork;
import io.namesrv.server.simulation.Step.SetClock;
import io.namesrv.server.simulation.Step.StartBesideSlowPeers;
import io.namesrv.server.simulation.Step.StartBroker;
import io.namesrv.server.simulation.Step.StartServer;
import io.namesrv.server.simulation.Step.StopBroker;
import io.namesrv.server.simulation.Step.StopServer;
import io.namesrv.server.simulation.Step.Suspend;
import io.namesrv.server.simulation.Step.UndoDrain;
import io.namesrv.server.simulation.Step.UpdateTopic;
import io.namesrv.server.simulation.Step.Wait;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Short sequences in which a server can easily be worse than Apache's. {@link ServerCheck} has the assertions. */
final class ClusterScenarioTest {
    private static final Broker MASTER_WITH_HEARTBEATS = new Broker(ACTING_MASTER, 0);
    private static final Broker MASTER = new Broker(VERSION_4, 0);

    @Test
    void master_with_late_heartbeats_stays_visible_to_its_slaves() throws Exception {
        run(ClusterSettings.of(Peers.NAMESRV, REPAIR), new Wait(3), new Delay(MASTER_WITH_HEARTBEATS, 0, 8));
    }

    @Test
    void master_behind_a_cut_link_stays_visible_to_its_slaves_until_its_timeout() throws Exception {
        run(ClusterSettings.of(Peers.NAMESRV, REPAIR), new Cut(MASTER, 0, true));
    }

    @Test
    void broker_that_is_killed_during_a_stall_is_removed() throws Exception {
        run(ClusterSettings.of(Peers.NONE), new Suspend(0, 4), new StopBroker(MASTER_WITH_HEARTBEATS, Stop.KILL));
    }

    @Test
    void undone_drain_stays_undone_after_a_restart_beside_peers_that_missed_it() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV, STICKY_DRAINS),
                new Drain(VERSION_4, ALL_SERVERS),
                new UndoDrain(VERSION_4, List.of(0)),
                new StopServer(0),
                new StartServer(0, true));
    }

    @Test
    void deleted_key_stays_deleted_after_a_restart_beside_peers_that_missed_it() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV),
                new PutKey(1, ALL_SERVERS),
                new DeleteKey(List.of(0)),
                new StopServer(0),
                new StartServer(0, true));
    }

    @Test
    void restored_dead_master_gives_way_to_the_acting_master_after_its_own_timeout() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV, REPAIR),
                new StopServer(0),
                new FreezeBroker(MASTER_WITH_HEARTBEATS),
                new StartServer(0, true));
    }

    @Test
    void paused_peer_does_not_revive_an_evicted_broker() throws Exception {
        run(ClusterSettings.of(Peers.NAMESRV, REPAIR), new FreezeBroker(MASTER_WITH_HEARTBEATS), new Suspend(0, 45));
    }

    @Test
    void new_topic_of_a_slave_is_listed_beside_a_borrowed_master_whose_heartbeats_resume() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV, REPAIR),
                new Cut(MASTER_WITH_HEARTBEATS, 0, true),
                new Wait(17),
                new UpdateTopic(ACTING_MASTER, "alerts", 6, 6),
                new RepairNetwork());
    }

    @Test
    void new_topic_of_a_slave_is_listed_beside_a_master_that_was_killed_during_a_pause() throws Exception {
        run(
                ClusterSettings.of(Peers.NONE),
                new Suspend(0, 20),
                new Wait(6),
                new UpdateTopic(ACTING_MASTER, "payments", 3, 6),
                new StopBroker(MASTER_WITH_HEARTBEATS, Stop.KILL));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replaced_server_gets_the_drain_and_the_key_when_it_first_reaches_its_peers(boolean sticky) throws Exception {
        run(
                sticky ? ClusterSettings.of(Peers.NAMESRV, STICKY_DRAINS) : ClusterSettings.of(Peers.NAMESRV, REPAIR),
                new Drain(VERSION_4, ALL_SERVERS),
                new PutKey(1, ALL_SERVERS),
                new CrashServer(0),
                new CutServers(0, ALL_SERVERS),
                new StartServer(0, false),
                new Wait(33));
    }

    @Test
    void missed_undo_arrives_from_peers_that_were_slow_during_the_start() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV, STICKY_DRAINS),
                new Drain(VERSION_4, ALL_SERVERS),
                new StopServer(0),
                new UndoDrain(VERSION_4, ALL_SERVERS),
                new StartBesideSlowPeers(0));
    }

    @Test
    void borrowed_master_gets_the_sticky_drain_of_its_peers() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV, REPAIR, STICKY_DRAINS),
                new Cut(MASTER, 0, false),
                new Drain(VERSION_4, List.of(1, 2)));
    }

    @Test
    void value_from_a_clock_that_was_ahead_does_not_replace_a_later_one() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV),
                new SetClock(1, 20),
                new PutKey(1, ALL_SERVERS),
                new SetClock(1, 0),
                new PutKey(2, List.of(0)),
                new StopServer(0),
                new CrashServer(1),
                new Wait(24),
                new StartServer(1, true));
    }

    @Test
    void repeated_pauses_do_not_keep_a_killed_broker() throws Exception {
        run(
                ClusterSettings.of(Peers.NONE),
                RandomSteps.repeatedPauses(0, new StopBroker(MASTER, Stop.KILL)).toArray(Step[]::new));
    }

    @Test
    void drain_of_a_hung_master_ends_with_its_restart_although_all_servers_have_copied_it() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV, REPAIR),
                RandomSteps.restartOfHungMaster(MASTER).toArray(Step[]::new));
    }

    @Test
    void drain_of_a_server_that_missed_the_restart_of_the_master_does_not_spread() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV, REPAIR),
                RandomSteps.missedRestart(MASTER).toArray(Step[]::new));
    }

    @Test
    void drain_ends_if_the_master_restarts_during_a_pause() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV, REPAIR),
                new Drain(VERSION_4, ALL_SERVERS),
                new Suspend(0, 8),
                new StopBroker(MASTER, Stop.KILL),
                new Wait(12),
                new StartBroker(MASTER));
    }

    @Test
    void changes_that_waited_at_a_paused_server_do_not_replace_later_ones() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV),
                new Suspend(0, 20),
                new Drain(VERSION_4, ALL_SERVERS),
                new PutKey(1, ALL_SERVERS),
                new UndoDrain(VERSION_4, List.of(1, 2)),
                new PutKey(2, List.of(1, 2)));
    }
}
