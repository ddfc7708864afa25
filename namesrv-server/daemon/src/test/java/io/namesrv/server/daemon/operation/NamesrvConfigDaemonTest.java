package io.namesrv.server.daemon.operation;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS;
import static io.namesrv.remoting.protocol.RequestCode.GET_TOPICS_BY_CLUSTER;
import static io.namesrv.remoting.protocol.RequestCode.GET_UNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading and changing the daemon's settings (codes 319 and 318). */
final class NamesrvConfigDaemonTest {
    private static final Request SETTINGS = Request.of(GET_NAMESRV_CONFIG);
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
    private static final String BLACK_LIST = "Can not update config in black list.";

    private final FakeMonotonicClock ticker = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(ticker).with("configBlackList", "productEnvName;enableTopicList");

    // ---- reading

    @ParameterizedTest
    @EnumSource
    void all_settings_are_returned_sorted_with_the_actual_port(SerializeType serializeType) throws Exception {
        Reply reply = daemon.request(SETTINGS.encodedAs(serializeType));

        List<String> lines = reply.body().lines().toList();
        assertThat(reply).isEqualTo(new Reply(0, "", Map.of(), String.join("\n", lines) + "\n"));
        assertThat(lines).isSorted().allMatch(line -> line.indexOf('=') > 0);
        assertThat(settings())
                .containsEntry("listenPort", Integer.toString(daemon.port()))
                .containsEntry("rocketmqHome", daemon.home().toString())
                .containsEntry("kvConfigPath", daemon.dataFile("kvConfig.json").toString())
                .containsEntry(
                        "configStorePath", daemon.dataFile("namesrv.properties").toString())
                .containsEntry("serverWorkerThreads", "8")
                .containsEntry("clusterTest", "false");
    }

    // ---- changes that take effect

    @ParameterizedTest
    @EnumSource
    void change_is_visible_and_saved_before_the_response(SerializeType serializeType) throws Exception {
        Reply reply = daemon.request(
                update("orderMessageEnable=true\nwaitSecondsForService=7").encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(settings()).containsEntry("orderMessageEnable", "true").containsEntry("waitSecondsForService", "7");
        assertThat(daemon.dataFile("namesrv.properties"))
                .hasContent("orderMessageEnable=true\nwaitSecondsForService=7\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "# only a comment\n! and another\n\n"})
    void empty_change_succeeds(String body) throws Exception {
        Map<String, String> before = settings();

        for (SerializeType serializeType : SerializeType.values()) {
            assertThat(daemon.request(update(body).encodedAs(serializeType))).isEqualTo(Reply.SUCCESS);
        }

        assertThat(settings()).isEqualTo(before);
        assertThat(daemon.dataFile("namesrv.properties")).doesNotExist();
    }

    @Test
    void comments_blanks_and_escapes_are_parsed() throws Exception {
        Reply reply = daemon.request(update("# c\n\n! d\n  slowRequestMillis \\\n  :  \\u0037\\u0030\n"));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(settings()).containsEntry("slowRequestMillis", "70");
    }

    @Test
    void order_message_enable_adds_the_order_configuration_to_routes() throws Exception {
        daemon.register(master());
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "t1")
                .with("value", "b1:4"));
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "t2")
                .with("value", ""));
        Reply before = daemon.request(ROUTE);

        change("orderMessageEnable=true");

