package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.testing.HasLongRun;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.core.testing.Rounds;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Causes random incidents, runs the script of each check in a shell, and applies its commands to simulated brokers until
 * no script has commands. Each topic must then have its earlier queues and permission, or a finding or comment must name it.
 * While the sends of a topic work, no queue may become writable before consumers have had time to find it. Some scripts
 * are interrupted. The test knows only the commands, so it covers each check that prints them.
 */
@HasLongRun
@NeedsPosix
final class RepairScriptsPropertyTest extends ProblemsFixture {
    private static final int GROUPS = 4;
    private static final int ROUNDS_MAX = 6;
    private static final List<String> TOPICS =
            List.of("orders", "payments", "audit", "a|b", "ns%mail", "stock", "clicks", "refunds");

    /** A newly printed script completes the repairs of these checks. The others need the same script again. */
    private static final Set<CheckName> RESUMABLE =
            Set.of(CheckName.TOPIC_ON_ONE_BROKER, CheckName.BROKER_WITHOUT_TOPICS, CheckName.UNEVEN_QUEUES);

    private final List<String> history = new ArrayList<>();
    private final List<Group> groups = new ArrayList<>();
    private final List<String> queried = new ArrayList<>(TOPICS);
    private final Set<String> deleted = new HashSet<>();

    /** The topics that a script has made read-only, after a warning that their permission is uncertain. */
    private final Set<String> doubted = new HashSet<>();

    private final List<DaemonConnection> clients = new ArrayList<>();

    private static final class Group {
        final TestBroker identity;
        final Map<String, Topic> store = new TreeMap<>();
        final Map<String, Topic> earlier = new TreeMap<>();

        /** The number of read queues of each topic at the latest wait of the running script. */
        final Map<String, Integer> foundByConsumers = new TreeMap<>();

        boolean running = true;
        int permission = 6;
        long counter = 1;
        long storeMillis = 1_700_000_000_000L;

        Group(int number) {
            identity = TestBroker.numbered(number);
        }

        /** A deletion ends all findings about the topic, so a repair can restore only the queues that were deleted. */
        void delete(String topic) {
            Topic removed = store.remove(topic);
            if (removed != null) {
                earlier.put(topic, removed);
                counter++;
            }
        }

        /** A broker with a restricted permission registers all its topics with that permission. */
        TestBroker broker() {
            Stream<Topic> own =
                    Stream.of("c1", identity.name(), "SELF_TEST_TOPIC").map(Topic::new);
            return identity.dataVersion(new DataVersion(0, storeMillis, counter))
                    .topics(Stream.concat(own, store.values().stream())
                            .map(topic -> permission == 6 ? topic : topic.perm(permission))
                            .toArray(Topic[]::new));
        }
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Rounds.of(10, 100));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void topics_are_whole_or_named_after_all_scripts_have_run(int seed) throws Exception {
        Random random = new Random(seed * 7919L);
        createCluster(random);
        for (int incidents = 1 + random.nextInt(4); incidents > 0; incidents--) {
            causeIncident(random);
            passTime();
        }

        List<CheckName> checks = new ArrayList<>(List.of(CheckName.values()));
        Collections.shuffle(checks, random);
        Set<String> named = new HashSet<>();
        boolean changed = true;
        for (int round = 0; changed; round++) {
            assertThat(round).as("rounds of repairs after %s", history).isLessThan(ROUNDS_MAX);
            named.clear();
            changed = false;
            for (CheckName check : checks) {
                changed |= repair(check, named, random, round == 0 && random.nextBoolean());
            }
        }

        for (Group group : groups) {
            group.earlier
                    .values()
                    .forEach(topic -> assertThat(isRestored(topic, group)
                                    || doubted.contains(topic.name())
                                    || named.contains(topic.name())
                                    || (!group.running && named.contains(group.identity.name())))
                            .as(
                                    "%s on %s, now %s, after %s",
                                    topic, group.identity.name(), group.store.get(topic.name()), history)
                            .isTrue());
            assertThat(group.store).as("after %s", history).doesNotContainKey("paymnets");
            assertThat(group.store.values()).as("after %s", history).noneMatch(topic -> topic.write() == 0);
        }
    }

    private void createCluster(Random random) throws IOException {
        IntStream.rangeClosed(1, GROUPS).mapToObj(Group::new).forEach(groups::add);
        for (String name : TOPICS) {
            Topic topic = new Topic(name).queues(1 + random.nextInt(8)).perm(random.nextInt(5) == 0 ? 4 : 6);
            int first = random.nextInt(GROUPS);
            for (int count = 1 + random.nextInt(GROUPS); count > 0; count--) {
                groups.get((first + count) % GROUPS).store.put(name, random.nextInt(6) == 0 ? topic.queues(12) : topic);
            }
        }
        groups.forEach(group -> group.earlier.putAll(group.store));
        clients.add(daemon.connect());
        passTime();
    }

