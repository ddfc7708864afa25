package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NetworkNamespace;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests when pages begin and end, with real masters without slaves. The servers log to standard output, as in the chart. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init") // the test starts the cluster
final class PagingFieldTest {
    private static final String CRITICAL = "ALERTS{severity=\"critical\",alertstate=\"firing\"}";
    private static final String BROKER_IP = "10.2.0.11";
    private static final String OUTAGE = "Outage in group a: The master of a at 10.2.0.11:10911 is lost";

    /** By default, Alertmanager reports the changes of a group every 5 minutes. */
    private static final Duration NEXT_NOTIFICATION = Duration.ofSeconds(315);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    @AutoClose
    private final Processes processes = new Processes();

    private ProductionServers servers;
    private NetworkNamespace brokerHost;
    private Monitoring monitoring;

    @Test
    void pages_outlast_a_rolling_restart_and_end_when_the_master_returns() throws Exception {
        startServers(Monitoring.Engine.PROMETHEUS);
        ChildProcess master = startMaster("a", 10911, 100);
        startMaster("b", 10921, 99);

        master.kill();
        List<String> pages = within(Duration.ofMinutes(4)).until(monitoring::pages, all -> all.size() == 2);
        Instant paged = Instant.now();
        assertThat(pages.get(0)).startsWith(OUTAGE);
        assertThat(pages.get(1)).contains("topic-99");
        servers.restart("b/0");
        within(NEXT_NOTIFICATION.multipliedBy(2)).until(() -> Instant.now().isAfter(paged.plus(NEXT_NOTIFICATION)));

        assertThat(monitoring.pages()).isEqualTo(pages);
        assertThat(monitoring.pagedAlerts())
                .allMatch(alert -> alert.getString("status").equals("firing"));
        assertThat(monitoring.query("count_over_time((%1$s offset 5s unless %1$s)[1h:5s])".formatted(CRITICAL)))
                .as("interrupted alerts")
                .isEmpty();
        for (int server = 0; server < 3; server++) {
            assertThat(servers.command(servers.host(server), "status || true"))
                    .contains("OUTAGE The master of a ", "topic-99");
        }

        startMaster("a", 10911, 100);
        Instant returned = Instant.now();
        within(Duration.ofMinutes(3)).until(() -> monitoring.query(CRITICAL).isEmpty());
        report("end of the alerts", returned);
    }

    @Test
    void masters_that_stop_a_minute_apart_each_page_by_name() throws Exception {
        startServers(Monitoring.Engine.PROMETHEUS);
        ChildProcess first = startMaster("a", 10911, 1);
        ChildProcess second = startMaster("b", 10921, 1);
        startMaster("c", 10931, 1);

        Instant firstStop = shutDown(first, 1);
        Thread.sleep(60_000);
        Instant secondStop = shutDown(second, 2);

        awaitPage("a has no master", firstStop);
        awaitPage("b has no master", secondStop);
        assertThat(monitoring.pages()).containsExactly("a has no master", "b has no master");
        assertThat(monitoring.pagedAlerts())
                .as("no server's alert remains for another page")
                .hasSize(6);
    }

    @Test
    void vmalert_pages_with_titles_for_masters_and_a_name_server() throws Exception {
        startServers(Monitoring.Engine.VMALERT);
        ChildProcess killed = startMaster("a", 10911, 1);
        ChildProcess stopped = startMaster("b", 10921, 1);
        startMaster("c", 10931, 1);

        killed.kill();
        awaitPage(OUTAGE, Instant.now());
        shutDown(stopped, 1);
        servers.stop(2);
        awaitPage("Name server 10.0.0.3:9557 is down", Instant.now());
        awaitPage("b has no master", Instant.now());

        assertThat(monitoring.pages()).hasSize(3);
        assertThat(monitoring.titles() + " " + monitoring.pagedAlerts()).doesNotContain("no value", "%!");
        assertThat(servers.operatorHost()
                        .run("curl -sSf http://127.0.0.1:8880/metrics")
                        .lines())
                .filteredOn(line -> line.startsWith("vmalert_alerting_rules_error"))
                .isNotEmpty()
                .allMatch(line -> line.endsWith(" 0"));
    }

    private void startServers(Monitoring.Engine engine) throws Exception {
        String program = engine.name().toLowerCase(Locale.ROOT);
        assumeTrue(
                Programs.isOnPath(program) && Programs.isOnPath(Monitoring.ALERTMANAGER),
                "needs " + program + " and Alertmanager");
        servers = new ProductionServers(root, processes);
        servers.restart();
        monitoring = new Monitoring(servers, root, engine);
        brokerHost = servers.addHost("brokers", BROKER_IP);
    }

    /** Writes the topics into the broker's store, because mqadmin needs seconds for each. */
    private ChildProcess startMaster(String name, int port, int topics) throws Exception {
        BrokerSetup setup = BrokerSetup.master(Clusters.CLUSTER, name, port)
                .with("brokerIP1", BROKER_IP)
                .with("bindAddress", BROKER_IP);
        JSONObject table = new JSONObject();
        for (int i = 0; i < topics; i++) {
            table.put("topic-" + i, JSONObject.of("topicName", "topic-" + i));
        }
        Path config = Files.createDirectories(root.resolve(setup.label()).resolve("store/config"));
        Files.writeString(
                config.resolve("topics.json"),
                JSONObject.of("topicConfigTable", table).toString());
        ChildProcess master = processes.add(ApachePeers.of("4.9.7", root, ProductionServers.ADDRESSES)
                .on(brokerHost)
                .startBroker(setup));
        servers.awaitAlive(name + "/0");
        return master;
    }

    /** Returns the time at which the master has left. {@code number} counts the shutdowns of the test. */
    private Instant shutDown(ChildProcess master, int number) {
        master.terminate();
        within(Duration.ofMinutes(2))
                .until(() -> servers.items("events?kind=broker_unregistered").size() == 3 * number);
        return Instant.now();
    }

    private void awaitPage(String title, Instant since) {
        within(Duration.between(Instant.now(), since.plusSeconds(390)))
                .untilAsserted(() -> assertThat(monitoring.pages()).anyMatch(page -> page.startsWith(title)));
        report(title, since);
    }

    private static void report(String result, Instant since) {
        System.out.println(
                result + " after " + Duration.between(since, Instant.now()).toSeconds() + " s");
    }

    private static ConditionFactory within(Duration limit) {
        return await().pollInterval(Duration.ofSeconds(1)).atMost(limit);
    }
}