        assertThat(before.body()).doesNotContain("orderTopicConf");
        assertThat(daemon.request(ROUTE).body()).contains("\"orderTopicConf\":\"b1:4\"");
        assertThat(daemon.request(ROUTE.with("topic", "t2")).body()).doesNotContain("orderTopicConf");
    }

    @Test
    void return_order_topic_config_to_broker_adds_it_to_registration_responses() throws Exception {
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "t1")
                .with("value", "b1:4"));

        change("returnOrderTopicConfigToBroker=false");
        Reply without = daemon.request(master().register());
        change("returnOrderTopicConfigToBroker=true");
        Reply with = daemon.request(master().register());

        assertThat(without).isEqualTo(Reply.SUCCESS);
        assertThat(with).isEqualTo(Reply.json("{\"table\":{\"t1\":\"b1:4\"}}"));
    }

    @Test
    void support_acting_master_lists_the_slave_with_the_smallest_id_as_master() throws Exception {
        String topic = "rmq_sys_SYNC_BROKER_MEMBER_b1";
        daemon.register(
                slave().with("enableActingMaster", true).topics(new Topic("t1"), new Topic(topic)),
                slave().id(2).addr("10.0.0.3:10911").with("enableActingMaster", true));
        Reply before = daemon.request(ROUTE);

        change("supportActingMaster=true");

        assertThat(before).isEqualTo(groupWithoutMaster(1));
        assertThat(daemon.request(ROUTE)).isEqualTo(groupWithoutMaster(0));
        assertThat(daemon.request(ROUTE.with("topic", topic))).isEqualTo(groupWithoutMaster(1));
        daemon.register(master().with("enableActingMaster", true));
        assertThat(daemon.request(ROUTE).body())
                .contains("\"brokerAddrs\":{\"0\":\"10.0.0.1:10911\",\"1\":\"10.0.0.2:10911\",\"2\":", "\"perm\":6");
    }

    private static Reply groupWithoutMaster(int smallestId) {
        return Reply.json("""
                {"brokerDatas":[{"brokerAddrs":{"%d":"10.0.0.2:10911","2":"10.0.0.3:10911"},"brokerName":"b1",
                  "cluster":"c1","enableActingMaster":true}],
                 "filterServerTable":{},
                 "queueDatas":[{"brokerName":"b1","perm":4,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}""".formatted(smallestId));
    }

    @Test
    void enable_all_topic_list_false_rejects_only_code_206() throws Exception {
        daemon.register(master());

        change("enableAllTopicList=false");

        assertThat(daemon.request(Request.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER)))
                .isEqualTo(Reply.error(1, "disable"));
        assertThat(daemon.request(Request.of(GET_UNIT_TOPIC_LIST)).code()).isZero();
        change("enableAllTopicList=true");
        assertThat(daemon.request(Request.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER)))
                .isEqualTo(Reply.json("{\"topicList\":[\"t1\",\"t2\"]}"));
    }

    @Test
    void enable_topic_list_false_rejects_codes_224_and_311_to_313() throws Exception {
        daemon.with("configBlackList", "").restart();

        change("enableTopicList=false");

        for (int code : List.of(
                GET_TOPICS_BY_CLUSTER,
                GET_UNIT_TOPIC_LIST,
                GET_HAS_UNIT_SUB_TOPIC_LIST,
                GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST)) {
            assertThat(daemon.request(Request.of(code).with("cluster", "c1"))).isEqualTo(Reply.error(1, "disable"));
        }
        for (int code : List.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER, GET_SYSTEM_TOPIC_LIST_FROM_NS)) {
            assertThat(daemon.request(Request.of(code)).code()).isZero();
        }
    }

    @Test
    void delete_topic_with_broker_registration_removes_topics_missing_from_a_registration() throws Exception {
        TestBroker other = TestBroker.numbered(2).topics(new Topic("t1"), new Topic("t3"));
        daemon.register(master(), other);
        daemon.register(master().counter(2).topics(new Topic[0]));
        List<String> before = daemon.routes().allTopicList();

        change("deleteTopicWithBrokerRegistration=true");
        daemon.register(master().counter(3).topics(new Topic("t2")));

        assertThat(before).containsExactlyInAnyOrder("t1", "t2", "t3");
        assertThat(daemon.routes().topicsByCluster("c1")).containsExactlyInAnyOrder("t1", "t2", "t3");
        assertThat(daemon.request(ROUTE).body())
                .contains("\"brokerName\":\"b2\"")
                .doesNotContain("\"brokerName\":\"b1\"");
    }

    @Test
    void need_wait_for_service_withholds_routes_after_the_start() throws Exception {
        daemon.register(master());
        ticker.advance(9_999);

        change("needWaitForService=true\nwaitSecondsForService=10");
        Reply early = daemon.request(ROUTE);
        Reply earlyForMissing = daemon.request(ROUTE.with("topic", "no-such"));
        Reply clusters = daemon.request(Request.of(GET_BROKER_CLUSTER_INFO));
        ticker.advance(1);
        Reply late = daemon.request(ROUTE);

        assertThat(List.of(early, earlyForMissing)).containsOnly(Reply.error(1, "name server not ready"));
        assertThat(clusters.code()).isZero();
        assertThat(late.code()).isZero();
    }

    @Test
    void broker_can_query_its_group_while_routes_are_withheld() throws Exception {
        Request members = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "rmq_sys_SYNC_BROKER_MEMBER_b1");
        change("needWaitForService=true\nwaitSecondsForService=10");

        try (DaemonConnection broker = daemon.connect()) {
            broker.send(members);
            assertThat(broker.isClosedByServer()).isTrue();
        }
        daemon.register(master().topics(new Topic("t1"), new Topic("rmq_sys_SYNC_BROKER_MEMBER_b1")));

        assertThat(daemon.request(members).code()).isZero();
        ticker.advance(10_000);
        assertThat(daemon.request(members.with("topic", "rmq_sys_SYNC_BROKER_MEMBER_b2"))
                        .code())
                .isEqualTo(17);
    }

    @Test
    void wait_seconds_for_service_takes_effect_immediately() throws Exception {
        daemon.register(master());
        change("needWaitForService=true\nwaitSecondsForService=10");

        change("waitSecondsForService=0");

        assertThat(daemon.request(ROUTE).code()).isZero();
    }

    // ---- rejected changes

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rocketmqHome=/x",
                "kvConfigPath=/x",
                "configStorePath=/x",
                "configBlackList=",
                "productEnvName=x",
                "enableTopicList=false",
                "orderMessageEnable=true\nkvConfigPath=/x",
                "noSuchSetting=1\nrocketmqHome=/x",
            })
    void protected_setting_is_rejected_with_apaches_remark_and_nothing_changes(String body) throws Exception {
        assertRejected(body, 16, BLACK_LIST);
    }

    @ParameterizedTest
    @CsvSource({
        "noSuchSetting=1, noSuchSetting: no such setting",
        "'orderMessageEnable=true\nlistenPort=1', "
                + "listenPort: cannot change at run time; set it in the configuration and restart the name server",
        "serverSocketBacklog=1, "
                + "serverSocketBacklog: cannot change at run time; set it in the configuration and restart the name server",
        "KVCONFIGPATH=/x, KVCONFIGPATH: no such setting",
    })
    void unknown_and_startup_only_settings_are_rejected(String body, String remark) throws Exception {
        assertRejected(body, 16, remark);
    }

    @ParameterizedTest
    @CsvSource({
        "'orderMessageEnable=true\nwaitSecondsForService=soon', "
                + "waitSecondsForService: soon (expected: 0..2147483647)",
        "waitSecondsForService=-1, waitSecondsForService: -1 (expected: 0..2147483647)",
        "waitSecondsForService=2147483648, waitSecondsForService: 2147483648 (expected: 0..2147483647)",
        "waitSecondsForService=, waitSecondsForService:  (expected: 0..2147483647)",
        "orderMessageEnable=yes, orderMessageEnable: yes (expected: true or false)",
        "orderMessageEnable=\\u12, string2Properties error",
        "'orderMessageEnable=true\\nx', orderMessageEnable: the value must not contain line breaks or control characters",
        "'orderMessageEnable=\\u0007', orderMessageEnable: the value must not contain line breaks or control characters",
    })
    void invalid_value_is_rejected_and_its_setting_named(String body, String remark) throws Exception {
        assertRejected(body, 1, remark);
    }

    @Test
    void body_that_is_not_utf8_is_rejected() throws Exception {
        Map<String, String> before = settings();

        Reply reply = daemon.request(
                Request.of(UPDATE_NAMESRV_CONFIG).body("orderMessageEnable=true\nx=\u00ff".getBytes(ISO_8859_1)));

        assertThat(reply).isEqualTo(Reply.error(1, "the body is not UTF-8"));
        assertThat(settings()).isEqualTo(before);
    }

    @Test
    void change_that_cannot_be_saved_has_no_effect() throws Exception {
        Map<String, String> before = settings();
        Path directory = daemon.home().resolve("namesrv");
        Path backup = daemon.home().resolve("backup");
        Files.move(directory, backup);
        Files.writeString(directory, "a file where the directory was");

        Reply rejected = daemon.request(update("orderMessageEnable=true"));
        Map<String, String> after = settings();
        Files.delete(directory);
        Files.move(backup, directory);
        Reply accepted = daemon.request(update("orderMessageEnable=true"));

        assertThat(rejected.code()).isEqualTo(1);
        assertThat(rejected.remark()).startsWith("the settings could not be saved, nothing was changed: ");
        assertThat(after).isEqualTo(before);
        assertThat(accepted).isEqualTo(Reply.SUCCESS);
    }

    // ---- persistence

    @Test
    void acknowledged_change_survives_a_kill() throws Exception {
        change("orderMessageEnable=true\nslowRequestMillis=70");
        Map<String, String> before = settings();

        daemon.restartAfterKill();

        before.put("listenPort", Integer.toString(daemon.port()));
        assertThat(before).containsEntry("orderMessageEnable", "true").containsEntry("slowRequestMillis", "70");
        assertThat(settings()).isEqualTo(before);
    }

    @Test
    void other_lines_of_the_settings_file_are_preserved() throws Exception {
        Path file = daemon.dataFile("namesrv.properties");
        daemon.stop();
        Files.createDirectories(file.getParent());
        Files.writeString(file, "# of an operator\nsomebodyElses = 1\nsupportActingMaster=false\nlistenPort=1\n");
        daemon.restart();

        change("supportActingMaster=true\nnotifyMinBrokerIdChanged=true");

        assertThat(file).hasContent("""
                # of an operator
                somebodyElses = 1
                supportActingMaster=true
                listenPort=1
                notifyMinBrokerIdChanged=true
                """);
        assertThat(settings()).containsEntry("listenPort", Integer.toString(daemon.port()));
    }

    @Test
    void start_completes_an_interrupted_write_of_a_mounted_file() throws Exception {
        Path file = Files.writeString(daemon.home().resolve("saved.properties"), "productEnvNa");
        Path pending = Files.writeString(daemon.home().resolve("saved.properties.namesrv-new"), "productEnvName=new\n");

        daemon.with("configStorePath", file).restart();

        assertThat(file).hasContent("productEnvName=new");
        assertThat(pending).doesNotExist();
    }

    private static Request update(String body) {
        return Request.of(UPDATE_NAMESRV_CONFIG).body(body);
    }

    private void change(String body) throws Exception {
        assertThat(daemon.request(update(body))).isEqualTo(Reply.SUCCESS);
    }

    private void assertRejected(String body, int code, String remark) throws Exception {
        Map<String, String> before = settings();

        for (SerializeType serializeType : SerializeType.values()) {
            assertThat(daemon.request(update(body).encodedAs(serializeType))).isEqualTo(Reply.error(code, remark));
        }

        assertThat(settings()).isEqualTo(before);
        assertThat(daemon.dataFile("namesrv.properties")).doesNotExist();
    }

    private Map<String, String> settings() throws Exception {
        Properties properties = new Properties();
        properties.load(new StringReader(daemon.request(SETTINGS).body()));
        Map<String, String> settings = new TreeMap<>();
        properties.forEach((key, value) -> settings.put((String) key, (String) value));
        return settings;
    }
}
