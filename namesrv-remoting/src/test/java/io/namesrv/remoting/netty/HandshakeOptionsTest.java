package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.namesrv.remoting.CidrSet;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.LeakDetectionExtension;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.remoting.tls.TestCertificates;
import io.namesrv.remoting.tls.TlsMode;
import io.namesrv.remoting.tls.TlsOptions;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(LeakDetectionExtension.class)
class HandshakeOptionsTest {
    private static final String HEADER = "{\"code\":1,\"opaque\":7}";
    private static final byte[] REQUEST = frame();
    private static final byte[] PROXY_V2 = HexFormat.of()
            .parseHex("0d0a0d0a000d0a515549540a" + "2111000c" + "0a090807" + "01020304" + "9c40" + "2694");

    @TempDir
    Path directory;

    private static byte[] frame() {
        byte[] header = HEADER.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(8 + header.length)
                .putInt(4 + header.length)
                .putInt(header.length)
                .put(header)
                .array();
    }

    private static TestOptions tls(TlsMode mode) throws IOException {
        TlsOptions defaults = TlsOptions.DEFAULT;
        return TestOptions.handshake(
                Optional.of(new ReloadingSslContexts(new TlsOptions(
                        mode,
                        defaults.testMode(),
                        defaults.clientAuth(),
                        defaults.server(),
                        false,
                        defaults.client()))),
                CidrSet.NONE,
                Duration.ofSeconds(10));
    }

    private static TestOptions proxied(String net, Duration deadline) throws IOException {
        return TestOptions.handshake(
                Optional.of(new ReloadingSslContexts(TlsOptions.DEFAULT)), CidrSet.parse(net), deadline);
    }

    private static TestServer server(TestOptions options) throws IOException {
        return new TestServer(options);
    }

    private static Socket connect(TestServer server) throws IOException {
        Socket socket = new Socket(server.address.getAddress(), server.address.getPort());
        socket.setSoTimeout(5_000);
        return socket;
    }

