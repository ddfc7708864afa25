package io.namesrv.server.daemon.registration;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.RouteTableDump;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the other requests of brokers: unregistration (104), data version query (322), broker group query (901) and
 * heartbeat (904).
 */
final class BrokerRequestsDaemonTest {
    private static final Request GROUP =
            Request.of(GET_BROKER_MEMBER_GROUP).with("clusterName", "c1").with("brokerName", "b1");

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(clock);

    @ParameterizedTest
    @EnumSource
    void unregistered_broker_is_removed_before_the_response(SerializeType serializeType) throws Exception {
        daemon.register(master(), slave());

        Reply slaveReply = daemon.request(slave().unregister().encodedAs(serializeType));
        RouteTableSizes afterSlave = daemon.routes().sizes();
        Reply masterReply = daemon.request(master().unregister().encodedAs(serializeType));

        assertThat(List.of(slaveReply, masterReply)).containsOnly(Reply.SUCCESS);
        assertThat(afterSlave).isEqualTo(new RouteTableSizes(1, 1, 1, 2));
        assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
    }

    @ParameterizedTest
    @EnumSource
    void broker_is_unregistered_by_address_not_by_id(SerializeType serializeType) throws Exception {
        daemon.register(master(), slave());

        assertThat(daemon.request(slave().id(7).unregister().encodedAs(serializeType)))
                .isEqualTo(Reply.SUCCESS);

        assertThat(daemon.request(GROUP)).isEqualTo(Reply.json("""
                {"brokerMemberGroup":{"brokerAddrs":{0:"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1"}}"""));
    }

