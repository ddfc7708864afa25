package io.namesrv.server.daemon.cluster;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.alibaba.fastjson2.JSON;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CommandResult;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code mqnamesrv drain} with a server that changes permissions as Apache's does. */
final class DrainBesideApacheDaemonTest {
    private static final Map<String, Integer> DECLARED = Map.of("SELF_TEST_TOPIC", 6, "orders", 6, "archive", 4);
    private static final Map<String, Integer> ALL_OPEN = Map.of("SELF_TEST_TOPIC", 6, "orders", 6, "archive", 6);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    private final Map<String, Integer> apachePerms = new ConcurrentHashMap<>(DECLARED);
    private volatile int rejectedCode;
    private volatile String group = """
            {"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1"}""";
    private FakeNamesrv apache;

    @BeforeEach
    void startApache() throws IOException {
        apache = FakeNamesrv.unresponsive().respondWith(request -> CompletableFuture.completedFuture(respond(request)));
    }

    @AfterEach
    void stopApache() {
        apache.close();
    }

    private RemotingCommand respond(RemotingCommand request) {
        if (request.code() == rejectedCode) {
            return RemotingCommand.error(1, "disable");
        }
        return switch (request.code()) {
            case WIPE_WRITE_PERM_OF_BROKER, ADD_WRITE_PERM_OF_BROKER -> changePerms(request);
            case GET_ROUTEINFO_BY_TOPIC ->
                FakeNamesrv.body(
                        """
                    {"brokerDatas":[%s],"queueDatas":[
                      {"brokerName":"b1","perm":%d,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}""".formatted(group, apachePerms.get(request.extFields().get("topic"))));
            case GET_BROKER_CLUSTER_INFO -> FakeNamesrv.body("""
                    {"brokerAddrTable":{"b1":%s},"clusterAddrTable":{"c1":["b1"]}}""".formatted(group));
            case GET_ALL_TOPIC_LIST_FROM_NAMESERVER ->
                FakeNamesrv.body(JSON.toJSONString(Map.of("topicList", apachePerms.keySet())));
            case GET_NAMESRV_CONFIG -> FakeNamesrv.body("listenPort=9876\n");
            default -> RemotingCommand.error(22, "No config item");
        };
    }

    private RemotingCommand changePerms(RemotingCommand request) {
        boolean add = request.code() == ADD_WRITE_PERM_OF_BROKER;
        boolean known = "b1".equals(request.extFields().get("brokerName"));
        if (known) {
            apachePerms.replaceAll((topic, perm) -> add ? 6 : perm & ~2);
        }
        return RemotingCommand.success().withExtField(add ? "addTopicCount" : "wipeTopicCount", known ? "3" : "0");
    }

    private String mixedList(Map<String, Integer> perms) throws IOException {
        daemon.register(master().topics(perms.entrySet().stream()
                .map(topic -> new Topic(topic.getKey(), 4, 4, topic.getValue(), 0))
                .toArray(Topic[]::new)));
        return apache.address() + ";127.0.0.1:" + daemon.port();
    }

    private static void drain(String servers) {
        CommandResult.run("drain", "b1", "--no-impact", "--on", servers);
    }

    private static CommandResult undo(String servers) {
        return CommandResult.run("drain", "b1", "--undo", "--on", servers);
    }

    @Test
    void server_that_is_not_drained_keeps_its_read_only_topics() throws Exception {
        for (String servers : new String[] {apache.address(), mixedList(DECLARED)}) {
            CommandResult result = undo(servers);

            assertThat(apachePerms).isEqualTo(DECLARED);
            assertThat(result.exitCode()).isZero();
            assertThat(result.lines())
                    .startsWith(apache.address() + ": write permission unchanged, nothing to restore");
            assertThat(result.out()).doesNotContain("Note:");
        }
    }

    @Test
    void broker_that_declares_all_topics_read_only_stays_read_only() throws Exception {
        apachePerms.replaceAll((topic, perm) -> 4);

        assertThat(undo(mixedList(apachePerms)).exitCode()).isZero();

        assertThat(apachePerms.values()).containsOnly(4);
    }

    @Test
    void undo_names_the_read_only_topics_that_it_had_to_open() throws Exception {
        String servers = mixedList(DECLARED);
        drain(servers);

        CommandResult result = undo(servers);

        assertThat(apachePerms).isEqualTo(ALL_OPEN);
        assertThat(result.exitCode()).isZero();
        assertThat(result.lines())
                .contains(
                        apache.address() + ": read-only at the broker, but writable in the routes of 1 topic: archive",
                        "127.0.0.1:" + daemon.port()
                                + ": broker is writable in the routes of 2 topics: SELF_TEST_TOPIC, orders")
                .last()
                .asString()
                .startsWith("Note: Apache NameServer makes")
                .endsWith(apache.address());
    }

    @Test
    void drain_is_undone_although_a_topic_was_changed_in_the_meantime() {
        drain(apache.address());
        apachePerms.put("orders", 6);

        assertThat(undo(apache.address()).exitCode()).isZero();

        assertThat(apachePerms).isEqualTo(ALL_OPEN);
    }

    @Test
    void routes_from_a_drained_peer_do_not_count_as_declared_permissions() throws Exception {
        drain(apache.address());
        daemon.with("bootstrapPeers", apache.address())
                .with("bootstrapTimeoutSeconds", 600)
                .restart();
        assertThat(daemon.brokerGroups()).containsExactly("b1");

        undo(apache.address() + ";127.0.0.1:" + daemon.port());

        assertThat(apachePerms).isEqualTo(ALL_OPEN);
    }