    private static SSLSocket connectTls(TestServer server, Socket socket) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            return (SSLSocket)
                    context.getSocketFactory().createSocket(socket, "localhost", server.address.getPort(), true);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean getsResponse(Socket socket) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write(REQUEST);
        out.flush();
        return readsResponse(socket);
    }

    private static boolean readsResponse(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] response = new byte[in.readInt()];
        in.readFully(response);
        return new String(response, 4, response.length - 4, StandardCharsets.US_ASCII).contains("\"opaque\":7");
    }

    private static boolean isClosed(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException _) {
            return true;
        }
    }

    // ---- TLS

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void permissive_mode_accepts_tls_and_plaintext(String protocol) throws IOException {
        try (TestServer server = server(tls(TlsMode.PERMISSIVE));
                Socket plaintext = connect(server);
                SSLSocket secure = connectTls(server, connect(server))) {
            secure.setEnabledProtocols(new String[] {protocol});

            assertThat(getsResponse(secure)).isTrue();
            assertThat(getsResponse(plaintext)).isTrue();
            assertThat(getsResponse(secure)).isTrue();
        }
    }

    @Test
    void disabled_mode_closes_tls_connections() throws IOException {
        try (TestServer server = server(tls(TlsMode.DISABLED));
                Socket plaintext = connect(server);
                SSLSocket secure = connectTls(server, connect(server))) {
            assertThatExceptionOfType(IOException.class).isThrownBy(secure::startHandshake);
            assertThat(getsResponse(plaintext)).isTrue();
        }
    }

    @Test
    void enforcing_mode_closes_plaintext_connections() throws IOException {
        try (TestServer server = server(tls(TlsMode.ENFORCING));
                Socket plaintext = connect(server);
                SSLSocket secure = connectTls(server, connect(server))) {
            plaintext.getOutputStream().write(REQUEST);

            assertThat(isClosed(plaintext)).isTrue();
            assertThat(getsResponse(secure)).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(TlsMode.class)
    void connection_without_data_stays_open_until_the_client_closes_it(TlsMode mode) throws IOException {
        try (TestServer server = server(tls(mode))) {
            Socket probe = connect(server);
            await().until(() -> server.server.connections().size() == 1);

            probe.close();

            await().until(() -> server.server.connections().isEmpty());
        }
    }

    @Test
    void invalid_handshake_closes_the_connection() throws IOException {
        try (TestServer server = server(tls(TlsMode.PERMISSIVE));
                Socket socket = connect(server)) {
            socket.getOutputStream().write(HexFormat.of().parseHex("16030100a5010000a10303" + "11".repeat(159)));

            // The server may send a TLS alert first.
            await().until(() -> isClosed(socket));
        }
    }

    @Test
    void client_of_tls_1_2_can_repeat_the_handshake_with_the_jdk() throws IOException {
        List<String> onlyForTheJdk = List.of("TLS_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
        TlsOptions options = new TlsOptions(
                TlsMode.PERMISSIVE,
                true,
                TlsOptions.ClientAuth.NONE,
                TlsOptions.Identity.NONE,
                false,
                TlsOptions.Identity.NONE,
                TlsOptions.PROTOCOLS,
                onlyForTheJdk);
        try (TestServer server = new TestServer(TestOptions.handshake(
                        Optional.of(new ReloadingSslContexts(options)), CidrSet.NONE, Duration.ZERO));
                SSLSocket secure = connectTls(server, connect(server))) {
            secure.setEnabledProtocols(new String[] {"TLSv1.2"});
            assertThat(getsResponse(secure)).isTrue();

            secure.startHandshake();

            assertThat(getsResponse(secure)).isTrue();
            assertThat(getsResponse(secure)).isTrue();
        }
    }

    @Test
    void large_request_directly_after_the_handshake_is_answered() throws IOException {
        byte[] large = Frames.frame(Frames.JSON, HEADER.getBytes(StandardCharsets.US_ASCII), new byte[900_000]);
        try (TestServer server = server(tls(TlsMode.PERMISSIVE))) {
            for (int attempt = 0; attempt < 5; attempt++) {
                try (SSLSocket secure = connectTls(server, connect(server))) {
                    secure.getOutputStream().write(large);

                    assertThat(readsResponse(secure)).isTrue();
                }
            }
        }
    }

    @Test
    void incomplete_handshake_times_out() throws IOException {
        TestOptions options = TestOptions.handshake(
                Optional.of(new ReloadingSslContexts(TlsOptions.DEFAULT)), CidrSet.NONE, Duration.ofMillis(200));
        try (TestServer server = server(options);
                Socket socket = connect(server)) {
            socket.getOutputStream().write(HexFormat.of().parseHex("1603010200"));

            assertThat(isClosed(socket)).isTrue();
        }
    }

    @Test
    void reloaded_certificate_is_used_for_new_connections_only() throws IOException {
        TestCertificates first = TestCertificates.write(directory, "pair");
        ReloadingSslContexts contexts = new ReloadingSslContexts(new TlsOptions(
                TlsMode.ENFORCING,
                false,
                TlsOptions.ClientAuth.NONE,
                first.identity(),
                false,
                TlsOptions.Identity.NONE));
        TestOptions options = TestOptions.handshake(Optional.of(contexts), CidrSet.NONE, Duration.ofSeconds(10));
        try (TestServer server = server(options);
                SSLSocket old = connectTls(server, connect(server))) {
            assertThat(getsResponse(old)).isTrue();
            assertThat(certificateOf(old)).isEqualTo(first.certificate());

            TestCertificates second = TestCertificates.write(directory, "pair");
            assertThat(contexts.reload()).isTrue();

            assertThat(getsResponse(old)).isTrue();
            try (SSLSocket fresh = connectTls(server, connect(server))) {
                assertThat(getsResponse(fresh)).isTrue();
                assertThat(certificateOf(fresh)).isEqualTo(second.certificate());
            }
        }
    }

    private static Certificate certificateOf(SSLSocket socket) throws IOException {
        return socket.getSession().getPeerCertificates()[0];
    }

    // ---- PROXY protocol

    private static byte[] join(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }

    private static byte[] version1(String line) {
        return (line + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    private static String onlyRemoteAddress(TestServer server) {
        return server.server.connections().stream()
                .map(Connection::remote)
                .findFirst()
                .orElse("");
    }

    @Test
    void proxy_header_sets_the_clients_address() throws IOException {
        byte[][] headers = {version1("PROXY TCP4 10.9.8.7 1.2.3.4 40000 9876"), PROXY_V2};
        for (byte[] header : headers) {
            try (TestServer server = server(proxied("127.0.0.0/8", Duration.ofSeconds(10)));
                    Socket socket = connect(server)) {
                socket.getOutputStream().write(join(header, REQUEST));

                assertThat(readsResponse(socket)).isTrue();
                assertThat(onlyRemoteAddress(server)).isEqualTo("10.9.8.7:40000");
            }
        }
    }

    @Test
    void proxy_header_is_read_byte_by_byte_and_before_tls() throws IOException {
        try (TestServer server = server(proxied("127.0.0.0/8", Duration.ofSeconds(10)));
                Socket socket = connect(server)) {
            for (byte b : version1("PROXY TCP4 10.9.8.7 1.2.3.4 40000 9876")) {
                socket.getOutputStream().write(b);
                socket.getOutputStream().flush();
            }
            SSLSocket secure = connectTls(server, socket);

            assertThat(getsResponse(secure)).isTrue();
            assertThat(onlyRemoteAddress(server)).isEqualTo("10.9.8.7:40000");
        }
    }

    @Test
    void unknown_client_does_not_get_the_proxys_address() throws IOException {
        try (TestServer server = server(proxied("127.0.0.0/8", Duration.ofSeconds(10)));
                Socket socket = connect(server)) {
            socket.getOutputStream().write(join(version1("PROXY UNKNOWN"), REQUEST));

            assertThat(readsResponse(socket)).isTrue();
            assertThat(onlyRemoteAddress(server)).isEqualTo("0.0.0.0:0");
        }
    }

    /** Otherwise, all clients of a proxy on the same machine would count as local. */
    @Test
    void connection_of_a_proxy_without_proxy_header_is_closed() throws IOException {
        try (TestServer server = server(proxied("127.0.0.0/8", Duration.ofSeconds(10)));
                Socket plaintext = connect(server);
                SSLSocket secure = connectTls(server, connect(server))) {
            plaintext.getOutputStream().write(REQUEST);

            assertThat(isClosed(plaintext)).isTrue();
            assertThatExceptionOfType(IOException.class).isThrownBy(secure::startHandshake);
        }
    }

    @Test
    void own_connections_need_no_proxy_header() throws IOException {
        Duration timeout = Duration.ofMinutes(2);
        try (TestServer server = server(proxied("127.0.0.0/8", timeout));
                RemotingClient client = new RemotingClient(ClientOptions.DEFAULT, Optional::empty)) {
            CompletableFuture<TimedResponse> response = client.connection("127.0.0.1:" + server.address.getPort())
                    .send(RemotingCommand.request(TestServer.ECHO, Map.of()), timeout);

            assertThat(response).succeedsWithin(timeout);
        }
    }

    @Test
    void proxy_header_from_other_addresses_closes_the_connection() throws IOException {
        byte[][] headers = {version1("PROXY TCP4 10.9.8.7 1.2.3.4 40000 9876"), PROXY_V2};
        for (byte[] header : headers) {
            try (TestServer server = server(proxied("10.0.0.0/8", Duration.ofSeconds(10)));
                    Socket socket = connect(server)) {
                socket.getOutputStream().write(join(header, REQUEST));

                assertThat(isClosed(socket)).isTrue();
            }
        }
    }

    @Test
    void malformed_or_incomplete_proxy_header_closes_the_connection() throws IOException {
        byte[][] headers = {
            version1("PROXY TCP4 " + "x".repeat(4000)),
            version1("PROXY TCP4 1 2 3 4"),
            HexFormat.of().parseHex("0d0a0d0a000d0a515549540a2111ffff" + "00".repeat(50)),
            version1("PRI * HTTP/2.0")
        };
        for (byte[] header : headers) {
            try (TestServer server = server(proxied("127.0.0.0/8", Duration.ofMillis(300)));
                    Socket socket = connect(server)) {
                socket.getOutputStream().write(header);

                assertThat(isClosed(socket)).isTrue();
            }
        }
    }
}
