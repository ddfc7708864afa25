package io.namesrv.server.daemon.cluster;

import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import example.PrintRoute;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.server.client.KVWrite;
import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.client.NamesrvClientOptions;
import io.namesrv.server.client.RouteAnswer;
import io.namesrv.server.client.RouteVersion;
import io.namesrv.server.client.TopicRoute;
import io.namesrv.server.support.Checkout;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.netty.handler.ssl.SslContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the client library with a daemon. */
@Isolated("replaces System.out")
final class NamesrvClientDaemonTest {
    private static final NamesrvClientOptions PATIENT =
            NamesrvClientOptions.DEFAULT.withRequestTimeout(Duration.ofSeconds(20));

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("orderMessageEnable", "true");

    private NamesrvClient client() {
        return new NamesrvClient(daemon.address(), PATIENT, Optional::empty);
    }

    private void registerBrokers() throws IOException {
        daemon.register(
                master().name("b-ü").with("__ZONE_NAME", "zöne").filterServers("10.0.0.1:1"),
                slave().name("b-ü").with("enableActingMaster", "true"),
                TestBroker.numbered(2)
                        .cluster("c2")
                        .queueMapping("""
                        {"bname":"b2","currIdMap":{"0":0,"1":1},"dirty":false,"epoch":5,"scope":"__global__",\
                        "topic":"t1","totalQueues":2}""")
                        .topics(new TestBroker.Topic("t1").queues(8).perm(4).sysFlag(3), new TestBroker.Topic("t3")));
    }

    @ParameterizedTest
    @EnumSource
    void client_returns_the_routes_clusters_and_topics_of_the_daemon(SerializeType serializeType) throws Exception {
        registerBrokers();
        TopicRouteData route = daemon.routes().pickupTopicRouteData("t1", false).orElseThrow();
        NamesrvClientOptions options = PATIENT.withRemoting(ClientOptions.DEFAULT.withSerializeType(serializeType));
        try (NamesrvClient client = new NamesrvClient(daemon.address(), options, Optional::empty)) {
            client.putKVConfig("ORDER_TOPIC_CONFIG", "t1", "b2:8").join();

            assertThat(client.route("t1").join())
                    .isEqualTo(
                            new RouteAnswer.Found(daemon.address(), new TopicRoute(route, "b2:8"), Optional.empty()));
            assertThat(client.route("unknown").join())
                    .isEqualTo(new RouteAnswer.NoRoute(daemon.address(), Optional.empty()));
            assertThat(client.clusterInfo().join()).isEqualTo(daemon.routes().clusterInfo());
            assertThat(client.topicList().join()).containsExactlyInAnyOrder("t1", "t2", "t3");
            assertThat(client.askAllForClusterInfo().join().given().get(daemon.address()))
                    .extracting(answer -> answer.value())
                    .isEqualTo(daemon.routes().clusterInfo());
            assertThat(client.askAllForRoute("t1").join().union()).contains(new TopicRoute(route, "b2:8"));
        }
    }

    @Test
    void client_with_a_route_version_gets_changes_and_can_wait_for_them() throws Exception {
        registerBrokers();
        try (NamesrvClient client = client()) {
            RouteAnswer first = client.route("t3", RouteVersion.NONE).join();
            assertThat(first).isInstanceOf(RouteAnswer.Found.class);
            RouteVersion currentVersion = first.version().orElseThrow();
            assertThat(client.route("t3", currentVersion).join())
                    .isEqualTo(new RouteAnswer.Unchanged(daemon.address(), first.version()));
            RouteAnswer absent = client.route("t4", RouteVersion.NONE).join();

            CompletableFuture<RouteAnswer> changed = client.route("t3", currentVersion, Duration.ofSeconds(20));
            CompletableFuture<RouteAnswer> appeared =
                    client.route("t4", absent.version().orElseThrow(), Duration.ofSeconds(20));
            await().until(() -> daemon.controller().routeWatchers().watcherCount() == 2);
            daemon.register(TestBroker.numbered(2)
                    .cluster("c2")
                    .counter(9)
                    .topics(new TestBroker.Topic("t3").queues(2), new TestBroker.Topic("t4")));

            assertThat(changed.join()).isInstanceOf(RouteAnswer.Found.class);
            assertThat(changed.join().version()).isNotEqualTo(first.version());
            assertThat(appeared.join()).isInstanceOf(RouteAnswer.Found.class);
        }
    }

    @Test
    void key_value_settings_are_written_read_and_deleted() {
        String large = "ü\"\n".repeat(20_000);
        try (NamesrvClient client = client()) {
            assertThat(client.getKVConfig("n", "k").join()).isEmpty();
            assertThat(client.getKVListByNamespace("n").join()).isEmpty();

            KVWrite put = client.putKVConfig("n", "k", large).join();

            assertThat(put.everywhere()).isTrue();
            assertThat(put.acknowledged()).containsOnlyKeys(daemon.address());
            assertThat(client.getKVConfig("n", "k").join()).contains(large);
            assertThat(client.getKVListByNamespace("n").join()).contains(new TreeMap<>(Map.of("k", large)));
            assertThat(client.deleteKVConfig("n", "k").join().everywhere()).isTrue();
            assertThat(client.getKVConfig("n", "k").join()).isEmpty();
        }
    }

    @Test
    void client_connects_with_tls() throws Exception {
        TlsOptions defaults = TlsOptions.DEFAULT;
        Optional<SslContext> context = new ReloadingSslContexts(new TlsOptions(
                        defaults.mode(), true, defaults.clientAuth(), defaults.server(), true, defaults.client()))
                .client();
        try (NamesrvClient client = new NamesrvClient(daemon.address(), PATIENT, () -> context)) {
            assertThat(client.topicList().join()).isEmpty();
        }
    }

    @Test
    void client_reconnects_after_a_restart_of_the_daemon() throws Exception {
        daemon.register(master());
        String previousAddress = daemon.address();
        try (NamesrvClient client = client()) {
            assertThat(client.topicList().join()).hasSize(2);
            daemon.restart();
            String list = previousAddress + ";" + daemon.address();
            try (NamesrvClient both = new NamesrvClient(list, PATIENT, Optional::empty)) {
                assertThat(both.topicList().join()).isEmpty();
                assertThat(both.servers())
                        .extracting(state -> state.server())
                        .containsExactly(daemon.address(), previousAddress);
            }
        }
    }

    @Test
    void example_in_the_documentation_works() throws Exception {
        daemon.register(master());
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream originalOut = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            PrintRoute.main(new String[] {daemon.address(), "t1"});
        } finally {
            System.setOut(originalOut);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8).lines())
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("b1 {0=" + TestBroker.ADDR + "}"),
                        line -> assertThat(line).matches(daemon.address() + " answered in \\d+ ms"),
                        line -> assertThat(line).isEqualTo("they agree"));
    }

    @Test
    void documentation_contains_the_source_of_the_example() throws IOException {
        Path root = Checkout.root();
        String example = Files.readString(root.resolve("namesrv-server/daemon/src/test/java/example/PrintRoute.java"));

        assertThat(Files.readString(root.resolve("docs/java.md"))).contains("```java\n" + example + "```\n");
    }
}
