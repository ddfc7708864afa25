package io.namesrv.server.daemon.cluster;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.Request.putKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CommandResult;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.OlderPeer;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code mqnamesrv sync} and {@code repairFromPeers}. */
final class PeerRepairDaemonTest {
    private static final TestBroker BROKER = TestBroker.master().topics(new Topic("t1"), new Topic("t2"));
    private static final String TOKEN = "a-token-of-sufficient-length";
    private static final Request DRAIN = Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1");
    private static final Request UNDO = Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1");

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final int adminPort = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon peer = new TestDaemon().with(clock);

    @RegisterExtension
    final TestDaemon secondPeer = new TestDaemon().with(clock);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with(clock)
            .with("adminPort", adminPort)
            .with("adminWriteEnable", true)
            .with("adminToken", TOKEN);

    private String peerAddress() {
        return "127.0.0.1:" + peer.port();
    }

    private void startBeside(String address, boolean automatic) throws Exception {
        daemon.with("bootstrapPeers", address)
                .with("repairFromPeers", automatic)
                .restart();
    }

    private CommandResult run(String... words) {
        return CommandResult.run(
                Stream.concat(Stream.of(words), Stream.of("--admin", "127.0.0.1:" + adminPort, "--token", TOKEN))
                        .toArray(String[]::new));
    }

    /** Lets time pass, with a registration of these brokers at the peer, a poll and a scan every four seconds. */
    private void pass(int seconds, TestBroker... atPeer) throws IOException {
        for (int second = 0; second < seconds; second += 4) {
            clock.advance(4_000);
            peer.internals().tick();
            daemon.internals().tick();
            peer.register(atPeer);
            peer.internals().scanNow();
            daemon.internals().repairNow();
            daemon.internals().scanNow();
        }
    }

    private int perm() {
        return daemon.controller().route("t1").orElseThrow().queueDatas().get(0).perm();
    }

