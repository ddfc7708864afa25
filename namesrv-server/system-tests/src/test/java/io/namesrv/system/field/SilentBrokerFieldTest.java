package io.namesrv.system.field;

import static java.lang.System.currentTimeMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.WatchingClients;
import io.namesrv.system.peers.WatchingClients.Observation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures what the failure of one of two masters costs producers, with Apache's name server, with the default settings
 * and with {@code silentBrokerWriteStop}. Writes the figures to {@code target/silent-broker-VERSION.md}.
 */
@Tag("field")
@SuppressWarnings("NullAway.Init") // the test starts the cluster
final class SilentBrokerFieldTest {
    private static final List<String> SERVERS = List.of("apache", "defaults", "stop");

    /** The longest failure that cannot lead to an eviction, with heartbeats every 30 seconds, and with some margin. */
    private static final long LONG_CUT_MILLIS = 80_000;

    /** The timeout of a broker, the next scan, the next poll of a producer and its last send. */
    private static final long UNTIL_EVICTED_MILLIS = 165_000;

    private final List<String> missedLimits = new ArrayList<>();
    private final List<String> report = new ArrayList<>();
    private RoutedCluster cluster;
    private WatchingClients clients;

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", Clusters.NEWEST})
    void failed_master_loses_its_writes_within_seconds_only_with_the_write_stop(
            String version, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (RoutedCluster started = new RoutedCluster(directory)) {
            cluster = started;
            cluster.startApacheServer("apache");
            NamesrvProcess defaults = cluster.startServer("defaults", false);
            NamesrvProcess stopping = cluster.startServer("stop", true);
            cluster.startMaster("b", version, Map.of());
            ChildProcess master = cluster.startMaster("a", version, Map.of());
            clients = cluster.startClients(version);
            cutLink();
            // A producer with sendLatencyFaultEnable remembers the failure for minutes.
            clients.process().close();
            clients = cluster.startClients(version);
            suspendUntilEvicted(master);

            defaults.stopCleanly();
            stopping.stopCleanly();
        } finally {
            Files.write(
                    BuildPaths.home().resolve("namesrv-server/system-tests/target/silent-broker-" + version + ".md"),
                    report);
        }
        assertThat(missedLimits).isEmpty();
    }

    private void cutLink() throws Exception {
        long start = currentTimeMillis();
        cluster.filter("iifname a drop", "oifname a drop");
        await().pollInterval(Duration.ofMillis(200))
                .until(() -> cluster.get("defaults", "/metrics").contains("_brokers_silent 1.0"));
        JSONObject event = firstItem("/api/v1/events?kind=broker_silent");
        record(
                "link cut: reported with defaults",
                Instant.parse(event.getString("at")).toEpochMilli() - start,
                7_000);
        assertThat(cluster.get("defaults", "/api/v1/problems")).contains("a/0 at 10.0.2.2:10911 does not respond.");
        awaitWriteStop("link cut", start);
        Thread.sleep(start + LONG_CUT_MILLIS - currentTimeMillis());
        assertThat(values("route defaults", start)).isEmpty();
        assertThat(values("route stop", start)).containsExactly("[a],b");
        // The list can be empty, because the consumer skips an allocation if it has asked the failed master.
        assertThat(values("queues stop", start)).isSubsetOf("32");
        recordFailedSends("link cut", start);

        long end = currentTimeMillis();
        cluster.filter();
        record("link cut: writes resumed", clients.awaitFirst("route stop", "a,b", end) - end, 3_000);
        await().until(() -> cluster.get("defaults", "/metrics").contains("_brokers_silent 0.0"));
        Thread.sleep(30_000); // the master replaces its connections with the next registration
    }

    private void suspendUntilEvicted(ChildProcess master) throws Exception {
        long start = currentTimeMillis();
        master.pause();
        awaitWriteStop("suspended", start);
        long lastHeartbeat =
                currentTimeMillis() - firstItem("/api/v1/brokers?q=10.0.2.2").getLongValue("ageMs");
        Thread.sleep(start + UNTIL_EVICTED_MILLIS - currentTimeMillis());
        recordFailedSends("suspended", start);
        for (String server : SERVERS) {
            long evicted = clients.awaitFirst("route " + server, "b", start) - start;
            record("suspended: evicted by " + server, evicted, UNTIL_EVICTED_MILLIS);
        }
        assertThat(values("route defaults", start)).containsExactly("b");
        assertThat(clients.awaitFirst("route defaults", "b", start) - lastHeartbeat)
                .isGreaterThanOrEqualTo(120_000);
    }

    private void awaitWriteStop(String failure, long start) {
        record(failure + ": writes stopped", clients.awaitFirst("route stop", "[a],b", start) - start, 6_000);
    }

    private void recordFailedSends(String failure, long start) {
        for (String server : SERVERS) {
            for (String producer : RoutedCluster.PRODUCERS) {
                List<Observation> failed = clients.observations("failed " + server + "-" + producer, start)
                        .toList();
                long last = failed.isEmpty() ? start : failed.getLast().millis();
                report.add(String.format(
                        Locale.ROOT,
                        "| %s: %s, %s | %d failed, last after %.1f s |",
                        failure,
                        server,
                        producer,
                        failed.size(),
                        (last - start) / 1e3));
            }
        }
        assertThat(values("failed stop-watch", start)).as(failure).hasSizeLessThanOrEqualTo(3);
        long polled = clients.awaitFirst("writable stop-default", "b", start);
        record(failure + ": default producer has the route", polled - start, 45_000);
        assertThat(values("failed stop-default", start)).as(failure).allMatch(sent -> Long.parseLong(sent) <= polled);
    }

    private JSONObject firstItem(String path) throws InterruptedException {
        return JSON.parseObject(cluster.get("defaults", path))
                .getJSONArray("items")
                .getJSONObject(0);
    }

    private List<String> values(String prefix, long since) {
        return clients.observations(prefix, since).map(Observation::value).toList();
    }

    private void record(String measure, long millis, long limit) {
        report.add(String.format(Locale.ROOT, "| %s | %.1f s |", measure, millis / 1e3));
        if (millis > limit) {
            missedLimits.add(measure + " after " + millis + " ms");
        }
    }
}
