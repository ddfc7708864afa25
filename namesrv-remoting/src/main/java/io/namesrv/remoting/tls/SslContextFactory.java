package io.namesrv.remoting.tls;

import io.namesrv.remoting.tls.SelfSignedCertificate.KeyType;
import io.namesrv.remoting.tls.TlsOptions.Identity;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;

/** Creates TLS contexts from the settings and their files. Each error names the invalid file or setting. */
final class SslContextFactory {

    /** RocketMQ's clients do not resume sessions, and the JDK's default of 20,480 sessions could fill a small heap. */
    private static final int SESSIONS_MAX = 256;

    private SslContextFactory() {}

    /** Creates the contexts for accepted connections. The JDK decides whether the settings and files are valid. */
    static ServerContexts server(TlsOptions options) throws IOException {
        SslContextBuilder builder;
        List<X509Certificate> authorities = List.of();
        if (options.testMode()) {
            builder =
                    SslContextBuilder.forServer(selfSigned(options)).trustManager(InsecureTrustManagerFactory.INSTANCE);
        } else {
            KeyAndChain keyAndChain = KeyAndChain.load(options.server(), "tls.server");
            builder = SslContextBuilder.forServer(keyAndChain.key(), keyAndChain.chain())
                    .clientAuth(ClientAuth.valueOf(options.clientAuth().name()));
            authorities = authorities(options.server(), "tls.server");
            configureTrust(builder, options.server(), authorities);
        }
        SslContext jdk = build(builder.sessionCacheSize(SESSIONS_MAX), options);
        if (options.restrictsHandshake()) {
            try {
                List<Certificate> ignored = TestHandshake.run(jdk.newEngine(UnpooledByteBufAllocator.DEFAULT));
            } catch (SSLException e) {
                throw new IOException(
                        "no client can connect with these values of tls.protocols, tls.ciphers and the server's key: "
                                + e.getMessage(),
                        e);
            }
        }
        return new ServerContexts(jdk, new BoringSsl(options, builder, authorities));
    }

    private static KeyManagerFactory selfSigned(TlsOptions options) throws IOException {
        boolean onlyRsa = options.cipherSuites().stream().anyMatch(suite -> suite.contains("_RSA_"))
                && options.cipherSuites().stream().noneMatch(suite -> suite.contains("_ECDSA_"));
        try {
            return SelfSignedCertificate.generate(
                            onlyRsa ? KeyType.RSA : KeyType.EC,
                            Clock.systemUTC().instant())
                    .keyManagers();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create the TLS certificate for test mode: " + e.getMessage(), e);
        }
    }

    static SslContext client(TlsOptions options) throws IOException {
        Identity identity = options.client();
        SslContextBuilder builder = SslContextBuilder.forClient().endpointIdentificationAlgorithm(null);
        if (options.testMode()) {
            return build(builder.trustManager(InsecureTrustManagerFactory.INSTANCE), options);
        }
        if (identity.keyPath().isPresent() || identity.certPath().isPresent()) {
            KeyAndChain keyAndChain = KeyAndChain.load(identity, "tls.client");
            builder.keyManager(keyAndChain.key(), keyAndChain.chain());
        }
        configureTrust(builder, identity, authorities(identity, "tls.client"));
        return build(builder, options);
    }

    private static SslContext build(SslContextBuilder builder, TlsOptions options) throws IOException {
        if (!options.cipherSuites().isEmpty()) {
            builder.ciphers(options.cipherSuites());
        }
        try {
            return builder.sslProvider(SslProvider.JDK)
                    .protocols(options.protocols())
                    .build();
        } catch (SSLException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IOException("cannot use the TLS keys and certificates: " + cause.getMessage(), e);
        }
    }

    /** Reads the authorities that the operator has configured; empty if there are none, or if they are not used. */
    static List<X509Certificate> authorities(Identity identity, String prefix) throws IOException {
        return identity.verifiesPeer() && identity.trustCertPath().isPresent()
                ? PemFile.read(prefix + ".trustCertPath", identity.trustCertPath())
                        .certificates()
                : List.of();
    }

    /** Without a file of authorities, the builder keeps its default and trusts the authorities of the JVM. */
    private static void configureTrust(
            SslContextBuilder builder, Identity identity, List<X509Certificate> authorities) {
        if (!identity.verifiesPeer()) {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
        } else if (identity.trustCertPath().isPresent()) {
            builder.trustManager(authorities);
        }
    }
}
