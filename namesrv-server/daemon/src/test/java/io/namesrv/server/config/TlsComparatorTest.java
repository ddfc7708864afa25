package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.remoting.tls.TlsProbe;
import io.namesrv.server.support.MutualTls;
import io.namesrv.server.support.TestAuthority;
import io.namesrv.server.support.TestDaemon;
import io.netty.pkitesting.CertificateBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares with a namesrv that has other settings. {@code MigrationTlsFieldTest} uses Apache's real server. */
final class TlsComparatorTest {
    private static final String CLIENT_AUTH = "tls.server.need.client.auth";
    private static final String VERIFY_CLIENT = "tls.server.authClient";
    private static final String TEST_MODE = "tls.test.mode.enable";
    private static final String TRUST = "tls.server.trustCertPath";
    private static final String PROTOCOLS = "tls.protocols";
    private static final String CIPHERS = "tls.ciphers";
    private static final String SUITE = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    private static final String OTHER_SUITE = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";

    @RegisterExtension
    final TestDaemon old = new TestDaemon();

    @TempDir
    private Path directory;

    /** The system properties of namesrv. At first, they require certificates of one authority. */
    private final Map<String, String> ours = new HashMap<>();

    private final Map<String, String> oldProperties = new HashMap<>();
    private Path file;

    @BeforeEach
    void create_the_files() throws Exception {
        ours.putAll(new MutualTls(directory).properties(true));
        file = directory.resolve("tls.properties");
    }

    private static TlsOptions load(Map<String, String> properties) throws IOException {
        return TlsOptionsLoader.load(properties, Map.of(), warning -> {});
    }

    private void startOldServer(Map<String, String> differences) throws Exception {
        Map<String, String> properties = new HashMap<>(ours);
        properties.putAll(differences);
        old.with(load(properties)).restart();
    }

    private TlsComparator comparator(int port, Duration timeout) {
        return new TlsComparator(
                new TlsProbe(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeout), oldProperties);
    }

    private TlsComparator comparator() {
        return comparator(old.port(), Duration.ofMinutes(1));
    }

    private List<String> compare() throws IOException {
        return comparator().compare(load(ours), ours, Map.of());
    }

    /** Asserts the options that the errors name, and that no error remains with these options. */
    private void assertRepairs(List<String> options) throws IOException {
        assertThat(compare())
                .map(message -> message.replaceFirst(".*; set this option in JAVA_OPT: -D", ""))
                .isEqualTo(options);
        options.stream().map(option -> option.split("=", 2)).forEach(option -> ours.put(option[0], option[1]));
        assertThat(compare()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        // Two settings of the old server, those of namesrv, and their repairs.
        "none, false, require, false, none, ",
        "none, false, require, true, none, ",
        "none, false, optional, true, none, ",
        "optional, true, require, true, optional, ",
        "optional, false, require, true, optional, false",
        "optional, false, optional, true, , false",
        "require, false, require, true, , false",
        "require, false, optional, true, , false",
        "none, false, optional, false, , ",
        "none, false, none, true, , ",
        "optional, true, optional, true, , ",
        "require, false, require, false, , ",
        "require, true, require, true, , ",
        "require, true, none, false, , "
    })
    void only_stricter_rules_for_client_certificates_are_errors(
            String oldAuth,
            String oldVerifies,
            String ourAuth,
            String ourVerifies,
            @Nullable String authRepair,
            @Nullable String verifyRepair)
            throws Exception {
        startOldServer(Map.of(CLIENT_AUTH, oldAuth, VERIFY_CLIENT, oldVerifies));
        ours.putAll(Map.of(CLIENT_AUTH, ourAuth, VERIFY_CLIENT, ourVerifies));

        assertRepairs(Stream.concat(
                        Stream.ofNullable(authRepair).map(value -> CLIENT_AUTH + "=" + value),
                        Stream.ofNullable(verifyRepair).map(value -> VERIFY_CLIENT + "=" + value))
                .toList());
    }

