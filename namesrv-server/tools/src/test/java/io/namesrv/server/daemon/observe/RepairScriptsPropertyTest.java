package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.testing.HasLongRun;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.core.testing.Rounds;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.daemon.observe.SimulatedMaster.Reaction;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Causes random incidents, and repairs each check with its script or with {@code mqnamesrv repair} until no repair has
 * changes. Each topic must then have its earlier queues and permission, or a finding or comment must name it. While the sends
 * of a topic work, no queue may become writable before consumers have had time to find it. No repair may open the queues
 * that an operator retires, change a drained group, or remove a queue. Some repairs fail, or are interrupted.
 */
@HasLongRun
@NeedsPosix
@Isolated("starts processes")
final class RepairScriptsPropertyTest extends ProblemsFixture {
    private static final int GROUPS = 4;
    private static final int ROUNDS_MAX = 6;
    private static final List<Reaction> FAILURES =
            List.of(Reaction.REJECT, Reaction.DISCONNECT, Reaction.APPLY_AND_DISCONNECT);
    private static final List<String> TOPICS =
            List.of("orders", "payments", "audit", "a|b", "ns%mail", "stock", "clicks", "refunds");

    private final List<String> history = new CopyOnWriteArrayList<>();
    private final List<Group> groups = new ArrayList<>();
    private final List<String> queried = new ArrayList<>(TOPICS);
    private final Set<String> deleted = new HashSet<>();

    /** The topics that a script has made read-only, after a warning that their permission is uncertain. */
    private final Set<String> doubted = ConcurrentHashMap.newKeySet();

    /** The comments of the scripts that have run, without quotes. */
    private final StringBuilder commentsOfRuns = new StringBuilder();

    private final List<DaemonConnection> clients = new ArrayList<>();

    /** The topics that an operator has begun to retire on any group. */
    private final Set<String> retired = new HashSet<>();

    /** The broken rules, which the threads of the masters record. */
    private final List<String> violations = new CopyOnWriteArrayList<>();

    private final class Group {
        final SimulatedMaster master;
        final TestBroker identity;
        final Map<String, Topic> store;
        final Map<String, Topic> earlier = new TreeMap<>();

        /** The settings with which an operator is retiring queues. */
        final Map<String, Topic> retiring = new ConcurrentHashMap<>();

        /** The number of read queues of each topic at the latest wait of the running repair. */
        final Map<String, Integer> foundByConsumers = new ConcurrentHashMap<>();

        Group(int number) throws IOException {
            master = new SimulatedMaster(daemon, number);
            identity = master.identity;
            store = master.store;
        }

        /** A deletion ends all findings about the topic, so a repair can restore only the queues that were deleted. */
        void delete(String topic) {
            Topic removed = store.get(topic);
            if (removed != null) {
                earlier.put(topic, removed);
                master.delete(topic);
            }
        }
    }

