package io.namesrv.remoting.tls;

import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Finds the cipher suites that this JVM supports. */
public final class CipherSuites {
    private CipherSuites() {}

    /**
     * Returns the JVM's name of a cipher suite.
     *
     * @param name the standard name, or the name that OpenSSL uses, such as {@code ECDHE-RSA-AES128-GCM-SHA256}
     */
    public static Optional<String> find(String name) {
        return Stream.of(supported())
                .filter(suite ->
                        suite.equalsIgnoreCase(name) || openSslName(suite).equalsIgnoreCase(name))
                .findFirst();
    }

    private static String[] supported() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[0], null);
            return context.getSupportedSSLParameters().getCipherSuites();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM supports TLS", e);
        }
    }

    /**
     * Converts the standard name of a cipher suite to its OpenSSL name. The names for TLS 1.3 are the same in OpenSSL.
     */
    static String openSslName(String suite) {
        return suite.contains("_WITH_")
                ? suite.replaceFirst("^(TLS|SSL)_(RSA_WITH_)?", "")
                        .replace("_WITH", "")
                        .replace("_CBC", "")
                        .replace("AES_", "AES")
                        .replace("POLY1305_SHA256", "POLY1305")
                        .replace('_', '-')
                : suite;
    }
}
