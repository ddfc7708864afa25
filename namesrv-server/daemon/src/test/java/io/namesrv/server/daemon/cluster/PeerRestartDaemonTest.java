package io.namesrv.server.daemon.cluster;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.LogLines;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.config.TestConfig;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventType;
import io.namesrv.server.peer.directory.PeerTimeouts;
import io.namesrv.server.peer.repair.PeerRepair;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.OlderPeer;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the restart of a daemon that has both a snapshot and peers. */
final class PeerRestartDaemonTest {
    private static final Request DRAIN = Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1");
    private static final Request UNDO = Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1");

    @RegisterExtension
    final TestDaemon peer = newDaemon();

    @RegisterExtension
    final TestDaemon otherPeer = newDaemon();

    @RegisterExtension
    final TestDaemon daemon = newDaemon();

    private static TestDaemon newDaemon() {
        return new TestDaemon()
                .with("routeSnapshotEnable", true)
                .with("supportActingMaster", true)
                .with("permWipeSticky", true);
    }

    private void restartBeside(String... peers) throws Exception {
        daemon.with("bootstrapPeers", String.join(";", peers)).restart();
    }

    private void registerAtBoth(TestBroker... brokers) throws IOException {
        peer.register(brokers);
        daemon.register(brokers);
    }

    private void disableStickyDrains() throws Exception {
        peer.with("permWipeSticky", false).restart();
        daemon.with("permWipeSticky", false).restart();
    }