    private static Request deleteTopic(String topic) {
        return Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", topic);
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
    void broker_is_borrowed_before_its_eviction_and_goes_with_its_peer() throws Exception {
        startBeside(peerAddress(), true);
        daemon.register(BROKER);

        pass(200, BROKER);
        assertThat(daemon.internals().events(EventType.BROKER_EVICTED)).isEmpty();
        assertThat(daemon.internals().events(EventType.BROKER_BORROWED)).hasSize(1);

        peer.request(deleteTopic("t2"));
        pass(4, BROKER.counter(9).topics(new Topic("t1").queues(2), new Topic("t3")));
        assertThat(daemon.routes().allTopicList()).containsExactlyInAnyOrder("t1", "t3");
        assertThat(daemon.controller().route("t1")).isEqualTo(peer.controller().route("t1"));

        peer.request(BROKER.unregister());
        pass(4);
        assertThat(daemon.brokerGroups()).isEmpty();
    }

    private static TestBroker acting(TestBroker broker) {
        return broker.with("enableActingMaster", true).with("heartbeatTimeoutMillis", 10_000);
    }

    private String membersFor901() throws IOException {
        return daemon.request(Request.of(RequestCode.GET_BROKER_MEMBER_GROUP)
                        .with("clusterName", "c1")
                        .with("brokerName", "b1"))
                .body();
    }

    @Test
    void late_master_stays_visible_to_its_slave_until_its_own_timeout_and_returns_with_a_heartbeat() throws Exception {
        startBeside(peerAddress(), true);
        daemon.register(acting(BROKER), TestBroker.slave());

        pass(8, acting(BROKER));
        assertThat(membersFor901()).contains(TestBroker.ADDR);

        pass(4, acting(BROKER));
        assertThat(membersFor901()).doesNotContain(TestBroker.ADDR);
        assertThat(daemon.routes().borrowedBrokers()).hasSize(1);

        daemon.request(BROKER.heartbeat());
        assertThat(membersFor901()).contains(TestBroker.ADDR);
        assertThat(daemon.internals().events(EventType.MIN_BROKER_ID_CHANGED)).isEmpty();
    }

    @Test
    void restored_master_is_removed_when_the_peer_removes_it_or_after_its_own_timeout() throws Exception {
        daemon.with("routeSnapshotEnable", true).restart();
        daemon.register(BROKER, acting(TestBroker.numbered(2)), acting(TestBroker.numbered(3)));
        peer.register(BROKER);
        startBeside(peerAddress(), false);

        peer.request(BROKER.unregister());
        pass(8);
        assertThat(daemon.brokerGroups()).containsExactly("b2", "b3");

        daemon.request(TestBroker.numbered(3).heartbeat());
        pass(4);
        assertThat(daemon.brokerGroups()).containsExactly("b3");
    }

    @Test
    void peer_that_was_paused_does_not_revive_an_evicted_broker() throws Exception {
        startBeside(peerAddress(), true);
        daemon.register(BROKER);
        peer.register(BROKER);
        clock.advance(124_000); // only the daemon ticks
        daemon.internals().scanNow();

        pass(40);

        assertThat(peer.brokerGroups()).containsExactly("b1");
        assertThat(daemon.internals().events(EventType.BROKER_BORROWED)).isEmpty();
    }

    @Test
    void first_own_registration_replaces_the_borrowed_rows() throws Exception {
        try (FakeNamesrv apache = OlderPeer.APACHE_5.relaying(peer)) {
            startBeside(apache.address(), true);
            daemon.register(BROKER);
            peer.register(BROKER.counter(0).topics(new Topic("t1"), new Topic("outdated")), BROKER);
            peer.request(DRAIN);
            pass(132, BROKER);
            assertThat(perm()).isEqualTo(4);

            daemon.register(BROKER);
            assertThat(perm()).isEqualTo(6);

            pass(60, BROKER);
            daemon.register(BROKER);
            pass(64, BROKER);
            assertThat(daemon.routes().allTopicList()).containsExactlyInAnyOrder("t1", "t2");
        }
    }

    /** Relays the tables of the peer, and lets a test delay or change the responses. */
    private FakeNamesrv relay(BiFunction<RemotingCommand, String, String> editor) throws IOException {
        return FakeNamesrv.unresponsive().respondWith(request -> {
            Request relayed = Request.of(request.code()).body(request.bodyBytes());
            for (Map.Entry<String, String> field : request.extFields().entrySet()) {
                relayed = relayed.with(field.getKey(), field.getValue());
            }
            try (DaemonConnection connection = peer.connect()) {
                Reply reply = connection.request(relayed);
                return CompletableFuture.completedFuture(
                        reply.code() == 0
                                ? FakeNamesrv.body(editor.apply(request, reply.body()))
                                        .withExtFields(reply.fields())
                                : RemotingCommand.error(reply.code(), reply.remark()));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
    }

    @Test
    void borrowing_ends_with_a_removal_whose_time_the_peer_does_not_report() throws Exception {
        try (FakeNamesrv earlier = relay((request, body) -> body.replace("removedMillis", "unknown"))) {
            startBeside(earlier.address(), true);
            pass(4, BROKER);
            assertThat(daemon.brokerGroups()).containsExactly("b1");

            peer.request(BROKER.unregister());
            pass(4);

            assertThat(daemon.brokerGroups()).isEmpty();
        }
    }

    @Test
    void start_loads_a_broker_although_the_transfer_takes_longer_than_its_timeout() throws Exception {
        peer.register(acting(BROKER));
        try (FakeNamesrv slow = relay((request, body) -> {
            if ("topics".equals(request.extField("routeTable"))) {
                clock.setTickTask(() -> {});
                clock.advance(11_000);
            }
            return body;
        })) {
            startBeside(slow.address(), false);

            assertThat(daemon.routes().allTopicList()).containsExactlyInAnyOrder("t1", "t2");
        }
    }

    @Test
    void borrowed_master_rejects_a_master_with_an_older_state_version() throws Exception {
        startBeside(peerAddress(), true);
        pass(4, BROKER.stateVersion(2));

        daemon.request(BROKER.addr("10.0.0.9:10911").stateVersion(1).register());

        assertThat(daemon.routes().brokers())
                .extracting(BrokerLiveInfo::brokerAddr)
                .containsExactly(TestBroker.ADDR);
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
    void key_that_is_created_during_the_merge_does_not_count_as_deleted() throws Exception {
        daemon.request(putKey("n", "key", "old"));
        clock.advance(10);
        peer.request(putKey("n", "other", "1"));
        try (FakeNamesrv busy = relay((request, body) -> {
            if ("n".equals(request.extField("namespace"))) {
                peer.controller()
                        .kvConfig()
                        .putKVConfig("n", "key", "new")
                        .toCompletableFuture()
                        .join();
            }
            return body;
        })) {
            startBeside(busy.address(), false);
        }

        assertThat(daemon.controller().kvConfig().getKVListByNamespace("n"))
                .contains(Map.of("key", "old", "other", "1"));
    }

    @ParameterizedTest
    @EnumSource(OlderPeer.class)
    void broker_is_borrowed_from_an_older_peer_and_loses_its_drain_when_it_registers(OlderPeer kind) throws Exception {
        try (FakeNamesrv older = kind.relaying(peer)) {
            startBeside(older.address(), true);
            pass(4, BROKER);
            daemon.request(DRAIN);
            pass(64, BROKER);
            assertThat(perm()).isEqualTo(4);
            daemon.register(BROKER);
            assertThat(daemon.routes().borrowedBrokers()).isEmpty();

            pass(130, BROKER);
            assertThat(daemon.routes().borrowedBrokers()).hasSize(1);
            assertThat(daemon.internals().events(EventType.BROKER_EVICTED)).isEmpty();
            assertThat(perm()).isEqualTo(6);
        }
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
    void topic_that_was_deleted_here_returns_only_if_it_is_created_again() throws Exception {
        startBeside(peerAddress(), true);
        pass(4, BROKER);
        daemon.request(deleteTopic("t2"));

        pass(4, BROKER.counter(8).topics(new Topic("t1"), new Topic("t3")));
        assertThat(daemon.routes().allTopicList()).containsExactlyInAnyOrder("t1", "t3");

        peer.request(deleteTopic("t2"));
        pass(4);
        pass(4, BROKER.counter(9));
        assertThat(daemon.routes().allTopicList()).containsExactlyInAnyOrder("t1", "t2", "t3");
    }

    /** Drains the broker as mqadmin does, with this server as the last one. */
    private void drainEverywhere() throws Exception {
        startBeside(peerAddress(), true);
        peer.register(BROKER);
        daemon.register(BROKER);
        peer.request(DRAIN);
        clock.advance(10);
        daemon.request(DRAIN);
    }

    @Test
    void drained_broker_stays_drained_when_it_is_borrowed_after_its_removal() throws Exception {
        drainEverywhere();
        daemon.request(BROKER.unregister());

        pass(8, BROKER);
        assertThat(perm()).isEqualTo(4);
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
    void drain_ends_if_the_borrowed_broker_has_restarted_at_the_peer() throws Exception {
        drainEverywhere();
        pass(8, BROKER);
        peer.request(BROKER.unregister());

        pass(124, BROKER);
        assertThat(perm()).isEqualTo(6);
        daemon.register(BROKER);
        assertThat(perm()).isEqualTo(6);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void borrowed_broker_follows_the_latest_drain_or_undo_of_both_servers(boolean sticky) throws Exception {
        peer.with("permWipeSticky", sticky).restart();
        daemon.with("permWipeSticky", sticky);
        startBeside(peerAddress(), true);
        pass(4, BROKER);
        peer.request(DRAIN);
        pass(4, BROKER);
        assertThat(perm()).isEqualTo(4);

        peer.request(UNDO);
        pass(4, BROKER);
        assertThat(perm()).isEqualTo(6);

        daemon.request(DRAIN);
        peer.request(deleteTopic("t2"));
        pass(4, BROKER);
        assertThat(perm()).isEqualTo(4);
    }

    @Test
    void restored_drain_ends_with_the_registration_if_the_peer_reports_no_drains() throws Exception {
        daemon.with("routeSnapshotEnable", true).restart();
        daemon.register(BROKER);
        daemon.request(DRAIN);
        try (FakeNamesrv older = OlderPeer.APACHE_5.relaying(peer)) {
            startBeside(older.address(), true);
            pass(124, BROKER);
            assertThat(daemon.routes().borrowedBrokers()).hasSize(1);

            daemon.register(BROKER);
            assertThat(perm()).isEqualTo(6);
        }
    }

    @Test
    void topic_that_was_created_again_before_the_first_transfer_is_borrowed() throws Exception {
        startBeside(peerAddress(), true);
        daemon.register(BROKER);
        daemon.request(deleteTopic("t2"));

        pass(128, BROKER.dataVersion(new DataVersion(0, System.currentTimeMillis() + 1_000, 3)));
        assertThat(daemon.routes().allTopicList()).containsExactlyInAnyOrder("t1", "t2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void borrowed_broker_survives_a_restart_of_its_peer(boolean apache) throws Exception {
        TestBroker other = TestBroker.numbered(2);
        peer.with("listenPort", FreePorts.forServer()).restart();
        try (FakeNamesrv older = OlderPeer.APACHE_5.relaying(peer)) {
            startBeside(apache ? older.address() : peerAddress(), true);
            pass(64, BROKER, other);

            peer.restartWithoutFiles();
            pass(36);
            pass(28, other);
            assertThat(daemon.brokerGroups()).containsExactlyInAnyOrder("b1", "b2");

            pass(64, BROKER, other);
            peer.request(BROKER.unregister());
            pass(4, other);
            assertThat(daemon.brokerGroups()).containsExactly("b2");
        }
    }

    @Test
    void expired_broker_that_the_peer_has_not_evicted_is_not_borrowed() throws Exception {
        startBeside(peerAddress(), true);
        peer.register(BROKER);
        for (int second = 0; second < 124; second += 4) {
            clock.advance(4_000);
            peer.internals().tick();
            daemon.internals().tick();
        }

        daemon.internals().repairNow();
        assertThat(peer.brokerGroups()).containsExactly("b1");
        assertThat(daemon.brokerGroups()).isEmpty();
    }

    @Test
    void borrowed_broker_expires_if_its_peer_is_down() throws Exception {
        try (FakeNamesrv older = OlderPeer.APACHE_5.relaying(peer)) {
            startBeside(older.address(), true);
            pass(4, BROKER);
        }
        pass(72);
        assertThat(daemon.brokerGroups()).containsExactly("b1");
        pass(8);
        assertThat(daemon.brokerGroups()).isEmpty();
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
