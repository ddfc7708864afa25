package io.namesrv.server.daemon.registration;

import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.Request.putKey;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that bugs of NameServer 4.9.7 and 5.3.3 do not occur here, as far as a client can observe them. The numbers are
 * those of {@code docs/deviations.md}. Race conditions are tested in {@link OriginalRacesDaemonTest}. Bug 20 is only
 * visible inside the process. Rules of the tables alone are tested in {@code OriginalFaultsTest}.
 */
final class OriginalFaultsDaemonTest {
    private static final Request CLUSTERS = Request.of(GET_BROKER_CLUSTER_INFO);
    private static final Reply NO_CLUSTERS = Reply.json("{\"brokerAddrTable\":{},\"clusterAddrTable\":{}}");
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
    private static final String ORDER = "ORDER_TOPIC_CONFIG";

    private final FakeMonotonicClock ticker = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(ticker);

    @Test
    void fault_01_previous_address_of_a_broker_is_forgotten() throws Exception {
        DaemonConnection previous = daemon.connect();
        TestDaemon.register(previous, master().filterServers("10.0.0.9:1"));
        daemon.register(master().addr("10.0.0.5:10911"));
        RouteTableDump moved = daemon.dumpTables();

        Reply response = daemon.request(master().queryDataVersion());
        previous.close();
        ticker.advance(119_000);
        daemon.request(master().addr("10.0.0.5:10911").heartbeat());
        ticker.advance(2_000);
        daemon.internals().scanNow();

        assertThat(response).isEqualTo(Reply.SUCCESS.with("changed", "true"));
        assertThat(daemon.dumpTables()).isEqualTo(moved);
    }

