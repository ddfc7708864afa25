package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.remoting.CidrSet;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.remoting.tls.TlsMode;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.remoting.tls.TlsOptions.ClientAuth;
import io.namesrv.remoting.tls.TlsOptions.Identity;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.netty.pkitesting.X509Bundle;
import io.netty.util.concurrent.ImmediateExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that BoringSSL and the JDK accept and reject the same clients, and which of them a server chooses. */
final class TlsProvidersTest {

    private static final String TLS_12_SUITE = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";

    /** Only the JDK can restrict the suites of TLS 1.3. */
    enum Setup {
        BORINGSSL_13("TLSv1.3", ""),
        BORINGSSL_12("TLSv1.2", ""),
        JDK_13("TLSv1.3", "TLS_AES_128_GCM_SHA256"),
        JDK_12("TLSv1.2", "TLS_AES_128_GCM_SHA256 " + TLS_12_SUITE);

        final String protocol;
        final String suites;

        Setup(String protocol, String suites) {
            this.protocol = protocol;
            this.suites = suites;
        }
    }

    /** The result is the name in the client's certificate, or the description of the failure. */
    private record Handshake(boolean boringSsl, String result) {}

    /** One authority for each type of key. Servers and clients use its key too, because new keys are slow. */
    private static final Map<Algorithm, X509Bundle> AUTHORITIES = new EnumMap<>(Algorithm.class);

    @TempDir
    private Path directory;

    private int clients;

    private static synchronized X509Bundle authority(Algorithm algorithm) throws Exception {
        if (!AUTHORITIES.containsKey(algorithm)) {
            AUTHORITIES.put(algorithm, newAuthority(algorithm));
        }
        return AUTHORITIES.get(algorithm);
    }

    /** Returns an authority with the same name as the others, but with another key. */
    private static X509Bundle impostor() throws Exception {
        return newAuthority(Algorithm.ecp256);
    }

    private static X509Bundle newAuthority(Algorithm algorithm) throws Exception {
        return new CertificateBuilder()
                .subject("CN=ca")
                .algorithm(algorithm)
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    private static CertificateBuilder program() throws Exception {
        return program(Algorithm.ecp256);
    }

    private static CertificateBuilder program(Algorithm key) throws Exception {
        return new CertificateBuilder()
                .subject("CN=program")
                .algorithm(key)
                .keyPair(authority(key).getKeyPair());
    }

    private static SslContext client(String protocol, @Nullable X509Bundle identity) throws Exception {
        SslContextBuilder builder = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .keyStoreType("JKS") // PKCS12 encrypts the key slowly
                .protocols(protocol)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null);
        return (identity == null
                        ? builder
                        : builder.keyManager(identity.getKeyPair().getPrivate(), identity.getCertificate()))
                .build();
    }

    private Optional<Path> write(String name, String content) throws IOException {
        return Optional.of(Files.writeString(directory.resolve(name), content));
    }

    private ReloadingSslContexts server(Algorithm key, X509Bundle trusted, ClientAuth clientAuth, String suites)
            throws Exception {
        X509Bundle own = authority(key);
        Identity identity = new Identity(
                write("key", own.getPrivateKeyPEM()),
                "",
                write("cert", own.getCertificatePEM()),
                true,
                write("trusted", trusted.getCertificatePEM()));
        return new ReloadingSslContexts(new TlsOptions(
                TlsMode.ENFORCING,
                false,
                clientAuth,
                identity,
                false,
                Identity.NONE,
                TlsOptions.PROTOCOLS,
                suites.isEmpty() ? List.of() : List.of(suites.split(" "))));
    }

    /** Connects from a new address. */
    private Handshake connect(ReloadingSslContexts server, SslContext client) throws IOException {
        clients++;
        return reconnect(server, client);
    }

