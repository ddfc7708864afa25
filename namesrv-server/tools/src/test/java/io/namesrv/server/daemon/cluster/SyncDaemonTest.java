package io.namesrv.server.daemon.cluster;

import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.server.support.Request.putKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.server.cli.CommandResult;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventType;
import io.namesrv.server.peer.repair.PeerRepairFixture;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.OlderPeer;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code mqnamesrv sync}. */
final class SyncDaemonTest extends PeerRepairFixture {
    private CommandResult run(String... words) {
        return CommandResult.run(
                Stream.concat(Stream.of(words), Stream.of("--admin", "127.0.0.1:" + adminPort, "--token", TOKEN))
                        .toArray(String[]::new));
    }

    @Test
    void sync_shows_the_changes_and_loads_them_only_with_consent() throws Exception {
        startBeside(peerAddress(), false);
        peer.register(BROKER);
        peer.request(putKey("n", "new", "1"));
        peer.request(putKey("n", "differs", "1"));
        daemon.request(putKey("n", "differs", "2"));
        peer.request(putKey("n", "deleted", "1"));
        daemon.request(putKey("n", "deleted", "1"));
        daemon.request(Request.of(DELETE_KV_CONFIG).with("namespace", "n").with("key", "deleted"));
        String changes = """
                 1 broker, 0 drains and 1 key/value setting
                  broker b1/0 at 10.0.0.1:10911 with 2 topics, from PEER
                  key new in n, from PEER
                skipped key deleted in n: deleted here
                skipped key differs in n: has another value here
                """.replace("PEER", peerAddress());

        assertThat(run("sync", "--dry-run")).isEqualTo(new CommandResult(0, "would load" + changes, ""));
        assertThat(run("sync").err()).contains("nothing was changed (use --yes to load this)");
        assertThat(daemon.brokerGroups()).isEmpty();
        assertThat(run("sync", "--yes", "--from", peerAddress()))
                .isEqualTo(new CommandResult(0, "loaded" + changes, ""));

        assertThat(daemon.controller().route("t1")).isEqualTo(peer.controller().route("t1"));
        assertThat(daemon.controller().kvConfig().getKVListByNamespace("n"))
                .contains(Map.of("new", "1", "differs", "2"));
        assertThat(daemon.internals().events(EventType.PEER_SYNCED))
                .singleElement()
                .extracting(EventDetails::peer)
                .asString()
                .contains("127.0.0.1");
        assertThat(run("sync").out()).startsWith("nothing to load");

        pass(200, BROKER);
        assertThat(run("doctor").out())
                .contains("b1/0 at 10.0.0.1:10911 does not register at this name server, and is borrowed from "
                        + peerAddress())
                .doesNotContain("is late");
    }

    @Test
    void borrowed_slave_stays_after_the_peer_has_moved_it_to_the_cluster_that_it_states() throws Exception {
        // A broker has a topic that is named after its cluster.
        TestBroker master = BROKER.topics(new Topic("t1"), new Topic("c1"));
        TestBroker slave = TestBroker.slave().cluster("c2").topics(new Topic("t1"), new Topic("c2"));
        startBeside(peerAddress(), false);
        peer.register(master, slave);
        assertThat(run("sync", "--yes").out()).startsWith("loaded 2 brokers");

        peer.request(master.unregister());
        pass(200, slave);

        assertThat(daemon.routes().brokers())
                .extracting(BrokerLiveInfo::brokerAddr)
                .containsExactly(TestBroker.SLAVE_ADDR);
        assertThat(daemon.controller().route("t1")).isPresent();
    }

    @Test
    void sync_reads_all_peers_and_loads_what_its_preview_shows() throws Exception {
        List<TestDaemon> peers = Stream.of(peer, secondPeer)
                .sorted(Comparator.comparing(server -> String.valueOf(server.port())))
                .toList();
        String first = "127.0.0.1:" + peers.get(0).port();
        String second = "127.0.0.1:" + peers.get(1).port();
        startBeside(second + ";" + first, false);
        for (TestDaemon server : List.of(peer, secondPeer, daemon)) {
            server.register(BROKER);
        }
        peers.get(0).request(putKey("n", "both", "1"));
        peers.get(1).request(putKey("n", "both", "2"));
        peers.get(1).request(putKey("n", "second", "2"));
        peers.get(1).request(DRAIN);
        String changes = """
                 0 brokers, 1 drain and 2 key/value settings
                  drain of b1, from SECOND
                  key both in n, from FIRST
                  key second in n, from SECOND
                skipped key both in n: has another value here
                """.replace("FIRST", first).replace("SECOND", second);

        assertThat(run("sync", "--dry-run").out()).isEqualTo("would load" + changes);
        assertThat(run("sync", "--yes").out()).isEqualTo("loaded" + changes);
        assertThat(daemon.controller().kvConfig().getKVListByNamespace("n"))
                .contains(Map.of("both", "1", "second", "2"));
        assertThat(perm()).isEqualTo(4);
    }

