package io.namesrv.server.peer.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the readiness of a server that has just removed its last broker. */
class ReadinessAfterRemovalDaemonTest {
    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(clock);

    @RegisterExtension
    final TestDaemon peer = new TestDaemon().with(clock);

    @BeforeEach
    void registerAtBothServers() throws Exception {
        daemon.with("comparePeers", peer.address()).restart();
        daemon.internals().stopPeerJobs();
        clock.setTickTask(() ->
                Stream.of(daemon, peer).forEach(server -> server.internals().tick()));
        daemon.register(TestBroker.master());
        peer.register(TestBroker.master());
        daemon.internals().peers().refresh();
    }

    private List<String> peersAhead() {
        return new PeerReadiness(daemon.internals().peers(), daemon.routes()).aheadOfThisServer();
    }

    @Test
    void peer_counts_only_if_it_was_polled_after_the_removal() throws Exception {
        daemon.request(TestBroker.master().unregister());
        daemon.awaitGroupRemoved("b1");
        assertThat(peersAhead()).isEmpty();

        clock.advance(4_000);
        daemon.internals().peers().refresh();
        assertThat(peersAhead()).containsExactly(peer.address());
    }

    @Test
    void removed_slave_does_not_count_although_the_peer_lists_it_in_another_cluster() throws Exception {
        TestBroker slave = TestBroker.slave().cluster("c2");
        daemon.register(slave);
        peer.request(TestBroker.master().unregister());
        peer.register(slave);
        daemon.internals().peers().refresh();

        daemon.request(TestBroker.master().unregister());
        daemon.request(slave.unregister());
        daemon.awaitGroupRemoved("b1");

        assertThat(peersAhead()).isEmpty();
    }

    @Test
    void broker_that_expires_at_the_peer_too_does_not_count() {
        clock.advance(119_000);
        daemon.internals().peers().refresh();
        clock.advance(2_000);
        daemon.internals().scanNow();
        daemon.awaitGroupRemoved("b1");

        assertThat(peersAhead()).isEmpty();
    }
}