    /** Connects from the previous address. The client resumes its session if it can. */
    private Handshake reconnect(ReloadingSslContexts server, SslContext client) throws IOException {
        SslHandler tls = server.newServerHandler(
                InetAddress.getByName("10.0.0." + clients), ByteBufAllocator.DEFAULT, ImmediateExecutor.INSTANCE);
        boolean boringSsl = tls.engine() instanceof ReferenceCountedOpenSslEngine;
        EmbeddedChannel serverSide = new EmbeddedChannel(tls);
        EmbeddedChannel clientSide = new EmbeddedChannel(client.newHandler(ByteBufAllocator.DEFAULT, "server", 9876));
        try {
            while (!clientSide.outboundMessages().isEmpty()) {
                TlsDetectorTest.transfer(clientSide, serverSide);
                TlsDetectorTest.transfer(serverSide, clientSide);
            }
            return new Handshake(
                    boringSsl, tls.engine().getSession().getPeerPrincipal().getName());
        } catch (DecoderException e) {
            assertThat(e.getCause()).isInstanceOf(SSLHandshakeException.class);
            return new Handshake(boringSsl, TlsHandshake.describeFailure(Objects.requireNonNull(e.getCause())));
        } finally {
            serverSide.finishAndReleaseAll();
            clientSide.finishAndReleaseAll();
        }
    }

    @ParameterizedTest
    @EnumSource
    void only_a_valid_certificate_of_a_trusted_authority_is_accepted(Setup setup) throws Exception {
        X509Bundle trusted = authority(Algorithm.ecp256);
        ReloadingSslContexts server = server(Algorithm.ecp256, trusted, ClientAuth.REQUIRE, setup.suites);
        X509Bundle forged = program().buildIssuedBy(impostor());
        X509Bundle expired = program()
                .notBefore(Instant.EPOCH)
                .notAfter(Instant.now().minusSeconds(60))
                .buildIssuedBy(trusted);

        assertThat(connect(server, client(setup.protocol, program().buildIssuedBy(trusted))))
                .isEqualTo(new Handshake(setup.suites.isEmpty() && OpenSsl.isAvailable(), "CN=program"));
        assertThat(connect(server, client(setup.protocol, forged)).result()).startsWith("PKIX path");
        assertThat(connect(server, client(setup.protocol, expired)).result()).endsWith("validity check failed");
        assertThat(connect(server, client(setup.protocol, null)).result())
                .containsAnyOf("Empty client certificate chain", "peer did not return a certificate");
    }

    @ParameterizedTest
    @EnumSource
    void client_of_a_removed_authority_cannot_resume_its_session(Setup setup) throws Exception {
        X509Bundle removed = authority(Algorithm.ecp256);
        ReloadingSslContexts server = server(Algorithm.ecp256, removed, ClientAuth.REQUIRE, setup.suites);
        SslContext client = client(setup.protocol, program().buildIssuedBy(removed));
        assertThat(connect(server, client).result()).isEqualTo("CN=program");
        assertThat(reconnect(server, client).result()).isEqualTo("CN=program");

        write("trusted", impostor().getCertificatePEM());
        assertThat(server.reload()).isTrue();

        assertThat(reconnect(server, client).result()).startsWith("PKIX path");
    }

    @ParameterizedTest
    @CsvSource({
        "rsa2048, rsa2048, REQUIRE, '', true",
        "ecp384, ecp384, REQUIRE, '', true",
        "ecp256, ecp256, REQUIRE, " + TLS_12_SUITE + ", true",
        "ed448, ecp256, REQUIRE, '', false",
        "ecp256, ed25519, REQUIRE, '', false",
        "ecp256, ecp256, OPTIONAL, '', false"
    })
    void jdk_serves_what_boringssl_cannot(
            Algorithm serverKey, Algorithm clientKey, ClientAuth clientAuth, String suites, boolean boringSsl)
            throws Exception {
        X509Bundle trusted = authority(clientKey);
        SslContext client = client(
                suites.isEmpty() ? "TLSv1.3" : "TLSv1.2", program(clientKey).buildIssuedBy(trusted));

        assertThat(connect(server(serverKey, trusted, clientAuth, suites), client))
                .isEqualTo(new Handshake(boringSsl && OpenSsl.isAvailable(), "CN=program"));
    }

    @Test
    void suite_that_only_the_jdk_has_selects_the_jdk() throws Exception {
        X509Bundle trusted = authority(Algorithm.ecp256);
        ReloadingSslContexts server = server(
                Algorithm.ecp256, trusted, ClientAuth.REQUIRE, TLS_12_SUITE + " TLS_DHE_RSA_WITH_AES_128_GCM_SHA256");

        assertThat(connect(server, client("TLSv1.2", program().buildIssuedBy(trusted))))
                .isEqualTo(new Handshake(false, "CN=program"));
    }

