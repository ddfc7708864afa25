package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.netty.ConnectionPolicy;
import io.namesrv.remoting.netty.TlsCost;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.observe.metrics.MetricsPage;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.FakeBroker;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.RawQuery;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Offers a server more clients, topics and watches than its heap allows, and prints its memory. Each client signs its
 * requests and has its own topics. If the server asks for certificates, each client has its own.
 */
@Tag("chaos")
final class CapacityChaosIT {

    private static final int BATCH = 200;
    private static final int TOPICS_PER_GROUP = 5_000;
    private static final int TOPICS_PER_CLIENT = 20;
    private static final long KERNEL_BYTES_PER_SOCKET = 2 << 10;
    private static final long COMMAND_BYTES = 55 << 20;

    /** The heap and the memory of a pod with TLS in MiB, as in the sizing table of install.md. */
    private static final Map<Integer, Integer> POD_BY_HEAP = Map.of(256, 640, 384, 896);

    private static final String ACCOUNTS = """
            accounts: [{accessKey: clients, secretKey: made-up-secret}]
            trusted: [{address: 127.0.0.1, namesrvPerm: ANY}]
            """;

    /** Shared by all cases, because thousands of signatures take a minute. */
    private static final Map<Algorithm, ClientCertificates> CERTIFICATES = new EnumMap<>(Algorithm.class);

    /** The steps of security.md, with each TLS provider. */
    enum Setup {
        PLAIN("none", false),
        BORINGSSL("none", false),
        JDK("none", true),
        OPTIONAL_CERTIFICATES("optional", true),
        BORINGSSL_CERTIFICATES("require", false),
        JDK_CERTIFICATES("require", true);

        final String clientAuth;
        final boolean jdk;

        Setup(String clientAuth, boolean jdk) {
            this.clientAuth = clientAuth;
            this.jdk = jdk;
        }
    }

    private final List<Socket> brokers = new ArrayList<>();
    private final int port = FreePorts.forServer();
    private final int metricsPort = FreePorts.forServer();

    /** The used part of the heap after each batch of clients. */
    private final List<Double> heapUsage = new ArrayList<>();

    private Setup setup;
    private ClientCertificates certificates;
    private SocketFactory sockets;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @AfterEach
    void closeBrokers() throws IOException {
        for (Socket broker : brokers) {
            broker.close();
        }
    }

    /** The case with 40 groups has so many topics that its clients need fewer than 20,000 open files. */
    @ParameterizedTest
    @CsvSource({
        "64, PLAIN, rsa2048, 1",
        "64, JDK, rsa2048, 1",
        "64, OPTIONAL_CERTIFICATES, rsa2048, 1",
        "64, BORINGSSL_CERTIFICATES, rsa2048, 1",
        "64, JDK_CERTIFICATES, rsa4096, 1",
        "256, PLAIN, rsa2048, 40",
        "256, BORINGSSL, rsa2048, 1",
        "256, BORINGSSL_CERTIFICATES, rsa4096, 1",
        "256, JDK_CERTIFICATES, rsa2048, 1",
        "384, BORINGSSL, rsa2048, 1",
        "384, BORINGSSL_CERTIFICATES, rsa4096, 1"
    })
    void full_server_rejects_clients_serves_brokers_and_operators_and_recovers(
            int heapMib, Setup setup, Algorithm authorityKeys, int groups) throws Exception {
        prepareClients(setup, authorityKeys);
        try (NamesrvProcess namesrv = start(heapMib)) {
            while (brokers.size() < groups) {
                assertThat(addGroup()).isTrue();
            }
            try (ClientCrowd crowd = newCrowd(namesrv)) {
                int clients = fill(crowd);
                if (groups == 1) { // its topics and the places for other addresses take up to a tenth
                    assertThat(clients).isGreaterThan(printedCapacity(namesrv) * 85 / 100);
                }
                if (POD_BY_HEAP.containsKey(heapMib)) {
                    // The manual plans for 80 % of the capacity. The alert fires only if no collection lowers the
                    // usage.
                    assertThat(heapUsage.subList(heapUsage.size() * 8 / 10, heapUsage.size()))
                            .as("the threshold of NamesrvMemoryHigh")
                            .anyMatch(usage -> usage < 0.8);
                }
                checkMemory(namesrv, heapMib, clients);
                assertThat(addGroup()).isTrue();
                drain(0);
                assertThat(namesrv.output()).doesNotContain("closing idle clients");

                while (addGroup()) {
                    connect(crowd, BATCH / 10);
                }
                await().until(() -> namesrv.output().contains("closing idle clients"));
                fillWatches(namesrv);
                checkMemory(namesrv, heapMib, clients);
                fill(crowd);
                addGroup();
                drain(1);
                checkMemory(namesrv, heapMib, clients);
                assertThat(send(RawQuery.clusters()).body())
                        .contains(IntStream.range(0, brokers.size())
                                .mapToObj(group -> "\"group-" + group + "\"")
                                .toList());
            }
            try (ClientCrowd crowd = newCrowd(namesrv)) {
                await().until(() -> connect(crowd, 20) == 20);
            }
            assertThat(namesrv.output()).doesNotContain("OutOfMemoryError", "memory is low");
            assertThat(namesrv.stop()).isZero();
        }
        try (NamesrvProcess restarted = start(heapMib)) {
            assertThat(send(RawQuery.route(topic(brokers.size() - 3, 0))).code())
                    .as(restarted.output())
                    .isZero();
        }
    }

