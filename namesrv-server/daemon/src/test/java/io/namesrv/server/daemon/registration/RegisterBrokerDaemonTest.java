package io.namesrv.server.daemon.registration;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.DeflatedBodies;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.RouteTableDump;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests broker registrations (code 103): the responses and the resulting route tables. */
final class RegisterBrokerDaemonTest {
    private static final String BELL = "\u0007";
    private static final Request CLUSTERS = Request.of(GET_BROKER_CLUSTER_INFO);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @ParameterizedTest
    @EnumSource
    void master_gets_a_response_without_fields_and_body(SerializeType serializeType) throws Exception {
        Reply reply = daemon.request(master().register().encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(1, 1, 1, 2));
    }

    @ParameterizedTest
    @EnumSource
    void slave_gets_the_master_and_replication_addresses(SerializeType serializeType) throws Exception {
        daemon.register(master());

        Reply reply = daemon.request(slave().register().encodedAs(serializeType));

        assertThat(reply)
                .isEqualTo(Reply.SUCCESS.with("masterAddr", TestBroker.ADDR).with("haServerAddr", TestBroker.HA));
    }

    @ParameterizedTest
    @EnumSource
    void slave_gets_only_the_master_address_if_there_is_no_replication_address(SerializeType serializeType)
            throws Exception {
        assertThat(daemon.request(master().register().without("haServerAddr"))).isEqualTo(Reply.SUCCESS);

        Reply reply = daemon.request(slave().register().encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS.with("masterAddr", TestBroker.ADDR));
    }

    @Test
    void slave_without_a_master_gets_no_address() throws Exception {
        assertThat(daemon.request(slave().register())).isEqualTo(Reply.SUCCESS);
    }

