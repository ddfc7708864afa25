package io.namesrv.system.peers;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The credentials that peers present: a source address, a signature and a certificate. */
public enum Credentials {
    RIGHT(1, "secret-of-peers"),
    /** Addresses with other permissions, a wrong secret key, and a certificate from an unknown authority. */
    WRONG(2, "secret-of-others"),
    /** Unknown addresses, no signature and no client certificate. */
    NONE(3, "");

    static final String ACCESS_KEY = "peers";

    /** Brokers of 5.x need this provider to start with credentials for signing. */
    private static final String PROVIDER =
            "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider";

    final String secretKey;
    public final String brokersAddress;
    public final String clientsAddress;

    Credentials(int host, String secretKey) {
        this.secretKey = secretKey;
        this.brokersAddress = "10.1.0." + host;
        this.clientsAddress = "10.2.0." + host;
    }

    /**
     * Writes a key and a certificate from this authority to the directory. Returns the JVM options that make Apache's
     * programs use them.
     */
    public String[] tlsOptions(Path directory, TestAuthority authority) throws Exception {
        TestAuthority.write(authority.issue("CN=peers.example.com"), directory, "peers");
        List<String> options = new ArrayList<>(
                List.of("-Dtls.enable=true", "-Dtls.server.mode=permissive", "-Dtls.test.mode.enable=false"));
        for (String side : this == NONE ? List.of("server") : List.of("server", "client")) {
            options.add("-Dtls." + side + ".keyPath=" + directory.resolve("peers.key"));
            options.add("-Dtls." + side + ".certPath=" + directory.resolve("peers.pem"));
        }
        return options.toArray(String[]::new);
    }

    /** Returns the cluster of the broker. Each broker creates a topic with the name of its cluster at startup. */
    public String cluster() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Creates a master that signs its requests if its release supports that. */
    public BrokerSetup broker(String version) {
        BrokerSetup plain = BrokerSetup.master(cluster(), cluster() + "-a", FreePorts.forBroker());
        return this == NONE || version.startsWith("4.")
                ? plain
                : plain.with("authenticationMetadataProvider", PROVIDER)
                        .with(
                                "innerClientAuthenticationCredentials",
                                "{\"accessKey\":\"" + ACCESS_KEY + "\",\"secretKey\":\"" + secretKey + "\"}");
    }

    /** Writes the file that makes {@code mqadmin} sign its requests. */
    public void writeTools(Path home) throws IOException {
        if (this != NONE) {
            Files.writeString(
                    home.resolve("conf/tools.yml"), "accessKey: " + ACCESS_KEY + "\nsecretKey: " + secretKey + "\n");
        }
    }
}
