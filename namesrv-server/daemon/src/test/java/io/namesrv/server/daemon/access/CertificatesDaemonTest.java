package io.namesrv.server.daemon.access;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.server.config.TlsOptionsLoader;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestAuthority;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests access control by client certificates. */
class CertificatesDaemonTest {
    private static final int PORT = FreePorts.forServer();
    private static final Request QUERY = Request.of(GET_BROKER_CLUSTER_INFO);
    private static final Request REGISTER = TestBroker.master().register();
    private static final Request PUT =
            Request.of(PUT_KV_CONFIG).with("namespace", "n").with("key", "k").with("value", "v");

    @TempDir
    static Path directory;

    private static Path accounts;
    private static TestAuthority authority;
    private static X509Bundle server;

    @RegisterExtension
    final TestDaemon daemon =
            new TestDaemon().with("adminPort", PORT).with("aclEnable", true).with("aclFile", accounts);

    private final Http http = new Http(PORT);

    @BeforeAll
    static void write_files() throws Exception {
        accounts = Files.writeString(directory.resolve("plain_acl.yml"), """
                trusted:
                - {certificate: "*.brokers.example.com", namesrvPerm: READ|REGISTER}
                - {certificate: Jane Doe, namesrvPerm: ANY}
                """);
        Files.createFile(directory.resolve("tls.properties"));
        authority = new TestAuthority();
        authority.writeTo(directory.resolve("authority.pem"));
        server = authority.issue("CN=server");
        TestAuthority.write(server, directory, "server");
    }

    /** Restarts the server with these TLS settings. */
    private void restart(String clientAuth, boolean verifyClient) throws Exception {
        Map<String, String> properties = Map.of(
                "tls.config.file", directory.resolve("tls.properties").toString(),
                "tls.test.mode.enable", "false",
                "tls.server.keyPath", directory.resolve("server.key").toString(),
                "tls.server.certPath", directory.resolve("server.pem").toString(),
                "tls.server.trustCertPath", directory.resolve("authority.pem").toString(),
                "tls.server.need.client.auth", clientAuth,
                "tls.server.authClient", Boolean.toString(verifyClient));
        TlsOptions options = TlsOptionsLoader.load(properties, Map.of(), warning -> {});
        daemon.with(options).restart();
    }

    private SSLSocket connect(SSLContext context) throws IOException {
        return (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), daemon.port());
    }

    private static SSLContext context(@Nullable X509Bundle clientCertificate) throws Exception {
        KeyManager[] keyManagers = clientCertificate == null
                ? null
                : clientCertificate.toKeyManagerFactory().getKeyManagers();
        TrustManager[] trustManagers = server.toTrustManagerFactory().getTrustManagers();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers, trustManagers, null);
        return context;
    }

    private List<Integer> responseCodes(@Nullable X509Bundle clientCertificate, Request... requests) throws Exception {
        try (DaemonConnection peer = new DaemonConnection(connect(context(clientCertificate)))) {
            return peer.requestAll(List.of(requests)).stream().map(Reply::code).toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"require", "optional"})
    void name_in_the_certificate_gives_the_permissions_of_the_accounts_file(String clientAuth) throws Exception {
        restart(clientAuth, true);

        X509Bundle broker = authority.issue("CN=broker 1", "b1.example.com", "b1.brokers.example.com");
        assertThat(responseCodes(broker, REGISTER, PUT)).containsExactly(0, 16);
        assertThat(responseCodes(broker, QUERY)).containsExactly(0);
        assertThat(responseCodes(authority.issue("CN=b2.Brokers.Example.com"), QUERY))
                .containsExactly(0);
        assertThat(responseCodes(authority.issue("O=Example+CN=Jane Doe,C=XX"), PUT))
                .containsExactly(0);
        assertThat(responseCodes(authority.issue("O=Jane Doe,CN=Jane Doe Jr"), QUERY, REGISTER, PUT))
                .containsOnly(16);
    }

    /** A resumed session does not transmit the certificate again. */
    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void certificate_name_is_known_in_resumed_sessions(String protocol) throws Exception {
        restart("optional", true);
        SSLContext context = context(authority.issue("CN=Jane Doe"));

        Set<Long> sessions = new HashSet<>();
        for (int connection = 0; connection < 3; connection++) {
            SSLSocket socket = connect(context);
            socket.setEnabledProtocols(new String[] {protocol});
            try (DaemonConnection peer = new DaemonConnection(socket)) {
                assertThat(peer.request(PUT).code()).isZero();
                sessions.add(socket.getSession().getCreationTime());
            }
        }
        assertThat(sessions).as("creation times of the sessions").hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"require", "optional"})
    void certificate_of_an_unknown_authority_closes_the_connection(String clientAuth) throws Exception {
        restart(clientAuth, true);
        X509Bundle stranger = new TestAuthority().issue("CN=Jane Doe");

        assertThatThrownBy(() -> responseCodes(stranger, QUERY)).isInstanceOf(IOException.class);
    }

    @Test
    void client_without_certificate_is_disconnected_if_required_and_must_sign_if_optional() throws Exception {
        restart("require", true);
        assertThatThrownBy(() -> responseCodes(null, QUERY)).isInstanceOf(IOException.class);
        assertThat(daemon.request(QUERY).code()).as("a plain connection").isEqualTo(16);

        restart("optional", true);
        assertThat(responseCodes(null, QUERY)).containsExactly(16);
    }

    @ParameterizedTest
    @ValueSource(strings = {"require", "optional", "none"})
    void unverified_certificates_give_no_permissions(String clientAuth) throws Exception {
        restart(clientAuth, false);

        assertThat(responseCodes(new TestAuthority().issue("CN=Jane Doe"), QUERY))
                .containsExactly(16);
        assertThat(responseCodes(authority.issue("CN=Jane Doe"), QUERY)).containsExactly(16);
    }

    @Test
    void change_events_name_the_certificate_of_the_caller() throws Exception {
        restart("require", true);

        responseCodes(authority.issue("CN=Jane Doe"), PUT);
        responseCodes(authority.issue("CN=b1.brokers.example.com"), PUT);

        assertThat(peers("kv_changed")).singleElement().asString().endsWith(" certificate=Jane Doe");
        assertThat(peers("access_refused")).singleElement().asString().endsWith(" certificate=b1.brokers.example.com");
    }

    private List<String> peers(String kind) throws Exception {
        return http
                .json("/api/v1/events?limit=1000&kind=" + kind)
                .getJSONArray("items")
                .toJavaList(JSONObject.class)
                .stream()
                .map(event -> event.getString("peer"))
                .toList();
    }

    @Test
    void line_break_in_a_certificate_name_is_escaped() throws Exception {
        restart("require", true);

        responseCodes(authority.issue("CN=a\\0Ab"), PUT);

        assertThat(daemon.internals().events(EventType.ACCESS_REFUSED))
                .extracting(EventDetails::peer)
                .singleElement()
                .asString()
                .endsWith(" certificate=a\\u000Ab");
    }
}
