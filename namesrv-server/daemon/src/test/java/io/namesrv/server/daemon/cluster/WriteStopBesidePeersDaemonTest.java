package io.namesrv.server.daemon.cluster;

import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.BrokerPort;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.OlderPeer;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the write stop of a silent master that a peer still lists. */
final class WriteStopBesidePeersDaemonTest {
    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @AutoClose
    private final BrokerPort silentPort = new BrokerPort();

    @AutoClose
    private final BrokerPort healthyPort = new BrokerPort();

    private final TestBroker silent =
            numbered(1).addr(silentPort.address()).topics(new Topic("shared"), new Topic("t1"));
    private final TestBroker healthy =
            numbered(2).addr(healthyPort.address()).topics(new Topic("shared"), new Topic("t2"));

    @RegisterExtension
    final TestDaemon peer = new TestDaemon().with(clock).with("brokerExpiredTimeMillis", 600_000);

    @RegisterExtension
    final TestDaemon daemon =
            new TestDaemon().with(clock).with("silentBrokerWriteStop", true).with("repairFromPeers", true);

    private void stopWritesBeside(String address) throws Exception {
        daemon.with("comparePeers", address).restart();
        clock.setTickTask(
                () -> List.of(peer, daemon).forEach(server -> server.internals().tick()));
        daemon.register(silent, healthy);
        peer.register(silent, healthy);
        passUntil(() -> silentPort.probes() > 1 && healthyPort.probes() > 1);
        silentPort.setSuspended(true);
        passUntil(this::isStopped);
    }

    /** Advances the clock by less than a second for each tick of the monitor, so that it sees no pause. */
    private void passUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(230))
                .until(() -> {
                    clock.advance(900);
                    return condition.call();
                });
    }

    private boolean isStopped() throws IOException {
        return daemon.request(Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC).with("topic", "shared"))
                .body()
                .contains("\"perm\":4");
    }

    @Test
    @MostlyWaits
    void write_stop_outlasts_a_loan_from_a_peer_without_heartbeats() throws Exception {
        try (FakeNamesrv apache = OlderPeer.APACHE_5.relaying(peer)) {
            stopWritesBeside(apache.address());
            while (daemon.routes().borrowedBrokers().isEmpty()
                    && daemon.brokerGroups().contains("b1")) {
                clock.advance(4_000);
                daemon.register(healthy);
                daemon.internals().repairNow();
                daemon.internals().scanNow();
            }
            int probes = healthyPort.probes();
            passUntil(() -> healthyPort.probes() > probes + 1);

            assertThat(daemon.routes().borrowedBrokers()).hasSize(1);
            assertThat(isStopped()).isTrue();
        }
    }

    @Test
    @MostlyWaits
    void write_stop_ends_when_a_peer_hears_from_the_master() throws Exception {
        stopWritesBeside("127.0.0.1:" + peer.port());

        peer.register(silent);
        daemon.internals().repairNow();

        passUntil(() -> !isStopped());
        assertThat(daemon.routes().borrowedBrokers()).isEmpty();
    }
}
