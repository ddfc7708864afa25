package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a real broker with more topics than its name servers allow. Each name server has another limit. */
@Tag("field")
final class TableLimitsFieldTest {
    private static final Map<String, String> LIMITS =
            Map.of("topicsMax", "25", "topicsPerBrokerMax", "25", "routeTablesMax", "8000");
    private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(20);
    private static final int TOPICS = 40;
    private static final int READ_ONLY = 4;

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", Clusters.NEWEST})
    void topics_beyond_a_limit_cost_no_route_even_after_a_restart_of_the_broker(
            String version, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        BrokerSetup setup = Clusters.master("field-a").with("registerNameServerPeriod", "10000");
        try (Processes processes = new Processes()) {
            List<NamesrvProcess> servers = new ArrayList<>();
            for (Map.Entry<String, String> limit : LIMITS.entrySet()) {
                servers.add(processes.add(NamesrvProcess.start(
                        directory.resolve(limit.getKey()),
                        0,
                        Map.of(
                                limit.getKey(),
                                limit.getValue(),
                                "brokerExpiredTimeMillis",
                                Long.toString(BROKER_TIMEOUT.toMillis())))));
            }
            ApachePeers peers = ApachePeers.of(
                    version,
                    directory,
                    servers.stream().map(NamesrvProcess::address).collect(Collectors.joining(";")));
            ChildProcess broker = processes.add(peers.startBroker(setup));
            awaitRegistered(servers, setup);
            for (int number = 0; number < TOPICS; number++) {
                Clusters.updateTopic(setup, "Topic" + number, 4, 6);
            }
            Clusters.updateTopic(setup, "Topic0", 4, READ_ONLY);
            await().untilAsserted(() -> assertThat(servers)
                    .allSatisfy(server -> assertThat(Route.of(server.send(RawQuery.route("Topic0")))
                                    .perms())
                            .isEqualTo(Map.of("field-a", READ_ONLY))));
            List<Set<String>> routes = topicsOf(servers);
            assertThat(routes)
                    .allSatisfy(topics ->
                            assertThat(topics).contains("TBW102", "Topic1").doesNotContain("Topic" + (TOPICS - 1)));

            await().during(BROKER_TIMEOUT.plusSeconds(10))
                    .atMost(Clusters.REGISTRATION_LIMIT)
                    .untilAsserted(() -> assertThat(topicsOf(servers)).isEqualTo(routes));

            broker.kill();
            await().untilAsserted(() -> assertThat(topicsOf(servers)).containsOnly(Set.of()));
            processes.add(peers.startBroker(setup));
            awaitRegistered(servers, setup);

            assertThat(topicsOf(servers)).isEqualTo(routes);
        }
    }

    private static void awaitRegistered(List<NamesrvProcess> servers, BrokerSetup setup) throws InterruptedException {
        for (NamesrvProcess server : servers) {
            Clusters.awaitRegistered(server, setup);
        }
    }

    private static List<Set<String>> topicsOf(List<NamesrvProcess> servers) {
        return servers.stream()
                .map(server -> server.send(RawQuery.of(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER, Map.of()))
                        .body())
                .map(body -> Set.copyOf(JSON.parseObject(body).getList("topicList", String.class)))
                .toList();
    }
}
