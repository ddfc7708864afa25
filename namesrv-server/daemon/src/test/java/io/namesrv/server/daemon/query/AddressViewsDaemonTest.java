package io.namesrv.server.daemon.query;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.SloppyFile;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class AddressViewsDaemonTest {
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
    private static final Request CLUSTERS = Request.of(GET_BROKER_CLUSTER_INFO);
    private static final Pattern ADDRESS = Pattern.compile("\"([\\w.-]+:\\d+)\"");
    private static final String LOCAL = "- {name: local, networks: 127.0.0.0/8, pattern: '{broker}-{id}.mq:{port}'}\n";

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    private void start(String views) throws Exception {
        write(views);
        daemon.with("addressViewsFile", file()).restart();
        daemon.register(master(), slave());
    }

    private Path file() {
        return daemon.home().resolve("views.yml");
    }

    private void write(String views) throws IOException {
        Files.writeString(file(), "views:\n" + views);
    }

    private Http enableAdminServer() {
        int port = FreePorts.forServer();
        daemon.with("adminPort", port);
        return new Http(port);
    }

    /** Sends a request twice as a client, so that the second response can come from the cache. */
    private Reply query(Request request) throws IOException {
        try (DaemonConnection client = daemon.connect()) {
            Reply reply = client.request(request);
            assertThat(client.request(request)).isEqualTo(reply);
            return reply;
        }
    }

    private static List<String> addresses(Reply reply) {
        return ADDRESS.matcher(reply.body())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(assertion);
    }

    private void awaitProblem(Http http, String problem) {
        eventually(() -> assertThat(http.get("/healthz").body())
                .contains("\"addressViewsFile: " + file() + ": " + problem + "\""));
    }

    @Test
    void clients_get_the_view_and_brokers_get_registered_addresses() throws Exception {
        start(LOCAL);
        String syncTopic = "rmq_sys_SYNC_BROKER_MEMBER_b1";
        daemon.register(master().counter(2).topics(new Topic("t1"), new Topic(syncTopic)));
        List<String> registered = List.of(TestBroker.ADDR, TestBroker.SLAVE_ADDR);

        for (Request request : List.of(ROUTE, CLUSTERS)) {
            assertThat(addresses(query(request))).containsExactly("b1-0.mq:10911", "b1-1.mq:10911");
            assertThat(addresses(daemon.request(request))).isEqualTo(registered);
            assertThat(addresses(query(request.with("addressView", "none")))).isEqualTo(registered);
            assertThat(query(request.with("addressView", "other")))
                    .isEqualTo(Reply.error(1, "unknown address view: other"));
        }
        assertThat(addresses(query(Request.of(GET_SYSTEM_TOPIC_LIST_FROM_NS)))).containsExactly("b1-0.mq:10911");
        assertThat(addresses(query(ROUTE.with("topic", syncTopic)))).isEqualTo(registered);
        assertThat(addresses(query(Request.of(GET_BROKER_MEMBER_GROUP)
                        .with("clusterName", "c1")
                        .with("brokerName", "b1"))))
                .isEqualTo(registered);
        assertThat(daemon.request(slave().register()).fields())
                .isEqualTo(Map.of("masterAddr", TestBroker.ADDR, "haServerAddr", TestBroker.HA));
    }

    @ParameterizedTest
    @EnumSource
    void pattern_maps_a_sloppy_broker_only_if_the_result_is_a_valid_address(SloppyFile file) throws Exception {
        start(LOCAL + "- {name: nat, networks: 10.0.0.0/8, pattern: 'nat:{port+1}'}");
        daemon.register(master().name(file.read("b2")).addr("b2:20911"));
        daemon.register(master().name("b3").addr(file.read("10.0.0.3") + ":30911"));

        assertThat(addresses(query(ROUTE)))
                .containsExactlyInAnyOrder("b1-0.mq:10911", "b1-1.mq:10911", "b2:20911", "b3-0.mq:30911");
        assertThat(addresses(query(ROUTE.with("addressView", "nat")))).contains("nat:20912");
    }

    @Test
    void source_in_a_trusted_proxy_header_selects_the_view() throws Exception {
        write(LOCAL + "- {name: far, networks: '2001:db8::/32', brokers: {b1: 'far:1'}}");
        daemon.with("proxyProtocolFrom", "127.0.0.1")
                .with("addressViewsFile", file())
                .restart();
        byte[] header = "PROXY TCP6 2001:db8::7 ::1 40000 9876\r\n".getBytes(StandardCharsets.US_ASCII);

        try (DaemonConnection broker = daemon.connect();
                DaemonConnection client = daemon.connect()) {
            broker.writeBytes(header);
            TestDaemon.register(broker, master());
            TestDaemon.register(broker, slave());
            client.writeBytes(header);
            assertThat(addresses(client.request(ROUTE))).containsExactly("far:1", TestBroker.SLAVE_ADDR);
        }
    }

    @Test
    void acting_master_is_mapped_by_its_registered_id() throws Exception {
        daemon.with("supportActingMaster", true);
        start(LOCAL);
        daemon.register(master().with("enableActingMaster", true), slave().with("enableActingMaster", true));
        daemon.request(master().unregister());

        assertThat(query(ROUTE).body()).contains("\"brokerAddrs\":{\"0\":\"b1-1.mq:10911\"}");
    }

    @Test
    void omitted_group_is_invisible_except_in_the_order_configuration() throws Exception {
        daemon.with("orderMessageEnable", true);
        start("- {name: local, networks: 127.0.0.1, brokers: {b1: 'mq:1'}, unmapped: omit}");
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "t1")
                .with("value", "b0:4;b1:4"));
        Request onlyOmitted = ROUTE.with("topic", "t3");
        List<Reply> before = List.of(query(ROUTE), query(CLUSTERS), query(onlyOmitted));

        daemon.register(numbered(0).cluster("c2").topics(new Topic("t1"), new Topic("t3")));

        assertThat(List.of(query(ROUTE), query(CLUSTERS), query(onlyOmitted))).isEqualTo(before);
        assertThat(query(ROUTE).body()).contains("\"brokerAddrs\":{\"0\":\"mq:1\"}", "\"b0:4;b1:4\"");
        assertThat(addresses(query(Request.of(GET_SYSTEM_TOPIC_LIST_FROM_NS)))).containsExactly("mq:1");
        assertThat(addresses(daemon.request(onlyOmitted))).containsExactly("10.1.0.1:10911");
    }

    @Test
    void filter_servers_follow_their_broker() throws Exception {
        start("- {name: local, networks: 127.0.0.1, brokers: {b1: 'mq:1'}, addresses: {'10.0.0.1:7': 'mq:7'}}");
        daemon.register(master().filterServers("10.0.0.1:7"));

        assertThat(query(ROUTE).body()).contains("\"filterServerTable\":{\"mq:1\":[\"mq:7\"]}");
    }

    @Test
    @MostlyWaits
    void changed_file_reaches_open_connections_and_waiting_queries() throws Exception {
        start(LOCAL);
        try (DaemonConnection client = daemon.connect()) {
            String version =
                    client.request(ROUTE.with("routeVersion", "0")).fields().get("routeVersion");
            Request versioned = ROUTE.with("routeVersion", version);
            assertThat(addresses(daemon.request(versioned)))
                    .as("the version of another view")
                    .containsExactly(TestBroker.ADDR, TestBroker.SLAVE_ADDR);
            client.request(CLUSTERS);
            client.send(versioned.with("routeWaitMillis", 30_000));
            eventually(() -> assertThat(daemon.controller().routeWatchers().watcherCount())
                    .isOne());

            write(LOCAL.replace(".mq:{port}", ":1"));
            eventually(() -> assertThat(addresses(query(ROUTE))).startsWith("b1-0:1"));

            assertThat(List.of(client.nextReply(), client.request(ROUTE), client.request(CLUSTERS)))
                    .allSatisfy(reply -> assertThat(addresses(reply)).containsExactly("b1-0:1", "b1-1:1"));
        }
    }

    @Test
    @MostlyWaits
    void port_opens_when_it_is_free_and_closes_without_removing_brokers() throws Exception {
        Http http = enableAdminServer();
        start(LOCAL);
        int port = FreePorts.forServer();
        try (ServerSocket occupant = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            write("- {name: nat, port: " + occupant.getLocalPort() + ", brokers: {b1: 'nat:1'}}");
            awaitProblem(http, "line 2: port: cannot listen on 127.0.0.1:" + port + ": address already in use");
            assertThat(addresses(query(ROUTE))).startsWith("b1-0.mq:10911");
        }
        eventually(() -> assertThat(addresses(query(ROUTE))).startsWith(TestBroker.ADDR));

        try (DaemonConnection client = new DaemonConnection(port);
                DaemonConnection broker = new DaemonConnection(port)) {
            assertThat(addresses(client.request(ROUTE))).startsWith("nat:1");
            assertThat(http.get("/api/v1/explain?topic=t1&client=127.0.0.1").body())
                    .contains("no address view applies; clients of port " + port + " get view nat");
            TestDaemon.register(broker, numbered(2));

            write(LOCAL);
            eventually(() -> assertThat(addresses(query(ROUTE))).startsWith("b1-0.mq:10911"));

            assertThat(client.isClosedByServer()).isTrue();
            eventually(() ->
                    assertThatThrownBy(() -> new DaemonConnection(port).close()).isInstanceOf(ConnectException.class));
            assertThat(addresses(broker.request(CLUSTERS))).contains(numbered(2).addr());
        }
    }

    @Test
    @MostlyWaits
    void bad_file_keeps_the_previous_views_and_is_reported() throws Exception {
        Http http = enableAdminServer();
        start(LOCAL);
        Reply before = query(ROUTE);

        write(LOCAL.replace("-{id}", ""));
        awaitProblem(
                http,
                "line 2: b1 (id 0, 10.0.0.1:10911) and b1 (id 1, 10.0.0.2:10911) get the same address b1.mq:10911");
        assertThat(query(ROUTE)).isEqualTo(before);

        write(LOCAL + LOCAL);
        awaitProblem(http, "line 3: name: duplicate view local");
        assertThat(query(ROUTE)).isEqualTo(before);
        assertThat(http.get("/metrics").body())
                .contains(
                        "rocketmq_namesrv_views_valid 0.0\n",
                        "rocketmq_namesrv_view_responses_total{view=\"local\"} 6.0\n",
                        "rocketmq_namesrv_view_responses_total{view=\"none\"} 0.0\n");
        assertThatThrownBy(daemon::restart)
                .hasMessage("addressViewsFile: " + file() + ": line 3: name: duplicate view local");
    }

    @Test
    @MostlyWaits
    void conflict_with_a_later_broker_is_reported_and_affects_no_other_view() throws Exception {
        Http http = enableAdminServer();
        String far = "- {name: far, networks: 192.0.2.0/24, brokers: {b1: '10.1.0.3:10911'}}";
        String conflict = "b1 (id 0, 10.0.0.1:10911) and b2 (id 0, 10.1.0.3:10911) get the same address 10.1.0.3:10911";
        start(far);

        daemon.register(numbered(2));

        awaitProblem(http, "line 2: " + conflict);
        assertThat(http.json("/api/v1/explain?topic=t1&view=far").getList("steps", JSONObject.class))
                .extracting("step", "ok", "broker", "text")
                .contains(tuple("address", false, "b1", "line 2: " + conflict));
        assertThat(addresses(query(CLUSTERS)))
                .containsExactly(TestBroker.ADDR, TestBroker.SLAVE_ADDR, "10.1.0.3:10911");

        write(LOCAL + far);
        awaitProblem(http, "line 3: " + conflict);
        assertThat(addresses(query(ROUTE))).containsExactly("b1-0.mq:10911", "b1-1.mq:10911");
    }

    @Test
    void route_watch_reports_a_topic_whose_version_is_from_another_view() throws Exception {
        start(LOCAL);
        Request watch = ROUTE.with("routeWatch", 1);
        String outsideOfView = daemon.request(watch.body("t1 0\n")).body();

        String inView = query(watch.body(outsideOfView)).body();

        assertThat(inView).startsWith("t1 ").isNotEqualTo(outsideOfView);
        assertThat(query(watch.body(inView)).body()).isEmpty();
    }
}