    @Test
    void fault_03_broker_of_a_renamed_cluster_is_listed_once_and_removed_with_its_connection() throws Exception {
        DaemonConnection peer = daemon.connect();
        TestDaemon.register(peer, master());
        TestDaemon.register(peer, master().cluster("c2"));

        Reply renamed = daemon.request(CLUSTERS);
        peer.close();

        assertThat(renamed).isEqualTo(Reply.json("""
                {"brokerAddrTable":{"b1":{"brokerAddrs":{0:"10.0.0.1:10911"},"brokerName":"b1","cluster":"c2",
                  "enableActingMaster":false}},
                 "clusterAddrTable":{"c2":["b1"]}}"""));
        daemon.awaitGroupRemoved("b1");
        assertThat(daemon.request(CLUSTERS)).isEqualTo(NO_CLUSTERS);
        assertThat(daemon.request(ROUTE).code()).isEqualTo(17);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"topicConfigSerializeWrapper\":null}",
                "{\"topicConfigSerializeWrapper\":{\"topicConfigTable\":null}}",
                "{\"topicConfigSerializeWrapper\":{\"dataVersion\":null,\"topicConfigTable\":{}}}",
            })
    void fault_04_registration_with_a_success_response_is_applied(String body) throws Exception {
        assertThat(daemon.request(master().register().body(body))).isEqualTo(Reply.SUCCESS);

        assertThat(daemon.request(CLUSTERS)).isEqualTo(Reply.json("""
                {"brokerAddrTable":{"b1":{"brokerAddrs":{0:"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1",
                  "enableActingMaster":false}},
                 "clusterAddrTable":{"c1":["b1"]}}"""));
    }

    @Test
    void fault_04_registration_without_a_cluster_is_rejected() throws Exception {
        Reply reply = daemon.request(master().register().without("clusterName"));

        assertThat(reply).isEqualTo(Reply.error(1, "the custom field <clusterName> is null"));
        assertThat(daemon.request(CLUSTERS)).isEqualTo(NO_CLUSTERS);
    }

    @Test
    void fault_05_all_brokers_of_a_connection_are_removed_with_it() throws Exception {
        daemon.register(master());
        RouteTableDump before = daemon.dumpTables();
        DaemonConnection container = daemon.connect();
        for (int i = 2; i < 22; i++) {
            TestDaemon.register(container, numbered(i));
        }

        container.close();

        daemon.awaitTableSizes(before.sizes());
        assertThat(daemon.dumpTables().routes()).isEqualTo(before.routes());
    }

    @Test
    void fault_11_invalid_unregistration_does_not_prevent_others() throws Exception {
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            daemon.register(numbered(i));
            requests.add(numbered(i).unregister());
            requests.add(numbered(i).unregister().without("brokerId"));
        }

        try (DaemonConnection peer = daemon.connect()) {
            List<Reply> replies = peer.requestAll(requests);
            for (int i = 0; i < 20; i++) {
                assertThat(replies.get(2 * i)).isEqualTo(Reply.SUCCESS);
                assertThat(replies.get(2 * i + 1)).isEqualTo(Reply.error(1, "the custom field <brokerId> is null"));
            }
        }
        assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"configTable\":{\"ORDER_TOPIC_CONFIG\":{\"t1\":\"b1:"})
    void fault_12_truncated_file_does_not_prevent_the_start_and_is_preserved(String content) throws Exception {
        Path file = daemon.dataFile("kvConfig.json");
        daemon.stop();
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);

        daemon.restart();
        Reply reply = daemon.request(putKey("ns", "k", "v"));

        assertThat(reply).isEqualTo(Reply.SUCCESS);
        assertThat(file).hasContent("{\"configTable\":{\"ns\":{\"k\":\"v\"}}}");
        assertThat(quarantinedFiles(file))
                .hasSize(content.isEmpty() ? 0 : 1)
                .allSatisfy(quarantined -> assertThat(quarantined).hasContent(content));
    }

    private static List<Path> quarantinedFiles(Path file) throws IOException {
        try (Stream<Path> files = Files.list(file.getParent())) {
            return files.filter(path -> path.getFileName().toString().startsWith(file.getFileName() + ".bad-"))
                    .toList();
        }
    }

    @Test
    void fault_13_zone_filter_keeps_the_json_format_of_the_caller() throws Exception {
        daemon.register(master().with("__ZONE_NAME", "z1"));
        Request zoned = ROUTE.with("__ZONE_MODE", "true").with("__ZONE_NAME", "z1");

        assertThat(daemon.request(zoned.version(479)).body()).contains("\"brokerAddrs\":{\"0\":");
        assertThat(daemon.request(zoned.version(400)).body()).contains("\"brokerAddrs\":{0:");
        assertThat(daemon.request(zoned.version(400).with("acceptStandardJsonOnly", "true"))
                        .body())
                .contains("\"brokerAddrs\":{\"0\":");
    }

    @Test
    void fault_15_mapping_of_a_static_topic_is_removed_with_its_broker() throws Exception {
        daemon.register(staticTopic());

        daemon.request(master().unregister());
        daemon.register(master());

        assertThat(daemon.request(ROUTE).body()).contains("queueDatas").doesNotContain("topicQueueMappingByBroker");
    }

    private static TestBroker staticTopic() {
        return master().queueMapping("{\"topic\":\"t1\",\"bname\":\"b1\",\"totalQueues\":1,\"currIdMap\":{\"0\":0}}");
    }

    @Test
    void fault_19_expired_broker_does_not_close_the_connection_of_another_broker() throws Exception {
        DaemonConnection container = daemon.connect();
        TestDaemon.register(container, master());
        TestDaemon.register(container, numbered(2));
        ticker.advance(119_000);
        container.request(numbered(2).heartbeat());
        ticker.advance(2_000);

        daemon.internals().scanNow();

        assertThat(daemon.brokerGroups()).containsExactly("b2");
        assertThat(container.request(CLUSTERS).code()).isZero();
        container.close();
        daemon.awaitGroupRemoved("b2");
    }

    @Test
    void fault_19_connection_is_closed_with_the_last_of_its_brokers() throws Exception {
        DaemonConnection container = daemon.connect();
        TestDaemon.register(container, master());
        TestDaemon.register(container, numbered(2));
        ticker.advance(121_000);

        daemon.internals().scanNow();

        assertThat(daemon.brokerGroups()).isEmpty();
        assertThat(container.isClosedByServer()).isTrue();
    }

    @Test
    void fault_21_route_contains_no_null_filter_servers() throws Exception {
        daemon.register(master().filterServers("10.0.0.9:1"), slave());

        assertThat(daemon.request(ROUTE).body())
                .contains("\"filterServerTable\":{\"10.0.0.1:10911\":[\"10.0.0.9:1\"]}");
    }

    @Test
    void fault_21_null_value_is_rejected() throws Exception {
        Reply reply = daemon.request(putKey("ns", "k", "v").without("value"));

        assertThat(reply).isEqualTo(Reply.error(1, "value is null"));
        assertThat(daemon.request(Request.of(GET_KVLIST_BY_NAMESPACE).with("namespace", "ns"))
                        .code())
                .isEqualTo(22);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, -32768, 0, 36, 37, 32767})
    void fault_21_registration_of_any_release_is_accepted(int version) throws Exception {
        for (SerializeType serializeType : SerializeType.values()) {
            Request request = master().register().version(version).encodedAs(serializeType);
            assertThat(daemon.request(request)).isEqualTo(Reply.SUCCESS);
        }
        assertThat(daemon.brokerGroups()).containsExactly("b1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocketmqHome=/x", "listenPort=1", "serverSocketBacklog=7", "waitSecondsForService=soon"})
    void fault_22_setting_without_effect_is_rejected_and_stays_unchanged(String line) throws Exception {
        Reply before = daemon.request(Request.of(GET_NAMESRV_CONFIG));

        Reply reply = daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body(line));

        assertThat(reply.code()).isIn(1, 16);
        assertThat(daemon.request(Request.of(GET_NAMESRV_CONFIG))).isEqualTo(before);
        assertThat(daemon.dataFile("namesrv.properties")).doesNotExist();
        daemon.restart();
    }

    @Test
    void fault_23_empty_namespace_is_removed_unless_it_is_the_one_of_order_topics() throws Exception {
        for (String namespace : List.of("ns", ORDER)) {
            daemon.request(putKey(namespace, "t1", "b1:4"));
            daemon.request(
                    Request.of(DELETE_KV_CONFIG).with("namespace", namespace).with("key", "t1"));
        }
        assertEmptied();

        daemon.restart();

        assertEmptied();
        assertThat(daemon.request(master().register())).isEqualTo(Reply.json("{\"table\":{}}"));
    }

    private void assertEmptied() throws IOException {
        assertThat(daemon.request(Request.of(GET_KVLIST_BY_NAMESPACE).with("namespace", "ns")))
                .isEqualTo(Reply.error(22, "No config item, Namespace: ns"));
        assertThat(daemon.request(Request.of(GET_KVLIST_BY_NAMESPACE).with("namespace", ORDER)))
                .isEqualTo(Reply.json("{\"table\":{}}"));
    }
}