    @AfterEach
    void closeMasters() throws IOException {
        for (Group group : groups) {
            group.master.close();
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
        retire(random);
        passTime();
        for (int incidents = 1 + random.nextInt(4); incidents > 0; incidents--) {
            causeIncident(random);
            passTime();
        }

        List<CheckName> checks = new ArrayList<>(List.of(CheckName.values()));
        checks.remove(CheckName.SERVER_DEGRADED); // depends on the load of the machine, and has no commands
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
                                    || wasOmittedAfterDeletion(topic.name(), group)
                                    || named.contains(topic.name())
                                    || (!group.master.running && named.contains(group.identity.name())))
                            .as(
                                    "%s on %s, now %s, after %s",
                                    topic, group.identity.name(), group.store.get(topic.name()), history)
                            .isTrue());
            assertThat(group.store).as("after %s", history).doesNotContainKey("paymnets");
            assertThat(group.store.values())
                    .as("after %s", history)
                    .noneMatch(topic -> topic.write() == 0 && !retired.contains(topic.name()));
        }
    }

    /** The finding of a deleted topic ends with its first group, so only that script can name a group that it omits. */
    private boolean wasOmittedAfterDeletion(String topic, Group group) {
        String omission = "No command for " + topic + " on " + group.identity.name() + ": the group is not in service.";
        return deleted.contains(topic) && commentsOfRuns.toString().contains(omission);
    }

    private void createCluster(Random random) throws IOException {
        for (int number = 1; number <= GROUPS; number++) {
            groups.add(new Group(number));
        }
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
                group.master.permission = 4;
            }
            case 5 -> {
                history.add("stop " + name);
                group.master.stop();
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
        group.master.changed();
    }

    /** Closes some or all write queues of two topics, as the first step of a removal does. */
    private void retire(Random random) {
        for (String name : List.of(TOPICS.get(random.nextInt(4)), TOPICS.get(4 + random.nextInt(4)))) {
            List<Group> owners = groups.stream()
                    .filter(group -> group.store.containsKey(name))
                    .toList();
            Group group = owners.get(random.nextInt(owners.size()));
            int read = group.store.get(name).read();
            Topic topic = List.of(
                            new Topic(name, read, 0, 4, 0),
                            new Topic(name, read, read / 2, 6, 0),
                            new Topic(name, read, read, 4, 0))
                    .get(random.nextInt(3));
            history.add("retire " + topic + " on " + group.identity.name());
            retired.add(name);
            group.retiring.put(name, topic);
            group.earlier.put(name, topic);
            group.master.update(topic);
        }
    }

    /** The master crashes and starts empty. Sends then create some of its writable topics again, with one queue. */
    private void loseStore(Group group, Random random) throws IOException {
        if (!group.master.running) {
            return;
        }
        group.master.stop();
        List<String> created = group.store.values().stream()
                .filter(topic -> random.nextBoolean() && topic.perm() == 6)
                .map(Topic::name)
                .toList();
        // A topic that the running master has dropped counts as deleted once that master has left.
        group.earlier.keySet().retainAll(group.store.keySet());
        group.master.startEmpty();
        created.forEach(topic -> group.store.put(topic, new Topic(topic).queues(1)));
        history.add(group.identity.name() + " has a new store with " + created);
    }

    /** Plays three periods, in which brokers register and the client queries its topics. */
    private void passTime() throws IOException {
        for (int period = 0; period < 3; period++) {
            scanAfter(30_000);
            for (Group group : groups) {
                if (group.master.running) {
                    group.master.register();
                }
            }
            clients.get(0).requestAll(queried.stream().map(Request::route).toList());
        }
        daemon.internals().scanNow();
    }

    /** Runs the script of a check, and adds what its findings and comments name. Returns whether it had commands. */
    private boolean repair(CheckName check, Set<String> named, Random random, boolean disturb) throws Exception {
        List<JSONObject> findings = http.json("/api/v1/checks/" + check.label()).getList("items", JSONObject.class);
        if (findings.isEmpty()) {
            return false;
        }
        PrintedScript script = PrintedScript.of(cli(), check.label());
        history.add(check.label() + ": " + script.commands());
        for (JSONObject finding : findings) {
            List<String> commands = finding.getList("commands", String.class);
            assertThat(script.comments()).contains(finding.getString("advice"));
            assertThat(script.text()).contains(commands.isEmpty() ? List.of("#") : commands);
            if (commands.isEmpty()) {
                assertThat(script.comments().replace("'", ""))
                        .contains("No command for " + finding.get("object") + ".");
                assertThat(script.errors()).isNotEmpty();
            }
            named.addAll(finding.getList("topics", String.class));
            named.addAll(finding.getList("groups", String.class));
        }
        named.addAll(List.of(script.comments().split("[ '.:,]+", -1)));
        List<List<String>> lines = script.commands().isEmpty() ? List.of() : script.run(daemon.home());
        if (lines.isEmpty()) {
            return false;
        }
        commentsOfRuns.append(script.comments().replace("'", ""));
        assertThat(lines).filteredOn(line -> line.contains("sleep")).hasSizeLessThan(2);
        Set<String> working = topicsWithWorkingSends();
        if (lines.stream().allMatch(line -> line.contains("updateTopic") || line.contains("sleep"))
                && random.nextBoolean()) {
            runCommand(
                    check,
                    script,
                    working,
                    disturb ? Set.of(Disturbance.values()[random.nextInt(Disturbance.values().length)]) : Set.of(),
                    random);
        } else {
            if (disturb) {
                String failing = String.join(" ", lines.get(random.nextInt(lines.size()))) + " ";
                history.add("fails: " + failing);
                PrintedScript.Run failed = script.run(daemon.home(), failing, "sh");
                assertThat(failed.exitCode()).isOne();
                runScript(failed.commands(), script, working);
            }
            runScript(lines, script, working);
        }
        passTime();
        assertThat(violations).as("after %s", history).isEmpty();
        return true;
    }

    private CliInvocation cli() {
        return new CliInvocation(daemon.home())
                .with("adminPort", port)
                .property("java.io.tmpdir", daemon.home().toString());
    }

    private enum Disturbance {
        FAILING_MASTERS,
        INTERRUPTION,
        DRAIN
    }

    /** Runs {@code mqnamesrv repair}, and after a disturbance the command that it prints. */
    private void runCommand(
            CheckName check, PrintedScript script, Set<String> working, Set<Disturbance> disturbances, Random random) {
        history.add("mqnamesrv repair with " + disturbances);
        String drained = groups.get(random.nextInt(GROUPS)).identity.name();
        boolean drains =
                disturbances.contains(Disturbance.DRAIN) && daemon.routes().drainedTopicCount(drained) == 0;
        for (Group group : groups) {
            Random own = new Random(random.nextLong());
            boolean fails = disturbances.contains(Disturbance.FAILING_MASTERS);
            group.master.reaction = topic -> {
                checkRules(group, topic, script, working);
                return fails && own.nextInt(3) == 0 ? FAILURES.get(own.nextInt(FAILURES.size())) : Reaction.ACCEPT;
            };
        }
        CliInvocation first = waiting(cli(), () -> {
            if (drains) {
                daemon.routes().wipeWritePermOfBroker(drained, ConnectionId.NONE);
            }
        });
        Result result = first.maxPauses(disturbances.contains(Disturbance.INTERRUPTION) ? random.nextInt(5) : 100)
                .run("repair", check.label(), "--yes");
        if (drains && !first.pauses().isEmpty()) {
            daemon.routes().restoreWritePermOfBroker(drained, ConnectionId.NONE);
        }
        if (result.exitCode() != 0 && !disturbances.isEmpty()) {
            groups.forEach(group -> group.master.reaction = topic -> {
                checkRules(group, topic, script, working);
                return Reaction.ACCEPT;
            });
            String printed = result.err().replaceFirst("(?s).*run: mqnamesrv ", "");
            result = waiting(cli(), () -> {}).run(printed.strip().split(" "));
        }
        // A missing topic exists once one master has accepted it. The check can still have findings without commands.
        boolean nothingRemains = !disturbances.isEmpty()
                && check == CheckName.TOPIC_MISSING
                && result.out().equals("nothing was changed\n")
                && PrintedScript.of(cli(), check.label()).commands().isEmpty();
        assertThat(result.exitCode() == 0 || nothingRemains)
                .as("%s after %s", result, history)
                .isTrue();
    }

    /** Lets the consumers find the queues when a run has waited for two minutes. */
    private CliInvocation waiting(CliInvocation cli, Runnable atStart) {
        groups.forEach(group -> group.foundByConsumers.clear());
        return cli.duringPauses(() -> {
            if (cli.pauses().size() == 1) {
                atStart.run();
            } else if (cli.pauses().stream().mapToLong(Duration::toSeconds).sum() >= 120) {
                letConsumersFindQueues();
            }
        });
    }

    private void letConsumersFindQueues() {
        groups.forEach(group -> group.store.forEach((name, topic) -> group.foundByConsumers.put(name, topic.read())));
    }

    private void runScript(List<List<String>> lines, PrintedScript script, Set<String> working) throws IOException {
        groups.forEach(group -> group.foundByConsumers.clear());
        for (List<String> command : lines) {
            apply(command, script, working);
        }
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

    /** Checks a change that a master receives from a script or from the command. */
    private void checkRules(Group group, Topic topic, PrintedScript script, Set<String> working) {
        String name = topic.name();
        Topic stored = group.store.getOrDefault(name, new Topic(name, 0, 0, 0, 0));
        int safe = Math.max(writable(stored), group.foundByConsumers.getOrDefault(name, 0));
        Map.of(
                        "lets consumers skip messages",
                        working.contains(name) && writable(topic) > safe,
                        "removes a queue",
                        topic.read() < stored.read(),
                        "opens retired queues",
                        stored.equals(group.retiring.get(name)) && writable(topic) > writable(stored),
                        "can end a drain",
                        daemon.routes().drainedTopicCount(group.identity.name()) > 0)
                .forEach((rule, broken) -> {
                    if (broken) {
                        violations.add(topic + " on " + group.identity.name() + " " + rule);
                    }
                });
        if (script.comments().contains("check -p") && topic.perm() == 4 && topic.write() > 0) {
            doubted.add(name);
        }
    }

    private static int writable(Topic topic) {
        return topic.perm() == 6 ? topic.write() : 0;
    }

    private void apply(List<String> command, PrintedScript script, Set<String> working) throws IOException {
        switch (command.get(0)) {
            case "updateTopic" -> {
                Topic topic = new Topic(
                        option(command, "-t"), number(command, "-r"), number(command, "-w"), number(command, "-p"), 0);
                targetsOf(command).forEach(group -> {
                    checkRules(group, topic, script, working);
                    group.master.update(topic);
                });
            }
            case "sleep" -> {
                assertThat(number(command, "sleep")).isEqualTo(120);
                passTime();
                letConsumersFindQueues();
            }
            case "updateBrokerConfig" -> {
                assertThat(option(command, "-k")).isEqualTo("brokerPermission");
                targetsOf(command).forEach(group -> {
                    group.master.permission = number(command, "-v");
                    group.master.changed();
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
                .filter(group -> group.master.running)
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
                .filter(lost -> !lost.master.running && deleted.contains(earlier.name()))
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
