package io.namesrv.system.interop;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS;
import static io.namesrv.remoting.protocol.RequestCode.GET_TOPICS_BY_CLUSTER;
import static io.namesrv.remoting.protocol.RequestCode.GET_UNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.Request.route;

import io.namesrv.core.testing.Rounds;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.SloppyFile;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies the same random changes to namesrv and Apache NameServer, and compares their responses after each change.
 * {@code -Dcomparison.seed} selects other changes, and {@code -Dcomparison.steps} their number. The changes avoid the
 * bugs that {@code docs/deviations.md} lists, to which the comments refer by number.
 */
@Tag("interop")
final class ApacheComparisonTest {
    private static final long SEED = Long.getLong("comparison.seed", 1);
    private static final int STEPS = Integer.getInteger("comparison.steps", Rounds.of(150, 400));

    /**
     * No two names share a hash bucket ("Order of brokers"). Their order in a route is not alphabetical. With the groups
     * from sloppy files, there are fewer than 12.
     */
    private static final List<String> GROUPS = List.of("broker-a", "broker-b", "broker-c", "RaftNode01");

    private static final List<String> TOPICS = List.of("orders", "payment-events", "%RETRY%billing", "%DLQ%billing");
    private static final List<String> ZONES = List.of("east", "west");

    /** The only namespace that both servers keep when it is empty (bug 23). */
    private static final String NAMESPACE = "ORDER_TOPIC_CONFIG";

    /** The version that the Go client sends. Such old versions get numeric JSON keys without quotes. */
    private static final int OLD_CLIENT = 317;

    private enum Change {
        REGISTER_MASTER,
        REGISTER_SLAVE,
        STOP,
        FAIL_OVER,
        REPLACE_STORE,
        UPDATE_TOPIC,
        UPDATE_SINGLE_TOPIC,
        DELETE_TOPIC,
        DRAIN,
        UNDO_DRAIN,
        PUT_KEY,
        DELETE_KEY,
        UPDATE_SETTING
    }

    private final Random random = new Random(SEED);
    private final List<ComparedGroup> groups = new ArrayList<>();

