package io.namesrv.system.field;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.MutualTls;
import io.namesrv.server.support.TestAuthority;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.RawQuery;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.pkitesting.CertificateBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that namesrv serves the TLS clients of Apache's name server once {@code check-config --migration} has passed. */
@Tag("field")
@ParameterizedClass
@ValueSource(strings = {"4.9.7", Clusters.NEWEST})
final class MigrationTlsFieldTest extends MigrationFixture {
    private static final String REQUIRE = "tls.server.need.client.auth=require";

    private MutualTls tls;
    private Path tlsFile;

    @BeforeEach
    void create_the_certificates() throws Exception {
        tls = new MutualTls(conf);
        tlsFile = conf.resolve("tls.properties");
        connectWith(new KeyManager[0]);
    }

    private void connectWith(KeyManager[] keys) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        connector = () -> context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
    }

    /** Connects as a client that has a certificate of the cluster's authority, and that verifies the server. */
    private void connectWithMutualTls() {
        connector = () -> tls.context().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
    }

    /** Starts Apache's server with a certificate and these lines. namesrv gets its options, except the further ones. */
    private void startWithTls(String lines, String... furtherOptions) throws Exception {
        String common = """
                tls.test.mode.enable=false
                tls.server.certPath=CONF/namesrv.pem
                tls.server.keyPath=CONF/namesrv.key
                tls.client.certPath=CONF/namesrv.pem
                tls.client.keyPath=CONF/namesrv.key
                """;
        Files.writeString(tlsFile, (common + lines + "\n").replace("CONF", conf.toString()));
        List<String> oldOptions =
                new ArrayList<>(List.of("-Dtls.server.mode=enforcing", "-Dtls.config.file=" + tlsFile));
        options.addAll(oldOptions);
        oldOptions.addAll(List.of(furtherOptions));
        startApache("", oldOptions.toArray(String[]::new));
        saveOrderConfiguration();
    }

    private void removeBlanks() throws IOException {
        Files.writeString(tlsFile, Files.readString(tlsFile).replaceAll(" +\n", "\n"));
    }

    /** Asserts that the check fails, and changes the TLS file as it says. Returns the changed lines. */
    private List<String> repairTlsFile() throws Exception {
        List<String> lines = find("; set this value in that file: (.*)", check(65));
        for (String line : lines) {
            String key = line.substring(0, line.indexOf('='));
            Files.writeString(tlsFile, Files.readString(tlsFile).replaceAll(Pattern.quote(key) + "=.*", line));
        }
        return lines;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void certificate_that_the_server_does_not_require_fails_until_the_value_is_none(boolean changedSinceStart)
            throws Exception {
        startWithTls(REQUIRE + "   ");
        if (changedSinceStart) {
            removeBlanks();
        }

        assertThat(repairTlsFile()).containsExactly("tls.server.need.client.auth=none");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void broker_without_a_certificate_registers_again_after_the_repair() throws Exception {
        startWithTls(REQUIRE + "   ");
        BrokerSetup broker = Clusters.master("field-a").with("registerNameServerPeriod", "10000");
        processes.add(ApachePeers.of(version, directory, "127.0.0.1:" + port)
                .withJvmOptions("-Dtls.enable=true")
                .startBroker(broker));
        Callable<Boolean> isRegistered = () -> send(RawQuery.clusters()).body().contains(broker.address());
        await().atMost(LIMIT).until(isRegistered);

        repairTlsFile();
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
        await().atMost(LIMIT).until(isRegistered);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void authority_that_the_server_does_not_check_fails_until_the_value_is_false(boolean changedSinceStart)
            throws Exception {
        connectWith(new TestAuthority().issue("CN=client").toKeyManagerFactory().getKeyManagers());
        startWithTls(REQUIRE + "\ntls.server.trustCertPath=CONF/ca.pem\ntls.server.authClient=true ");
        if (changedSinceStart) {
            removeBlanks();
        }

        assertThat(repairTlsFile()).containsExactly("tls.server.authClient=false");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    /** Writes a trust store that contains only the authority of the cluster. */
    private Path writeTrustStore(Path store, String type) throws Exception {
        KeyStore authorities = KeyStore.getInstance(type);
        authorities.load(null, null);
        try (InputStream in = Files.newInputStream(conf.resolve("ca.pem"));
                OutputStream out = Files.newOutputStream(store, CREATE_NEW)) {
            authorities.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
            authorities.store(out, "made-up-password".toCharArray());
        }
        return store;
    }

    @Test
    void lost_trust_store_fails_until_namesrv_has_its_options() throws Exception {
        Path store = writeTrustStore(conf.resolve("trust.p12"), "PKCS12");
        String password = "-Djavax.net.ssl.trustStorePassword=";
        connectWithMutualTls();
        startWithTls(
                REQUIRE + "\ntls.server.authClient=true",
                "-Djavax.net.ssl.trustStore=../conf/trust.p12",
                password + "made-up-password");

        assertThat(repair())
                .contains("JAVA_OPT: -Djavax.net.ssl.trustStore=" + store + "\n", "JAVA_OPT: " + password + "***\n")
                .doesNotContain("made-up-password");
        options.replaceAll(option -> option.replace("***", "made-up-password"));
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void authority_in_the_java_of_the_server_fails_until_namesrv_uses_that_file() throws Exception {
        // This home has links to the files of the real Java, but its own trust store.
        Path java = directory.resolve("java");
        Path store = writeTrustStore(
                Files.createDirectories(java.resolve("lib/security")).resolve("cacerts"), "JKS");
        for (String level : List.of("", "lib", "lib/security")) {
            try (Stream<Path> files = Files.list(BuildPaths.jdk().resolve(level))) {
                for (Path target : files.toList()) {
                    Path link = java.resolve(level).resolve(target.getFileName());
                    if (Files.notExists(link)) {
                        Files.createSymbolicLink(link, target);
                    }
                }
            }
        }
        connectWithMutualTls();
        startWithTls(REQUIRE + "\ntls.server.authClient=true", "-Djava.home=" + java);

        assertThat(check(65)).contains("such as CN=Test Authority); set -Djavax.net.ssl.trustStore in JAVA_OPT to ");
        options.add("-Djavax.net.ssl.trustStore=" + store);
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void test_mode_that_the_server_ignores_fails_until_namesrv_uses_the_certificate() throws Exception {
        connectWithMutualTls();
        startWithTls("tls.test.mode.enable=true   ");

        assertThat(repairTlsFile()).containsExactly("tls.test.mode.enable=false");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void certificate_options_that_the_test_mode_ignores_need_one_round_of_repairs() throws Exception {
        String[] ignored = {"-D" + REQUIRE, "-Dtls.server.authClient=true"};
        startWithTls("tls.test.mode.enable=true\ntls.server.trustCertPath=CONF/ca.pem", ignored);
        options.addAll(List.of(ignored));
        assertThat(check(65)).contains("set tls.test.mode.enable=false");
        Files.writeString(tlsFile, Files.readString(tlsFile).replace("tls.test.mode.enable=true\n", ""));

        assertThat(repair()).contains("-Dtls.server.need.client.auth=optional\n", "-Dtls.server.authClient=false\n");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @ParameterizedTest
    @CsvSource({
        "tls.protocols=TLSv1.2, TLS_AES_128_GCM_SHA256",
        "tls.ciphers=TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"
    })
    void restricted_handshake_fails_only_beside_4_x_which_ignores_the_setting(String line, String excludedSuite)
            throws Exception {
        startWithTls(line);

        if (version.startsWith("4.")) {
            Callable<Socket> anyClient = connector;
            connector = () -> {
                SSLSocket socket = (SSLSocket) anyClient.call();
                socket.setEnabledCipherSuites(new String[] {excludedSuite});
                return socket;
            };
            saveOrderConfiguration();
            assertThat(repairTlsFile()).hasSize(1);
        }
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void client_that_also_offers_static_rsa_keeps_forward_secrecy() throws Exception {
        String ecdhe = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
        String line = "tls.ciphers=" + ecdhe + ",TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
        TestAuthority.write(
                new CertificateBuilder()
                        .subject("CN=namesrv")
                        .rsa2048()
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned(),
                conf,
                "namesrv");
        startWithTls(line);

        if (version.startsWith("4.")) {
            assertThat(repairTlsFile()).singleElement().asString().startsWith(line + ",");
        }
        assertThatNamesrvPassesAndServesTheOrderConfiguration();

        try (SSLSocket socket = (SSLSocket) connector.call()) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.setEnabledCipherSuites(
                    new String[] {"TLS_RSA_WITH_AES_256_CBC_SHA", "TLS_RSA_WITH_AES_128_CBC_SHA", ecdhe});
            assertThat(socket.getSession().getCipherSuite()).isEqualTo(ecdhe);
        }
    }

    @Test
    void option_for_protocols_is_not_required_beside_4_x_which_ignores_it() throws Exception {
        startWithTls("", "-Dtls.protocols=TLSv1.3");

        if (!version.startsWith("4.")) {
            assertThat(repair()).contains("JAVA_OPT: -Dtls.protocols=TLSv1.3\n");
        }
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void server_that_requires_client_certificates_fails_until_namesrv_has_its_options_and_a_certificate()
            throws Exception {
        Map<Boolean, String> lines = tls.properties(true).entrySet().stream()
                .filter(entry -> !List.of("tls.enable", "tls.config.file", "tls.server.mode")
                        .contains(entry.getKey()))
                .map(entry -> entry + "\n")
                .collect(Collectors.partitioningBy(line -> line.startsWith("tls.client."), Collectors.joining()));
        Files.writeString(tlsFile, lines.get(false));
        connectWithMutualTls();
        startApache("", "-Dtls.server.mode=enforcing", "-Dtls.config.file=../conf/tls.properties");
        saveOrderConfiguration();

        assertThat(repair())
                .contains("JAVA_OPT: -Dtls.server.mode=enforcing\n", "JAVA_OPT: -Dtls.config.file=" + tlsFile + "\n");
        assertThat(check(65))
                .contains("for a client certificate also tls.client.keyPath and tls.client.certPath\n")
                .doesNotContain("JAVA_OPT");
        Files.writeString(tlsFile, lines.get(true), APPEND);
        assertThatNamesrvPassesAndServesTheOrderConfiguration();

        // The namesrv that now runs is the old server.
        assertThat(check(0)).matches("capacity .*\nok\n");
        options.remove("-Dtls.server.mode=enforcing");
        assertThat(check(65))
                .contains("JAVA_OPT: -Dtls.server.mode=enforcing\n")
                .doesNotContain("cannot compare");
    }

    @Test
    void enforced_tls_that_the_server_ignores_fails_until_namesrv_accepts_plain_clients_too() throws Exception {
        Files.writeString(tlsFile, "tls.server.mode=enforcing\n");
        connector = new NamesrvAddress(port, false)::connect;
        String[] tlsOptions = {"-Dtls.server.mode=ENFORCING", "-Dtls.config.file=" + tlsFile};
        startApache("", tlsOptions);
        saveOrderConfiguration();
        options.addAll(List.of(tlsOptions));

        assertThat(repair())
                .contains(
                        "the old server has permissive, but namesrv has enforcing; remove it from your JVM options and your TLS file");
        options.remove(tlsOptions[0]);
        Files.writeString(tlsFile, "");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }
}
