package io.namesrv.remoting.tls;

import io.namesrv.remoting.protocol.FrameEncoder;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which TLS clients a running name server admits. Each call connects to the server and trusts its certificate. A
 * call throws an {@link IOException} if the server is unreachable or too slow, because that is no rejection.
 */
public record TlsProbe(InetSocketAddress server, Duration timeout) {
    /**
     * What the server has done with a client.
     *
     * @param session null if the server has not agreed on a protocol and a cipher suite
     * @param requestsCertificate whether the server has requested a certificate from the client
     * @param authorities the trusted authorities that this request has named
     * @param served whether the server has responded to a query, even if only with an error
     */
    public record Result(
            @Nullable SSLSession session, boolean requestsCertificate, List<Principal> authorities, boolean served) {}

    /** Connects as a client without a certificate. */
    public Result withoutCertificate() throws IOException {
        return withoutCertificate(new SSLParameters());
    }

    /** Returns whether the server admits a client that has a self-signed certificate. */
    public boolean admitsSelfSignedCertificate() throws IOException {
        return query(contextOf(TlsOptions.DEFAULT), new SSLParameters(), new NoCertificate())
                .served();
    }

    /** Returns the TLS versions from 1.2 on that the server accepts, except the given ones. */
    public List<String> protocolsExcept(List<String> excluded) throws IOException {
        List<String> accepted = new ArrayList<>();
        for (String protocol : TlsOptions.PROTOCOLS) {
            if (!excluded.contains(protocol)
                    && selectedSuite(protocol, defaultSuites()).isPresent()) {
                accepted.add(protocol);
            }
        }
        return accepted;
    }

    /**
     * Returns the default cipher suites of this JVM that the server accepts, except the given ones. They are in the JVM's
     * order, which has the strong suites first.
     */
    public List<String> cipherSuitesExcept(List<String> excluded) throws IOException {
        List<String> remaining = new ArrayList<>(defaultSuites());
        remaining.removeAll(excluded);
        List<String> accepted = new ArrayList<>();
        // A server selects the version first, and tries no other version if it then finds no suite.
        for (String protocol : TlsOptions.PROTOCOLS) {
            Optional<String> suite = selectedSuite(protocol, remaining);
            while (suite.isPresent() && remaining.remove(suite.get())) {
                accepted.add(suite.get());
                suite = selectedSuite(protocol, remaining);
            }
        }
        return defaultSuites().stream().filter(accepted::contains).toList();
    }

    /** Returns the authorities that a server with these options would name in its request for a certificate. */
    public static List<Principal> authorities(TlsOptions options, Duration timeout) throws IOException {
        SSLContext context = contextOf(options);
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // The handshake fails by design, so only the client's result matters.
            new Thread(
                            new FutureTask<>(() -> {
                                try (var socket = (SSLSocket)
                                        context.getSocketFactory().createSocket(listener.accept(), null, true)) {
                                    socket.setNeedClientAuth(true);
                                    return socket.getSession();
                                }
                            }),
                            "namesrv-tls-probe")
                    .start();
            return new TlsProbe((InetSocketAddress) listener.getLocalSocketAddress(), timeout)
                    .withoutCertificate()
                    .authorities();
        }
    }

    private static List<String> defaultSuites() {
        return List.of(newContext(new NoCertificate()).getDefaultSSLParameters().getCipherSuites());
    }

    private Optional<String> selectedSuite(String protocol, List<String> suites) throws IOException {
        var offer = new SSLParameters(suites.toArray(String[]::new), new String[] {protocol});
        return Optional.ofNullable(withoutCertificate(offer).session()).map(SSLSession::getCipherSuite);
    }

    private Result withoutCertificate(SSLParameters offer) throws IOException {
        NoCertificate keys = new NoCertificate();
        return query(newContext(keys), offer, keys);
    }

    /** With TLS 1.3, the client's handshake ends before the server decides, so only a response shows the admission. */
    private Result query(SSLContext context, SSLParameters offer, NoCertificate keys) throws IOException {
        ByteBuf frame = FrameEncoder.encode(
                RemotingCommand.request(RequestCode.GET_NAMESRV_CONFIG, Map.of()), UnpooledByteBufAllocator.DEFAULT);
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket()) {
            socket.setSSLParameters(offer);
            socket.connect(server, (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            try {
                socket.startHandshake();
                keys.session = socket.getSession();
                frame.readBytes(socket.getOutputStream(), frame.readableBytes());
                return keys.result(socket.getInputStream().read() >= 0);
            } catch (SocketTimeoutException e) {
                throw new IOException("no response over TLS; check that it is a name server and is not suspended", e);
            } catch (IOException e) {
                return keys.result(false);
            }
        } finally {
            frame.release();
        }
    }

    private static SSLContext contextOf(TlsOptions options) throws IOException {
        return ((JdkSslContext) new ReloadingSslContexts(options).server()).context();
    }

    private static SSLContext newContext(KeyManager keys) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keys}, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM supports TLS", e);
        }
    }

    /** Has no keys, and records the server's request for a certificate. */
    private static final class NoCertificate implements X509KeyManager {
        private @Nullable SSLSession session;
        private Optional<List<Principal>> authorities = Optional.empty();

        Result result(boolean served) {
            return new Result(session, authorities.isPresent(), authorities.orElse(List.of()), served);
        }

        @Override
        public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
            session = ((SSLSocket) socket).getHandshakeSession();
            authorities = Optional.of(issuers == null ? List.of() : List.of(issuers));
            return null;
        }

        @Override
        public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return null;
        }

        @Override
        public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
            return null;
        }

        @Override
        public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
            return null;
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            return null;
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return null;
        }
    }
}
