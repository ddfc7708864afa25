package io.namesrv.system.field;

import static java.lang.System.currentTimeMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NetworkNamespace;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.WatchingClients;
import io.namesrv.system.peers.WatchingClients.Observation;
import io.namesrv.system.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cuts off one of three zones with its name server: without an action, with the advised command, and with the write stop.
 * The real masters {@code a} and {@code b} run in the zones {@code z1} and {@code z3}, beside 60 simulated groups. Writes
 * the figures to {@code target/lost-zone.md}.
 */
@Tag("field")
@SuppressWarnings("NullAway.Init") // the test starts the cluster
final class LostZoneFieldTest {
    private static final String OUTAGE = "NamesrvOutage";
    private static final int BROKERS = 2 * SimulatedZone.GROUPS + 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private final List<String> report = new ArrayList<>();
    private ProductionServers servers;
    private Monitoring monitoring;
    private WatchingClients clients;

    @Test
    void lost_zone_gives_one_notification_and_planned_work_gives_none() throws Exception {
        assumeTrue(
                Programs.isOnPath("prometheus") && Programs.isOnPath(Monitoring.ALERTMANAGER),
                "needs Prometheus and Alertmanager");
        try (Processes processes = new Processes()) {
            start(processes);
            workAsPlanned();
            loseZoneWithoutAction();
            loseZoneAndDrain();
            loseZoneWithWriteStop();
        } finally {
            Files.write(BuildPaths.home().resolve("namesrv-server/system-tests/target/lost-zone.md"), report);
        }
    }

    private void start(Processes processes) throws Exception {
        servers = new ProductionServers(root, processes);
        servers.restart();
        for (int zone = 1; zone <= 3; zone++) {
            String ip = "10.2." + zone + ".1";
            NetworkNamespace host = servers.addHost("z" + zone, ip);
            host.start(SimulatedZone.class, Integer.toString(zone), root.toString());
            if (zone != 2) {
                processes.add(ApachePeers.of(Clusters.NEWEST, root, ProductionServers.ADDRESSES)
                        .on(host)
                        .withJvmOptions("-Drocketmq.zone=z" + zone)
                        .startBroker(BrokerSetup.master(Clusters.CLUSTER, zone == 1 ? "a" : "b", 10911)
                                .with("brokerIP1", ip)
                                .with("bindAddress", ip)));
            }
        }
        awaitAllBrokers();
        servers.createTopic();
        monitoring = new Monitoring(servers, root);
        clients = new WatchingClients(
                Clusters.NEWEST,
                processes.add(ApachePeers.withRouteWatch(Clusters.NEWEST, root)
                        .on(servers.addHost("clients", "10.3.0.1"))
                        .withJvmOptions("-DlogLevel=OFF", "-Drocketmq.zone=z1")
                        .startClient(
                                "traffic",
                                "FailoverClient",
                                Clusters.TOPIC,
                                RoutedCluster.ACCESS_KEY,
                                RoutedCluster.SECRET_KEY,
                                "ns=10.0.0.1:9876")));
        // The zones of the brokers and of the client change no route.
        clients.awaitFirst("sent ns-default", "a", 0);
        clients.awaitFirst("sent ns-default", "b", 0);
        patiently()
                .ignoreExceptions()
                .until(() -> monitoring.query("rocketmq_namesrv_outage_brokers").size() == 3);
    }

    private void workAsPlanned() throws Exception {
        String drain = servers.command("drain --zone z2");
        for (String group : List.of("g1", "g4", "g7", "g10", "g13")) {
            Files.createFile(root.resolve(group));
            Thread.sleep(30_000);
            Files.delete(root.resolve(group));
        }

        Files.createFile(root.resolve("g16"));
        Files.createFile(root.resolve("g19"));
        Thread.sleep(85_000); // a run of the checks, a scrape and an evaluation
        assertThat(servers.command("status")).contains("g16/0", "g19/0").doesNotContain("OUTAGE");
        assertThat(monitoring.query("max_over_time(ALERTS{alertstate=\"firing\"}[1h])"))
                .isEmpty();
        Files.delete(root.resolve("g16"));
        Files.delete(root.resolve("g19"));
        undo(drain);
    }