    @Test
    void sync_needs_the_permission_and_connects_only_to_configured_peers() throws Exception {
        assertThat(run("sync", "--yes", "--from", peerAddress()).err()).contains("this server has no peers");
        try (FakeNamesrv other = OlderPeer.APACHE_5.relaying(peer)) {
            startBeside(other.address(), false);
            assertThat(run("sync", "--yes", "--from", peerAddress()).err())
                    .contains(peerAddress() + " is not a peer of this server");
        }
        assertThat(run("sync", "--yes").err()).contains("no peer responds");

        daemon.with("adminWriteEnable", false);
        startBeside(peerAddress(), false);
        assertThat(run("sync", "--yes").err()).contains("adminWriteEnable");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sync_loads_a_missed_drain_unless_it_has_ended_here(boolean sticky) throws Exception {
        peer.with("permWipeSticky", sticky).restart();
        daemon.with("permWipeSticky", sticky);
        startBeside(peerAddress(), false);
        peer.register(BROKER);
        daemon.register(BROKER);
        peer.request(DRAIN);

        assertThat(run("sync", "--yes").out()).contains("  drain of b1");
        assertThat(perm()).isEqualTo(4);

        daemon.request(UNDO);
        assertThat(run("sync", "--yes").lines()).containsExactly("nothing to load", "skipped drain of b1: ended here");
        assertThat(perm()).isEqualTo(6);
    }

    @Test
    void sync_loads_a_drain_although_the_broker_has_a_new_topic() throws Exception {
        startBeside(peerAddress(), false);
        peer.register(BROKER);
        daemon.register(BROKER);
        peer.request(DRAIN);
        for (TestDaemon server : List.of(peer, daemon)) {
            server.register(BROKER.counter(2).topics(new Topic("new")));
        }

        assertThat(run("sync", "--yes").out()).contains("  drain of b1");
        assertThat(perm()).isEqualTo(4);
        assertThat(daemon.controller().route("new")).isEqualTo(peer.controller().route("new"));
    }

    @Test
    void stopped_broker_is_not_borrowed_from_a_peer_that_has_not_noticed() throws Exception {
        startBeside(peerAddress(), true);
        daemon.register(BROKER);
        peer.register(BROKER);
        daemon.request(BROKER.unregister());

        pass(60);
        assertThat(run("sync", "--yes").out()).contains("skipped broker b1/0 at 10.0.0.1:10911: recently removed here");
        assertThat(daemon.internals().events(EventType.BROKER_BORROWED)).isEmpty();

        pass(4, BROKER);
        assertThat(daemon.brokerGroups()).containsExactly("b1");
    }

    @Test
    void sync_loads_a_drain_that_was_lost_with_the_broker() throws Exception {
        drainEverywhere();
        daemon.request(BROKER.unregister());
        daemon.register(BROKER);

        assertThat(run("sync", "--yes").out()).contains("  drain of b1");
        assertThat(perm()).isEqualTo(4);
    }

    @Test
    void sync_exits_with_1_until_it_can_save_a_key() throws Exception {
        startBeside(peerAddress(), false);
        daemon.internals().repairNow();
        peer.request(putKey("n", "added", "1"));
        daemon.breakDisk();

        CommandResult result = run("sync", "--yes");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("1 of the key/value settings exceed a limit or cannot be written");

        daemon.repairDisk();
        assertThat(run("sync", "--yes").exitCode()).isZero();
        assertThat(daemon.controller().kvConfig().getKVConfig("n", "added")).contains("1");
    }

    @Test
    void borrowed_topics_respect_the_limits_and_are_persisted() throws Exception {
        daemon.with("topicsMax", 1).with("routeSnapshotEnable", true);
        startBeside(peerAddress(), false);
        peer.register(BROKER);

        CommandResult result = run("sync", "--yes");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("group b1: 1 of its brokers and topics exceed a limit");

        daemon.with("bootstrapTimeoutSeconds", 0).restart();
        assertThat(daemon.routes().topicsOfBroker("b1")).hasSize(1);
    }
}