    @Test
    void error_names_the_line_of_the_file_because_it_overrides_the_option() throws Exception {
        startOldServer(Map.of(CLIENT_AUTH, "none"));
        Files.writeString(file, "\n" + CLIENT_AUTH + "=require   \n");

        assertThat(compare())
                .containsExactly(CLIENT_AUTH + ": namesrv would reject clients without a certificate (file " + file
                        + ":2), but the old server does not; set this value in that file: " + CLIENT_AUTH + "=none");
    }

    @Test
    void authority_that_only_the_old_server_trusts_is_an_error() throws Exception {
        Path authorities = directory.resolve("ca.pem");
        String both = Files.readString(authorities)
                + new CertificateBuilder()
                        .subject("CN=Second")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned()
                        .getCertificatePEM();
        startOldServer(Map.of(
                TRUST, Files.writeString(directory.resolve("both.pem"), both).toString()));

        assertThat(compare())
                .containsExactly(TRUST
                        + ": namesrv would reject the clients of authorities that only the old server trusts (1, such as CN=Second); add their certificates to "
                        + authorities + ", or restore the value with which the old server has started");
        Files.writeString(authorities, both);
        assertThat(compare()).isEmpty();
    }

    @Test
    void authority_that_the_jvm_does_not_trust_is_an_error() throws Exception {
        startOldServer(Map.of());
        ours.remove(TRUST);

        assertThat(compare())
                .containsExactly(
                        TRUST
                                + ": namesrv would reject the clients of authorities that only the old server trusts (1, such as CN=Test Authority); set -Djavax.net.ssl.trustStore in JAVA_OPT to the old server's trust store, by default the file cacerts of its Java");
    }

    @Test
    void lost_authority_is_also_an_error_if_certificates_are_optional() throws Exception {
        ours.put(CLIENT_AUTH, "optional");
        startOldServer(Map.of());
        ours.remove(TRUST);

        oldProperties.put("namesrv.compat", "any");
        assertThat(compare()).singleElement().asString().endsWith("the file cacerts of its Java");

        oldProperties.clear();
        assertRepairs(List.of(VERIFY_CLIENT + "=false"));
    }