    @AfterEach
    void closeGroups() throws IOException {
        for (ComparedGroup group : groups) {
            group.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.3.3", "5.5.1"})
    void same_requests_get_the_same_responses(String version, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (NamesrvProcess apache = new NamesrvUnderTest(version).start(directory, Map.of());
                NamesrvProcess ours = NamesrvProcess.start(directory);
                ComparedConnection client = new ComparedConnection(ours, apache)) {
            List<SloppyFile> files = List.of(SloppyFile.values());
            String otherCluster = pick(files).read("OtherCluster");
            for (int i = 0; i < GROUPS.size() + files.size(); i++) {
                boolean sloppy = i >= GROUPS.size();
                String host = "127.0.1." + (i + 1);
                // All members of a group have the same zone and flag (bug 16).
                TestBroker template = TestBroker.master()
                        .cluster(i < 3 ? "DefaultCluster" : otherCluster)
                        .name(sloppy ? drawName(files.get(i - GROUPS.size())) : GROUPS.get(i))
                        .with("enableActingMaster", i % 2 == 0)
                        .with("__ZONE_NAME", pick(ZONES));
                groups.add(new ComparedGroup(
                        template,
                        sloppy ? pick(files).read(host) : host,
                        i % 3 == 1,
                        () -> new ComparedConnection(ours, apache)));
            }
            for (int step = 1; step <= STEPS; step++) {
                Change change = pick(List.of(Change.values()));
                ComparedGroup group = pick(groups);
                System.out.println("seed " + SEED + ", step " + step + ": " + change + " " + group.name());
                apply(change, group, client);
                compareQueries(group, client);
            }
            ours.stopCleanly();
        }
    }

    private String drawName(SloppyFile file) {
        return file.nameBeside(groups.stream().map(ComparedGroup::name).toList(), random.nextInt(1000));
    }

    private void apply(Change change, ComparedGroup group, ComparedConnection client) throws Exception {
        Topic topic = randomTopic();
        switch (change) {
            case REGISTER_MASTER -> group.register(ComparedGroup.MASTER);
            case REGISTER_SLAVE -> group.register(random.nextInt(1, 3));
            case STOP -> group.stop(random.nextInt(3), random.nextBoolean());
            case FAIL_OVER -> group.failOver();
            case REPLACE_STORE -> group.replaceStore();
            case UPDATE_TOPIC -> {
                for (ComparedGroup target : random.nextBoolean() ? groups : List.of(group)) {
                    target.updateTopic(topic);
                }
            }
            case UPDATE_SINGLE_TOPIC -> group.updateSingleTopic(topic);
            case DELETE_TOPIC -> {
                boolean everywhere = random.nextBoolean();
                groups.stream()
                        .filter(other -> everywhere || other.cluster().equals(group.cluster()))
                        .forEach(other -> other.removeTopic(topic.name()));
                Request deletion = Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", topic.name());
                client.change(everywhere ? deletion : deletion.with("clusterName", group.cluster()));
            }
            case DRAIN -> client.change(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", group.name()));
            case UNDO_DRAIN -> {
                client.change(Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", group.name()));
                if (group.hasMaster()) {
                    client.compare(route(group.name()));
                }
                // Topics whose permission is not 6 now differ (bug 14), until the master registers a change.
                group.restoreTopics();
                group.putTopic(topic);
                group.register(ComparedGroup.MASTER);
            }
            case PUT_KEY -> client.change(keyRequest(PUT_KV_CONFIG).with("value", group.name() + ":" + topic.write()));
            case DELETE_KEY -> client.change(keyRequest(DELETE_KV_CONFIG));
            case UPDATE_SETTING -> {
                String setting = pick(List.of("orderMessageEnable", "supportActingMaster"));
                client.change(Request.of(UPDATE_NAMESRV_CONFIG).body(setting + "=" + random.nextBoolean()));
            }
        }
    }

    private void compareQueries(ComparedGroup group, ComparedConnection client) throws IOException {
        for (String topic : TOPICS) {
            compareRoutes(topic, client);
        }
        compareRoutes("TBW102", client);
        for (int code : List.of(
                GET_BROKER_CLUSTER_INFO,
                GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                GET_SYSTEM_TOPIC_LIST_FROM_NS,
                GET_UNIT_TOPIC_LIST,
                GET_HAS_UNIT_SUB_TOPIC_LIST,
                GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST)) {
            client.compare(Request.of(code));
        }
        client.compare(Request.of(GET_TOPICS_BY_CLUSTER).with("cluster", group.cluster()));
        client.compare(Request.of(GET_KVLIST_BY_NAMESPACE).with("namespace", NAMESPACE));
        client.compare(keyRequest(GET_KV_CONFIG));
        client.compare(group.memberQuery());
        for (ComparedGroup sender : groups) {
            sender.sendHeartbeats();
        }
    }

    private void compareRoutes(String topic, ComparedConnection client) throws IOException {
        Request oldQuery = route(topic).version(OLD_CLIENT);
        client.compare(route(topic));
        client.compare(route(topic).encodedAs(SerializeType.ROCKETMQ));
        client.compare(oldQuery);
        client.compare(oldQuery.with("acceptStandardJsonOnly", true));
        // Apache's zone filter always writes the format for old clients (bug 13).
        client.compare(oldQuery.with("__ZONE_MODE", true).with("__ZONE_NAME", pick(ZONES)));
    }

    /** Returns a topic with random queues. Its unit flags depend on its name, so that all groups agree on them. */
    private Topic randomTopic() {
        String name = pick(TOPICS);
        return new Topic(
                name, random.nextInt(1, 9), random.nextInt(1, 9), pick(List.of(6, 6, 4, 2, 246)), TOPICS.indexOf(name));
    }

    private Request keyRequest(int code) {
        return Request.of(code).with("namespace", NAMESPACE).with("key", pick(TOPICS));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
