package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.TcpRelay;
import io.namesrv.server.support.TestAuthority;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Credentials;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.SecuredNamesrv;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests access control with real brokers, clients and {@code mqadmin} that present valid, wrong or no credentials. Each
 * broker registers with all secured daemons and with Apache's name server.
 */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class AccessFieldTest {
    private static final Duration BROKERS_LIMIT = Duration.ofMinutes(2);
    private static final Duration CLIENTS_LIMIT = Duration.ofMinutes(5);
    private static final Pattern DONE = Pattern.compile("^done$", Pattern.MULTILINE);

    /** The result of a peer's request: a normal response, an error response, a closed connection, or nothing yet. */
    private enum Outcome {
        SERVED,
        REJECTED,
        CLOSED,
        UNKNOWN
    }

    private final Processes processes = new Processes();
    private final Map<SecuredNamesrv, NamesrvProcess> servers = new EnumMap<>(SecuredNamesrv.class);
    private final Map<Credentials, ApachePeers> peers = new EnumMap<>(Credentials.class);

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", "5.3.3", "5.5.1"})
    void only_peers_with_valid_credentials_are_served(
            String version, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (processes) {
            TestAuthority trusted = new TestAuthority();
            for (SecuredNamesrv kind : SecuredNamesrv.values()) {
                servers.put(kind, processes.add(kind.start(version, directory.resolve(kind.name()), trusted)));
            }
            NamesrvProcess apache = processes.add(NamesrvProcess.startApache(
                    version, directory, FreePorts.forServer(), Map.of(), "-Dtls.server.mode=permissive"));
            startBrokers(version, directory, trusted, apache);

            Map<String, List<Outcome>> actual = new LinkedHashMap<>();
            Map<String, List<Outcome>> expected = new LinkedHashMap<>();
            for (Map.Entry<Credentials, ApachePeers> programs : peers.entrySet()) {
                Credentials credentials = programs.getKey();
                List<String> addresses = startRelays(credentials.clientsAddress);
                String mixed = String.join(";", addresses) + ";" + apache.address();
                if (credentials == Credentials.RIGHT) {
                    addresses.add(mixed);
                }
                String output = runClients(programs.getValue(), credentials, addresses);
                Iterator<String> address = addresses.iterator();
                servers.forEach((kind, server) -> {
                    String cell = kind + " " + credentials;
                    actual.put(cell, outcomes(brokerOutcome(server, credentials), output, address.next()));
                    expected.put(cell, expectedOutcomes(kind, credentials));
                });
                if (credentials == Credentials.RIGHT) {
                    actual.put("all, and Apache's", outcomes(Outcome.SERVED, output, mixed));
                    expected.put("all, and Apache's", expectedOutcomes(SecuredNamesrv.DEFAULTS, credentials));
                }
            }

            assertThat(actual).isEqualTo(expected);
            for (NamesrvProcess server : servers.values()) {
                assertThat(server.output()).doesNotContainPattern("access denied.* from=10\\.[12]\\.0\\.1:");
                server.stopCleanly();
            }
        }
    }

    /**
     * Returns the expected outcomes of the broker, the producer, the consumer and {@code mqadmin}, which changes a
     * setting.
     */
    private static List<Outcome> expectedOutcomes(SecuredNamesrv kind, Credentials credentials) {
        if (kind == SecuredNamesrv.ADDRESS_LISTS && credentials == Credentials.WRONG) {
            return List.of(Outcome.REJECTED, Outcome.SERVED, Outcome.SERVED, Outcome.REJECTED);
        }
        Outcome rejection = kind == SecuredNamesrv.CERTIFICATES ? Outcome.CLOSED : Outcome.REJECTED;
        boolean right = kind == SecuredNamesrv.DEFAULTS || credentials == Credentials.RIGHT;
        return Collections.nCopies(4, right ? Outcome.SERVED : rejection);
    }

    /** Starts a broker for each kind of credentials and waits until every name server has responded to it. */
    private void startBrokers(String version, Path directory, TestAuthority trusted, NamesrvProcess apache)
            throws Exception {
        List<ChildProcess> unneeded = new ArrayList<>();
        for (Credentials credentials : Credentials.values()) {
            Path home = Files.createDirectories(directory.resolve(credentials.name()));
            String list = String.join(";", startRelays(credentials.brokersAddress)) + ";" + apache.address();
            TestAuthority authority = credentials == Credentials.WRONG ? new TestAuthority() : trusted;
            ApachePeers programs =
                    ApachePeers.of(version, home, list).withJvmOptions(credentials.tlsOptions(home, authority));
            peers.put(credentials, programs);
            ChildProcess broker = processes.add(programs.startBroker(credentials.broker(version)));
            if (credentials != Credentials.RIGHT) {
                unneeded.add(broker);
            }
        }
        for (Credentials credentials : Credentials.values()) {
            String description = "a response to the broker with credentials " + credentials;
            for (NamesrvProcess server : servers.values()) {
                server.awaitCondition(
                        description, BROKERS_LIMIT, () -> brokerOutcome(server, credentials) != Outcome.UNKNOWN);
            }
            String cluster = '"' + credentials.cluster() + '"';
            apache.awaitCondition(
                    description,
                    BROKERS_LIMIT,
                    () -> apache.send(RawQuery.clusters()).body().contains(cluster));
        }
        unneeded.forEach(ChildProcess::close);
    }

    /**
     * Starts a relay to each daemon, whose connections seem to come from this address. Returns the addresses of the
     * relays.
     */
    private List<String> startRelays(String address) throws IOException {
        List<String> list = new ArrayList<>();
        for (NamesrvProcess server : servers.values()) {
            list.add(processes
                    .add(TcpRelay.withProxyHeader(address, server.endpoint().port(), InetAddress.getLoopbackAddress()))
                    .address());
        }
        return list;
    }

    /** Runs clients and tools with one name server address after another and returns their output. */
    private static String runClients(ApachePeers programs, Credentials credentials, List<String> addresses)
            throws Exception {
        credentials.writeTools(programs.createHome("clients"));
        List<String> arguments = new ArrayList<>(List.of(Credentials.RIGHT.cluster()));
        arguments.addAll(addresses);
        try (ChildProcess clients = programs.withJvmOptions(ApachePeers.QUICK_REBALANCE)
                .startClient("clients", "AccessClient", arguments.toArray(String[]::new))) {
            clients.awaitOutput(DONE, CLIENTS_LIMIT);
            return clients.output();
        }
    }

    private static List<Outcome> outcomes(Outcome broker, String output, String address) {
        return List.of(
                broker,
                clientOutcome(output, address + " producer "),
                clientOutcome(output, address + " consumer "),
                clientOutcome(output, address + " mqadmin "));
    }

    /** Returns the outcome of the broker's registration according to the log of the daemon. */
    private static Outcome brokerOutcome(NamesrvProcess server, Credentials credentials) {
        String log = server.output();
        String remoteAddress = Pattern.quote(credentials.brokersAddress + ":");
        if (log.contains("register broker cluster=" + credentials.cluster() + " ")) {
            return Outcome.SERVED;
        }
        if (Pattern.compile("access denied.* code=REGISTER_BROKER .*from=" + remoteAddress)
                .matcher(log)
                .find()) {
            return Outcome.REJECTED;
        }
        return Pattern.compile("closing connection from=" + remoteAddress + ".*TLS failed")
                        .matcher(log)
                        .find()
                ? Outcome.CLOSED
                : Outcome.UNKNOWN;
    }

    /** Returns the outcome of a client according to the output line with this prefix. */
    private static Outcome clientOutcome(String output, String prefix) {
        String line = output.lines()
                .filter(text -> text.startsWith(prefix))
                .findFirst()
                .orElse("");
        if (Pattern.compile("SEND_OK|RECEIVED|kv config to namespace success")
                .matcher(line)
                .find()) {
            return Outcome.SERVED;
        }
        if (Pattern.compile("No route info|The topic.* not exist|CODE: 16 ")
                .matcher(line)
                .find()) {
            return Outcome.REJECTED;
        }
        return line.contains("remoting.exception.Remoting") ? Outcome.CLOSED : Outcome.UNKNOWN;
    }
}
