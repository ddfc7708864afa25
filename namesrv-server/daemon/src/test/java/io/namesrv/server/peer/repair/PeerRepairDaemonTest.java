package io.namesrv.server.peer.repair;

import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.Request.putKey;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.event.EventType;
import io.namesrv.server.route.incident.RememberedGroup;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.ManualJobs;
import io.namesrv.server.support.OlderPeer;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code repairFromPeers}. */
final class PeerRepairDaemonTest extends PeerRepairFixture {
    private static Request deleteTopic(String topic) {
        return Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", topic);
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

    /** Relays the tables of the peer, and lets a test delay or change the responses. */
    private FakeNamesrv relay(BiFunction<RemotingCommand, String, String> editor) throws IOException {
        return FakeNamesrv.unresponsive().respondWith(request -> {
            RemotingCommand response = peer.respondTo(request);
            String body = new String(response.bodyBytes(), UTF_8);
            return CompletableFuture.completedFuture(
                    response.code() == 0
                            ? response.withBody(editor.apply(request, body).getBytes(UTF_8))
                            : response);
        });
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

    @Test
    void change_at_a_borrowed_master_is_no_loss_when_its_connection_returns() throws Exception {
        TestBroker changed = BROKER.counter(9).topics(new Topic("t1").queues(2), new Topic("t2"));
        startBeside(peerAddress(), true);
        peer.register(BROKER);
        try (DaemonConnection connection = daemon.connect()) {
            TestDaemon.register(connection, BROKER);
        }
        await().until(() -> !daemon.internals().removals().remembered().groups().isEmpty());
        pass(40, BROKER);
        assertThat(daemon.routes().borrowedBrokers()).hasSize(1);
        daemon.internals().removals().update();
        pass(8, changed);

        daemon.register(changed);

        assertThat(daemon.internals().removals().remembered().groups()).noneMatch(RememberedGroup::lacksTopics);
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

    @Test
    void drained_broker_stays_drained_when_it_is_borrowed_after_its_removal() throws Exception {
        drainEverywhere();
        daemon.request(BROKER.unregister());

        pass(8, BROKER);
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
    void drain_that_has_ended_at_one_peer_does_not_return_with_the_topics_of_another() throws Exception {
        startBeside(peerAddress() + ";" + secondPeer.address(), true);
        daemon.internals().stopPeerJobs();
        for (TestDaemon server : List.of(peer, secondPeer)) {
            server.register(BROKER);
            server.request(DRAIN);
        }
        pass(4, BROKER);
        assertThat(perm()).isEqualTo(4);
        secondPeer.request(BROKER.unregister());
        secondPeer.register(BROKER);
        pass(4, BROKER);
        assertThat(perm()).isEqualTo(6);
        secondPeer.stop();

        pass(4, BROKER, TestBroker.slave()); // a new member makes the server copy the group again

        assertThat(daemon.routes().membersOfGroup("b1")).hasSize(2);
        assertThat(perm()).isEqualTo(6);
    }

    @Test
    void repair_can_be_switched_at_run_time_and_borrowed_brokers_stay() throws Exception {
        try (ManualJobs jobs = new ManualJobs(daemon.with("comparePeers", peerAddress()))) {
            pass(4, BROKER);
            assertThat(daemon.brokerGroups()).isEmpty();

            daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("repairFromPeers=true"));
            jobs.run("peer poll", Duration.ofSeconds(4));
            assertThat(daemon.brokerGroups()).containsExactly("b1");

            daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("repairFromPeers=false"));
            pass(128, BROKER, TestBroker.numbered(2));
            assertThat(daemon.brokerGroups()).containsExactly("b1");
        }
    }
}
