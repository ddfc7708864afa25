package io.namesrv.server.support;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A certificate authority for tests. All instances have the same name. Otherwise, a client would not send its
 * certificate to a server that trusts another instance, and tests could not check that the server rejects it.
 */
public final class TestAuthority {
    private final X509Bundle root;

    public TestAuthority() throws Exception {
        root = new CertificateBuilder()
                .subject("CN=Test Authority")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    /** Creates a key and its certificate. */
    public X509Bundle issue(String subject, String... dnsNames) throws Exception {
        CertificateBuilder builder = new CertificateBuilder().subject(subject);
        for (String name : dnsNames) {
            builder.addSanDnsName(name);
        }
        return builder.buildIssuedBy(root);
    }

    /** Writes the certificate of the authority as a PEM file. */
    public Path writeTo(Path file) throws IOException {
        return Files.writeString(file, root.getCertificatePEM());
    }

    /** Writes a key and its certificate as PEM files {@code name.key} and {@code name.pem}. */
    public static void write(X509Bundle pair, Path directory, String name) throws IOException {
        Files.writeString(directory.resolve(name + ".key"), pair.getPrivateKeyPEM());
        Files.writeString(directory.resolve(name + ".pem"), pair.getCertificatePathPEM());
    }
}
