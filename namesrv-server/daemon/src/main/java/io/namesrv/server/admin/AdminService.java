package io.namesrv.server.admin;

import io.namesrv.remoting.UserText;
import io.namesrv.server.admin.http.AdminAuthorizer;
import io.namesrv.server.admin.http.AdminHandler;
import io.namesrv.server.admin.http.AdminHttpServer;
import io.namesrv.server.admin.http.AdminLimits;
import io.namesrv.server.admin.http.BearerToken;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.admin.http.ServerSelector;
import io.namesrv.server.config.ConfigKey;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.LoadedConfig;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.file.TextFile;
import io.namesrv.server.observe.metrics.NamesrvMetrics;
import io.netty.util.NetUtil;
import io.prometheus.metrics.core.metrics.Counter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the admin server on {@code adminPort} with all endpoints, and a second server on {@code metricsPort} with only
 * metrics, health checks and the list of name servers. Brokers and clients depend on neither server.
 */
public final class AdminService implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AdminService.class);

    private static final int TOKEN_FILE_MAX = 1 << 16;

    private final NamesrvConfig settings;
    private final ServerSelector selector;
    private final IntSupplier listenPort;
    private final EventLog eventLog;
    private final Counter responses;
    private final Router adminRouter = new Router();
    private final Router metricsRouter = new Router();
    private final List<AdminHttpServer> started = new ArrayList<>();
    private volatile int adminPort;

    /**
     * Creates the service without opening a port.
     *
     * @param listenPort supplies the port for brokers and clients
     */
    public AdminService(LoadedConfig loaded, IntSupplier listenPort, EventLog eventLog, NamesrvMetrics registry) {
        this.settings = loaded.config();
        this.selector = ServerSelector.of(
                settings, loaded.file().map(ServerSelector::pathsOf).orElse(List.of()));
        this.listenPort = listenPort;
        this.eventLog = eventLog;
        responses = registry.newCounter(
                "admin_requests_total", "HTTP requests to the admin server by response status", "status");
        responses.initLabelValues("200");
    }

    /** Returns the router of {@code adminPort}; empty if the port is disabled. Add endpoints before the start. */
    public Optional<Router> adminRouter() {
        return settings.get(ConfigKeys.ADMIN_PORT) > 0 ? Optional.of(adminRouter) : Optional.empty();
    }

    /** Returns the router of {@code metricsPort}; empty if the port is disabled. Add endpoints before the start. */
    public Optional<Router> metricsRouter() {
        return settings.get(ConfigKeys.METRICS_PORT) > 0 ? Optional.of(metricsRouter) : Optional.empty();
    }

    /**
     * Opens the configured ports. If {@code adminPort} is not set explicitly and the default port is in use, the admin
     * server stays off.
     *
     * @throws IOException if an explicitly configured port cannot be opened
     */
    public void start() throws IOException {
        if (adminRouter().isPresent()) {
            startAdmin();
        }
        if (metricsRouter().isPresent()) {
            AdminHttpServer server = server(metricsRouter, AdminAuthorizer.UNRESTRICTED, "namesrv-metrics");
            InetSocketAddress address =
                    server.start(settings.get(ConfigKeys.METRICS_BIND_ADDRESS), settings.get(ConfigKeys.METRICS_PORT));
            started.add(server);
            log.info("metrics server started address={}", address);
        }
    }

    private void startAdmin() throws IOException {
        checkToken(settings).ifPresent(problem -> log.warn("admin token is unusable reason={}", problem));
        String bindAddress = settings.get(ConfigKeys.ADMIN_BIND_ADDRESS);
        Set<String> hosts = new HashSet<>(settings.get(ConfigKeys.ADMIN_HOSTS));
        hosts.add(bindAddress);
        AdminAuthorizer authorizer = new AdminAuthorizer(
                hosts, token(settings), tokenSetting(settings), settings.get(ConfigKeys.ADMIN_WRITE_ENABLE));
        AdminHttpServer server = server(adminRouter, authorizer, "namesrv-admin");
        try {
            InetSocketAddress address = server.start(bindAddress, settings.get(ConfigKeys.ADMIN_PORT));
            started.add(server);
            adminPort = address.getPort();
            log.info("admin server started url=http://{}/", NetUtil.toSocketAddressString(address));
        } catch (IOException e) {
            if (settings.isSet(ConfigKeys.ADMIN_PORT)) {
                throw new IOException(e.getMessage() + " (change adminPort, or set it to 0)", e);
            }
            log.warn("admin server disabled: {} (change adminPort, or set it to 0)", e.getMessage());
        }
    }

    /**
     * Returns the token that requests must contain; empty if none is required.
     *
     * @throws IOException if {@code adminTokenFile} contains no token or cannot be read
     */
    public static Optional<String> token(NamesrvConfig settings) throws IOException {
        if (settings.get(ConfigKeys.ADMIN_TOKEN_FILE).isEmpty()) {
            // Everybody knows the placeholder, so it must allow neither changes nor a public address.
            return Optional.of(settings.get(ConfigKeys.ADMIN_TOKEN))
                    .filter(token -> !token.isEmpty() && !token.equals(ConfigKey.SECRET_PLACEHOLDER));
        }
        Path file = settings.get(ConfigKeys.ADMIN_TOKEN_FILE).get();
        String token;
        try {
            token = UserText.strip(TextFile.read(file, TOKEN_FILE_MAX).text());
        } catch (IOException e) {
            throw new IOException("adminTokenFile: " + e.getMessage(), e);
        }
        if (token.isEmpty()
                || token.length() > BearerToken.LENGTH_MAX
                || token.lines().count() > 1) {
            throw new IOException("adminTokenFile: " + file + ": expected one line with a token of 1.."
                    + BearerToken.LENGTH_MAX + " characters");
        }
        return Optional.of(token);
    }

    /**
     * Returns why requests cannot contain the token. The server starts nevertheless, because routes do not need it.
     *
     * @throws IOException as {@link #token} does, and if {@code adminBindAddress} requires a token that is missing
     */
    public static Optional<String> checkToken(NamesrvConfig settings) throws IOException {
        Optional<String> token = token(settings);
        String bindAddress = settings.get(ConfigKeys.ADMIN_BIND_ADDRESS);
        if (token.isEmpty() && !AdminAuthorizer.isLoopback(bindAddress)) {
            throw new IOException(
                    "adminBindAddress: " + bindAddress + " (an address other than loopback requires adminToken)");
        }
        return token.map(BearerToken::new)
                .flatMap(BearerToken::problem)
                .map(cause -> tokenSetting(settings) + ": " + cause);
    }

    private static String tokenSetting(NamesrvConfig settings) {
        return settings.get(ConfigKeys.ADMIN_TOKEN_FILE).isPresent() ? "adminTokenFile" : "adminToken";
    }

    private AdminHttpServer server(Router router, AdminAuthorizer authorizer, String thread) {
        AdminLimits limits = AdminLimits.of(settings.get(ConfigKeys.ADMIN_CONNECTIONS_MAX));
        AdminHandler handler = new AdminHandler(
                router,
                authorizer,
                headers -> selector.withPort(listenPort.getAsInt()).requireSelected(headers),
                eventLog,
                limits.unsentBytes(),
                status -> responses.labelValues(Integer.toString(status)).inc());
        return new AdminHttpServer(handler, limits, thread);
    }

    /** Returns the port of the admin server, or 0 if the admin server did not start. */
    public int port() {
        return adminPort;
    }

    @Override
    public void close() {
        started.forEach(AdminHttpServer::close);
    }
}
