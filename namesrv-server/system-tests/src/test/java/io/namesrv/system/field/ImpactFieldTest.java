package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Compares the predictions of {@code impact} with the routes that remain after real brokers are killed. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class ImpactFieldTest {
    private static final int LAYOUTS = 10;
    private static final int NEW_TOPICS = 8;
    private static final int WRITE = 2;
    private static final int READ = 4;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final int adminPort = FreePorts.forServer();
    private final Random random = new Random(1);

    /** The number of queues, by topic and broker group. */
    private final Map<String, Map<String, Integer>> queues = new TreeMap<>();

    @Test
    void prediction_is_what_happens_in_ten_random_layouts() throws Exception {
        List<BrokerSetup> masters = Stream.of("field-a", "field-b", "field-c")
                .map(name -> Clusters.master(name).with("timerWheelEnable", "false"))
                .toList();
        List<BrokerSetup> brokers = new ArrayList<>(masters);
        brokers.add(masters.get(0).slave(1, FreePorts.forBroker()));
        Map<BrokerSetup, ChildProcess> running = new HashMap<>();
        Set<String> kindsOfLoss = new HashSet<>();
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv =
                    processes.add(NamesrvProcess.start(directory, 0, Map.of("adminPort", Integer.toString(adminPort))));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, namesrv.address());
            for (int layout = 0; layout < LAYOUTS; layout++) {
                for (BrokerSetup broker : brokers) {
                    if (!running.containsKey(broker)) {
                        running.put(broker, processes.add(peers.startBroker(broker)));
                    }
                }
                Clusters.awaitRegistered(namesrv, brokers.toArray(BrokerSetup[]::new));
                addRandomTopics(masters, namesrv);
                Collections.shuffle(brokers, random);
                List<BrokerSetup> victims = brokers.subList(0, 1 + layout % 2);
                JSONObject prediction = predict(victims);
                Map<String, Route> before = routes(namesrv);

                for (BrokerSetup victim : victims) {
                    Objects.requireNonNull(running.remove(victim)).kill();
                    namesrv.awaitCondition(
                            "removal",
                            Clusters.REGISTRATION_LIMIT,
                            () -> !namesrv.send(RawQuery.clusters()).body().contains(victim.address()));
                }

                Map<String, Set<String>> losses = losses(before, routes(namesrv));
                for (String kind : List.of("unwritable", "unreadable", "reduced", "masterless")) {
                    assertThat(prediction.getJSONObject(kind).getList("items", String.class))
                            .as("%s in layout %d", kind, layout)
                            .containsExactlyElementsOf(losses.getOrDefault(kind, Set.of()));
                }
                kindsOfLoss.addAll(losses.keySet());
            }
            namesrv.stopCleanly();
        }
        assertThat(kindsOfLoss).containsExactlyInAnyOrder("unwritable", "unreadable", "reduced", "masterless");
    }

    private void addRandomTopics(List<BrokerSetup> masters, NamesrvProcess namesrv) throws Exception {
        for (int i = 0; i < NEW_TOPICS; i++) {
            String topic = "T" + queues.size();
            Map<String, Integer> byGroup = new HashMap<>();
            for (BrokerSetup master : masters) {
                if (random.nextInt(3) > 0) {
                    int number = 1 + random.nextInt(8);
                    int perm = List.of(READ, WRITE, READ | WRITE, READ | WRITE).get(random.nextInt(4));
                    Clusters.updateTopic(master, topic, number, perm);
                    byGroup.put(master.name(), number);
                }
            }
            queues.put(topic, byGroup);
        }
        for (String topic : queues.keySet()) {
            namesrv.awaitCondition(
                    "the route of " + topic,
                    Clusters.REGISTRATION_LIMIT,
                    () -> Route.of(namesrv.send(RawQuery.route(topic)))
                            .perms()
                            .keySet()
                            .equals(queues.get(topic).keySet()));
        }
    }

    private JSONObject predict(List<BrokerSetup> victims) {
        String[] arguments = Stream.concat(
                        Stream.of("impact", "--json"), victims.stream().map(BrokerSetup::address))
                .toArray(String[]::new);
        return JSON.parseObject(new CliInvocation(directory)
                .with("adminPort", adminPort)
                .run(arguments)
                .out());
    }

    private Map<String, Route> routes(NamesrvProcess namesrv) {
        return queues.keySet().stream()
                .collect(Collectors.toMap(topic -> topic, topic -> Route.of(namesrv.send(RawQuery.route(topic)))));
    }

    /** Returns the names of the affected topics and groups, by the kind of their loss. */
    private Map<String, Set<String>> losses(Map<String, Route> before, Map<String, Route> after) {
        Map<String, Set<String>> losses = new HashMap<>();
        after.forEach((topic, route) -> {
            Set<String> kinds = new HashSet<>();
            Map.of(WRITE, "unwritable", READ, "unreadable").forEach((perm, totalLoss) -> {
                int remaining = usableQueues(topic, route, perm);
                if (2 * remaining < usableQueues(topic, Objects.requireNonNull(before.get(topic)), perm)) {
                    kinds.add(remaining == 0 ? totalLoss : "reduced");
                }
            });
            if (kinds.size() > 1) {
                kinds.remove("reduced");
            }
            kinds.forEach(kind ->
                    losses.computeIfAbsent(kind, first -> new TreeSet<>()).add(topic));
            route.addresses().forEach((group, members) -> {
                if (!members.containsKey(0L)) {
                    losses.computeIfAbsent("masterless", first -> new TreeSet<>())
                            .add(group);
                }
            });
        });
        return losses;
    }

    /** Counts queues as the Java client does: producers skip groups without a master. */
    private int usableQueues(String topic, Route route, int perm) {
        return route.perms().keySet().stream()
                .filter(group -> (route.perms().getOrDefault(group, 0) & perm) != 0)
                .filter(group -> perm == READ
                        || route.addresses().getOrDefault(group, Map.of()).containsKey(0L))
                .mapToInt(queues.getOrDefault(topic, Map.of())::get)
                .sum();
    }
}