    private static Map<String, Reply> routes(TestDaemon server) throws IOException {
        Map<String, Reply> routes = new TreeMap<>();
        for (String topic : server.routes().allTopicList()) {
            routes.put(topic, server.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", topic)));
        }
        routes.put("", server.request(Request.of(GET_BROKER_CLUSTER_INFO)));
        return routes;
    }

    /** Asserts that the routes equal those of the peer, before and after the live brokers register again. */
    private void assertRoutesEqualThoseOfThePeer(TestBroker... liveBrokers) throws IOException {
        assertThat(routes(daemon)).as("after the start").isEqualTo(routes(peer));
        registerAtBoth(liveBrokers);
        assertThat(routes(daemon)).as("after the registrations").isEqualTo(routes(peer));
    }

    private int perm() {
        return daemon.controller().route("t1").orElseThrow().queueDatas().get(0).perm();
    }

    private static void put(TestDaemon server, String key, String value) throws IOException {
        Request put = Request.of(PUT_KV_CONFIG)
                .with("namespace", "n")
                .with("key", key)
                .with("value", value);
        change(server, put);
    }

    /** Sends a request, and waits until a later change at any server has a later time. */
    private static void change(TestDaemon server, Request request) throws IOException {
        assertThat(server.request(request).code()).isZero();
        long end = System.nanoTime() + Duration.ofMillis(3).toNanos();
        await().until(() -> System.nanoTime() - end > 0);
    }

    /** Promotes a slave, removes a group and drains another one at the peer. Returns the live brokers. */
    private TestBroker[] changeOnlyThePeer() throws IOException {
        registerAtBoth(master(), slave(), numbered(5), numbered(6));
        peer.request(master().unregister());
        peer.register(slave().id(0));
        peer.request(numbered(5).unregister());
        peer.request(DRAIN.with("brokerName", "b6"));
        return new TestBroker[] {slave().id(0), numbered(6)};
    }

    @Test
    void peer_replaces_an_outdated_snapshot() throws Exception {
        TestBroker[] liveBrokers = changeOnlyThePeer();

        restartBeside(peer.address());

        assertRoutesEqualThoseOfThePeer(liveBrokers);
        assertThat(routes(daemon).get("t6a").body()).contains("\"perm\":4");
    }

    @ParameterizedTest
    @EnumSource
    void older_peer_replaces_an_outdated_snapshot(OlderPeer version) throws Exception {
        disableStickyDrains();
        changeOnlyThePeer();

        try (FakeNamesrv older = version.relaying(peer)) {
            restartBeside(older.address());
        }

        assertThat(routes(daemon)).isEqualTo(routes(peer));
    }

    @Test
    void copied_drain_ends_if_the_broker_restarts_before_it_registers_here() throws Exception {
        disableStickyDrains();
        registerAtBoth(master());
        change(peer, DRAIN);
        restartBeside(peer.address());
        assertThat(perm()).isEqualTo(4);

        peer.request(master().unregister());

        registerAtBoth(master());
        daemon.internals().repairNow();

        assertThat(routes(daemon)).isEqualTo(routes(peer));
        assertThat(perm()).isEqualTo(6);
    }

    @Test
    void declared_permissions_and_changes_by_operators_stay_separate() throws Exception {
        disableStickyDrains();
        TestBroker drained = master().topics(new Topic("t1"), new Topic("readOnly").perm(4));
        registerAtBoth(drained);
        change(peer, DRAIN);
        restartBeside(peer.address());

        change(daemon, UNDO);
        change(peer, UNDO);

        assertRoutesEqualThoseOfThePeer(drained);
    }

    @Test
    void acting_master_keeps_its_id_and_its_declared_permission() throws Exception {
        TestBroker master = master().with("enableActingMaster", true).with("__ZONE_NAME", "z1");
        TestBroker slave = slave().with("enableActingMaster", true).with("__ZONE_NAME", "z2");
        registerAtBoth(master, slave);
        peer.request(master.unregister());

        restartBeside(peer.address());

        assertRoutesEqualThoseOfThePeer(slave);
        registerAtBoth(master);
        assertThat(routes(daemon)).isEqualTo(routes(peer));
        assertThat(perm()).isEqualTo(6);
    }

    @Test
    void topics_that_changed_at_the_peer_replace_those_of_the_snapshot() throws Exception {
        registerAtBoth(master());
        TestBroker changed = master().counter(2)
                .topics(new Topic("t1").queues(8), new Topic("t3"))
                .queueMapping("{\"topic\":\"t1\",\"bname\":\"b1\",\"totalQueues\":1,\"currIdMap\":{\"0\":0}}");
        peer.register(changed);
        peer.request(Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t2"));

        restartBeside(peer.address());

        assertRoutesEqualThoseOfThePeer(changed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void drain_that_was_undone_at_the_peer_ends(boolean sticky) throws Exception {
        if (!sticky) {
            disableStickyDrains();
        }
        registerAtBoth(master());
        change(peer, DRAIN);
        change(daemon, DRAIN);
        change(peer, UNDO);

        restartBeside(peer.address());

        assertRoutesEqualThoseOfThePeer(master());
        assertThat(perm()).isEqualTo(6);
    }

    @ParameterizedTest
    @NullSource
    @EnumSource
    void sticky_drain_stays_if_the_peer_never_had_it(OlderPeer version) throws Exception {
        registerAtBoth(master());
        change(daemon, DRAIN);
        put(peer, "unrelated", "1");

        try (FakeNamesrv older = version == null ? null : version.relaying(peer)) {
            restartBeside(older == null ? peer.address() : older.address());
        }

        assertThat(perm()).isEqualTo(4);
    }

    @ParameterizedTest
    @NullSource
    @EnumSource
    void peer_does_not_revert_the_changes_that_it_has_missed(OlderPeer version) throws Exception {
        registerAtBoth(master());
        for (TestDaemon server : List.of(daemon, peer)) {
            put(server, "changed", "old");
            put(server, "deleted", "old");
            change(server, DRAIN);
        }
        put(daemon, "changed", "new");
        change(daemon, delete("deleted"));
        change(daemon, UNDO);
        put(daemon, "own", "1");
        put(peer, "unrelated", "1");
        daemon.with("bootstrapNamespaces", "n");

        try (FakeNamesrv older = version == null ? null : version.relaying(peer)) {
            restartBeside(older == null ? peer.address() : older.address());
        }
        daemon.register(master());

        assertThat(daemon.controller().kvConfig().getKVListByNamespace("n"))
                .contains(Map.of("changed", "new", "own", "1", "unrelated", "1"));
        assertThat(perm()).isEqualTo(6);
    }

    private static Request delete(String key) {
        return Request.of(DELETE_KV_CONFIG).with("namespace", "n").with("key", key);
    }

    @Test
    void deletion_of_what_this_server_never_had_survives_a_restart() throws Exception {
        registerAtBoth(master());
        put(peer, "deleted", "old");
        change(peer, DRAIN);
        change(daemon, delete("deleted"));
        change(daemon, UNDO);

        restartBeside(peer.address());

        assertThat(daemon.controller().kvConfig().all()).isEmpty();
    }

    @Test
    void deletion_at_a_peer_is_loaded_even_after_that_peer_has_restarted() throws Exception {
        put(daemon, "deleted", "old");
        put(peer, "deleted", "old");
        change(peer, delete("deleted"));
        peer.restart();

        restartBeside(peer.address());

        assertThat(daemon.controller().kvConfig().all()).isEmpty();
    }

    @Test
    void lost_file_of_a_peer_does_not_count_as_a_deletion() throws Exception {
        put(daemon, "key", "1");
        put(peer, "key", "1");
        Files.delete(peer.dataFile("kvConfig.json"));
        peer.restart();

        restartBeside(peer.address());

        assertThat(daemon.controller().kvConfig().getKVConfig("n", "key")).contains("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void file_without_times_keeps_its_values_and_deletions(boolean peerHasTimes) throws Exception {
        put(peer, "changed", "old");
        put(peer, "deleted", "old");
        put(daemon, "changed", "new");
        Files.delete(daemon.dataFile("kvConfig.json.times"));
        Files.setLastModifiedTime(daemon.dataFile("kvConfig.json"), FileTime.from(Instant.now()));
        if (!peerHasTimes) {
            put(peer, "changed", "other");
            Files.delete(peer.dataFile("kvConfig.json.times"));
            peer.restart();
        }

        restartBeside(peer.address());

        assertThat(daemon.controller().kvConfig().all()).isEqualTo(Map.of("n", Map.of("changed", "new")));
    }

    @Test
    void drain_is_loaded_from_a_peer_whose_brokers_have_all_stopped() throws Exception {
        registerAtBoth(master());
        peer.request(master().unregister());
        change(peer, DRAIN);

        restartBeside(peer.address());
        daemon.register(master());

        assertThat(perm()).isEqualTo(4);
    }

    @Test
    void peer_without_a_topic_list_still_corrects_the_brokers_of_the_snapshot() throws Exception {
        peer.with("enableAllTopicList", false).restart();
        changeOnlyThePeer();

        restartBeside(peer.address());

        assertThat(routes(daemon)).isEqualTo(routes(peer));
    }

    @Test
    void key_values_of_the_peer_win_and_own_keys_stay() throws Exception {
        registerAtBoth(master());
        put(daemon, "own", "1");
        put(daemon, "changed", "old");
        put(peer, "changed", "new");
        put(peer, "added", "2");

        restartBeside(peer.address());

        assertThat(daemon.controller().kvConfig().all())
                .isEqualTo(Map.of("n", Map.of("own", "1", "changed", "new", "added", "2")));
    }

    @Test
    void peer_without_confirmed_brokers_changes_nothing() throws Exception {
        peer.register(numbered(5));
        put(peer, "changed", "old");
        peer.restart();
        daemon.register(master());
        put(daemon, "changed", "new");
        change(daemon, DRAIN);
        Map<String, Reply> expected = routes(daemon);

        restartBeside(peer.address());

        assertThat(routes(daemon)).isEqualTo(expected);
        assertThat(daemon.controller().kvConfig().getKVConfig("n", "changed")).contains("new");
    }

    @ParameterizedTest
    @NullSource
    @EnumSource
    void peer_that_has_just_started_removes_no_routes(OlderPeer version) throws Exception {
        daemon.register(IntStream.range(2, 50).mapToObj(TestBroker::numbered).toArray(TestBroker[]::new));
        daemon.register(master(), slave());
        peer.register(slave());
        Map<String, Reply> expected = routes(daemon);

        try (FakeNamesrv older = version == null ? null : version.relaying(peer)) {
            restartBeside(older == null ? peer.address() : older.address());
        }

        assertThat(routes(daemon)).isEqualTo(expected);
    }

    @Test
    void snapshot_wins_over_the_provisional_brokers_of_the_peer() throws Exception {
        peer.register(master(), slave(), numbered(5));
        peer.restart();
        peer.register(numbered(5));
        daemon.register(slave().id(0).topics(new Topic("t1").queues(8), new Topic("t2"), new Topic("t3")), numbered(5));
        Map<String, Reply> expected = routes(daemon);

        restartBeside(peer.address());

        assertThat(routes(daemon)).isEqualTo(expected);
    }

    @Test
    void peer_that_most_brokers_do_not_know_removes_only_the_brokers_that_have_left_it() throws Exception {
        FakeMonotonicClock clock = new FakeMonotonicClock();
        peer.with(clock).restart();
        registerAtBoth(numbered(7));
        peer.request(numbered(7).unregister());
        clock.advance(600_000);
        registerAtBoth(master());
        daemon.register(numbered(5), numbered(6));

        restartBeside(peer.address());

        assertThat(daemon.brokerGroups()).containsExactly("b1", "b5", "b6");
    }

    @Test
    void removal_is_passed_on_by_a_peer_that_has_restarted() throws Exception {
        registerAtBoth(master(), numbered(5));
        peer.request(numbered(5).unregister());
        otherPeer.with("bootstrapPeers", peer.address()).restart();
        otherPeer.register(master());

        restartBeside(otherPeer.address());

        assertThat(daemon.brokerGroups()).containsExactly("b1");
    }

    @Test
    void transfer_that_fails_halfway_falls_back_to_the_next_peer_or_the_snapshot() throws Exception {
        registerAtBoth(master());
        Map<String, Reply> saved = routes(daemon);
        peer.register(numbered(5));
        otherPeer.register(master(), numbered(6), numbered(7));
        try (FakeNamesrv failing = FakeNamesrv.unresponsive()
                .respondWith(request -> "t6a".equals(request.extField("topic"))
                        ? CompletableFuture.completedFuture(RemotingCommand.error(2, "busy"))
                        : OlderPeer.APACHE_5.respond(otherPeer, request))) {
            restartBeside(failing.address());
            assertThat(routes(daemon)).isEqualTo(saved);

            restartBeside(failing.address(), peer.address());
            assertThat(routes(daemon)).isEqualTo(routes(peer));
        }
    }

    @Test
    void start_with_a_snapshot_does_not_wait_for_the_request_timeout() throws Exception {
        daemon.register(master());
        try (FakeNamesrv silent = FakeNamesrv.unresponsive();
                LogLines log = new LogLines(PeerRepair.class)) {
            PeerTimeouts defaults = PeerTimeouts.of(TestConfig.of());
            daemon.with(new PeerTimeouts(Duration.ofSeconds(10), defaults.startWithSnapshot(), defaults.latePeers()));
            restartBeside(silent.address());

            assertThat(log.lines()) // also has the lines of concurrent tests, whose peers have other addresses
                    .contains("INFO bootstrap peer skipped reason=peer " + silent.address() + ": no response in time");
        }
        assertThat(daemon.brokerGroups()).containsExactly("b1");
    }

    @Test
    void copied_drain_outlasts_the_first_registration_and_omits_topics_that_were_created_since() throws Exception {
        disableStickyDrains();
        peer.register(master());
        change(peer, DRAIN);
        peer.register(master().counter(2).topics(new Topic("new")));

        restartBeside(peer.address());

        assertRoutesEqualThoseOfThePeer(master().counter(2).topics(new Topic("t1"), new Topic("t2"), new Topic("new")));
        assertThat(perm()).isEqualTo(4);
    }

    @Test
    void late_peer_is_merged_once_and_each_replaced_value_is_an_event() throws Exception {
        peer.with("listenPort", FreePorts.forServer()).restart();
        put(daemon, "changed", "old");
        put(peer, "changed", "new");
        put(peer, "own", "old");
        peer.stop();
        restartBeside(peer.address());
        put(daemon, "own", "new");

        peer.restart();
        daemon.internals().repairNow();
        put(peer, "changed", "later");
        daemon.internals().repairNow();

        assertThat(daemon.controller().kvConfig().all()).isEqualTo(Map.of("n", Map.of("changed", "new", "own", "new")));
        assertThat(daemon.internals().events(EventType.KV_CHANGED))
                .filteredOn(event -> ("peer " + peer.address()).equals(event.peer()))
                .extracting(EventDetails::text)
                .containsExactly("put namespace=n key=changed before=\"old\" after=\"new\"");
    }

    @Test
    void time_in_the_future_loses_even_after_that_time_has_come() throws Exception {
        peer.with(Clock.offset(Clock.systemUTC(), Duration.ofDays(1))).restart();
        put(peer, "changed", "old");
        put(peer, "added", "1");
        peer.with(Clock.systemUTC()).restart();
        put(daemon, "changed", "new");

        Clock later = Clock.offset(Clock.systemUTC(), Duration.ofDays(2));
        peer.with(later).restart();
        daemon.with(later);
        restartBeside(peer.address());

        assertThat(daemon.controller().kvConfig().all()).isEqualTo(Map.of("n", Map.of("changed", "new", "added", "1")));
    }

    @Test
    void undone_drain_does_not_return_with_the_previous_version_of_a_damaged_file() throws Exception {
        for (TestDaemon server : List.of(peer, daemon)) {
            change(server, DRAIN);
            change(server, UNDO);
        }
        Files.writeString(daemon.dataFile("kvConfig.json"), "{\"configTable\":{,");
        daemon.restart();
        assertThat(daemon.controller().kvConfig().all()).containsOnlyKeys("WRITE_PERM_WIPED");

        restartBeside(peer.address());

        assertThat(daemon.controller().kvConfig().all()).isEmpty();
    }

    @Test
    void apache_peer_does_not_undo_an_edit_of_the_file() throws Exception {
        peer.register(master());
        put(peer, "changed", "old");
        put(peer, "deleted", "old");
        put(daemon, "changed", "old");
        Files.writeString(daemon.dataFile("kvConfig.json"), "{\"configTable\":{\"n\":{\"changed\":\"edited\"}}}");

        try (FakeNamesrv apache = OlderPeer.APACHE_5.relaying(peer)) {
            restartBeside(apache.address());
        }

        assertThat(daemon.controller().kvConfig().all()).isEqualTo(Map.of("n", Map.of("changed", "edited")));
    }

    @Test
    void sticky_drain_and_its_undo_change_the_routes_although_they_cannot_be_saved() throws Exception {
        registerAtBoth(master());
        change(daemon, DRAIN);
        daemon.breakDisk();

        Reply undo = daemon.request(UNDO);
        Reply drain = daemon.request(DRAIN.with("brokerName", "b5"));
        daemon.register(numbered(5));

        assertThat(undo.remark()).startsWith("the write permission of b1 is restored, but the change is not saved");
        assertThat(drain.remark()).startsWith("the write permission of b5 is removed, but the change is not saved");
        assertThat(perm()).isEqualTo(6);
        assertThat(routes(daemon).get("t5a").body()).contains("\"perm\":4");

        daemon.repairDisk();
        change(daemon, UNDO);
        daemon.restart();
        assertThat(daemon.controller().kvConfig().all().get("WRITE_PERM_WIPED")).containsOnlyKeys("b5");
    }

    @Test
    void undo_that_a_peer_has_missed_survives_a_restart_without_sticky_drains() throws Exception {
        disableStickyDrains();
        registerAtBoth(master());
        change(peer, DRAIN);
        change(daemon, DRAIN);
        change(daemon, UNDO);

        restartBeside(peer.address());
        assertThat(perm()).isEqualTo(6);

        daemon.register(master());
        daemon.internals().repairNow();
        assertThat(perm()).isEqualTo(6);
    }

    @Test
    void time_of_an_undo_is_saved_after_an_unrelated_write_has_failed() throws Exception {
        // With real clocks, a delay of a few milliseconds in a start or a query can reverse the order of the changes.
        FakeMonotonicClock clock = new FakeMonotonicClock(System.currentTimeMillis());
        InstantSource systemTime = () -> Instant.ofEpochMilli(clock.millis());
        for (TestDaemon server : List.of(peer, daemon)) {
            server.with(clock).with(systemTime.withZone(ZoneOffset.UTC)).restart();
        }
        change(peer, DRAIN);
        clock.advance(1_000);
        daemon.breakDisk();
        Request put = Request.of(PUT_KV_CONFIG)
                .with("namespace", "n")
                .with("key", "k")
                .with("value", "1");
        assertThat(daemon.request(put).code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        daemon.repairDisk();

        change(daemon, UNDO);
        restartBeside(peer.address());
        daemon.internals().repairNow();

        assertThat(daemon.controller().kvConfig().all()).isEmpty();
    }

    @Test
    void merged_keys_take_effect_on_a_full_disk_and_are_saved_with_the_next_write() throws Exception {
        peer.with("listenPort", FreePorts.forServer()).restart();
        put(daemon, "changed", "old");
        put(daemon, "deleted", "old");
        put(peer, "changed", "new");
        put(peer, "added", "1");
        change(peer, delete("deleted"));
        peer.stop();
        restartBeside(peer.address());
        daemon.internals().stopPeerJobs();
        daemon.breakDisk();
        peer.restart();

        daemon.internals().repairNow();
        assertThat(daemon.controller().kvConfig().all()).isEqualTo(Map.of("n", Map.of("changed", "new", "added", "1")));

        put(peer, "changed", "later");
        daemon.internals().repairNow();
        assertThat(daemon.internals().events(EventType.KV_CHANGED))
                .filteredOn(event -> ("peer " + peer.address()).equals(event.peer()))
                .extracting(EventDetails::text)
                .containsExactlyInAnyOrder(
                        "put namespace=n key=changed before=\"old\" after=\"new\"",
                        "delete namespace=n key=deleted before=\"old\" after=none");

        daemon.repairDisk();
        put(daemon, "other", "1");
        peer.stop();
        daemon.restart();
        assertThat(daemon.controller().kvConfig().all())
                .isEqualTo(Map.of("n", Map.of("changed", "new", "added", "1", "other", "1")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void undone_drain_in_the_snapshot_of_a_peer_does_not_outlast_the_registration_of_the_master(boolean hasOwnSnapshot)
            throws Exception {
        daemon.with("routeSnapshotEnable", hasOwnSnapshot);
        disableStickyDrains();
        registerAtBoth(master(), slave());
        change(peer, DRAIN);
        change(daemon, DRAIN);
        change(daemon, UNDO);
        peer.restart();
        peer.register(slave());

        restartBeside(peer.address());
        assertThat(perm()).isEqualTo(hasOwnSnapshot ? 6 : 4);

        daemon.register(master());
        daemon.internals().repairNow();
        assertThat(perm()).isEqualTo(6);
    }
}