    private void causeIncident(Random random) throws IOException {
        Group group = groups.get(random.nextInt(GROUPS));
        String name = group.identity.name();
        String topic = TOPICS.get(random.nextInt(TOPICS.size()));
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> {
                boolean all = random.nextBoolean();
                group.store.keySet().removeIf(any -> all || random.nextBoolean());
                history.add(name + " has only " + group.store.keySet());
            }
            case 3 -> {
                history.add("drain " + name);
                drain(name);
            }
            case 4 -> {
                history.add(name + " is read-only");
                group.permission = 4;
            }
            case 5 -> {
                history.add("stop " + name);
                group.running = false;
                daemon.request(group.identity.unregister());
                daemon.awaitGroupRemoved(name);
            }
            case 6 -> {
                history.add("delete " + topic);
                deleted.add(topic);
                groups.forEach(each -> each.delete(topic));
                daemon.request(Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV).with("topic", topic));
            }
            case 7, 8 -> loseStore(group, random);
            default -> {
                history.add("query new names");
                queried.addAll(List.of("invoices", "paymnets", "not legal"));
            }
        }
        group.counter++;
    }

    /** The master crashes and starts empty. Sends then create some of its writable topics again, with one queue. */
    private void loseStore(Group group, Random random) throws IOException {
        if (!group.running) {
            return;
        }
        daemon.request(group.identity.unregister());
        daemon.awaitGroupRemoved(group.identity.name());
        List<String> created = group.store.values().stream()
                .filter(topic -> random.nextBoolean() && topic.perm() == 6)
                .map(Topic::name)
                .toList();
        // A topic that the running master has dropped counts as deleted once that master has left.
        group.earlier.keySet().retainAll(group.store.keySet());
        group.store.clear();
        group.counter = 0;
        group.storeMillis += 100_000;
        daemon.register(group.broker());
        created.forEach(topic -> group.store.put(topic, new Topic(topic).queues(1)));
        history.add(group.identity.name() + " has a new store with " + created);
    }

    /** Plays three periods, in which brokers register and the client queries its topics. */
    private void passTime() throws IOException {
        for (int period = 0; period < 3; period++) {
            scanAfter(30_000);
            daemon.register(groups.stream()
                    .filter(group -> group.running)
                    .map(Group::broker)
                    .toArray(TestBroker[]::new));
            clients.get(0).requestAll(queried.stream().map(Request::route).toList());
        }
        daemon.internals().scanNow();
    }

    /** Runs the script of a check, and adds what its findings and comments name. Returns whether it had commands. */
    private boolean repair(CheckName check, Set<String> named, Random random, boolean interrupt) throws Exception {
        List<JSONObject> findings = http.json("/api/v1/checks/" + check.label()).getList("items", JSONObject.class);
        if (findings.isEmpty()) {
            return false;
        }
        PrintedScript script =
                PrintedScript.of(new CliInvocation(daemon.home()).with("adminPort", port), check.label());
        history.add(check.label() + ": " + script.commands());
        for (JSONObject finding : findings) {
            List<String> commands = finding.getList("commands", String.class);
            assertThat(script.comments()).contains(finding.getString("advice"));
            assertThat(script.commands()).containsAll(commands);
            if (commands.isEmpty()) {
                assertThat(script.comments().replace("'", ""))
                        .contains("No command for " + finding.get("object") + ".");
                assertThat(script.errors()).isNotEmpty();
            }
            named.addAll(finding.getList("topics", String.class));
            named.addAll(finding.getList("groups", String.class));
        }
        named.addAll(List.of(script.comments().split("[ '.:,]+", -1)));
        if (script.commands().isEmpty()) {
            return false;
        }
        List<List<String>> lines = script.run(daemon.home());
        assertThat(lines).filteredOn(line -> line.contains("sleep")).hasSizeLessThan(2);
        Set<String> working = topicsWithWorkingSends();
        if (interrupt) {
            int done = random.nextInt(lines.size());
            history.add("interrupted after " + done + " commands");
            run(lines.subList(0, done), script, working);
            if (RESUMABLE.contains(check) && random.nextBoolean()) {
                return true;
            }
            history.add("the same script again");
        }
        run(lines, script, working);
        return true;
    }

    private void run(List<List<String>> lines, PrintedScript script, Set<String> working) throws IOException {
        groups.forEach(group -> group.foundByConsumers.clear());
        for (List<String> command : lines) {
            if (command.contains("updateTopic") && working.contains(option(command, "-t"))) {
                assertConsumersSkipNothing(command);
            }
            apply(command);
            if (script.comments().contains("check -p")
                    && command.contains("-p")
                    && number(command, "-p") == 4
                    && number(command, "-w") > 0) {
                doubted.add(option(command, "-t"));
            }
        }
        passTime();
    }

    /** Returns the topics whose route leads producers to at least one group, and only to groups that have the topic. */
    private Set<String> topicsWithWorkingSends() {
        Set<String> working = new HashSet<>();
        for (String topic : queried) {
            List<Group> writers = groups.stream()
                    .filter(group -> routed(topic, group)
                            .filter(queues -> queues.perm() == 6 && queues.writeQueueNums() > 0)
                            .isPresent())
                    .toList();
            if (!writers.isEmpty() && writers.stream().allMatch(group -> group.store.containsKey(topic))) {
                working.add(topic);
            }
        }
        return working;
    }

    private void assertConsumersSkipNothing(List<String> command) {
        String topic = option(command, "-t");
        int writable = number(command, "-p") == 6 ? number(command, "-w") : 0;
        for (Group group : targetsOf(command)) {
            Topic stored = group.store.get(topic);
            int before = stored != null && stored.perm() == 6 ? stored.write() : 0;
            assertThat(writable)
                    .as("write queues of %s after %s", command, history)
                    .isLessThanOrEqualTo(Math.max(before, group.foundByConsumers.getOrDefault(topic, 0)));
        }
    }

    private void apply(List<String> command) throws IOException {
        switch (command.get(0)) {
            case "updateTopic" -> {
                Topic topic = new Topic(
                        option(command, "-t"), number(command, "-r"), number(command, "-w"), number(command, "-p"), 0);
                targetsOf(command).forEach(group -> {
                    group.store.put(topic.name(), topic);
                    group.counter++;
                });
            }
            case "sleep" -> {
                assertThat(number(command, "sleep")).isEqualTo(120);
                passTime();
                groups.forEach(
                        group -> group.store.forEach((name, topic) -> group.foundByConsumers.put(name, topic.read())));
            }
            case "updateBrokerConfig" -> {
                assertThat(option(command, "-k")).isEqualTo("brokerPermission");
                targetsOf(command).forEach(group -> {
                    group.permission = number(command, "-v");
                    group.counter++;
                });
            }
            case "drain" -> {
                for (String group : command.subList(1, command.indexOf("-n"))) {
                    if (command.contains("--undo")) {
                        daemon.routes().restoreWritePermOfBroker(group, ConnectionId.NONE);
                    } else {
                        drain(group);
                    }
                }
            }
            default -> throw new AssertionError("the simulated cluster does not know " + command);
        }
    }

    private List<Group> targetsOf(List<String> command) {
        List<Group> targets = groups.stream()
                .filter(group -> group.running)
                .filter(group -> command.contains("-c")
                        ? option(command, "-c").equals(group.identity.cluster())
                        : option(command, "-b").equals(group.identity.addr()))
                .toList();
        assertThat(targets).as("targets of %s after %s", command, history).isNotEmpty();
        return targets;
    }

    private static String option(List<String> command, String name) {
        assertThat(command).contains(name);
        return command.get(command.indexOf(name) + 1);
    }

    private static int number(List<String> command, String name) {
        return Integer.parseInt(option(command, name));
    }

    /** If a deleted topic remains only on a lost group, its repair replaces the queues of that group. */
    private boolean isRestored(Topic earlier, Group group) {
        Stream<Topic> ofLostGroups = groups.stream()
                .filter(lost -> !lost.running && deleted.contains(earlier.name()))
                .flatMap(lost -> Stream.ofNullable(lost.earlier.get(earlier.name())));
        return isWhole(earlier, group)
                || ofLostGroups.anyMatch(topic -> groups.stream().anyMatch(other -> isWhole(topic, other)));
    }

    private Optional<QueueData> routed(String topic, Group group) {
        return daemon.controller().route(topic).stream()
                .flatMap(route -> route.queueDatas().stream())
                .filter(queues -> queues.brokerName().equals(group.identity.name()))
                .findFirst();
    }

    /** Compares both the store and the route. A repair of uneven queues can have added queues. */
    private boolean isWhole(Topic earlier, Group group) {
        Topic stored = group.store.get(earlier.name());
        Optional<QueueData> routed = routed(earlier.name(), group);
        return stored != null
                && stored.perm() == earlier.perm()
                && stored.read() >= earlier.read()
                && stored.write() >= earlier.write()
                && routed.equals(Optional.of(
                        new QueueData(group.identity.name(), stored.read(), stored.write(), stored.perm(), 0)));
    }
}
