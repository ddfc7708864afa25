package io.namesrv.server.daemon.operation;

import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS;
import static io.namesrv.remoting.protocol.RequestCode.GET_TOPICS_BY_CLUSTER;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_TOPIC_IN_NAMESRV;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.RouteTableDump;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests topic lists and requests for single topics: codes 206, 216, 217, 224, 304 and 311 to 313. */
final class TopicRequestsDaemonTest {
    private static final Reply NO_TOPICS = Reply.json("{\"topicList\":[]}");
    private static final Request DELETE = Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t1");
    private static final Request REGISTER =
            Request.of(REGISTER_TOPIC_IN_NAMESRV).with("topic", "t9");
    private static final String QUEUES = """
            {"brokerDatas":[],"filterServerTable":{},"queueDatas":[
              {"brokerName":"b1","perm":6,"readQueueNums":2,"topicSysFlag":1,"writeQueueNums":3}]}""";

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @ParameterizedTest
    @CsvSource({
        "206, '\"plain\",\"unit\",\"sub\",\"both\",\"other\"'",
        "224, '\"plain\",\"unit\",\"sub\",\"both\"'",
        "311, '\"unit\",\"both\"'",
        "312, '\"sub\",\"both\"'",
        "313, '\"sub\"'",
    })
    void list_contains_each_topic_once(int code, String topics) throws Exception {
        Request request = Request.of(code).with("cluster", "c1");
        Reply empty = daemon.request(request);
        daemon.register(
                master().topics(
                                new Topic("plain"),
                                new Topic("unit").sysFlag(1),
                                new Topic("sub").sysFlag(2),
                                new Topic("both").sysFlag(3)),
                TestBroker.numbered(2).topics(new Topic("plain"), new Topic("unit").sysFlag(1)),
                TestBroker.numbered(3).cluster("c2").topics(new Topic("other"), new Topic("plain")));

        for (SerializeType serializeType : SerializeType.values()) {
            assertThat(daemon.request(request.encodedAs(serializeType)))
                    .isEqualTo(Reply.json("{\"topicList\":[" + topics + "]}"));
        }
        assertThat(empty).isEqualTo(NO_TOPICS);
    }

    @ParameterizedTest
    @EnumSource
    void unknown_cluster_has_no_topics(SerializeType serializeType) throws Exception {
        daemon.register(master());

        assertThat(daemon.request(
                        Request.of(GET_TOPICS_BY_CLUSTER).with("cluster", "c2").encodedAs(serializeType)))
                .isEqualTo(NO_TOPICS);
    }

    @ParameterizedTest
    @EnumSource
    void system_topic_list_contains_clusters_brokers_and_a_broker_address(SerializeType serializeType)
            throws Exception {
        Reply empty = daemon.request(Request.of(GET_SYSTEM_TOPIC_LIST_FROM_NS).encodedAs(serializeType));
        daemon.register(master());

        Reply reply = daemon.request(Request.of(GET_SYSTEM_TOPIC_LIST_FROM_NS).encodedAs(serializeType));

        assertThat(empty).isEqualTo(NO_TOPICS);
        assertThat(reply).isEqualTo(Reply.json("{\"brokerAddr\":\"10.0.0.1:10911\",\"topicList\":[\"b1\",\"c1\"]}"));
    }

    @ParameterizedTest
    @EnumSource
    void deleted_topic_is_removed_from_all_clusters(SerializeType serializeType) throws Exception {
        daemon.register(master(), TestBroker.numbered(2).topics(new Topic("t1"), new Topic("t3")));

        Reply reply = daemon.request(DELETE.encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.routes().allTopicList()).containsExactlyInAnyOrder("t2", "t3");
    }

    @ParameterizedTest
    @EnumSource
    void topic_deleted_in_one_cluster_stays_in_others(SerializeType serializeType) throws Exception {
        daemon.register(master(), TestBroker.numbered(2).cluster("c2").topics(new Topic("t1"), new Topic("t3")));

        Reply reply = daemon.request(DELETE.with("clusterName", "c1").encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1")))
                .isEqualTo(Reply.json("""
                {"brokerDatas":[{"brokerAddrs":{"0":"10.1.0.3:10911"},"brokerName":"b2","cluster":"c2",
                  "enableActingMaster":false}],
                 "filterServerTable":{},
                 "queueDatas":[{"brokerName":"b2","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}"""));
    }

    @ParameterizedTest
    @EnumSource
    void deleting_a_missing_topic_succeeds_and_changes_nothing(SerializeType serializeType) throws Exception {
        daemon.register(master());
        RouteTableDump before = daemon.dumpTables();

        assertThat(daemon.request(DELETE.with("topic", "t9").encodedAs(serializeType)))
                .isEqualTo(Reply.SUCCESS);
        assertThat(daemon.request(DELETE.with("clusterName", "c9").encodedAs(serializeType)))
                .isEqualTo(Reply.SUCCESS);

        assertThat(daemon.dumpTables()).isEqualTo(before);
    }

    @Test
    void deleted_topic_returns_with_the_next_registration_of_its_broker() throws Exception {
        daemon.register(master());
        daemon.request(DELETE);

        daemon.register(master());

        assertThat(daemon.routes().allTopicList()).containsExactlyInAnyOrder("t1", "t2");
    }

    @ParameterizedTest
    @EnumSource
    void single_topic_can_be_registered_for_known_brokers(SerializeType serializeType) throws Exception {
        daemon.register(master());

        Reply reply = daemon.request(REGISTER.body(QUEUES).encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t9")))
                .isEqualTo(Reply.json("""
                {"brokerDatas":[{"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1",
                  "enableActingMaster":false}],
                 "filterServerTable":{},
                 "queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":2,"topicSysFlag":1,"writeQueueNums":3}]}"""));
    }

    @ParameterizedTest
    @EnumSource
    void single_topic_with_an_unknown_broker_is_not_registered(SerializeType serializeType) throws Exception {
        daemon.register(master());
        RouteTableDump before = daemon.dumpTables();

        Reply reply = daemon.request(REGISTER.with("topic", "t1")
                .body("{\"queueDatas\":[{\"brokerName\":\"b1\",\"perm\":4,\"readQueueNums\":9,\"writeQueueNums\":9},"
                        + "{\"brokerName\":\"b9\",\"perm\":6,\"readQueueNums\":1,\"writeQueueNums\":1}]}")
                .encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.dumpTables()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            value = {"{}", "{\"queueDatas\":[]}", "{\"queueDatas\":null}", "''"},
            delimiter = ';')
    void single_topic_without_queues_succeeds_and_changes_nothing(String body) throws Exception {
        daemon.register(master());
        RouteTableDump before = daemon.dumpTables();

        for (SerializeType serializeType : SerializeType.values()) {
            assertThat(daemon.request(REGISTER.body(body).encodedAs(serializeType)))
                    .isEqualTo(Reply.SUCCESS);
        }

        assertThat(daemon.dumpTables()).isEqualTo(before);
    }
}
