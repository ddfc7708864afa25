package io.namesrv.system.field;

import static io.namesrv.system.field.ProductionServers.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.TestAuthority;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NetworkNamespace;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.Traffic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/security.md} with real brokers and running clients of both generations. Each step forgets one
 * program. The forgotten client and the forgotten broker have the default intervals of 30 seconds.
 */
@Tag("field")
final class SecurityDocFieldTest {
    private static final String OLDEST = "4.9.7";
    private static final String SERVER_TLS = "etc/namesrv/tls.properties";
    private static final String PROGRAM_TLS = "etc/rocketmq/tls.properties";

    private final Processes processes = new Processes();
    private final Path root;
    private final ProductionServers servers;
    private final Broker newBroker;
    private final Broker oldBroker;
    private final Broker forgottenBroker;
    private final List<Client> clients;
    private final Client forgottenClient;

    private boolean programsUseTls;
    private boolean programsSign;

    SecurityDocFieldTest(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root) throws Exception {
        this.root = root;
        servers = new ProductionServers(root, processes);
        newBroker = new Broker("broker-a", Clusters.NEWEST, "10.2.5.1", Clusters.CLUSTER, 10_000);
        oldBroker = new Broker("broker-b", OLDEST, "10.2.4.1", Clusters.CLUSTER, 10_000);
        forgottenBroker = new Broker("broker-c", OLDEST, "10.2.4.2", "OtherCluster", 30_000);
        clients = List.of(
                new Client("newest", Clusters.NEWEST, "10.3.0.1", 1_000),
                new Client("oldest", OLDEST, "10.3.1.1", 1_000));
        forgottenClient = new Client("forgotten", Clusters.NEWEST, "192.168.0.1", 30_000);
    }

