package io.namesrv.server.daemon.cli;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.LogLines;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.client.ResponseBodyParser;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.protocol.NameEscapes;
import io.namesrv.server.request.registration.RegistrationProcessor;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.SloppyFile;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the names and addresses from sloppy files through routes, restarts, commands, the HTTP API and metrics. */
final class SloppyBrokersDaemonTest {
    private static final Pattern RAW_CONTROL = Pattern.compile("[\\p{Cc}&&[^\\n]]");
    private static final Pattern SHELL_WORD = Pattern.compile("(?:'[^']*'|\\\\'|[^ '])+");

    private final int adminPort = FreePorts.forServer();
    private final Http http = new Http(adminPort);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", adminPort).with("metricsPerBroker", true);

    @RegisterExtension
    final TestDaemon peer = new TestDaemon();

    private static TestBroker master(SloppyFile file) {
        return named(file.read("c1"), file.read("b1")).with("haServerAddr", file.read("10.0.0.1") + ":10912");
    }

    /** A broker has topics that are named after its cluster and its group. */
    private static TestBroker named(String cluster, String name) {
        return TestBroker.master()
                .cluster(cluster)
                .name(name)
                .topics(new Topic("orders"), new Topic(cluster), new Topic(name));
    }

    private TopicRouteData route() throws IOException {
        Reply reply = daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "orders"));
        return ResponseBodyParser.topicRoute(reply.body().getBytes(UTF_8)).data();
    }

    private Result run(String... arguments) {
        Result result =
                new CliInvocation(daemon.home()).with("adminPort", adminPort).run(arguments);
        assertThat(result.out() + result.err()).doesNotContainPattern(RAW_CONTROL);
        return result;
    }

    /** Runs a printed command with the words that a shell passes. {@code PrintedCommandsIT} uses a real shell. */
    private Result paste(String command) {
        assertThat(command).matches("mqnamesrv [ -~]+");
        return run(SHELL_WORD
                .matcher(command.replace("\"${NAMESRV_ADDR:?set it to all name servers}\"", daemon.address()))
                .results()
                .skip(1)
                .map(word -> word.group().replaceAll("'([^']*)'|\\\\(')", "$1$2"))
                .toArray(String[]::new));
    }

    private String drain(String group) {
        Result drained = run("drain", NameEscapes.escape(group), "--yes", "-n", daemon.address());
        assertThat(drained.exitCode()).as(drained.err()).isZero();
        return drained.err().replaceFirst("(?s).*To undo.*?: ([^\n]*).*", "$1");
    }

    private JSONObject awaitProblem(String check) {
        return await(check)
                .atMost(Duration.ofSeconds(30))
                .until(() -> problems(check), found -> !found.isEmpty())
                .get(0);
    }

    private List<JSONObject> problems(String check) throws Exception {
        return http.json("/api/v1/problems").getList("items", JSONObject.class).stream()
                .filter(problem -> problem.getString("check").equals(check))
                .toList();
    }

    private static String encode(String name) {
        return URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    @ParameterizedTest
    @EnumSource
    void slave_learns_its_master_and_the_route_is_unchanged_after_a_restart(SloppyFile file) throws Exception {
        daemon.with("routeSnapshotEnable", true).restart();
        TestBroker master = master(file);
        TestBroker slave = master.id(1).addr(file.read("10.0.0.2") + ":10911");
        daemon.register(master);

        for (SerializeType type : SerializeType.values()) {
            assertThat(daemon.request(slave.register().encodedAs(type)).fields())
                    .isEqualTo(Map.of("masterAddr", master.addr(), "haServerAddr", file.read("10.0.0.1") + ":10912"));
        }
        TopicRouteData route = route();
        BrokerData group = route.brokerDatas().get(0);
        assertThat(List.of(group.cluster(), group.brokerName(), group.brokerAddrs()))
                .containsExactly(master.cluster(), master.name(), Map.of(0L, master.addr(), 1L, slave.addr()));
        assertThat(awaitProblem("broker_address_unusable").getString("object")).isEqualTo(master.name() + "/1");

        daemon.restart();
        assertThat(route()).isEqualTo(route);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DefaultCluster", "c1 ", "", "c1 # remark"})
    void slave_that_states_another_cluster_stays_in_its_group_and_is_reported_until_it_is_corrected(String cluster)
            throws Exception {
        TestBroker master = named("c1", "b1");
        TestBroker slave = master.id(1).addr(TestBroker.SLAVE_ADDR).cluster(cluster);
        daemon.register(master, slave);

        assertThat(daemon.routes().clusterInfo().clusterAddrTable()).containsOnlyKeys("c1");
        assertThat(daemon.request(slave.register()).fields()).containsEntry("masterAddr", master.addr());
        assertThat(daemon.request(slave.queryDataVersion()).fields()).containsEntry("changed", "false");
        awaitProblem("broker_identity_contested");
        assertThat(run("doctor").out())
                .contains(
                        "b1/1 states the cluster \"" + cluster + "\", but its group is in \"c1\".",
                        Advice.CORRECT_CLUSTER.text());
        assertThat(run("explain", "orders").out())
                .startsWith("Producers can send to orders, and consumers can read it.");

        daemon.register(slave.cluster("c1"));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> problems("broker_identity_contested").isEmpty());
    }

    @Test
    void rename_that_starts_at_the_slave_is_no_problem_once_the_master_follows() throws Exception {
        TestBroker master = named("c1", "b1");
        daemon.register(master, master.id(1).addr(TestBroker.SLAVE_ADDR).cluster("c2"));
        awaitProblem("broker_identity_contested");

        daemon.register(master.cluster("c2"));

        assertThat(daemon.routes().clusterInfo().clusterAddrTable()).containsOnlyKeys("c2");
        await().atMost(Duration.ofSeconds(30))
                .until(() -> problems("broker_identity_contested").isEmpty());
    }

    @Test
    void cluster_of_a_slave_is_logged_at_a_limited_rate() throws Exception {
        TestBroker master = named("c1", "logged");
        daemon.register(master);
        try (LogLines log = new LogLines(RegistrationProcessor.class)) {
            for (int i = 0; i < 20; i++) {
                daemon.register(master.id(1).addr(TestBroker.SLAVE_ADDR).cluster("c1 "));
            }

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("broker=logged"))
                    .hasSize(5)
                    .allMatch(
                            line -> line.startsWith(
                                    "WARN slave states another cluster than its group stated=\"c1 \" used=\"c1\" broker=logged id=1 from="));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep", "omit"})
    void address_with_a_blank_is_a_fault_of_the_broker_and_not_of_a_view(String unmapped) throws Exception {
        Path views = Files.writeString(daemon.home().resolve("views.yml"), """
                views:
                  - name: office
                    networks: [192.168.0.0/16]
                    pattern: "{host}:{port+20000}"
                    unmapped: %s
                """.formatted(unmapped));
        daemon.with("addressViewsFile", views).restart();
        TestBroker master = named("c1", "b1");
        daemon.register(master, master.id(1).addr("localhost :10921"));

        awaitProblem("broker_address_unusable");

        assertThat(run("doctor").out()).contains(Advice.CORRECT_ADDRESS.text()).doesNotContain("views.yml");
        Result status = run("status");
        assertThat(status.exitCode()).as(status.out()).isZero();
    }

    /** While the master is down, a sticky drain stores the typed text as the name of a group. */
    @ParameterizedTest
    @ValueSource(strings = {TestBroker.ADDR, "b1/0"})
    void undo_by_master_ends_the_drain_of_its_group_and_that_of_the_stored_text(String typed) throws Exception {
        daemon.with("permWipeSticky", true).restart();
        String[] drain = {"drain", typed, "--yes", "-n", daemon.address()};
        run(drain);
        daemon.register(named("c1", "b1"));
        run(drain);
        assertThat(route().queueDatas().get(0).perm()).isEqualTo(4);
        assertThat(run("drain", "b2", "--undo", "-n", daemon.address()).err()).contains("still drained: ", typed);

        Result undone = run("drain", typed, "--undo", "--json", "-n", daemon.address());

        assertThat(undone.exitCode()).isZero();
        assertThat(undone.err()).contains("the stored name " + typed + " is removed\n");
        assertThat(JSON.parseObject(undone.out()).getString("broker")).isEqualTo("b1");
        assertThat(route().queueDatas().get(0).perm()).isEqualTo(6);
        assertThat(undone.err()
                        + run("drain", "b1", "--undo", "-n", daemon.address()).err())
                .doesNotContain("still drained");
    }

    @ParameterizedTest
    @ValueSource(ints = {246, -1, Integer.MAX_VALUE, Integer.MIN_VALUE})
    void empty_cluster_empty_host_and_any_permission_survive_a_restart(int perm) throws Exception {
        daemon.with("routeSnapshotEnable", true).restart();
        daemon.register(named("", "b1").addr(":10911").topics(new Topic("orders").perm(perm), new Topic("")));

        daemon.restart();

        assertThat(route().queueDatas()).containsExactly(new QueueData("b1", 4, 4, perm, 0));
        assertThat(route().brokerDatas().get(0).cluster()).isEmpty();
        assertThat(route().brokerDatas().get(0).brokerAddrs()).isEqualTo(Map.of(0L, ":10911"));
        assertThat(daemon.routes().allTopicList()).containsExactly("orders");
    }

    /** The memory limit of the tables counts the name of a group once for each broker, and not for each topic. */
    @Test
    void topics_of_different_registrations_share_the_name_of_their_group() throws Exception {
        TestBroker master = master(SloppyFile.LONG_REMARK);
        daemon.register(master);
        daemon.register(master.counter(2).topics(new Topic("invoices").queues(1)));

        assertThat(daemon.routes()
                        .topic("invoices")
                        .orElseThrow()
                        .queues()
                        .get(0)
                        .brokerName())
                .isSameAs(daemon.routes()
                        .topic("orders")
                        .orElseThrow()
                        .queues()
                        .get(0)
                        .brokerName());
    }

    @Test
    void zone_keeps_the_end_of_its_remark() throws Exception {
        String zone = SloppyFile.CHINESE_REMARK_AFTER_TAB.read("east");

        daemon.register(named("c1", "b1").with("__ZONE_NAME", zone));

        assertThat(route().brokerDatas().get(0).zoneName()).isEqualTo(zone);
    }

    @ParameterizedTest
    @EnumSource
    void printed_undo_ends_the_drain(SloppyFile file) throws Exception {
        daemon.register(master(file));

        String undo = drain(file.read("b1"));

        assertThat(route().queueDatas().get(0).perm()).isEqualTo(4);
        assertThat(paste(undo).exitCode()).isZero();
        assertThat(route().queueDatas().get(0).perm()).isEqualTo(6);
    }

    @ParameterizedTest
    @EnumSource
    void printed_undo_ends_the_sticky_drain_of_a_stopped_broker(SloppyFile file) throws Exception {
        daemon.with("permWipeSticky", true).restart();
        TestBroker master = master(file);
        daemon.register(master);
        String undo = drain(master.name());
        daemon.request(master.unregister());

        assertThat(paste(undo).exitCode()).isZero();

        daemon.register(master);
        assertThat(route().queueDatas().get(0).perm()).isEqualTo(6);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REMARK") // checks suggest no command with a quote in a name
    void command_that_explain_suggests_ends_the_drain(SloppyFile file) throws Exception {
        daemon.register(master(file));
        drain(file.read("b1"));

        String explanation = run("explain", "orders").out();

        assertThat(paste(explanation.replaceFirst("(?s).*?(mqnamesrv drain [^\n]*).*", "$1"))
                        .exitCode())
                .isZero();
        assertThat(route().queueDatas().get(0).perm()).isEqualTo(6);
    }

    @ParameterizedTest
    @EnumSource
    void api_and_commands_select_the_group(SloppyFile file) throws Exception {
        TestBroker master = master(file);
        daemon.register(master, TestBroker.numbered(1));
        String typed = NameEscapes.escape(master.name());

        assertThat(http.json("/api/v1/brokers/" + encode(master.name())).getString("cluster"))
                .isEqualTo(master.cluster());
        assertThat(http.json("/api/v1/clusters/" + encode(master.cluster())).getIntValue("groups"))
                .isEqualTo(1);
        assertThat(run("topics", "--broker", typed).out()).contains("orders").doesNotContain("t1a");
        assertThat(JSON.parseObject(run("impact", typed, "--json").out()).getList("brokers", String.class))
                .containsExactly(master.name() + "/0");
        assertThat(JSON.parseObject(run("drain", typed, "--json", "--yes", "-n", daemon.address())
                                .out())
                        .getString("broker"))
                .isEqualTo(master.name());
    }

    @ParameterizedTest
    @EnumSource
    void lost_broker_is_reported_without_raw_control_characters_and_can_be_dismissed(SloppyFile file) throws Exception {
        TestBroker master = master(file).with("__ZONE_NAME", file.read("east"));
        daemon.register(master);
        try (DaemonConnection slave = daemon.connect()) {
            TestDaemon.register(slave, master.id(1).addr(file.read("10.0.0.2") + ":10911"));
        }
        assertThat(awaitProblem("broker_lost").getString("object")).isEqualTo(master.name() + "/1");

        List<String> outputs = new ArrayList<>();
        for (String path : List.of("/metrics", "/api/v1/events", "/api/v1/brokers", "/api/v1/discovery/brokers")) {
            outputs.add(http.get(path).body());
        }
        for (String command : List.of("status", "doctor", "brokers", "clusters", "events")) {
            outputs.addAll(List.of(run(command).out(), run(command, "--json").out()));
        }
        assertThat(outputs).noneMatch(RAW_CONTROL.asPredicate());
        assertThat(outputs.get(0)).contains("broker_last_seen_age_seconds{broker=\"b1");

        assertThat(run("dismiss", NameEscapes.escape(master.name())).out()).endsWith(": 1 lost broker dismissed\n");
    }

    @ParameterizedTest
    @EnumSource
    void rejected_broker_is_reported_under_its_registered_name(SloppyFile file) throws Exception {
        TestBroker master = master(file);
        daemon.register(master);

        daemon.request(master.register().with("bodyCrc32", 5));

        assertThat(awaitProblem("broker_rejected").getString("object")).isEqualTo(master.name() + "/0");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REMARK") // no client can parse a name with a colon
    void order_configuration_needs_no_change_even_if_the_group_is_lost(SloppyFile file) throws Exception {
        TestBroker master = master(file);
        daemon.with("orderMessageEnable", true).restart();
        daemon.register(TestBroker.numbered(2).topics(new Topic("orders"), new Topic("b2")), master);
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "orders")
                .with("value", master.name() + ":4;b2:4"));
        assertThat(run("drain", NameEscapes.escape(master.name()), "--yes", "-n", daemon.address())
                        .err())
                .contains("producers of order topics ignore the drain");
        assertThat(run("doctor").out()).doesNotContain("updateOrderConf", "does not have the form");

        daemon.request(master.unregister());

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(run("doctor").out()).contains("which is not registered."));
    }

    @Test
    void peer_passes_on_all_values() throws Exception {
        for (SloppyFile file : SloppyFile.values()) {
            daemon.register(master(file).addr(file.read("10.0.0.1") + ":10911"));
        }
        daemon.register(named("", "b2").addr(":10911").topics(new Topic("orders").perm(246), new Topic("")));
        peer.with("bootstrapPeers", daemon.address()).restart();

        assertThat(peer.brokerGroups()).hasSize(SloppyFile.values().length + 1);
        Result comparison = run("compare", daemon.address(), peer.address());
        assertThat(comparison.exitCode()).as(comparison.out()).isZero();
    }
}
