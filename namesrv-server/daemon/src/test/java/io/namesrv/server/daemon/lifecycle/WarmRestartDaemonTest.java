package io.namesrv.server.daemon.lifecycle;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests which routes a restarted daemon returns before its brokers have registered again, and for how long. */
final class WarmRestartDaemonTest {
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");

    private final FakeMonotonicClock ticker = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(ticker).with("routeSnapshotEnable", true);

    @Test
    void clients_get_the_previous_routes_immediately_after_a_restart() throws Exception {
        daemon.register(master(), slave(), numbered(2));
        Reply route = daemon.request(ROUTE);
        Reply clusters = daemon.request(Request.of(GET_BROKER_CLUSTER_INFO));
        Reply topics = daemon.request(Request.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER));

        daemon.restart();

        assertThat(daemon.request(ROUTE)).isEqualTo(route);
        assertThat(daemon.request(Request.of(GET_BROKER_CLUSTER_INFO))).isEqualTo(clusters);
        assertThat(daemon.request(Request.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER))
                        .code())
                .isEqualTo(topics.code());
        assertThat(daemon.brokerGroups()).containsExactlyInAnyOrder("b1", "b2");
    }

    @Test
    void restored_brokers_do_not_affect_replication() throws Exception {
        TestBroker sync = master().topics(new Topic("t1"), new Topic("rmq_sys_SYNC_BROKER_MEMBER_b1"));
        daemon.register(sync, slave());

        daemon.restart();

        Request members =
                Request.of(GET_BROKER_MEMBER_GROUP).with("clusterName", "c1").with("brokerName", "b1");
        assertThat(daemon.request(members).body()).contains("\"brokerAddrs\":{}");
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "rmq_sys_SYNC_BROKER_MEMBER_b1"))
                        .code())
                .isEqualTo(17);
        assertThat(daemon.request(slave().register()).fields()).doesNotContainKey("masterAddr");
        assertThat(daemon.request(members).body()).contains("{1:\"" + TestBroker.SLAVE_ADDR);
        daemon.register(sync);
        assertThat(daemon.request(slave().register()).fields()).containsEntry("masterAddr", TestBroker.ADDR);
    }

    @Test
    void version_query_of_a_restored_broker_requests_a_registration_and_counts_as_a_heartbeat() throws Exception {
        daemon.register(master());
        daemon.restart();

        ticker.advance(119_000);
        assertThat(daemon.request(master().queryDataVersion())).isEqualTo(Reply.SUCCESS.with("changed", "true"));
        assertThat(daemon.request(master().heartbeat())).isEqualTo(Reply.SUCCESS);
        ticker.advance(120_000);
        daemon.internals().scanNow();
        assertThat(daemon.request(ROUTE).code()).isZero();

        ticker.advance(1);
        daemon.internals().scanNow();

        assertThat(daemon.brokerGroups()).isEmpty();
        assertThat(daemon.request(ROUTE).code()).isEqualTo(17);
    }

    @Test
    void restored_broker_is_removed_after_two_minutes_unless_it_registers() throws Exception {
        daemon.with("evictionMisses", 3);
        daemon.register(numbered(1).with("heartbeatTimeoutMillis", 600_000), numbered(2));
        daemon.restart();

        ticker.advance(120_000);
        daemon.register(numbered(2));
        daemon.internals().scanNow();
        assertThat(daemon.brokerGroups()).containsExactlyInAnyOrder("b1", "b2");
        ticker.advance(1);
        daemon.internals().scanNow();

        assertThat(daemon.brokerGroups()).containsExactly("b2");
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t2a"))
                        .code())
                .isZero();
    }

    @Test
    void restored_topic_is_removed_after_two_minutes_unless_its_broker_registers_it() throws Exception {
        daemon.register(master().topics(new Topic("t1"), new Topic("t2"), new Topic("t3")));
        daemon.restart();
        daemon.register(master().counter(2).topics(new Topic("t1"), new Topic("t2")));
        ticker.advance(60_000);
        daemon.register(master().counter(2).topics(new Topic("t1"), new Topic("t2")));
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t3"))
                        .code())
                .isZero();

        ticker.advance(60_001);
        daemon.internals().scanNow();

        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t3"))
                        .code())
                .isEqualTo(17);
        assertThat(daemon.request(ROUTE).code()).isZero();
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t2"))
                        .code())
                .isZero();
    }

    @Test
    void slave_confirms_the_topics_of_its_group_while_the_master_is_only_restored() throws Exception {
        TestBroker acting = slave().with("enableActingMaster", "true");
        daemon.register(master().with("enableActingMaster", "true"), acting);
        daemon.restart();

        ticker.advance(60_000);
        daemon.register(acting);
        ticker.advance(60_001);
        daemon.internals().scanNow();

        assertThat(daemon.request(ROUTE).body()).contains(TestBroker.SLAVE_ADDR).doesNotContain(TestBroker.ADDR);
    }

    @Test
    void unregistration_removes_a_restored_broker_immediately() throws Exception {
        daemon.register(master());
        daemon.restart();

        daemon.request(master().unregister());

        assertThat(daemon.brokerGroups()).isEmpty();
    }

    @Test
    void another_address_replaces_a_restored_broker_regardless_of_the_state_version() throws Exception {
        daemon.register(master().stateVersion(5));
        daemon.restart();

        daemon.register(master().addr("10.0.0.9:10911"));

        assertThat(daemon.request(ROUTE).body()).contains("10.0.0.9:10911").doesNotContain(TestBroker.ADDR);
    }

    @Test
    void wiped_permission_survives_a_restart_until_the_broker_registers() throws Exception {
        daemon.register(master());
        daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        daemon.restart();
        assertThat(daemon.request(ROUTE).body()).contains("\"perm\":4");

        daemon.register(master());

        assertThat(daemon.request(ROUTE).body()).contains("\"perm\":6");
    }

    @Test
    void restart_without_a_snapshot_begins_with_empty_tables() throws Exception {
        daemon.register(master());
        daemon.with("routeSnapshotEnable", false).restart();

        assertThat(daemon.brokerGroups()).isEmpty();
        assertThat(daemon.request(ROUTE).code()).isEqualTo(17);
    }

    @Test
    void unusable_snapshot_directory_only_prevents_snapshots() throws Exception {
        Path blockingFile = daemon.dataFile("in-the-way");
        Files.writeString(blockingFile, "a file");
        daemon.with("routeSnapshotDir", blockingFile).restart();

        daemon.register(master());
        assertThat(daemon.request(ROUTE).code()).isZero();
        await().until(() -> daemon.internals().snapshots().status().errors() > 0);
        daemon.restart();

        assertThat(daemon.brokerGroups()).isEmpty();
    }

    @Test
    void second_daemon_with_the_same_directory_leaves_the_snapshot_of_the_first_unchanged() throws Exception {
        daemon.register(master());

        daemon.restartAfterKill();

        assertThat(daemon.brokerGroups()).isEmpty();
        daemon.register(numbered(7));
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t7a"))
                        .code())
                .isZero();
        daemon.restart();
        assertThat(daemon.brokerGroups()).containsExactly("b1");
    }
}
