package io.namesrv.remoting.tls;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProtocols;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * Creates a server context of BoringSSL that accepts the same clients as the JDK's context. The JDK's trust manager
 * verifies the certificates of clients in both contexts.
 */
final class BoringSsl {

    /** BoringSSL enables either all of these suites or none. */
    private static final List<String> TLS_13_SUITES =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** The JDK's limit for a handshake message. */
    private static final int CHAIN_BYTES_MAX = 32 << 10;

    private final TlsOptions options;
    private final SslContextBuilder builder;
    private final List<X509Certificate> authorities;

    /**
     * Loads no library yet.
     *
     * @param builder the builder of the JDK's context, which this object goes on to change
     * @param authorities the configured authorities for client certificates
     */
    BoringSsl(TlsOptions options, SslContextBuilder builder, List<X509Certificate> authorities) {
        this.options = options;
        this.builder = builder;
        this.authorities = authorities;
    }

    /**
     * Creates the context, which the caller must release.
     *
     * @throws SSLException if only the JDK can serve these settings; the message gives the reason
     */
    ReferenceCountedOpenSslContext newContext(SslContext jdk) throws SSLException {
        if (!OpenSsl.isAvailable()) {
            throw new SSLException("BoringSSL is not available: "
                    + OpenSsl.unavailabilityCause().getMessage());
        }
        checkClientCertificates();
        // The JVM's security settings can disable protocols and suites, and BoringSSL does not read them.
        SSLParameters permitted = ((JdkSslContext) jdk).context().getDefaultSSLParameters();
        List<String> suites = jdk.cipherSuites();
        for (String suite : suites) {
            if (!OpenSsl.isCipherSuiteAvailable(suite)
                    || !List.of(permitted.getCipherSuites()).contains(suite)) {
                throw new SSLException("the cipher suite " + suite + " needs the JDK");
            }
        }
        List<String> protocols = protocols(List.of(permitted.getProtocols()), suites);
        List<String> enabledSuites = new ArrayList<>(suites);
        if (protocols.contains(SslProtocols.TLS_v1_3)) {
            enabledSuites.addAll(TLS_13_SUITES); // Netty's default for the JDK lacks ChaCha20
        }
        var context = (ReferenceCountedOpenSslContext) builder.sslProvider(SslProvider.OPENSSL_REFCNT)
                .protocols(protocols)
                .ciphers(enabledSuites)
                // Only the verification of a certificate is worth a further change of threads.
                .option(OpenSslContextOption.USE_TASKS, options.clientAuth() != TlsOptions.ClientAuth.NONE)
                .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, CHAIN_BYTES_MAX)
                .build();
        if (!options.testMode()) {
            for (String protocol : protocols) {
                testKey(context, protocol);
            }
        }
        return context;
    }

    private List<String> protocols(List<String> permitted, List<String> suites) throws SSLException {
        List<String> protocols = new ArrayList<>(options.protocols());
        protocols.retainAll(permitted);
        if (Collections.disjoint(suites, TLS_13_SUITES)) {
            protocols.remove(SslProtocols.TLS_v1_3);
        }
        if (TLS_13_SUITES.containsAll(suites)) {
            protocols.remove(SslProtocols.TLS_v1_2);
        }
        if (protocols.isEmpty() || !TlsOptions.PROTOCOLS.containsAll(protocols)) {
            throw new SSLException("tls.protocols has a version that needs the JDK");
        }
        if (protocols.contains(SslProtocols.TLS_v1_3)
                && !options.cipherSuites().isEmpty()
                && !suites.containsAll(TLS_13_SUITES)) {
            throw new SSLException("tls.ciphers restricts the cipher suites of TLS 1.3");
        }
        return protocols;
    }

    /**
     * A client sends no certificate if BoringSSL does not support its key. With optional certificates, the handshake would
     * succeed and the client would lose its permissions. Clients usually have the same type of key as their authority.
     */
    private void checkClientCertificates() throws SSLException {
        if (!options.testMode() && options.clientAuth() == TlsOptions.ClientAuth.OPTIONAL) {
            throw new SSLException("client certificates are optional");
        }
        if (options.verifiesClients() && !authorities.stream().allMatch(BoringSsl::hasSupportedKey)) {
            throw new SSLException("a trusted authority has a key other than RSA, P-256 or P-384");
        }
    }

    static boolean hasSupportedKey(Certificate certificate) {
        return certificate.getPublicKey() instanceof ECPublicKey key
                ? key.getParams().getCurve().getField().getFieldSize() <= 384
                : certificate.getPublicKey().getAlgorithm().equals("RSA");
    }

    /** Netty reports an unsupported key only in a handshake. Releases the context if the handshake fails. */
    private static void testKey(ReferenceCountedOpenSslContext context, String protocol) throws SSLException {
        SSLEngine engine = context.newEngine(UnpooledByteBufAllocator.DEFAULT);
        try {
            engine.setEnabledProtocols(new String[] {protocol});
            List<Certificate> ignored = TestHandshake.run(engine);
        } catch (SSLException | RuntimeException e) {
            context.release();
            throw new SSLException("BoringSSL cannot use the server's key with " + protocol, e);
        } finally {
            ReferenceCountUtil.release(engine);
        }
    }
}