    /** The sizing table of install.md is calculated from the reserved bytes. */
    @ParameterizedTest
    @CsvSource({
        "PLAIN, rsa2048",
        "BORINGSSL, rsa2048",
        "BORINGSSL_CERTIFICATES, rsa4096",
        "JDK, rsa2048",
        "JDK_CERTIFICATES, rsa4096"
    })
    void client_needs_no_more_heap_than_the_server_reserves(Setup setup, Algorithm authorityKeys) throws Exception {
        prepareClients(setup, authorityKeys);
        try (NamesrvProcess namesrv = start(256);
                ClientCrowd crowd = newCrowd(namesrv)) {
            assertThat(addGroup()).isTrue();
            connectBatches(crowd, 3); // the first clients also load classes and fill caches
            long before = namesrv.liveHeapBytes();

            int clients = connectBatches(crowd, 10);

            long each = (namesrv.liveHeapBytes() - before) / clients;
            System.out.printf("%s: %d bytes of heap for each client, %d reserved%n", setup, each, reservedBytes());
            assertThat(each).isBetween(1L, (long) reservedBytes());
        }
    }

    private int connectBatches(ClientCrowd crowd, int batches) throws Exception {
        for (int batch = 0; batch < batches; batch++) {
            assertThat(connect(crowd, BATCH)).isEqualTo(BATCH);
        }
        return batches * BATCH;
    }

    private int reservedBytes() throws CertificateEncodingException {
        if (setup == Setup.PLAIN) {
            return ConnectionPolicy.PLAIN_BYTES;
        }
        List<Integer> chain = new ArrayList<>();
        if (!setup.clientAuth.equals("none")) {
            for (X509Certificate certificate : certificates.getCertificateChain("0")) {
                chain.add(certificate.getEncoded().length);
            }
        }
        return (setup.jdk ? TlsCost.JDK : TlsCost.BORINGSSL).bytes(chain);
    }

