package io.namesrv.server.daemon.query;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.RouteTableDump;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the cluster list (106) and the requests that wipe and restore the write permission of a broker (205 and 327).
 */
final class ClusterDaemonTest {
    private static final Request CLUSTERS = Request.of(GET_BROKER_CLUSTER_INFO);
    private static final Request WIPE = Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1");
    private static final Request ADD = Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1");

    /** Topics with all combinations of the read and write bits, and one with the inherit bit. */
    private static final Topic[] TOPICS = {
        new Topic("none").perm(0),
        new Topic("write").perm(2),
        new Topic("read").perm(4),
        new Topic("both").perm(6),
        new Topic("inherit").perm(7),
    };

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @ParameterizedTest
    @EnumSource
    void cluster_list_is_empty_at_first(SerializeType serializeType) throws Exception {
        assertThat(daemon.request(CLUSTERS.encodedAs(serializeType)))
                .isEqualTo(Reply.json("{\"brokerAddrTable\":{},\"clusterAddrTable\":{}}"));
    }

    @ParameterizedTest
    @EnumSource
    void cluster_list_has_real_broker_ids_as_unquoted_keys(SerializeType serializeType) throws Exception {
        daemon.register(
                slave().with("enableActingMaster", true).with("__ZONE_NAME", "z1"),
                slave().id(2).addr("10.0.0.3:10911").with("enableActingMaster", true),
                TestBroker.numbered(2),
                TestBroker.numbered(3).cluster("c2"));

        assertThat(daemon.request(CLUSTERS.encodedAs(serializeType))).isEqualTo(Reply.json("""
                {"brokerAddrTable":{
                  "b1":{"brokerAddrs":{1:"10.0.0.2:10911",2:"10.0.0.3:10911"},"brokerName":"b1","cluster":"c1",
                    "enableActingMaster":true,"zoneName":"z1"},
                  "b2":{"brokerAddrs":{0:"10.1.0.3:10911"},"brokerName":"b2","cluster":"c1",
                    "enableActingMaster":false},
                  "b3":{"brokerAddrs":{0:"10.1.0.4:10911"},"brokerName":"b3","cluster":"c2",
                    "enableActingMaster":false}},
                 "clusterAddrTable":{"c1":["b1","b2"],"c2":["b3"]}}"""));
    }

    @Test
    void keys_are_quoted_if_standard_json_is_requested() throws Exception {
        daemon.register(master());

        assertThat(daemon.request(CLUSTERS.with("acceptStandardJsonOnly", "true")))
                .isEqualTo(Reply.json("""
                {"brokerAddrTable":{"b1":{"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1",
                  "enableActingMaster":false}},
                 "clusterAddrTable":{"c1":["b1"]}}"""));
    }

    @ParameterizedTest
    @EnumSource
    void wipe_removes_the_write_bit_of_all_topics_of_one_broker(SerializeType serializeType) throws Exception {
        daemon.register(master().topics(TOPICS), TestBroker.numbered(2).topics(TOPICS));

        Reply reply = daemon.request(WIPE.encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS.with("wipeTopicCount", "5"));
        assertThat(daemon.dumpTables().perms("b1"))
                .isEqualTo(Map.of("none", 0, "write", 0, "read", 4, "both", 4, "inherit", 5));
        assertThat(daemon.dumpTables().perms("b2"))
                .isEqualTo(Map.of("none", 0, "write", 2, "read", 4, "both", 6, "inherit", 7));
    }

    @ParameterizedTest
    @EnumSource
    void undone_wipe_restores_the_permissions_that_the_broker_declared(SerializeType serializeType) throws Exception {
        daemon.register(master().topics(TOPICS));
        daemon.request(WIPE.encodedAs(serializeType));

        Reply reply = daemon.request(ADD.encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS.with("addTopicCount", "5"));
        assertThat(daemon.dumpTables().perms("b1"))
                .isEqualTo(Map.of("none", 0, "write", 2, "read", 4, "both", 6, "inherit", 7));
    }

    @Test
    void adding_write_permission_without_a_wipe_sets_the_read_and_write_bits() throws Exception {
        daemon.register(master().topics(TOPICS));

        assertThat(daemon.request(ADD)).isEqualTo(Reply.SUCCESS.with("addTopicCount", "5"));

        assertThat(daemon.dumpTables().perms("b1"))
                .isEqualTo(Map.of("none", 6, "write", 6, "read", 6, "both", 6, "inherit", 7));
    }

    @ParameterizedTest
    @EnumSource
    void wipe_and_add_for_an_unknown_broker_change_nothing(SerializeType serializeType) throws Exception {
        daemon.register(TestBroker.numbered(2));
        RouteTableDump tablesBefore = daemon.dumpTables();

        Reply wipeReply = daemon.request(WIPE.encodedAs(serializeType));
        Reply addReply = daemon.request(ADD.encodedAs(serializeType));

        assertThat(wipeReply).isEqualTo(Reply.SUCCESS.with("wipeTopicCount", "0"));
        assertThat(addReply).isEqualTo(Reply.SUCCESS.with("addTopicCount", "0"));
        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    @Test
    void wipe_survives_heartbeats_and_registrations_with_the_same_data_version() throws Exception {
        daemon.register(master());
        daemon.request(WIPE);

        daemon.register(master());
        daemon.request(master().queryDataVersion());
        daemon.request(master().heartbeat());

        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 4, "t2", 4));
    }

    @Test
    void wipe_ends_with_a_new_data_version() throws Exception {
        daemon.register(master());
        daemon.request(WIPE);

        daemon.register(master().counter(2));

        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 6, "t2", 6));
    }

    @Test
    void wipe_ends_when_the_broker_unregisters() throws Exception {
        daemon.register(master());
        daemon.request(WIPE);
        daemon.request(master().unregister());

        daemon.register(master());

        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 6, "t2", 6));
    }
}