    private void loseZoneWithoutAction() throws Exception {
        long start = cutOffZone();
        awaitNotification(1, start);
        Instant since = outage().getInstant("since");

        patiently()
                .until(() ->
                        outage().getJSONObject("headline").getString("text").equals("41 of 122 brokers are lost"));
        assertThat(Duration.between(since, outage().getInstant("since")).abs()).isLessThan(Duration.ofSeconds(2));
        recordFailedSends("no action", start);
        patiently()
                .until(() -> !monitoring
                        .query("ALERTS{alertname=\"NamesrvBrokersLost\"}")
                        .isEmpty());
        Thread.sleep(35_000); // Alertmanager waits 30 seconds before it notifies
        assertThat(monitoring.query("ALERTS{alertname=\"NamesrvOutage\"}")).hasSize(1);
        assertThat(monitoring.query("changes(ALERTS_FOR_STATE{alertname=\"NamesrvOutage\"}[1h]) == 0"))
                .as("the alert has started only once")
                .hasSize(1);

        assertThat(monitoring.query("ALERTS{alertname=\"NamesrvDiffers\",peer=\"10.0.0.3:9876\"}"))
                .isEmpty();
        recover(1);
        assertThat(monitoring.notifications("NamesrvMasterMissing", "firing")).isEmpty();
    }

    private void loseZoneAndDrain() throws Exception {
        long start = cutOffZone();
        String command = find(
                "`mqnamesrv (drain --zone z3 .*)`", awaitNotification(2, start).getString("description"));

        long typed = currentTimeMillis();
        String output = servers.command(command + " || echo exit code $?");
        long drained = clients.awaitFirst("route ns", "a,[b]", typed);
        report.add("| routes changed after the start of the command | " + (drained - typed) + " ms |");
        assertThat(output)
                .contains("10.0.0.2:9876: write permission removed, 21 groups", "PARTIAL: 2 of 3", "exit code 1");
        assertThat(recordFailedSends("command after the notification", start) - drained)
                .isLessThan(35_000);
        recover(2);
        undo(output);
    }

    private void loseZoneWithWriteStop() throws Exception {
        servers.set(ProductionServers.SETTINGS, "silentBrokerWriteStop=true\n");
        servers.restart();
        awaitAllBrokers();
        Thread.sleep(5_000); // only a master that has responded to a probe gets a write stop

        long start = cutOffZone();
        assertThat(recordFailedSends("write stop", start) - start).isLessThan(50_000);
    }

    private long cutOffZone() throws InterruptedException {
        clients.awaitFirst("sent ns-default", "b", currentTimeMillis());
        servers.isolate("z3", "ns3");
        return currentTimeMillis();
    }

    private JSONObject awaitNotification(int number, long start) {
        JSONObject notification = patiently()
                .until(() -> monitoring.notifications(OUTAGE, "firing"), all -> all.size() == number)
                .get(number - 1);
        long delay = currentTimeMillis() - start;
        report.add("| notification | " + delay + " ms |");
        assertThat(delay).isLessThan(90_000);
        assertThat(notification.getString("summary"))
                .startsWith("Outage in zone z3: ")
                .contains(" of 122 brokers do not respond, and producers are still routed to ");
        return notification;
    }

    /** Returns the time of the poll after which the producer no longer uses the lost zone. */
    private long recordFailedSends(String action, long start) throws InterruptedException {
        long polled = clients.awaitFirst("writable ns-default", "a", start);
        Thread.sleep(10_000);
        List<Observation> failed =
                clients.observations("failed ns-default", start).toList();
        report.add("| " + action + " | " + failed.size() + " failed sends in " + (polled - start) + " ms |");
        assertThat(failed).isNotEmpty().allMatch(send -> Long.parseLong(send.value()) <= polled);
        return polled;
    }

    private void recover(int number) throws InterruptedException {
        servers.endIsolation();
        awaitAllBrokers();
        patiently().until(() -> monitoring.notifications(OUTAGE, "resolved").size() == number);
        assertThat(monitoring.notifications(OUTAGE, "firing")).hasSize(number);
    }

    private void undo(String outputOfDrain) throws InterruptedException {
        servers.command(find("To undo: mqnamesrv (.*)", outputOfDrain));
        awaitAllBrokers();
        patiently()
                .untilAsserted(() -> assertThat(servers.items("brokers?limit=1000"))
                        .allMatch(broker -> broker.getBooleanValue("writable")));
    }

    private void awaitAllBrokers() {
        patiently()
                .until(() -> servers.items("brokers?limit=1000").stream()
                                .filter(broker ->
                                        broker.getString("state").equals("ALIVE") && broker.get("problem") == null)
                                .count()
                        == 3 * BROKERS);
    }

    private JSONObject outage() throws InterruptedException {
        return JSON.parseObject(servers.operatorHost().run("curl -sSf http://127.0.0.1:19876/api/v1/problems"))
                .getJSONObject("outage");
    }

    private static String find(String regex, String text) {
        assertThat(text).containsPattern(regex);
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static ConditionFactory patiently() {
        return await().pollInterval(Duration.ofSeconds(2)).atMost(Duration.ofMinutes(3));
    }
}
