package io.namesrv.system.field;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.server.support.SloppyFile;
import io.namesrv.server.support.TcpRelay;
import io.namesrv.server.support.TestAuthority;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.Credentials;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import io.namesrv.system.peers.SecuredNamesrv;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests brokers whose files have blanks, remarks or empty values, and which work with Apache NameServer. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class SloppyFilesFieldTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @ParameterizedTest
    @CsvSource({"4.9.7, 'localhost '", "5.5.1, '127.0.0.1  # this machine'"})
    void slave_with_an_unusable_address_replicates_after_its_restart(String version, String host) throws Exception {
        BrokerSetup master = Clusters.master("field-a").with("brokerRole", "SYNC_MASTER");
        BrokerSetup slave = master.slave(1, FreePorts.forBroker()).with("brokerIP1", host);
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(NamesrvProcess.start(directory));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            processes.add(peers.startBroker(master));
            Clusters.awaitRegistered(namesrv, master);
            Clusters.updateTopic(master, Clusters.TOPIC, 4, 6);
            ChildProcess firstSlave = processes.add(peers.startBroker(slave));
            firstSlave.terminate();
            firstSlave.awaitExit(LIMIT);
            processes.add(peers.startBroker(slave));

            peers.mqadmin("sendMessage", "-t", Clusters.TOPIC, "-p", "after the restart");
            awaitStored(slave, "after the restart");
            assertThat(peers.sendAndReceive(Clusters.TOPIC, 10)).contains("received 10 of 10");

            awaitStored(slave, "message 9 of");
            assertThat(route(namesrv, Clusters.TOPIC).addresses())
                    .isEqualTo(Map.of("field-a", Map.of(0L, master.address(), 1L, host + ":" + slave.port())));
        }
    }

    private void awaitStored(BrokerSetup broker, String message) {
        Path file = directory.resolve(broker.label()).resolve("store/commitlog/00000000000000000000");
        await(message)
                .atMost(LIMIT)
                .until(() ->
                        Files.exists(file) && Files.readString(file, ISO_8859_1).contains(message));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", "5.5.1"})
    void broker_with_a_chinese_remark_delivers_all_messages_also_after_a_drain_and_its_printed_undo(String version)
            throws Exception {
        String name = SloppyFile.CHINESE_REMARK.read("broker-a");
        BrokerSetup master = Clusters.master("field-a").with("brokerName", name);
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(NamesrvProcess.start(directory));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            processes.add(peers.startBroker(master));
            Clusters.awaitRegistered(namesrv, master);
            Clusters.updateTopic(master, Clusters.TOPIC, 4, 6);
            assertThat(peers.sendAndReceive(Clusters.TOPIC, 10)).contains("received 10 of 10");

            String output = paste("mqnamesrv drain " + master.address() + " --yes -n " + namesrv.address());
            assertThat(route(namesrv, Clusters.TOPIC).perms()).isEqualTo(Map.of(name, 4));
            paste(output.replaceFirst("(?s).*To undo.*?: ([^\n]*).*", "$1"));

            assertThat(route(namesrv, Clusters.TOPIC).perms()).isEqualTo(Map.of(name, 6));
            assertThat(peers.sendAndReceive(Clusters.TOPIC, 10)).contains("received 10 of 10");
        }
    }

    /** Runs a command in a shell, and returns its standard error. */
    private String paste(String command) throws Exception {
        Scripts scripts = new Scripts(Files.createDirectories(directory.resolve("operator")));
        ExitResult result = scripts.with("PATH", scripts.bin() + ":" + System.getenv("PATH"))
                .run("sh", "-c", command);
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        return result.err();
    }

    /** The signature covers the name. Only a broker of 5.x signs its requests. */
    @Test
    void broker_with_a_chinese_remark_registers_with_a_signature_over_tls() throws Exception {
        String name = SloppyFile.CHINESE_REMARK_AFTER_TAB.read("broker-a");
        BrokerSetup master = Credentials.RIGHT.broker(Clusters.NEWEST).with("brokerName", name);
        TestAuthority authority = new TestAuthority();
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv =
                    processes.add(SecuredNamesrv.ACL_AND_TLS.start(Clusters.NEWEST, directory, authority));
            TcpRelay relay = processes.add(TcpRelay.withProxyHeader(
                    Credentials.RIGHT.brokersAddress, namesrv.endpoint().port(), InetAddress.getLoopbackAddress()));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, relay.address())
                    .withJvmOptions(Credentials.RIGHT.tlsOptions(directory, authority));
            processes.add(peers.startBroker(master));

            namesrv.awaitCondition(
                    "the registration", LIMIT, () -> namesrv.output().contains("register broker cluster=right "));
            assertThat(namesrv.output()).doesNotContain("access denied");
        }
    }

    /** Only a broker of 4.x accepts this permission. */
    @ParameterizedTest
    @CsvSource({"4.9.7, 246", "5.5.1, 6"})
    void broker_with_an_empty_cluster_name_delivers_all_messages(String version, int perm) throws Exception {
        BrokerSetup master = Clusters.master("field-a").with("brokerClusterName", "");
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(NamesrvProcess.start(directory));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            processes.add(peers.startBroker(master));
            Clusters.awaitRegistered(namesrv, master);
            Clusters.updateTopic(master, Clusters.TOPIC, 4, perm);

            assertThat(peers.sendAndReceive(Clusters.TOPIC, 10)).contains("received 10 of 10");
            assertThat(route(namesrv, Clusters.TOPIC).perms()).isEqualTo(Map.of("field-a", perm));
            assertThat(namesrv.output()).doesNotContain("invalid topics skipped");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", "5.5.1"})
    void server_follows_an_apache_peer_that_has_such_brokers(String version) throws Exception {
        List<TestBroker> brokers = new ArrayList<>();
        brokers.add(broker("", "b2", ":10911"));
        for (SloppyFile file : SloppyFile.values()) {
            String name = file.nameBeside(brokers.stream().map(TestBroker::name).toList(), 0);
            brokers.add(broker(file.read("c1"), name, file.read("10.0.0.1") + ":10911"));
        }
        List<Socket> connections = new ArrayList<>();
        try (Processes processes = new Processes()) {
            NamesrvProcess apache = processes.add(new NamesrvUnderTest(version).start(directory, Map.of()));
            for (TestBroker broker : brokers) {
                connections.add(register(apache.endpoint().connect(), broker));
            }
            TestBroker namelessBroker = broker(SloppyFile.BLANK.read("c1"), "", "10.0.0.3:10911");
            Socket nameless = register(apache.endpoint().connect(), namelessBroker);
            connections.add(nameless);
            NamesrvProcess ours = processes.add(NamesrvProcess.start(
                    directory,
                    FreePorts.forServer(),
                    Map.of(
                            "bootstrapPeers",
                            apache.address(),
                            "comparePeers",
                            apache.address(),
                            "repairFromPeers",
                            "true")));

            assertThat(route(ours, "orders").perms())
                    .containsOnlyKeys(brokers.stream().map(TestBroker::name).toList())
                    .allSatisfy((group, perm) -> assertThat(perm).isEqualTo(246));
            assertThat(compare(ours, apache).out()).contains("/0 10.0.0.3:10911 is missing at " + ours.address());

            // A server reads the topics again only when it borrows the brokers, about two minutes after its start.
            await().pollInterval(Duration.ofSeconds(5))
                    .atMost(LIMIT.multipliedBy(3))
                    .until(() -> {
                        register(nameless, namelessBroker);
                        for (int i = 0; i < brokers.size(); i++) {
                            register(connections.get(i), withTopic(brokers.get(i), "invoices"));
                        }
                        return route(ours, "invoices").perms().size() == brokers.size();
                    });

            nameless.close();
            await().atMost(LIMIT).until(() -> !route(apache, "orders").perms().containsKey(""));
            CliInvocation.Result comparison = compare(ours, apache);
            assertThat(comparison.exitCode()).as(comparison.out()).isZero();
            assertThat(comparison.out()).contains("equal");
            assertThat(ours.output()).doesNotContain("repair from peers is incomplete", "bootstrap peer skipped");
        } finally {
            for (Socket connection : connections) {
                connection.close();
            }
        }
    }

    private CliInvocation.Result compare(NamesrvProcess first, NamesrvProcess second) {
        return new CliInvocation(directory).run("compare", first.address(), second.address());
    }

    /** A broker has topics that are named after its cluster and its group. */
    private static TestBroker broker(String cluster, String name, String address) {
        return TestBroker.master()
                .cluster(cluster)
                .name(name)
                .addr(address)
                .with("compressed", false)
                .topics(new Topic("orders").perm(246), new Topic(cluster), new Topic(name));
    }

    private static TestBroker withTopic(TestBroker broker, String topic) {
        return broker.counter(2)
                .topics(Stream.concat(broker.topics().stream(), Stream.of(new Topic(topic)))
                        .toArray(Topic[]::new));
    }

    private static Socket register(Socket connection, TestBroker broker) throws IOException {
        connection.getOutputStream().write(broker.register().frame());
        assertThat(RawQuery.readResponse(connection).code()).isZero();
        return connection;
    }

    private static Route route(NamesrvProcess namesrv, String topic) {
        return Route.of(namesrv.send(RawQuery.route(topic)));
    }
}
