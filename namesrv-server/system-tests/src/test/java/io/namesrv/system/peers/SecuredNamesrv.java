package io.namesrv.system.peers;

import io.namesrv.server.support.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The tested kinds of access control. All of them admit peers with {@link Credentials#RIGHT}. */
public enum SecuredNamesrv {
    DEFAULTS,
    ADDRESS_LISTS,
    ACL,
    ACL_AND_TLS,
    CERTIFICATES;

    private static final String ACCOUNTS = """
            accounts:
            - {accessKey: %s, secretKey: %s, admin: true}
            """.formatted(Credentials.ACCESS_KEY, Credentials.RIGHT.secretKey);

    /** Brokers of 4.x do not sign their requests, so they are identified by their address. */
    private static final String BROKERS_OF_4 = """
            trusted:
            - {address: %s, namesrvPerm: READ|REGISTER}
            """.formatted(Credentials.RIGHT.brokersAddress);

    private static final String ACCOUNTS_BY_CERTIFICATE = """
            trusted:
            - {certificate: "*.example.com", admin: true}
            """;

    /** Starts the daemon in this directory, for peers of this release. */
    public NamesrvProcess start(String version, Path directory, TestAuthority authority) throws Exception {
        Files.createDirectories(directory);
        Map<String, String> settings = new HashMap<>(Map.of("proxyProtocolFrom", "127.0.0.0/8"));
        if (this == ADDRESS_LISTS) {
            settings.put("brokerAllowCidrs", Credentials.RIGHT.brokersAddress);
            settings.put("adminAllowCidrs", Credentials.RIGHT.clientsAddress);
            settings.put("clientAllowCidrs", Credentials.WRONG.clientsAddress);
        } else if (this == CERTIFICATES) {
            writeAccounts(settings, directory, ACCOUNTS_BY_CERTIFICATE);
        } else if (this != DEFAULTS) {
            writeAccounts(settings, directory, version.startsWith("4.") ? ACCOUNTS + BROKERS_OF_4 : ACCOUNTS);
        }
        return NamesrvProcess.startTls(directory, settings, tlsOptions(directory, authority));
    }

    private static void writeAccounts(Map<String, String> settings, Path directory, String text) throws IOException {
        settings.put("aclEnable", "true");
        settings.put(
                "aclFile",
                Files.writeString(directory.resolve("accounts.yml"), text).toString());
    }

    private String tlsOptions(Path directory, TestAuthority authority) throws Exception {
        if (this != ACL_AND_TLS && this != CERTIFICATES) {
            return "";
        }
        TestAuthority.write(authority.issue("CN=namesrv"), directory, "namesrv");
        String options = String.join(
                " ",
                "-Dtls.server.mode=enforcing",
                "-Dtls.test.mode.enable=false",
                "-Dtls.server.keyPath=" + directory.resolve("namesrv.key"),
                "-Dtls.server.certPath=" + directory.resolve("namesrv.pem"));
        return this == ACL_AND_TLS
                ? options
                : options + " -Dtls.server.need.client.auth=require -Dtls.server.authClient=true"
                        + " -Dtls.server.trustCertPath=" + authority.writeTo(directory.resolve("authority.pem"));
    }
}