    @ParameterizedTest
    @EnumSource
    void unregistering_an_unknown_broker_succeeds_and_changes_nothing(SerializeType serializeType) throws Exception {
        daemon.register(master());
        RouteTableDump tablesBefore = daemon.dumpTables();

        for (TestBroker unknown :
                List.of(master().cluster("c2"), master().name("b2"), master().addr("10.9.9.9:1"), slave())) {
            assertThat(daemon.request(unknown.unregister().encodedAs(serializeType)))
                    .isEqualTo(Reply.SUCCESS);
        }

        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    @ParameterizedTest
    @EnumSource
    void equal_data_version_is_reported_as_unchanged(SerializeType serializeType) throws Exception {
        daemon.register(master().counter(3));

        Reply equal = daemon.request(master().counter(3).queryDataVersion().encodedAs(serializeType));

        assertThat(equal)
                .isEqualTo(Reply.json("{\"counter\":3,\"stateVersion\":0,\"timestamp\":1700000000000}")
                        .with("changed", "false"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"counter\":4,\"stateVersion\":0,\"timestamp\":1700000000000}",
                "{\"counter\":3,\"stateVersion\":1,\"timestamp\":1700000000000}",
                "{\"counter\":3,\"stateVersion\":0,\"timestamp\":1700000000001}",
                "{}",
                "null",
                "",
            })
    void different_data_version_is_reported_as_changed_and_changes_nothing(String requested) throws Exception {
        daemon.register(master().counter(3));
        RouteTableDump tablesBefore = daemon.dumpTables();

        for (SerializeType serializeType : SerializeType.values()) {
            Reply other =
                    daemon.request(master().queryDataVersion().body(requested).encodedAs(serializeType));
            assertThat(other)
                    .isEqualTo(Reply.json("{\"counter\":3,\"stateVersion\":0,\"timestamp\":1700000000000}")
                            .with("changed", "true"));
        }
        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    @Test
    void missing_state_version_of_4_9_brokers_counts_as_0() throws Exception {
        daemon.register(master().counter(3));

        Reply reply = daemon.request(master().queryDataVersion().body("{\"counter\":3,\"timestamp\":1700000000000}"));

        assertThat(reply.fields()).containsEntry("changed", "false");
    }

    @ParameterizedTest
    @EnumSource
    void data_version_of_an_unknown_broker_is_reported_as_changed_without_body(SerializeType serializeType)
            throws Exception {
        daemon.register(master());
        RouteTableDump tablesBefore = daemon.dumpTables();

        Reply otherAddr = daemon.request(slave().queryDataVersion().encodedAs(serializeType));
        Reply otherCluster =
                daemon.request(master().cluster("c2").queryDataVersion().encodedAs(serializeType));

        assertThat(List.of(otherAddr, otherCluster)).containsOnly(Reply.SUCCESS.with("changed", "true"));
        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    @ParameterizedTest
    @EnumSource
    void data_version_query_counts_as_heartbeat(SerializeType serializeType) throws Exception {
        daemon.register(master().counter(1));
        clock.advance(119_000);

        daemon.request(master().counter(2).queryDataVersion().encodedAs(serializeType));

        clock.advance(2_000);
        daemon.internals().scanNow();
        assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(1, 1, 1, 2));
    }

    @ParameterizedTest
    @EnumSource
    void heartbeat_renews_the_broker(SerializeType serializeType) throws Exception {
        daemon.register(master());
        clock.advance(119_000);

        Reply reply = daemon.request(master().heartbeat().encodedAs(serializeType));

        clock.advance(2_000);
        daemon.internals().scanNow();
        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(1, 1, 1, 2));
    }

    @ParameterizedTest
    @EnumSource
    void controller_fields_of_a_heartbeat_are_ignored(SerializeType serializeType) throws Exception {
        daemon.register(master());
        RouteTableDump tablesBefore = daemon.dumpTables();

        Reply reply = daemon.request(master().heartbeat()
                .encodedAs(serializeType)
                .with("brokerId", "none")
                .with("epoch", "x")
                .with("maxOffset", "-")
                .with("heartbeatTimeoutMills", "soon"));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    @ParameterizedTest
    @EnumSource
    void heartbeat_of_an_unknown_broker_succeeds_and_changes_nothing(SerializeType serializeType) throws Exception {
        RouteTableDump tablesBefore = daemon.dumpTables();

        assertThat(daemon.request(master().heartbeat().encodedAs(serializeType)))
                .isEqualTo(Reply.SUCCESS);

        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    @Test
    void heartbeats_on_another_connection_do_not_move_the_broker_to_it() throws Exception {
        try (DaemonConnection registered = daemon.connect()) {
            TestDaemon.register(registered, master());

            assertThat(daemon.request(master().heartbeat())).isEqualTo(Reply.SUCCESS);
            assertThat(daemon.request(master().queryDataVersion()).code()).isZero();
        }

        daemon.awaitGroupRemoved("b1");
    }

    @Test
    void queries_of_a_broker_do_not_count_as_heartbeat() throws Exception {
        daemon.register(master());
        clock.advance(119_000);

        daemon.request(GROUP);
        daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"));

        clock.advance(2_000);
        daemon.internals().scanNow();
        assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
    }

    @ParameterizedTest
    @EnumSource
    void broker_group_lists_members_by_their_real_ids(SerializeType serializeType) throws Exception {
        daemon.register(slave().with("enableActingMaster", true), slave().id(3).addr("10.0.0.3:10911"));

        assertThat(daemon.request(GROUP.encodedAs(serializeType))).isEqualTo(Reply.json("""
                {"brokerMemberGroup":{"brokerAddrs":{1:"10.0.0.2:10911",3:"10.0.0.3:10911"},"brokerName":"b1",
                  "cluster":"c1"}}"""));
    }

    @ParameterizedTest
    @EnumSource
    void unknown_broker_group_is_empty(SerializeType serializeType) throws Exception {
        assertThat(daemon.request(GROUP.encodedAs(serializeType))).isEqualTo(Reply.json("""
                {"brokerMemberGroup":{"brokerAddrs":{},"brokerName":"b1","cluster":"c1"}}"""));
    }

    @Test
    void cluster_name_of_a_group_query_is_returned_unchecked() throws Exception {
        daemon.register(master());

        assertThat(daemon.request(GROUP.with("clusterName", "other"))).isEqualTo(Reply.json("""
                {"brokerMemberGroup":{"brokerAddrs":{0:"10.0.0.1:10911"},"brokerName":"b1","cluster":"other"}}"""));
    }
}
