package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that Prometheus finds and scrapes the exporters of real brokers. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class DiscoveryFieldTest {
    private static final Path PROMETHEUS = Path.of("/usr/bin/prometheus");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final int adminPort = FreePorts.forServer();
    private final String prometheusAddress = "127.0.0.1:" + FreePorts.forServer();

    @Test
    void prometheus_scrapes_the_brokers_that_it_discovers() throws Exception {
        assumeTrue(Files.isExecutable(PROMETHEUS), "Prometheus is not installed (Debian package prometheus)");
        BrokerSetup master = Clusters.master("field-a")
                .with("metricsExporterType", "PROM")
                .with("metricsPromExporterHost", "127.0.0.1");
        BrokerSetup slave = master.slave(1, FreePorts.forBroker());
        Files.writeString(directory.resolve("prometheus.yml"), """
                scrape_configs:
                  - job_name: brokers
                    scrape_interval: 2s
                    honor_labels: true
                    http_sd_configs:
                      - url: http://127.0.0.1:%d/api/v1/discovery/brokers?portOffset=-1
                        refresh_interval: 1s
                        authorization:
                          type: Bearer
                          credentials: secret
                """.formatted(adminPort));
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(NamesrvProcess.start(
                    directory, 0, Map.of("adminPort", Integer.toString(adminPort), "adminToken", "secret")));
            processes.add(ChildProcess.start(
                    "prometheus",
                    directory,
                    Map.of(),
                    List.of(
                            PROMETHEUS.toString(),
                            "--config.file=prometheus.yml",
                            "--storage.tsdb.path=data",
                            "--web.listen-address=" + prometheusAddress)));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, namesrv.address());
            for (BrokerSetup broker : List.of(master, slave)) {
                processes.add(
                        peers.startBroker(broker.with("metricsPromExporterPort", Integer.toString(broker.port() - 1))));
            }

            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertThat(labelsOf("rocketmq_broker_permission"))
                            .containsExactlyInAnyOrder(
                                    "FieldCluster field-a master 127.0.0.1:" + (master.port() - 1),
                                    "FieldCluster field-a slave 127.0.0.1:" + (slave.port() - 1)));
            namesrv.stopCleanly();
        }
    }

    /** Returns the cluster, group, role and instance of each series that Prometheus has of a metric. */
    private List<String> labelsOf(String metric) throws IOException {
        URI query = URI.create("http://" + prometheusAddress + "/api/v1/query?query=" + metric);
        try (InputStream response = query.toURL().openStream()) {
            return JSON
                    .parseObject(response.readAllBytes())
                    .getJSONObject("data")
                    .getList("result", JSONObject.class)
                    .stream()
                    .map(series -> Stream.of("cluster", "group", "role", "instance")
                            .map(series.getJSONObject("metric")::getString)
                            .collect(Collectors.joining(" ")))
                    .toList();
        }
    }
}
