package io.namesrv.server.support;

import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.server.config.TlsOptionsLoader;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLContext;

/** The TLS files of a cluster that has completed all steps of docs/security.md. All programs share one certificate. */
public final class MutualTls {
    private final Path directory;
    private final X509Bundle certificate;

    public MutualTls(Path directory) throws Exception {
        this.directory = directory;
        TestAuthority authority = new TestAuthority();
        certificate = authority.issue("CN=namesrv");
        TestAuthority.write(certificate, directory, "namesrv");
        authority.writeTo(directory.resolve("ca.pem"));
        new TestAuthority().writeTo(directory.resolve("other-ca.pem"));
        Files.createFile(directory.resolve("tls.properties"));
    }

    /** Returns the system properties of a program that trusts the authority of the servers, or only another one. */
    public Map<String, String> properties(boolean trustsServers) {
        return Map.ofEntries(
                Map.entry("tls.enable", "true"),
                Map.entry("tls.config.file", file("tls.properties")),
                Map.entry("tls.test.mode.enable", "false"),
                Map.entry("tls.server.mode", "enforcing"),
                Map.entry("tls.server.keyPath", file("namesrv.key")),
                Map.entry("tls.server.certPath", file("namesrv.pem")),
                Map.entry("tls.server.need.client.auth", "require"),
                Map.entry("tls.server.authClient", "true"),
                Map.entry("tls.server.trustCertPath", file("ca.pem")),
                Map.entry("tls.client.keyPath", file("namesrv.key")),
                Map.entry("tls.client.certPath", file("namesrv.pem")),
                Map.entry("tls.client.authServer", "true"),
                Map.entry("tls.client.trustCertPath", file(trustsServers ? "ca.pem" : "other-ca.pem")));
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    public TlsOptions options(boolean trustsServers) throws IOException {
        return TlsOptionsLoader.load(properties(trustsServers), Map.of(), warning -> {});
    }

    /** Returns the context of a broker, for both directions. */
    public SSLContext context() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                certificate.toKeyManagerFactory().getKeyManagers(),
                certificate.toTrustManagerFactory().getTrustManagers(),
                null);
        return context;
    }

    public DaemonConnection connect(TestDaemon server) throws Exception {
        return new DaemonConnection(
                context().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), server.port()));
    }
}
