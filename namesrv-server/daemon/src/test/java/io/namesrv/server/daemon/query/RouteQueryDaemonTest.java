package io.namesrv.server.daemon.query;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests route queries (code 105). */
final class RouteQueryDaemonTest {
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");

    /** The route of t1 after {@link TestBroker#master()} has registered. */
    private static final String MASTERS_ROUTE = """
            {"brokerDatas":[{"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1",
              "enableActingMaster":false}],
             "filterServerTable":{},
             "queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}""";

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @ParameterizedTest
    @EnumSource
    void route_contains_only_groups_queues_and_filter_servers(SerializeType serializeType) throws Exception {
        daemon.register(master());

        assertThat(daemon.request(ROUTE.encodedAs(serializeType))).isEqualTo(Reply.json(MASTERS_ROUTE));
    }

    @ParameterizedTest
    @EnumSource
    void route_contains_all_groups_that_have_the_topic(SerializeType serializeType) throws Exception {
        daemon.register(
                master(),
                slave(),
                TestBroker.numbered(2)
                        .cluster("c2")
                        .topics(new Topic("t1").queues(8).perm(4).sysFlag(3), new Topic("t3")));

        assertThat(daemon.request(ROUTE.encodedAs(serializeType))).isEqualTo(Reply.json("""
                {"brokerDatas":[
                  {"brokerAddrs":{"0":"10.0.0.1:10911","1":"10.0.0.2:10911"},"brokerName":"b1","cluster":"c1",
                    "enableActingMaster":false},
                  {"brokerAddrs":{"0":"10.1.0.3:10911"},"brokerName":"b2","cluster":"c2","enableActingMaster":false}],
                 "filterServerTable":{},
                 "queueDatas":[
                  {"brokerName":"b1","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4},
                  {"brokerName":"b2","perm":4,"readQueueNums":8,"topicSysFlag":3,"writeQueueNums":8}]}"""));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 37, 400})
    void caller_before_4_9_4_gets_unquoted_number_keys_and_utf8(int version) throws Exception {
        daemon.register(master().name("b-ü").with("__ZONE_NAME", "zöne"));

        for (SerializeType serializeType : SerializeType.values()) {
            assertThat(daemon.request(ROUTE.encodedAs(serializeType).version(version)))
                    .isEqualTo(Reply.json("""
                    {"brokerDatas":[{"brokerAddrs":{0:"10.0.0.1:10911"},"brokerName":"b-ü","cluster":"c1",
                      "enableActingMaster":false,"zoneName":"zöne"}],
                     "filterServerTable":{},
                     "queueDatas":[{"brokerName":"b-ü","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}"""));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 407, 479, 612, 30000})
    void caller_since_4_9_4_gets_quoted_number_keys_and_ascii(int version) throws Exception {
        daemon.register(master().name("b-ü").with("__ZONE_NAME", "zöne"));

        for (SerializeType serializeType : SerializeType.values()) {
            assertThat(daemon.request(ROUTE.encodedAs(serializeType).version(version)))
                    .isEqualTo(standardRoute());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "TRUE"})
    void older_caller_can_request_standard_json(String value) throws Exception {
        daemon.register(master().name("b-ü").with("__ZONE_NAME", "zöne"));

        assertThat(daemon.request(ROUTE.version(37).with("acceptStandardJsonOnly", value)))
                .isEqualTo(standardRoute());
    }

    private static Reply standardRoute() {
        return Reply.json("""
                {"brokerDatas":[{"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b-\\u00FC","cluster":"c1",
                  "enableActingMaster":false,"zoneName":"z\\u00F6ne"}],
                 "filterServerTable":{},
                 "queueDatas":[{"brokerName":"b-\\u00FC","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}""");
    }

    @ParameterizedTest
    @EnumSource
    void missing_route_returns_17_and_names_the_topic(SerializeType serializeType) throws Exception {
        assertThat(daemon.request(ROUTE.encodedAs(serializeType)))
                .isEqualTo(Reply.error(
                        17,
                        "No topic route info in name server for the topic: t1\n"
                                + "See https://rocketmq.apache.org/docs/bestPractice/06FAQ for further details."));
    }

    @Test
    void empty_topic_name_has_no_route() throws Exception {
        assertThat(daemon.request(ROUTE.with("topic", "")).code()).isEqualTo(17);
    }

    @Test
    void remark_escapes_control_characters_and_truncates_the_topic() throws Exception {
        Reply reply = daemon.request(ROUTE.with("topic", "a\u001b[31m" + "x".repeat(2000)));

        assertThat(reply.code()).isEqualTo(17);
        assertThat(reply.remark())
                .startsWith("No topic route info in name server for the topic: a\\u001B[31mxxx")
                .endsWith("...\nSee https://rocketmq.apache.org/docs/bestPractice/06FAQ for further details.")
                .hasSizeLessThan(800);
    }

    @ParameterizedTest
    @EnumSource
    void static_topic_has_its_queue_mapping(SerializeType serializeType) throws Exception {
        daemon.register(master().queueMapping("""
                        {"topic":"t1","scope":"__global__","totalQueues":2,"bname":"b1","epoch":5,"dirty":false,\
                        "currIdMap":{0:0,1:1}}"""));

        assertThat(daemon.request(ROUTE.encodedAs(serializeType))).isEqualTo(Reply.json("""
                {"brokerDatas":[{"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1",
                  "enableActingMaster":false}],
                 "filterServerTable":{},
                 "queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}],
                 "topicQueueMappingByBroker":{"b1":{"bname":"b1","currIdMap":{"0":0,"1":1},"dirty":false,"epoch":5,
                  "scope":"__global__","topic":"t1","totalQueues":2}}}"""));
    }

    @Test
    void older_caller_gets_unquoted_keys_in_a_queue_mapping() throws Exception {
        daemon.register(
                master().queueMapping("{\"topic\":\"t1\",\"totalQueues\":1,\"bname\":\"b1\",\"currIdMap\":{\"0\":7}}"));

        assertThat(daemon.request(ROUTE.version(400)).body()).contains("\"currIdMap\":{0:7}");
    }

    @ParameterizedTest
    @EnumSource
    void zone_gets_its_own_masters_and_groups_without_a_master(SerializeType serializeType) throws Exception {
        daemon.register(
                master().with("__ZONE_NAME", "z1"),
                TestBroker.numbered(2)
                        .with("__ZONE_NAME", "z2")
                        .filterServers("10.0.0.9:1")
                        .topics(new Topic("t1"), new Topic("t3")),
                slave().name("b3")
                        .addr("10.0.0.3:10911")
                        .with("enableActingMaster", false)
                        .with("__ZONE_NAME", "z3"));

        Reply reply = daemon.request(
                ROUTE.encodedAs(serializeType).with("__ZONE_MODE", "true").with("__ZONE_NAME", "Z1"));

        assertThat(reply).isEqualTo(Reply.json("""
                {"brokerDatas":[
                  {"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1","enableActingMaster":false,
                    "zoneName":"z1"},
                  {"brokerAddrs":{"1":"10.0.0.3:10911"},"brokerName":"b3","cluster":"c1","enableActingMaster":false,
                    "zoneName":"z3"}],
                 "filterServerTable":{},
                 "queueDatas":[
                  {"brokerName":"b1","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4},
                  {"brokerName":"b3","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}"""));
    }

    @Test
    void zone_without_brokers_gets_an_empty_route() throws Exception {
        daemon.register(master().with("__ZONE_NAME", "z1"));

        assertThat(daemon.request(ROUTE.with("__ZONE_MODE", "true").with("__ZONE_NAME", "z2")))
                .isEqualTo(Reply.json("{\"brokerDatas\":[],\"filterServerTable\":{},\"queueDatas\":[]}"));
    }

    @Test
    void zone_filter_needs_zone_mode_and_a_zone_name() throws Exception {
        daemon.register(master());

        assertThat(daemon.request(ROUTE.with("__ZONE_NAME", "z2"))).isEqualTo(Reply.json(MASTERS_ROUTE));
        assertThat(daemon.request(ROUTE.with("__ZONE_MODE", "false").with("__ZONE_NAME", "z2")))
                .isEqualTo(Reply.json(MASTERS_ROUTE));
        assertThat(daemon.request(ROUTE.with("__ZONE_MODE", "true").with("__ZONE_NAME", " ")))
                .isEqualTo(Reply.json(MASTERS_ROUTE));
    }

    @Test
    void fields_of_tools_and_proxies_are_ignored() throws Exception {
        daemon.register(master());

        Reply reply = daemon.request(ROUTE.with("Signature", "x")
                .with("lo", "false")
                .with("ns", "n")
                .with("nsd", "true")
                .with("bname", "b9")
                .with("oway", "false"));

        assertThat(reply).isEqualTo(Reply.json(MASTERS_ROUTE));
    }

    @Test
    void lone_slave_of_4_9_has_no_route_but_one_of_5_x_has() throws Exception {
        daemon.register(
                slave(),
                slave().name("b2")
                        .addr("10.0.0.3:10911")
                        .with("enableActingMaster", false)
                        .topics(new Topic("t3"), new Topic("t4")));

        assertThat(daemon.request(ROUTE).code()).isEqualTo(17);
        assertThat(daemon.request(ROUTE.with("topic", "t3"))).isEqualTo(Reply.json("""
                {"brokerDatas":[{"brokerAddrs":{"1":"10.0.0.3:10911"},"brokerName":"b2","cluster":"c1",
                  "enableActingMaster":false}],
                 "filterServerTable":{},
                 "queueDatas":[{"brokerName":"b2","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}"""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'code':105,'ext_fields':{'topic':'t1'},'flag':0,'language':'JAVA','opaque':1,'serialize_type_current_r_p_c':'JSON','version':407}",
                "{'Code':105,'ExtFields':{'topic':'t1'},'Flag':0,'Language':'JAVA','Opaque':1,'SerializeTypeCurrentRPC':'JSON','Version':407}"
            })
    void client_with_a_naming_strategy_of_fastjson_gets_the_route(String header) throws Exception {
        daemon.register(master());
        Request standard = ROUTE.version(Request.V4_9_7).opaque(1);
        Reply route = daemon.request(standard);
        DaemonConnection client = daemon.connect();

        client.expectResponse(standard);
        client.writeBytes(Request.bytes(out -> {
            out.writeInt(4 + header.length());
            out.writeInt(header.length());
            out.writeBytes(header.replace('\'', '"'));
        }));

        assertThat(client.nextReply()).isEqualTo(route);
        assertThat(route.body()).contains(TestBroker.ADDR);
    }
}