    /** RocketMQ 4.7.1 names no authorities in its request for a certificate, whether it verifies clients or not. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void server_that_names_no_authorities_is_tested_with_a_self_signed_certificate(boolean verifies) throws Exception {
        X509TrustManager trust = mock();
        when(trust.getAcceptedIssuers()).thenReturn(new X509Certificate[0]);
        if (verifies) {
            doThrow(new CertificateException("unknown authority")).when(trust).checkClientTrusted(any(), any());
        }
        SSLContext context = SSLContext.getInstance("TLS");
        KeyManager[] keys =
                new TestAuthority().issue("CN=old").toKeyManagerFactory().getKeyManagers();
        context.init(keys, new TrustManager[] {trust}, null);

        try (var server = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setNeedClientAuth(true);
            new Thread(() -> respondUntilClosed(server), "old-server").start();

            assertThat(comparator(server.getLocalPort(), Duration.ofMinutes(1)).compare(load(ours), ours, Map.of()))
                    .map(message -> message.replaceFirst(".* -D", ""))
                    .isEqualTo(verifies ? List.of() : List.of(VERIFY_CLIENT + "=false"));
        }
    }

    private static void respondUntilClosed(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.getOutputStream().write(0);
                client.getInputStream().readAllBytes();
            } catch (IOException _) {
                // The server has rejected a client, or the test has closed the server.
            }
        }
    }

    @Test
    void options_for_client_certificates_count_only_if_apaches_server_requires_certificates() throws Exception {
        oldProperties.putAll(Map.of(CLIENT_AUTH, "require", VERIFY_CLIENT, "true"));
        startOldServer(Map.of());
        assertThat(comparator().effectiveProperties()).isEqualTo(oldProperties);

        startOldServer(Map.of(CLIENT_AUTH, "optional"));
        assertThat(comparator().effectiveProperties()).isEmpty();

        oldProperties.put("namesrv.compat", "any");
        assertThat(comparator().effectiveProperties()).isEqualTo(oldProperties);
    }

    @Test
    void test_mode_is_an_error_only_if_the_old_server_uses_the_configured_certificate() throws Exception {
        ours.putAll(Map.of(CLIENT_AUTH, "none", TEST_MODE, "true"));
        startOldServer(Map.of());
        assertThat(compare()).isEmpty();

        startOldServer(Map.of(TEST_MODE, "false"));
        assertRepairs(List.of(TEST_MODE + "=false"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "require"})
    void protocol_that_only_the_old_server_accepts_is_an_error(String clientAuth) throws Exception {
        ours.putAll(Map.of(CLIENT_AUTH, clientAuth, PROTOCOLS, "TLSv1.2"));
        startOldServer(Map.of());
        assertThat(compare()).isEmpty();

        ours.put(PROTOCOLS, "TLSv1.3");
        assertRepairs(List.of(PROTOCOLS + "=TLSv1.3,TLSv1.2"));
    }

    @Test
    void cipher_suite_that_only_the_old_server_accepts_is_an_error() throws Exception {
        ours.put(CIPHERS, SUITE);
        startOldServer(Map.of());
        assertThat(compare()).isEmpty();

        startOldServer(Map.of(CIPHERS, SUITE + "," + OTHER_SUITE + ",TLS_AES_128_GCM_SHA256"));
        assertRepairs(List.of(CIPHERS + "=" + SUITE + ",TLS_AES_128_GCM_SHA256," + OTHER_SUITE));
    }

    @Test
    void repair_begins_with_the_own_suites_in_their_order_and_adds_the_strong_ones_first() throws Exception {
        String own = SUITE + ",TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384";
        String weak = "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA";
        startOldServer(Map.of(CIPHERS, String.join(",", weak, OTHER_SUITE, own)));
        String repair = String.join(",", own, OTHER_SUITE, weak);

        oldProperties.put(CIPHERS, own);
        assertThat(comparator().effectiveProperties()).isEqualTo(Map.of(CIPHERS, repair));
        ours.put(CIPHERS, own);
        assertRepairs(List.of(CIPHERS + "=" + repair));
    }

    @Test
    void option_that_the_old_server_ignores_counts_with_its_real_value() throws Exception {
        oldProperties.putAll(Map.of(PROTOCOLS, "TLSv1.2", CIPHERS, "unknown"));
        startOldServer(Map.of(PROTOCOLS, "TLSv1.2"));
        assertThat(comparator().effectiveProperties()).isEqualTo(oldProperties);

        startOldServer(Map.of());
        assertThat(comparator().effectiveProperties())
                .isEqualTo(Map.of(PROTOCOLS, "TLSv1.3,TLSv1.2", CIPHERS, "unknown"));
    }

    @Test
    void verification_of_servers_that_apaches_server_ignores_is_an_error_if_it_has_an_effect() throws Exception {
        startOldServer(Map.of());
        Files.writeString(file, "tls.client.authServer=true ");
        assertThat(compare()).singleElement().asString().endsWith(" in that file: tls.client.authServer=false");

        ours.put("tls.enable", "false");
        assertThat(compare()).isEmpty();

        ours.put("tls.enable", "true");
        oldProperties.put("namesrv.compat", "any");
        assertThat(compare()).isEmpty();
    }

    @Test
    void server_without_working_tls_admits_no_client_that_could_be_lost() throws Exception {
        ours.put(PROTOCOLS, "TLSv1.3");
        startOldServer(Map.of("tls.server.mode", "disabled"));

        assertThat(compare()).isEmpty();
    }

    @Test
    void suspended_server_does_not_count_as_one_that_requires_certificates() throws Exception {
        try (ServerSocket suspended = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatIOException()
                    .isThrownBy(() -> comparator(suspended.getLocalPort(), Duration.ofSeconds(1))
                            .compare(load(ours), ours, Map.of()))
                    .withMessage("no response over TLS; check that it is a name server and is not suspended");
        }
    }
}
