package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a name server reports when it stops and starts together with a real broker of its machine. */
@Tag("field")
@SuppressWarnings("NullAway.Init") // the setup starts the programs
final class SameMachineAlertsFieldTest {
    /** Longer than the interval of the checks, from which the metrics come. */
    private static final Duration OBSERVATION = Duration.ofSeconds(12);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private final Processes processes = new Processes();

    private final int port = FreePorts.forServer();
    private final int adminPort = FreePorts.forServer();
    private final Http http = new Http(adminPort);
    private final BrokerSetup setup = Clusters.master("local");
    private ApachePeers peers;
    private NamesrvProcess namesrv;
    private ChildProcess broker;

    @BeforeEach
    void startBoth() throws Exception {
        startNamesrv();
        peers = ApachePeers.of("4.9.7", directory, namesrv.address());
        startBroker();
        peers.mqadmin("updateTopic", "-c", Clusters.CLUSTER, "-t", Clusters.TOPIC);
        await().atMost(Clusters.REGISTRATION_LIMIT)
                .until(() -> http.get("/api/v1/topics/" + Clusters.TOPIC).statusCode() == 200);
    }

    private void startNamesrv() throws Exception {
        Map<String, String> settings =
                Map.of("adminPort", Integer.toString(adminPort), "checksSilenced", "broker_address_unusable");
        namesrv = processes.add(NamesrvProcess.start(directory, port, settings));
    }

    private void startBroker() throws Exception {
        broker = processes.add(peers.startBroker(setup));
        Clusters.awaitRegistered(namesrv, setup);
    }

    private void stopBroker() throws InterruptedException {
        broker.terminate();
        broker.awaitExit(Duration.ofMinutes(1));
    }

    private JSONObject report() throws Exception {
        return http.json("/api/v1/problems");
    }

    private List<String> pagingSeries() throws Exception {
        return http.get("/metrics")
                .body()
                .lines()
                .filter(line ->
                        line.matches(".*_(outage_brokers\\{|check_findings\\{check=\"(topic_una|group_with)).*"))
                .filter(line -> !line.endsWith(" 0.0") && !line.contains("state=\"pending\""))
                .toList();
    }

    private boolean pagesForOutage() throws Exception {
        return pagingSeries().stream().anyMatch(line -> line.contains("outage_brokers"));
    }

    private void startBothWithoutAlarm() throws Exception {
        startNamesrv();
        await().during(OBSERVATION)
                .atMost(OBSERVATION.plusSeconds(20))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    JSONObject report = report();
                    assertThat(report.getJSONObject("counts")).containsEntry("error", 0);
                    assertThat(report.getJSONObject("outage")).isNull();
                    assertThat(report.getJSONObject("waiting").toString()).contains("local/0");
                    assertThat(pagingSeries()).isEmpty();
                });
        startBroker();
        await().untilAsserted(() -> assertThat(report().getJSONArray("items")).isEmpty());
    }

    /** The snapshot is saved before the losses, whose file is deleted when the broker is back. */
    private boolean hasSavedRegistration() {
        return Files.notExists(directory.resolve("namesrv/.rocketmq_data/namesrv/routeinfo/losses.json"));
    }

    @Test
    void no_order_of_stops_makes_the_next_start_an_outage() throws Exception {
        namesrv.stopCleanly();
        stopBroker();
        startBothWithoutAlarm();

        stopBroker();
        namesrv.stopCleanly();
        startBothWithoutAlarm();

        broker.terminate(); // a reboot stops both at once
        namesrv.stopCleanly();
        broker.awaitExit(Duration.ofMinutes(1));
        startBothWithoutAlarm();

        await().until(this::hasSavedRegistration); // a crash can lose the changes of the last second
        namesrv.kill(); // a power failure
        broker.kill();
        startBothWithoutAlarm();
    }

    /** The alerts continue for the first two minutes of a server, so their series must be back by then. */
    @Test
    void crash_pages_soon_and_again_before_a_restart_could_end_its_alert() throws Exception {
        broker.kill();
        Instant killed = Instant.now();
        await().atMost(Duration.ofSeconds(50))
                .pollInterval(Duration.ofSeconds(1))
                .until(this::pagesForOutage);
        System.out.println(
                "series after " + Duration.between(killed, Instant.now()).toSeconds() + " s");
        List<String> before = pagingSeries();

        namesrv.stopCleanly();
        startNamesrv();

        assertThat(report()).containsEntry("unavailableTopics", 1);
        assertThat(report().getJSONObject("outage")).containsEntry("severity", "warning");
        await().atMost(Duration.ofSeconds(100))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(pagingSeries()).isEqualTo(before));
    }
}