    @Test
    void suites_for_tls_12_alone_disable_tls_13() throws Exception {
        X509Bundle trusted = authority(Algorithm.ecp256);
        ReloadingSslContexts server = server(Algorithm.ecp256, trusted, ClientAuth.REQUIRE, TLS_12_SUITE);

        assertThat(connect(server, client("TLSv1.3", program().buildIssuedBy(trusted)))
                        .result())
                .contains("protocol");
    }

    @Test
    void client_with_a_key_that_only_the_jdk_supports_gets_in_at_its_second_attempt() throws Exception {
        X509Bundle trusted = authority(Algorithm.ecp256);
        ReloadingSslContexts server = server(Algorithm.ecp256, trusted, ClientAuth.REQUIRE, "");
        SslContext client = client("TLSv1.3", program(Algorithm.ed25519).buildIssuedBy(trusted));

        connect(server, client);

        assertThat(reconnect(server, client)).isEqualTo(new Handshake(false, "CN=program"));
        write("trusted", trusted.getCertificatePEM() + "\n");
        assertThat(server.reload()).isTrue();
        assertThat(reconnect(server, client)).isEqualTo(new Handshake(false, "CN=program"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void ed25519_key_of_the_server_works_with_each_protocol(String protocol) throws Exception {
        X509Bundle trusted = authority(Algorithm.ecp256);
        ReloadingSslContexts server = server(Algorithm.ed25519, trusted, ClientAuth.REQUIRE, "");

        assertThat(connect(server, client(protocol, program().buildIssuedBy(trusted)))
                        .result())
                .isEqualTo("CN=program");
    }

    @Test
    void address_returns_to_boringssl_unless_one_of_its_clients_needs_the_jdk() throws Exception {
        assumeTrue(OpenSsl.isAvailable());
        X509Bundle trusted = authority(Algorithm.ecp256);
        ReloadingSslContexts server = server(Algorithm.ecp256, trusted, ClientAuth.REQUIRE, "");
        SslContext usual = client("TLSv1.3", program().buildIssuedBy(trusted));
        SslContext rare = client("TLSv1.3", program(Algorithm.ed25519).buildIssuedBy(trusted));
        Handshake withJdk = new Handshake(false, "CN=program");
        Handshake withBoringSsl = new Handshake(true, "CN=program");

        connect(server, client("TLSv1.3", program().buildIssuedBy(impostor())));
        assertThat(reconnect(server, usual)).as("after an invalid certificate").isEqualTo(withBoringSsl);

        reconnect(server, rare);
        assertThat(reconnect(server, usual)).isEqualTo(withJdk);
        assertThat(reconnect(server, usual)).isEqualTo(withBoringSsl);

        reconnect(server, rare);
        assertThat(reconnect(server, usual)).isEqualTo(withJdk);
        assertThat(reconnect(server, rare)).isEqualTo(withJdk);
        for (int i = 0; i < 8; i++) {
            assertThat(reconnect(server, usual)).isEqualTo(withJdk);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BORINGSSL_13", "JDK_12"})
    void certificate_of_a_client_lowers_the_capacity(Setup setup) throws Exception {
        X509Bundle trusted = authority(Algorithm.ecp256);
        X509Bundle identity = program().buildIssuedBy(trusted);
        TestOptions options = new TestOptions();
        options.tls = Optional.of(server(Algorithm.ecp256, trusted, ClientAuth.REQUIRE, setup.suites));
        options.policy =
                new ConnectionPolicy(new Capacity(5000, Capacity.Bound.SETTING), () -> 0, 1000, 5000, 0, CidrSet.NONE);
        TlsCost cost = setup.suites.isEmpty() && OpenSsl.isAvailable() ? TlsCost.BORINGSSL : TlsCost.JDK;
        int bytes = cost.bytes(List.of(identity.getCertificate().getEncoded().length));
        SSLSocketFactory sockets =
                ((JdkSslContext) client(setup.protocol, identity)).context().getSocketFactory();

        try (TestServer server = new TestServer(options);
                var socket = (SSLSocket) sockets.createSocket(server.address.getAddress(), server.address.getPort())) {
            socket.setEnabledProtocols(new String[] {setup.protocol});
            socket.startHandshake();

            assertThat(bytes).isGreaterThan(cost.bytes(List.of()));
            await().until(() -> server.server.capacity().connections() == 1000 * ConnectionPolicy.PLAIN_BYTES / bytes);
        }
    }
}
