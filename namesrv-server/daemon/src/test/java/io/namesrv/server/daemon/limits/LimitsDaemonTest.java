package io.namesrv.server.daemon.limits;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_TOPIC_IN_NAMESRV;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DeflatedBodies;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the limits on route tables, key/value configuration, connections and requests in progress: what exceeds them
 * is rejected, other requests still succeed.
 */
final class LimitsDaemonTest {
    private static final int ERROR = 1;

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("topicsMax", 8)
            .with("topicsPerBrokerMax", 5)
            .with("brokersMax", 4)
            .with("brokersPerChannelMax", 3)
            .with("clustersMax", 2)
            .with("topicNameMax", 20)
            .with("brokerNameMax", 10)
            .with("clusterNameMax", 12)
            .with("addressMax", 30)
            .with("jsonMaxNumberLength", 20)
            .with("kvNamespacesMax", 2)
            .with("kvKeysMax", 3)
            .with("kvValueMax", 100)
            .with("kvTotalMax", 200)
            .with("connectionsMax", 12)
            .with("registrationInFlightMax", 400_000);

    private static Topic[] topics(String prefix, int number) {
        return IntStream.range(0, number).mapToObj(i -> new Topic(prefix + i)).toArray(Topic[]::new);
    }

    /** Returns a broker without topics. */
    private static TestBroker brokerWithoutTopics(int number) {
        return numbered(number).topics(new Topic[0]);
    }

    private void assertRejected(TestBroker broker, String limit, int maximum) throws Exception {
        Reply rejection =
                Reply.error(ERROR, "register broker failed, " + limit + ": the limit of " + maximum + " is reached");
        try (DaemonConnection other = daemon.connect()) {
            assertThat(other.request(broker.register())).isEqualTo(rejection);
        }
        assertThat(daemon.brokerGroups()).doesNotContain(broker.name());
    }

    // Route tables.

    @Test
    void topics_above_the_limit_are_skipped_and_reported() throws Exception {
        daemon.register(master(), numbered(5).topics(topics("a", 5)));
        TestBroker broker = numbered(2).topics(topics("b", 3));

        daemon.register(broker);

        assertThat(daemon.routes().topicsOfBroker("b2")).containsExactly("b0");
        assertThat(daemon.request(broker.queryDataVersion()).fields()).containsEntry("changed", "true");
        assertThat(daemon.internals().events(EventType.LIMIT_HIT))
                .extracting(EventDetails::broker, EventDetails::topic, EventDetails::text)
                .containsExactly(tuple("b2", "b1", "2 topics skipped, topicsMax: the limit of 8 is reached"));
    }

    @Test
    void registration_with_more_topics_than_a_broker_may_have_is_accepted() throws Exception {
        daemon.register(master().topics(topics("a", 7)));

        assertThat(daemon.routes().topicsOfBroker("b1")).containsExactlyInAnyOrder("a0", "a1", "a2", "a3", "a4");
    }

    @Test
    void single_topic_registration_above_the_limit_is_rejected() throws Exception {
        daemon.register(master().topics(topics("a", 5)));
        Request request = Request.of(REGISTER_TOPIC_IN_NAMESRV)
                .with("topic", "sixth")
                .body("{\"queueDatas\":[{\"brokerName\":\"b1\",\"perm\":6,\"readQueueNums\":1,\"writeQueueNums\":1}]}");

        assertThat(daemon.request(request))
                .isEqualTo(Reply.error(ERROR, "register topic failed, topicsPerBrokerMax: the limit of 5 is reached"));
        assertThat(daemon.request(request.with("topic", "a1"))).isEqualTo(Reply.SUCCESS);
    }

    @Test
    void broker_above_the_limit_is_rejected_until_another_is_removed() throws Exception {
        daemon.register(master());
        try (DaemonConnection container = daemon.connect()) {
            for (int i = 2; i <= 4; i++) {
                TestDaemon.register(container, brokerWithoutTopics(i));
            }
            assertRejected(brokerWithoutTopics(5), "brokersMax", 4);
            TestDaemon.register(container, brokerWithoutTopics(3).counter(2));
        }
        daemon.awaitGroupRemoved("b3");
        daemon.register(brokerWithoutTopics(5));
    }

    @Test
    void brokers_per_connection_are_limited() throws Exception {
        daemon.register(brokerWithoutTopics(1), brokerWithoutTopics(2), brokerWithoutTopics(3));

        Reply rejection = daemon.request(brokerWithoutTopics(4).register());

        assertThat(rejection)
                .isEqualTo(
                        Reply.error(ERROR, "register broker failed, brokersPerChannelMax: the limit of 3 is reached"));
        daemon.register(brokerWithoutTopics(2).counter(2));
        try (DaemonConnection other = daemon.connect()) {
            TestDaemon.register(other, brokerWithoutTopics(4));
        }
    }

    @Test
    void cluster_above_the_limit_is_rejected() throws Exception {
        daemon.register(master(), numbered(5).cluster("c2"));

        assertRejected(numbered(2).cluster("c3"), "clustersMax", 2);
        daemon.register(numbered(2).cluster("c2"));
    }