    @AfterEach
    void stopProcesses() {
        Stream.concat(clients.stream(), Stream.of(forgottenClient))
                .forEach(client -> client.runs.forEach(Traffic::close));
        processes.close();
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void cluster_is_secured_without_a_failed_send_and_each_forgotten_program_is_named() throws Exception {
        startOpenCluster();

        restrictAddresses(servers.blocksOf("security.md", "Restrict addresses"));
        requireAccounts(servers.blocksOf("security.md", "Require accounts"));
        encryptConnections(servers.blocksOf("security.md", "Encrypt connections"));
        requireCertificates(servers.blocksOf("security.md", "Require client certificates"));

        assertThat(servers.command("compare")).contains("with TLS", "equal");
        for (Client client : clients) {
            client.finish();
        }
        newBroker.assertNotRemoved();
        oldBroker.assertNotRemoved();
    }

    private void startOpenCluster() throws Exception {
        servers.set(SETTINGS, "adminAllowCidrs=\nbrokerAllowCidrs=\nclientAllowCidrs=");
        servers.set(SETTINGS, "checksSilenced=certificate_expiring"); // the test's certificates last one day
        servers.restart();
        newBroker.restart();
        oldBroker.restart();
        assertThat(programs(Clusters.NEWEST, servers.operatorHost())
                        .mqadmin("updateTopic", "-c", Clusters.CLUSTER, "-t", Clusters.TOPIC))
                .contains("success");
        restartClients();
        forgottenClient.restart();
    }

    private void restrictAddresses(Queue<String> blocks) throws Exception {
        awaitCheckShows(row -> !row.cell("REMOTE").matches("(10|127)\\..*"), "192.168.0.1");

        servers.set(SETTINGS, blocks.remove());
        restartServers();
        awaitStatus("a client at 192.168.0.1: its address is not in clientAllowCidrs");

        servers.set(SETTINGS, "clientAllowCidrs=10.0.0.0/8,192.168.0.0/24");
        restartServers();
        awaitEndOfStep(blocks);
    }

    private void requireAccounts(Queue<String> blocks) throws Exception {
        List<String> accounts = blocks.remove().lines().toList();
        Files.write(root.resolve("namesrv_acl.yml"), accounts);
        Files.writeString(root.resolve("tools.yml"), blocks.remove());
        servers.runAsRoot(blocks.remove());
        servers.set(SETTINGS, blocks.remove());
        restartServers();

        programsSign = true;
        newBroker.drainAndRestart();
        restartClients();
        awaitCheckShows(row -> !row.cell("SIGNATURE").equals("valid"), "192.168.0.1", "10.2.4.1");

        servers.runAsRoot("sed -i '" + (accounts.size() - 1) + ",$d' etc/namesrv/namesrv_acl.yml");
        awaitStatus("a client at 192.168.0.1: it does not sign its requests");

        // A consumer without routes can miss messages, so only the sends of this run count.
        assertThat(forgottenClient.runs.getLast().failedSends()).isZero();
        forgottenClient.runs.getLast().close();
        forgottenClient.start();
        forgottenBroker.restart();
        awaitEndOfStep(blocks);
        forgottenClient.finish();
    }

    private void encryptConnections(Queue<String> blocks) throws Exception {
        TestAuthority authority = new TestAuthority();
        authority.writeTo(root.resolve("ca.pem"));
        authority.writeTo(root.resolve("etc/rocketmq/ca.pem"));
        TestAuthority.write(authority.issue("CN=namesrv"), root, "namesrv");
        TestAuthority.write(authority.issue("CN=program"), root.resolve("etc/rocketmq"), "program");
        servers.set("tls.properties", blocks.remove());
        servers.runAsRoot(blocks.remove());
        servers.editService(blocks.remove());
        restartServers();
        servers.setShellProfile(blocks.remove());

        programsUseTls = true;
        movePrograms(blocks.remove());
        awaitCheckShows(row -> !row.cell("TLS").equals("yes"), "10.2.4.2");

        servers.set(SERVER_TLS, blocks.remove());
        servers.editService(blocks.remove());
        restartServers();
        awaitStatus("broker-c/0 at 10.2.4.2:10911: tls.server.mode=enforcing, but the client does not use TLS");

        forgottenBroker.restart();
        awaitEndOfStep(blocks);
    }

    private void requireCertificates(Queue<String> blocks) throws Exception {
        servers.set(SERVER_TLS, blocks.remove());
        restartServers();

        movePrograms(blocks.remove());
        awaitCheckShows(row -> row.cell("CERTIFICATE").equals("-"), "10.2.4.2");

        servers.set(SERVER_TLS, blocks.remove());
        restartServers();
        awaitStatus("a program at 10.2.4.2: its handshake does not complete");
        within(Duration.ofMinutes(4))
                .until(() -> servers.items("problems").toString().contains("broker_lost"));
        awaitStatus("It may be the program at 10.2.4.2");

        forgottenBroker.restart();
        awaitEndOfStep(blocks);
    }

    private void movePrograms(String tlsSettings) throws Exception {
        servers.set(PROGRAM_TLS, tlsSettings);
        newBroker.drainAndRestart();
        oldBroker.drainAndRestart();
        restartClients();
    }

    private void restartServers() throws Exception {
        servers.restart("broker-a/0", "broker-b/0");
    }

    private void restartClients() throws Exception {
        for (Client client : clients) {
            client.restart();
        }
    }

    /** Waits until exactly these hosts fail a check of the manual. Programs reconnect only for their next request. */
    private void awaitCheckShows(Predicate<Row> failing, String... hosts) throws InterruptedException {
        within(Duration.ofMinutes(5)).untilAsserted(() -> {
            String table = servers.commandOnAll("clients");
            List<List<String>> lines = table.lines()
                    .map(line -> List.of(line.strip().split(" {2,}")))
                    .toList();
            List<String> header = lines.stream()
                    .filter(cells -> cells.contains("REMOTE"))
                    .findFirst()
                    .orElseThrow();
            assertThat(lines.stream()
                            .filter(cells -> cells.get(0).matches("\\d+"))
                            .map(cells -> new Row(header, cells))
                            .filter(row -> !row.cell("REQUESTS").equals("0"))
                            .filter(failing)
                            .map(row -> row.cell("REMOTE").replaceFirst(":\\d+", "")))
                    .as(table)
                    .containsOnly(hosts);
        });
        assertThat(servers.items("problems").toString()).doesNotContain("locked_out");
    }

    private void awaitStatus(String cause) throws InterruptedException {
        long start = System.nanoTime();
        within(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(servers.items("problems").toString()).contains(cause));
        report(cause, start);
        assertThat(servers.commandOnAll("status").replaceAll("\\s+", " "))
                .contains(cause)
                .doesNotContain("Start the broker");
    }

    private void awaitEndOfStep(Queue<String> blocks) {
        assertThat(blocks).as("blocks of the manual that the test has not used").isEmpty();
        long start = System.nanoTime();
        within(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(servers.items("problems")).isEmpty());
        report("no problem", start);
    }

    private static void report(String state, long startNanos) {
        System.out.println(
                "after " + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s: " + state);
    }

    private static ConditionFactory within(Duration limit) {
        return await().pollInterval(Duration.ofSeconds(1)).atMost(limit);
    }

    private ApachePeers programs(String version, NetworkNamespace host) throws Exception {
        ApachePeers plain = ApachePeers.of(version, root, ProductionServers.ADDRESSES)
                .on(host)
                .withJvmOptions("-Dtls.server.mode=permissive");
        return programsUseTls
                ? plain.withJvmOptions("-Dtls.enable=true", "-Dtls.config.file=" + root.resolve(PROGRAM_TLS))
                : plain;
    }

    private record Row(List<String> header, List<String> cells) {
        String cell(String column) {
            return cells.get(header.indexOf(column));
        }
    }

    private final class Broker {
        private final String version;
        private final NetworkNamespace host;
        private final BrokerSetup setup;
        private @Nullable ChildProcess process;
        private Instant registeredAt = Instant.EPOCH;

        Broker(String name, String version, String ip, String cluster, int periodMillis) throws InterruptedException {
            this.version = version;
            host = servers.addHost(name, ip);
            setup = BrokerSetup.master(cluster, name, 10911)
                    .with("brokerIP1", ip)
                    .with("bindAddress", ip)
                    .with("brokerFastFailureEnable", "false") // on a busy machine, a new broker would reject sends
                    .with("registerNameServerPeriod", Integer.toString(periodMillis));
        }

        /** The clients poll every second, so a flow of messages replaces the option {@code --wait}. */
        void drainAndRestart() throws Exception {
            assertNotRemoved();
            servers.command("drain " + setup.name());
            for (Client client : clients) {
                client.runs.getLast().awaitFlow();
            }
            restart();
            servers.command("drain " + setup.name() + " --undo");
        }

        void restart() throws Exception {
            if (process != null) {
                process.terminate();
                process.awaitExit(Duration.ofMinutes(2));
            }
            BrokerSetup signing = setup.with(
                            "innerClientAuthenticationCredentials",
                            "{\"accessKey\":\"brokers\",\"secretKey\":\"change-me-2\"}")
                    .with(
                            "authenticationMetadataProvider",
                            "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider");
            process = processes.add(
                    programs(version, host).startBroker(programsSign && !version.equals(OLDEST) ? signing : setup));
            servers.awaitAlive(setup.name() + "/0");
            registeredAt = Instant.now();
        }

        /** The events of a server outlive its restarts. */
        void assertNotRemoved() throws InterruptedException {
            assertThat(servers.items(
                            "events?kind=broker_evicted,broker_connection_closed,broker_unregistered,broker_refused&q="
                                    + setup.name() + "&since=" + registeredAt))
                    .isEmpty();
        }
    }

    private final class Client {
        private final Deque<Traffic> runs = new ArrayDeque<>();
        private final String name;
        private final String version;
        private final NetworkNamespace host;
        private final int pollMillis;

        Client(String name, String version, String ip, int pollMillis) throws InterruptedException {
            this.name = name;
            this.version = version;
            this.host = servers.addHost(name, ip);
            this.pollMillis = pollMillis;
        }

        void restart() throws Exception {
            if (!runs.isEmpty()) {
                finish();
            }
            start();
        }

        void start() throws Exception {
            String run = name + runs.size();
            ApachePeers programs = programs(version, host).withJvmOptions("-DpollMillis=" + pollMillis);
            if (programsSign) {
                Files.writeString(
                        programs.createHome(run).resolve("conf/tools.yml"),
                        "accessKey: clients\nsecretKey: change-me-1\n");
            }
            runs.add(Traffic.start(programs, run));
        }

        void finish() throws Exception {
            Traffic.Result result = runs.getLast().finish();
            System.out.println(name + ": " + result);
            assertThat(result.acked()).as(name).isEqualTo(result.sent());
            assertThat(result.lost()).as(name).isZero();
        }
    }
}
