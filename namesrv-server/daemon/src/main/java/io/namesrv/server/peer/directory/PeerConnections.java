package io.namesrv.server.peer.directory;

import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.remoting.protocol.Credentials;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.request.access.ToolsCredentialsFile;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections to the peers. Requests are signed with this server's account, if it has one. Thread-safe. */
final class PeerConnections implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PeerConnections.class);

    /**
     * The client keeps a connection for every address that it has used. To limit their number, the whole client is
     * replaced after this many addresses.
     */
    private static final int CONNECTIONS_MAX = 1_024;

    private final NamesrvConfig config;
    private final Supplier<Optional<SslContext>> tls;
    private final Duration requestTimeout;
    private final Map<String, PeerClient> peers = new HashMap<>();
    private @Nullable RemotingClient client;
    private Optional<Credentials> credentials = Optional.empty();
    private boolean closed;

    /** The last account that was read. {@link #credentials} is that of the open client. */
    private volatile Optional<Credentials> account = Optional.empty();

    /** Why the last read has failed; null if it was successful. */
    private volatile @Nullable IOException accountFailure;

    PeerConnections(NamesrvConfig config, Supplier<Optional<SslContext>> tls, Duration requestTimeout) {
        this.config = config;
        this.tls = tls;
        this.requestTimeout = requestTimeout;
    }

    /** Reads the account without a lock, so that a stalled disk delays no query. A failure keeps the previous account. */
    void reloadAccount() {
        Path home = config.get(ConfigKeys.ROCKETMQ_HOME);
        try {
            account = account.isPresent() ? ToolsCredentialsFile.reread(home) : ToolsCredentialsFile.ofHome(home);
            accountFailure = null;
        } catch (IOException e) {
            if (accountFailure == null) {
                log.error("cannot read the account for peers reason={}", e.getMessage());
            }
            accountFailure = e;
        }
    }

    Optional<Credentials> account() throws IOException {
        IOException failure = accountFailure;
        if (failure != null && account.isEmpty()) {
            throw failure;
        }
        return account;
    }

    /**
     * Returns the client that signs with the current account, and creates it if necessary. The first call is slow. Call
     * this method before waiting for a query, so that the delay does not count against the timeout.
     */
    synchronized RemotingClient open() throws IOException {
        if (closed) {
            throw new IOException("the server stops");
        }
        Optional<Credentials> current = account();
        if (client == null || !current.equals(credentials) || peers.size() > CONNECTIONS_MAX) {
            var ignored = tls.get();
            closeClient();
            client = new RemotingClient(clientOptions(current), tls);
            credentials = current;
        }
        return client;
    }

    private ClientOptions clientOptions(Optional<Credentials> signer) {
        ClientOptions defaults = ClientOptions.DEFAULT;
        return new ClientOptions(
                requestTimeout,
                defaults.idle(),
                defaults.pendingMax(),
                defaults.answerMax(),
                SerializeType.ROCKETMQ, // cheaper than JSON for both sides
                defaults.protocolVersion(),
                defaults.nativeTransport(),
                signer,
                PeerType.PEER);
    }

    boolean usesTls() {
        return tls.get().isPresent();
    }

    synchronized PeerClient to(String address) throws IOException {
        RemotingClient open = open();
        return peers.computeIfAbsent(address, key -> new PeerClient(open.connection(address), requestTimeout));
    }

    /** Closes all connections. The next query opens a new one, and looks up the name of its peer again. */
    synchronized void closeClient() {
        peers.clear();
        if (client != null) {
            client.close(Duration.ZERO);
            client = null;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeClient();
    }
}