    private void prepareClients(Setup setup, Algorithm authorityKeys) throws Exception {
        if (!CERTIFICATES.containsKey(authorityKeys)) {
            CERTIFICATES.put(authorityKeys, new ClientCertificates(authorityKeys));
        }
        this.setup = setup;
        certificates = CERTIFICATES.get(authorityKeys);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                certificates.operator().toKeyManagerFactory().getKeyManagers(),
                InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
                null);
        sockets = setup == Setup.PLAIN ? SocketFactory.getDefault() : context.getSocketFactory();
    }

    private NamesrvProcess start(int heapMib) throws Exception {
        // These clients and brokers do not repeat their requests. On a slow machine, they would expire.
        Map<String, String> settings = Map.of(
                "serverChannelMaxIdleTimeSeconds",
                "3600",
                "scanNotActiveBrokerInterval",
                "3600000",
                "adminPort",
                "0",
                "metricsPort",
                Integer.toString(metricsPort),
                "clientAllowCidrs",
                "127.0.0.0/8",
                "aclEnable",
                "true",
                "aclFile",
                write("accounts.yml", ACCOUNTS));
        String options = String.join(
                " ",
                "-Xmx" + heapMib + "m",
                "-Dio.netty.handler.ssl.noOpenSsl=" + setup.jdk,
                "-Dtls.server.mode=" + (setup == Setup.PLAIN ? "disabled" : "enforcing"),
                "-Dtls.server.need.client.auth=" + setup.clientAuth,
                "-Dtls.server.authClient=true",
                identityOptions("server"));
        return NamesrvProcess.start(directory, port, settings, options, setup != Setup.PLAIN);
    }

    private String identityOptions(String side) throws IOException {
        X509Bundle identity = certificates.operator();
        return String.join(
                " -Dtls." + side + ".",
                "-Dtls.test.mode.enable=false",
                "keyPath=" + write(side + ".key", identity.getPrivateKeyPEM()),
                "certPath=" + write(side + ".pem", identity.getCertificatePathPEM()),
                "trustCertPath=" + write(side + "-ca.pem", identity.getRootCertificatePEM()));
    }

    private String write(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    private int printedCapacity(NamesrvProcess namesrv) {
        String figure = switch (setup) {
            case PLAIN -> "up to (\\d+) connections";
            case JDK, JDK_CERTIFICATES -> "without BoringSSL (\\d+)";
            case BORINGSSL, OPTIONAL_CERTIFICATES, BORINGSSL_CERTIFICATES -> "(\\d+) with TLS";
        };
        return Integer.parseInt(Pattern.compile(figure)
                .matcher(namesrv.output())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    /** Prints the memory of the server, and asserts that it fits into its pod beside its sockets and a command. */
    private void checkMemory(NamesrvProcess namesrv, int heapMib, int clients) throws Exception {
        assertThat(namesrv.output()).doesNotContain("OutOfMemoryError");
        long resident = namesrv.residentBytes();
        long podMib = (resident + clients * KERNEL_BYTES_PER_SOCKET + COMMAND_BYTES) >> 20;
        System.out.printf(
                "heap %d MiB, %s: up to %d clients, %d groups, %d MiB resident, %d MiB in a pod%n",
                heapMib, setup, clients, brokers.size(), resident >> 20, podMib);

        if (POD_BY_HEAP.containsKey(heapMib)) {
            int limitMib = setup == Setup.PLAIN ? 2 * heapMib : POD_BY_HEAP.get(heapMib);
            assertThat(podMib).isLessThan(limitMib);
            assertThat(resident >> 20).as("the threshold of NamesrvMemoryHigh").isLessThan(limitMib * 8L / 10);
        }
    }

    private double heapUsage() throws Exception {
        Map<String, Double> metrics =
                MetricsPage.samples(new Http(metricsPort).get("/metrics").body());
        return metrics.get("jvm_memory_used_bytes{area=\"heap\"}") / metrics.get("jvm_memory_max_bytes{area=\"heap\"}");
    }

    // ---- clients

    private static String topic(int group, int number) {
        return "group-" + group + "-events-" + number;
    }

    private ClientCrowd newCrowd(NamesrvProcess namesrv) throws IOException {
        certificates.rewind();
        return new ClientCrowd(
                namesrv.endpoint(), SslContextBuilder.forClient().keyManager(certificates), CapacityChaosIT::queries);
    }

    private static Stream<Request> queries(int client) {
        return new Random(client)
                .ints(0, TOPICS_PER_GROUP)
                .distinct()
                .limit(TOPICS_PER_CLIENT)
                .mapToObj(number -> ClientCrowd.query(topic(0, number)).signed("clients", "made-up-secret"));
    }

    private int connect(ClientCrowd crowd, int count) throws Exception {
        certificates.prepare(setup.clientAuth.equals("none") ? 0 : count);
        return crowd.connect(count).get();
    }

    /** Returns the number of clients that the server admits. */
    private int fill(ClientCrowd crowd) throws Exception {
        int total = 0;
        int served;
        do {
            served = connect(crowd, BATCH);
            total += served;
            heapUsage.add(heapUsage());
        } while (served > 0);
        return total;
    }

    /** Adds watches until the server has no memory for more. Uses the brokers' connections, which are never closed. */
    private void fillWatches(NamesrvProcess namesrv) throws IOException {
        watch(0).write(
                        brokers.get(0),
                        IntStream.range(0, 500)
                                .mapToObj(number -> topic(2, number) + " 0\n")
                                .collect(Collectors.joining()));
        String versions = RawQuery.readResponse(brokers.get(0)).body();
        for (int id = 1; !namesrv.output().contains("too many route watchers"); id++) {
            assertThat(id).as("watches").isLessThan(1_000);
            Socket socket = brokers.get(id % brokers.size());
            watch(id).write(socket, versions);
            RawQuery.clusters().send(socket); // waits for the server
        }
    }

    private static RawQuery watch(int id) {
        return RawQuery.of(
                RequestCode.GET_ROUTEINFO_BY_TOPIC,
                Map.of("topic", "RMQ_SYS_ROUTE_WATCH", "routeWatch", Integer.toString(id), "routeWaitMillis", "30000"));
    }

    // ---- brokers and operators

    private Socket open() throws IOException {
        Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private RawQuery.Response send(RawQuery query) throws IOException {
        try (Socket socket = open()) {
            return query.send(socket);
        }
    }

    private void drain(int group) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                BuildPaths.home().resolve("bin/mqnamesrv").toString(),
                "drain",
                "group-" + group,
                "--topic",
                topic(group, 0),
                "--no-impact",
                "--on",
                "127.0.0.1:" + port));
        if (setup != Setup.PLAIN) {
            command.add("--tls");
        }
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", BuildPaths.jdk().toString(),
                "JAVA_OPT_EXT", "-Duser.home=" + directory + " " + identityOptions("client"));
        try (ChildProcess drain = ChildProcess.start("drain-" + group, directory, environment, command)) {
            assertThat(drain.awaitExit(Duration.ofMinutes(5)))
                    .as(drain.output())
                    .isZero();
        }
    }

    /** Registers a group over a new connection, and returns whether a sample of its topics has routes. */
    private boolean addGroup() throws IOException {
        int group = brokers.size();
        Map<String, Integer> topics = IntStream.range(0, TOPICS_PER_GROUP)
                .boxed()
                .collect(Collectors.toMap(number -> topic(group, number), number -> 4));
        Socket broker = open();
        brokers.add(broker);
        new FakeBroker("group-" + group, "127.0.0.1:" + (group + 1), topics).register(broker, 1);
        for (int number = 0; number < TOPICS_PER_GROUP; number += 250) {
            if (RawQuery.route(topic(group, number)).send(broker).code() != 0) {
                return false;
            }
        }
        return true;
    }
}