    @Test
    void topic_to_check_does_not_decide_whether_a_drain_is_undone() throws Exception {
        String readOnly = DECLARED.keySet().stream()
                .filter(topic -> DECLARED.get(topic) == 4)
                .findFirst()
                .orElseThrow();
        CommandResult.run("drain", "b1", "--undo", "--topic", readOnly, "--on", apache.address());
        assertThat(apachePerms).isEqualTo(DECLARED);

        String servers = mixedList(DECLARED);
        drain(servers);
        CommandResult.run("drain", "b1", "--undo", "--topic", readOnly, "--on", servers);
        assertThat(apachePerms).isEqualTo(ALL_OPEN);
    }

    @Test
    void undo_works_without_a_topic_list() {
        rejectedCode = GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
        undo(apache.address());
        assertThat(apachePerms).isEqualTo(DECLARED);

        drain(apache.address());
        undo(apache.address());
        assertThat(apachePerms).isEqualTo(ALL_OPEN);
    }

    @Test
    void undo_changes_nothing_if_the_routes_cannot_be_read() {
        rejectedCode = GET_ROUTEINFO_BY_TOPIC;

        CommandResult result = undo(apache.address());

        assertThat(apachePerms).isEqualTo(DECLARED);
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).contains("nothing was changed, because the routes cannot be read", "PARTIAL: 0 of 1");
    }

    private void startFromApache() throws Exception {
        daemon.with("bootstrapPeers", apache.address())
                .with("comparePeers", apache.address())
                .with("bootstrapTimeoutSeconds", 600)
                .restart();
    }

    @Test
    void drain_after_a_start_from_apache_fails_until_the_master_registers() throws Exception {
        startFromApache();

        CliInvocation.Result result = new CliInvocation(daemon.home())
                .maxPauses(0)
                .run("drain", "b1", "-n", apache.address() + ";" + daemon.address());

        assertThat(result.exitCode()).isOne();
        assertThat(result.out()).contains("its registration will end the drain");
    }

    @Test
    void zone_of_a_slave_that_was_loaded_from_apache_selects_no_group() throws Exception {
        group = """
                {"brokerAddrs":{"0":"10.0.0.1:10911","1":"10.0.0.2:10911"},"brokerName":"b1","cluster":"c1","zoneName":"west\\r"}""";
        startFromApache();
        CliInvocation cli = new CliInvocation(daemon.home()).maxPauses(1);

        assertThat(cli.run("drain", "--zone", "west", "-n", daemon.address()).err())
                .contains("cannot tell the zones of masters that have not registered yet, nothing was changed");

        cli.duringPauses(
                () -> assertThatNoException().isThrownBy(() -> daemon.register(master().with("__ZONE_NAME", "east"))));
        assertThat(cli.run("drain", "--zone", "east", "-n", daemon.address()).out())
                .contains("write permission removed, 1 group");
    }

    @Test
    void earlier_drain_is_recognized_in_the_routes() {
        String[] command = {"drain", "b1", "--json", "-n", apache.address()};

        assertThat(JSON.parseObject(CommandResult.run(command).out())).containsEntry("drainedBefore", false);
        assertThat(JSON.parseObject(CommandResult.run(command).out())).containsEntry("drainedBefore", true);
    }

    @Test
    void broker_that_declares_itself_read_only_is_not_reported_as_drained() throws Exception {
        apachePerms.replaceAll((topic, perm) -> 4);

        assertThat(remainingDrains(mixedList(apachePerms))).isEmpty();
    }

    @Test
    void drain_that_only_apache_has_is_reported() throws Exception {
        drain(apache.address());

        assertThat(remainingDrains(mixedList(DECLARED))).containsExactly("b1");
    }

    private static List<String> remainingDrains(String servers) {
        CommandResult result = CommandResult.run("drain", "b2", "b3", "--undo", "--json", "-n", servers);
        return JSON.parseObject(result.out()).getList("remainingDrains", String.class);
    }

    @Test
    void zone_is_found_at_apache_while_namesrv_has_no_brokers() {
        group = """
                {"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1","zoneName":"west"}""";

        CommandResult result =
                CommandResult.run("drain", "--zone", "west", "-n", apache.address() + ";" + daemon.address());

        assertThat(apachePerms.values()).containsOnly(4);
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void zone_includes_a_group_that_has_registered_only_at_apache() throws Exception {
        group = """
                {"brokerAddrs":{"0":"10.0.0.1:10911"},"brokerName":"b1","cluster":"c1","zoneName":"west"}""";

        assertThat(drainWestWithSecondGroup().out()).contains("To undo: mqnamesrv drain b1 b2 --undo");
    }

    @Test
    void zone_warns_of_a_group_with_slaves_that_has_registered_only_at_apache() throws Exception {
        group = """
                {"brokerAddrs":{"0":"10.0.0.1:10911","1":"10.0.0.9:10911"},"brokerName":"b1","cluster":"c1","zoneName":"east"}""";

        CliInvocation.Result result = drainWestWithSecondGroup();

        assertThat(result.out()).contains("To undo: mqnamesrv drain b2 --undo");
        assertThat(result.err())
                .contains("warning: --zone omits these groups, because no namesrv lists their master: b1\n");
    }

    private CliInvocation.Result drainWestWithSecondGroup() throws IOException {
        daemon.register(TestBroker.numbered(2).with("__ZONE_NAME", "west"));
        return new CliInvocation(daemon.home())
                .run("drain", "--zone", "west", "--no-impact", "-n", apache.address() + ";" + daemon.address());
    }
}
