package io.namesrv.server.daemon.cluster;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.TestDaemon;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a daemon is not ready while only its peers have brokers. */
final class PeerReadinessDaemonTest {
    private final int port = FreePorts.forServer();

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final Http http = new Http(port);

    @RegisterExtension
    final TestDaemon peer = new TestDaemon();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", port).with(clock);

    private void startBesidePeer() throws Exception {
        daemon.with("comparePeers", "127.0.0.1:" + peer.port()).restart();
    }

    private int status(String path) throws Exception {
        return http.get(path).statusCode();
    }

    private void awaitReadiness(int expected) {
        await().atMost(Duration.ofSeconds(30)).until(() -> status("/readyz") == expected);
    }

    @Test
    void daemon_is_unready_when_its_loaded_brokers_expire_until_one_registers() throws Exception {
        peer.register(master());
        daemon.with("brokerExpiredTimeMillis", 3000);
        startBesidePeer();
        assertThat(status("/readyz")).isEqualTo(200);

        clock.advance(4000);
        daemon.routes().scanNotActiveBroker(1);

        assertThat(status("/readyz")).isEqualTo(503);
        assertThat(http.get("/readyz").body())
                .isEqualTo("[-]brokers no broker is registered here, but some are at 127.0.0.1:" + peer.port()
                        + "; add this server to namesrvAddr of the brokers\nfailed\n");
        assertThat(status("/livez")).isEqualTo(200);
        assertThat(http.get("/metrics").body()).contains("\nrocketmq_namesrv_ready 0.0\n");

        daemon.register(master());
        assertThat(status("/readyz")).isEqualTo(200);
    }

    @Test
    void daemon_is_unready_in_the_last_tenth_of_the_timeout_of_its_loaded_brokers() throws Exception {
        peer.register(master());
        daemon.with("brokerExpiredTimeMillis", 3000);
        startBesidePeer();

        clock.advance(2600);
        assertThat(status("/readyz")).isEqualTo(200);

        clock.advance(200);
        daemon.routes().scanNotActiveBroker(1);
        assertThat(status("/readyz")).isEqualTo(503);
        assertThat(daemon.brokerGroups()).containsExactly("b1");
    }

    @Test
    void daemon_is_unready_from_the_start_if_the_routes_cannot_be_loaded() throws Exception {
        peer.with("enableAllTopicList", false).restart();
        peer.register(master());

        startBesidePeer();

        assertThat(status("/readyz")).isEqualTo(503);
    }

    @Test
    @MostlyWaits
    void daemon_without_brokers_is_ready_while_its_peer_has_none() throws Exception {
        startBesidePeer();
        assertThat(status("/readyz")).isEqualTo(200);

        peer.register(master());
        awaitReadiness(503);

        peer.request(master().unregister());
        awaitReadiness(200);
    }

    @Test
    @MostlyWaits
    void removed_brokers_in_the_snapshot_of_a_peer_do_not_make_the_daemon_unready() throws Exception {
        peer.with("routeSnapshotEnable", true)
                .with("listenPort", FreePorts.forServer())
                .restart();
        peer.register(master());
        peer.restart();
        startBesidePeer();
        daemon.register(master());

        daemon.request(master().unregister());

        awaitReadiness(200);
        await().during(Duration.ofSeconds(3)).until(() -> status("/readyz") == 200);
    }
}