    @ParameterizedTest
    @EnumSource
    void response_contains_order_topics_if_there_are_any(SerializeType serializeType) throws Exception {
        Reply without = daemon.request(master().register().encodedAs(serializeType));
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "t1")
                .with("value", "b1:4"));

        Reply with = daemon.request(master().register().encodedAs(serializeType));

        assertThat(without).isEqualTo(Reply.SUCCESS);
        assertThat(with).isEqualTo(Reply.json("{\"table\":{\"t1\":\"b1:4\"}}"));
    }

    @ParameterizedTest
    @EnumSource
    void older_broker_can_send_only_the_topic_table(SerializeType serializeType) throws Exception {
        String table = "{\"dataVersion\":{\"counter\":1,\"timestamp\":2},\"topicConfigTable\":{\"t1\":{\"topicName\":"
                + "\"t1\"},\"t2\":{\"topicName\":\"t2\"}}}";

        Reply reply = daemon.request(
                master().register().encodedAs(serializeType).version(36).body(table));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.routes().topicsByCluster("c1")).containsExactlyInAnyOrder("t1", "t2");
    }

    @Test
    void topic_without_queue_numbers_has_sixteen_read_and_write_queues() throws Exception {
        daemon.request(
                master().register().body(wrapTopics("{\"t1\":{\"topicName\":\"t1\"},\"x\":{\"topicName\":\"t2\"}}")));

        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t2")))
                .isEqualTo(Reply.json("""
                {"brokerDatas":[{"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1",
                  "enableActingMaster":false}],
                 "filterServerTable":{},
                 "queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":16,"topicSysFlag":0,"writeQueueNums":16}]}"""));
    }

    @Test
    void invalid_topic_is_skipped_and_its_broker_registered() throws Exception {
        Topic invalid = new Topic("t3").queues(-1);

        daemon.register(master().topics(new Topic("t1"), invalid, new Topic("t2").queues(65_537)));

        assertThat(daemon.routes().allTopicList()).containsExactly("t1");
    }

    @ParameterizedTest
    @EnumSource
    void registration_without_a_body_has_no_topics(SerializeType serializeType) throws Exception {
        Reply reply =
                daemon.request(master().register().encodedAs(serializeType).body(""));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(1, 1, 1, 0));
    }

    @ParameterizedTest
    @EnumSource
    void correct_checksum_is_accepted(SerializeType serializeType) throws Exception {
        Request request = master().register();
        CRC32 crc = new CRC32();
        crc.update(request.bodyBytes());

        Reply reply = daemon.request(request.encodedAs(serializeType).with("bodyCrc32", crc.getValue() & 0x7FFFFFFF));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
    }

    @ParameterizedTest
    @EnumSource
    void wrong_checksum_is_rejected(SerializeType serializeType) throws Exception {
        RouteTableDump before = daemon.dumpTables();

        Reply reply =
                daemon.request(master().register().encodedAs(serializeType).with("bodyCrc32", 12345));

        assertThat(reply).isEqualTo(Reply.error(1, "crc32 not match"));
        assertThat(daemon.dumpTables()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource
    void single_topic_of_an_unknown_broker_is_rejected(SerializeType serializeType) throws Exception {
        RouteTableDump before = daemon.dumpTables();

        Reply reply = daemon.request(master().topics(new Topic("t1"))
                .with("enableActingMaster", true)
                .register()
                .encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.error(1, "register broker failed"));
        assertThat(daemon.dumpTables()).isEqualTo(before);
        assertThat(daemon.request(CLUSTERS)).isEqualTo(Reply.json("{\"brokerAddrTable\":{},\"clusterAddrTable\":{}}"));
    }

    @ParameterizedTest
    @EnumSource
    void smaller_state_version_does_not_replace_a_broker_but_gets_a_success_response(SerializeType serializeType)
            throws Exception {
        daemon.register(master().stateVersion(5));
        RouteTableDump before = daemon.dumpTables();

        Reply reply = daemon.request(
                master().addr(TestBroker.SLAVE_ADDR).stateVersion(4).register().encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.dumpTables()).isEqualTo(before);
    }

    @Test
    void route_contains_the_acting_master_flag_zone_and_filter_servers() throws Exception {
        daemon.register(master().with("enableActingMaster", true)
                .with("__ZONE_NAME", "z1")
                .filterServers("10.0.0.9:1", "10.0.0.9:2"));

        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1")))
                .isEqualTo(Reply.json("""
                {"brokerDatas":[{"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1",
                  "enableActingMaster":true,"zoneName":"z1"}],
                 "filterServerTable":{"10.0.0.1:10911":["10.0.0.9:1","10.0.0.9:2"]},
                 "queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}"""));
    }

    @ParameterizedTest
    @EnumSource
    void compressed_body_is_read_regardless_of_the_compressed_field(SerializeType serializeType) throws Exception {
        Request request =
                master().register().body(DeflatedBodies.of("t1 3 4 6 SINGLE_TAG {}", "t2 1 1 6 MULTI_TAG {}"));

        Reply declared = daemon.request(request.encodedAs(serializeType).with("compressed", true));
        daemon.request(master().unregister());
        Reply undeclared = daemon.request(request.encodedAs(serializeType).with("compressed", false));

        assertThat(declared).isEqualTo(Reply.SUCCESS);
        assertThat(undeclared).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1")))
                .isEqualTo(Reply.json("""
                {"brokerDatas":[{"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1",
                  "enableActingMaster":false}],
                 "filterServerTable":{},
                 "queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":3,"topicSysFlag":0,"writeQueueNums":4}]}"""));
    }

    @ParameterizedTest
    @CsvSource({
        "clusterName, a" + BELL + "b, the custom field <clusterName> contains a control character (U+0007)",
        "brokerName, ' ', the custom field <brokerName> is blank",
        "brokerAddr, 10.0.0.1, the custom field <brokerAddr> is not host:port (expected: a port of 1..65535 at the end)",
        "brokerAddr, 10.0.0.1:0, the custom field <brokerAddr> is not host:port (expected: a port of 1..65535 at the end)",
    })
    void invalid_identity_is_rejected(String field, String value, String remark) throws Exception {
        daemon.register(slave());
        RouteTableDump before = daemon.dumpTables();

        for (SerializeType serializeType : SerializeType.values()) {
            Request request = master().register().encodedAs(serializeType).with(field, value);
            assertThat(daemon.request(request)).as(request.toString()).isEqualTo(Reply.error(1, remark));
        }
        assertThat(daemon.dumpTables()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"8, 4, 6, 0", "4, 8, 6, 0", "4, 4, 4, 0", "4, 4, 6, 1"})
    void registration_that_changes_one_value_of_a_topic_changes_the_route(int read, int write, int perm, int sysFlag)
            throws Exception {
        daemon.register(master());

        daemon.register(master().counter(2).topics(new Topic("t1", read, write, perm, sysFlag), new Topic("t2")));

        assertThat(daemon.controller().route("t1").orElseThrow().queueDatas())
                .containsExactly(new QueueData("b1", read, write, perm, sysFlag));
    }

    private static String wrapTopics(String table) {
        return "{\"topicConfigSerializeWrapper\":{\"topicConfigTable\":" + table + "}}";
    }
}
