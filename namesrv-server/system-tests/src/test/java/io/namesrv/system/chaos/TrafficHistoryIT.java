package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonProcess;
import io.namesrv.system.chaos.ClusterTraffic.Action;
import io.namesrv.system.chaos.ClusterTraffic.Load;
import io.namesrv.system.support.Scripts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that every response matches a state that the route tables can have had at one moment. */
final class TrafficHistoryIT {
    private static final Load LOAD = new Load(12, 4, 20, EnumSet.allOf(Action.class));

    @TempDir
    private Path home;

    @Test
    void responses_match_possible_states() throws Exception {
        runTraffic(Duration.ofSeconds(6), LOAD);
    }

    @Test
    @Tag("chaos")
    void responses_match_possible_states_with_few_and_many_brokers_for_two_minutes() throws Exception {
        runTraffic(Duration.ofSeconds(60), new Load(60, 12, 40, EnumSet.allOf(Action.class)));
        runTraffic(Duration.ofSeconds(60), new Load(3, 8, 1, EnumSet.allOf(Action.class)));
    }

    private void runTraffic(Duration time, Load load) throws Exception {
        long seed = System.nanoTime();
        Scripts scripts = new Scripts(home).with("NAMESRV_CONF_SCAN_NOT_ACTIVE_BROKER_INTERVAL", "100");
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv");
                ClusterTraffic traffic = ClusterTraffic.start(daemon.awaitStarted(), seed, load)) {
            await().pollDelay(time)
                    .atMost(time.plusMinutes(1))
                    .until(() -> traffic.history().changes() > 100
                            && traffic.history().responses() > 1_000);
            History history = traffic.stopAndVerify();
            System.out.printf("seed %d: %d changes, %d responses%n", seed, history.changes(), history.responses());

            assertThat(traffic.rejectedQueries()).isLessThan(history.responses() / 100);
            daemon.terminate();
            assertThat(daemon.awaitExit().exitCode()).isZero();
        }
    }
}
