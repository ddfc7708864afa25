package io.namesrv.server.simulation;

import static io.namesrv.server.simulation.ClusterRuns.run;
import static io.namesrv.server.simulation.ClusterSettings.Feature.REPAIR;
import static io.namesrv.server.simulation.SimulatedGroup.Kind.VERSION_4;
import static io.namesrv.server.simulation.Step.ALL_SERVERS;

import io.namesrv.server.simulation.ClusterSettings.Peers;
import io.namesrv.server.simulation.Step.Broker;
import io.namesrv.server.simulation.Step.CrashServer;
import io.namesrv.server.simulation.Step.Cut;
import io.namesrv.server.simulation.Step.Drain;
import io.namesrv.server.simulation.Step.StartServer;
import io.namesrv.server.simulation.Step.UndoDrain;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A short run of the simulation. The system tests {@code SeededClusterTest} and {@code ClusterScenarioTest} have the rest. */
final class ShortClusterTest {
    private static final long SEED_WITH_ALL_FEATURES = 31;
    private static final Broker MASTER = new Broker(VERSION_4, 0);

    @Test
    void no_server_with_all_features_is_ever_worse_than_apache_name_server() {
        ClusterRuns.runSeed(SEED_WITH_ALL_FEATURES);
    }

    @Test
    void master_that_only_apaches_server_hears_is_borrowed() throws Exception {
        run(ClusterSettings.of(Peers.WITH_APACHE, REPAIR), new Cut(MASTER, 0, false), new Cut(MASTER, 1, false));
    }

    @Test
    void undone_drain_stays_undone_after_a_crash_beside_peers_that_missed_the_undo() throws Exception {
        run(
                ClusterSettings.of(Peers.NAMESRV),
                new Drain(VERSION_4, ALL_SERVERS),
                new UndoDrain(VERSION_4, List.of(0)),
                new CrashServer(0),
                new StartServer(0, true));
    }
}