    @Test
    void too_long_topic_names_are_skipped_and_other_too_long_names_are_rejected() throws Exception {
        daemon.register(master().topics(new Topic("t".repeat(20)), new Topic("t".repeat(21))));

        assertThat(daemon.routes().allTopicList()).containsExactly("t".repeat(20));
        assertThat(daemon.request(master().name("b".repeat(11)).register()))
                .isEqualTo(Reply.error(ERROR, "the custom field <brokerName> has more than 10 bytes (brokerNameMax)"));
        assertThat(daemon.request(master().counter(2).cluster("c".repeat(13)).register()))
                .isEqualTo(
                        Reply.error(ERROR, "the custom field <clusterName> has more than 12 bytes (clusterNameMax)"));
        assertThat(daemon.request(master().addr("h".repeat(30) + ":1").register()))
                .isEqualTo(Reply.error(ERROR, "the custom field <brokerAddr> has more than 30 bytes (addressMax)"));
    }

    @Test
    void too_long_number_in_a_body_is_rejected() throws Exception {
        Reply reply = daemon.request(master().register()
                .body("{\"topicConfigSerializeWrapper\":{\"dataVersion\":{\"counter\":" + "1".repeat(21) + "}}}"));

        assertThat(reply)
                .isEqualTo(Reply.error(
                        ERROR,
                        "the body cannot be read: malformed JSON at byte 78: number has more than 20 digits"
                                + " (jsonMaxNumberLength)"));
        daemon.register(master());
    }

    // Key/value configuration.

    private Reply put(String namespace, String key, String value) throws Exception {
        return daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", namespace)
                .with("key", key)
                .with("value", value));
    }

    @Test
    void kv_configuration_is_limited_and_existing_values_can_be_replaced() throws Exception {
        assertThat(put("A", "a", "1")).isEqualTo(Reply.SUCCESS);
        assertThat(put("B", "b", "1")).isEqualTo(Reply.SUCCESS);

        assertThat(put("C", "c", "1")).isEqualTo(Reply.error(ERROR, "kvNamespacesMax: the limit of 2 is reached"));
        assertThat(put("B", "c", "1")).isEqualTo(Reply.SUCCESS);
        assertThat(put("B", "d", "1")).isEqualTo(Reply.error(ERROR, "kvKeysMax: the limit of 3 is reached"));
        assertThat(put("A", "a", "v".repeat(101)))
                .isEqualTo(Reply.error(ERROR, "the value has more than 100 bytes (kvValueMax)"));
        assertThat(put("A", "a", "v".repeat(100))).isEqualTo(Reply.SUCCESS);
        assertThat(put("B", "b", "v".repeat(100)))
                .isEqualTo(Reply.error(ERROR, "kvTotalMax: the limit of 200 is reached"));
        assertThat(put("B", "b", "2")).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.request(
                        Request.of(GET_KV_CONFIG).with("namespace", "B").with("key", "b")))
                .isEqualTo(Reply.SUCCESS.with("value", "2"));
    }

    @Test
    void remark_contains_at_most_512_characters_of_the_request() throws Exception {
        Reply reply = daemon.request(
                Request.of(GET_KV_CONFIG).with("namespace", "n".repeat(5000)).with("key", "k".repeat(5000)));

        assertThat(reply.remark().replaceAll("[^nk]", "").length()).isBetween(400, 530);
    }

    // Requests in progress and connections.

    @Test
    void registrations_that_need_more_than_the_memory_limit_are_rejected() throws Exception {
        byte[] large = DeflatedBodies.of("t".repeat(450_000));
        List<DaemonConnection> waiting = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                DaemonConnection peer = daemon.connect();
                waiting.add(peer);
                peer.send(numbered(i).register().body(large));
            }
            daemon.register(master());
            daemon.register(master().counter(2));

            for (DaemonConnection peer : waiting) {
                assertThat(peer.nextReply())
                        .isEqualTo(
                                Reply.error(
                                        ERROR,
                                        "register broker failed, decoding needs more than 400000 bytes (registrationInFlightMax)"));
            }
            assertThat(daemon.brokerGroups()).containsExactly("b1");
        } finally {
            for (DaemonConnection peer : waiting) {
                peer.close();
            }
        }
    }

    @Test
    void connection_above_the_limit_is_closed_and_others_stay_open() throws Exception {
        List<DaemonConnection> peers = new ArrayList<>();
        try {
            for (int i = 0; i < 11; i++) {
                DaemonConnection peer = daemon.connect();
                peers.add(peer);
                assertThat(peer.request(Request.of(GET_BROKER_CLUSTER_INFO)).code())
                        .isZero();
            }
            try (DaemonConnection excess = daemon.connect()) {
                assertThat(excess.isClosedByServer()).isTrue();
            }
            daemon.register(master());
            assertThat(peers.get(10)
                            .request(Request.of(GET_BROKER_CLUSTER_INFO))
                            .code())
                    .isZero();
        } finally {
            for (DaemonConnection peer : peers) {
                peer.close();
            }
        }
    }
}
