package io.namesrv.server.admin;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.compare.PeerComparisonJob;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.file.TextFile;
import io.namesrv.server.metrics.NamesrvMetrics;
import io.namesrv.server.monitor.JobScheduler;
import io.namesrv.server.operation.AdminOperations;
import io.namesrv.server.query.RouteChangeMonitor;
import io.namesrv.server.query.RouteQueryService;
import io.namesrv.server.query.StartupGate;
import io.namesrv.server.route.RouteChangePublisher;
import io.namesrv.server.snapshot.RouteSnapshotManager;
import io.namesrv.server.status.ConnectionStatsCache;
import io.namesrv.server.status.HealthChecks;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the admin server on {@code adminPort} with all endpoints, and a second server on {@code metricsPort} with only
 * metrics, health checks and the list of name servers. Both servers are optional: brokers and clients do not depend on them.
 */
public final class AdminService implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AdminService.class);

    /**
     * The components that the endpoints use.
     *
     * @param routeChanges publishes the changes of the route tables
     * @param adminOperations changes settings and permissions
     * @param monotonicClock the clock that timestamps the heartbeats
     * @param connections the stats of the open connections
     * @param version returns the version of the server and data about its process
     * @param status returns the status summary
     * @param snapshotJobs the scheduler on whose thread route snapshots are written
     * @param snapshot returns the state of the route snapshot
     * @param comparisonJob compares the routes of this server with the routes of other name servers
     * @param statusConsumer receives the HTTP status code of each response
     */
    public record Dependencies(
            RouteInfoManager routes,
            KVConfigManager kvConfig,
            DynamicConfig config,
            RouteChangePublisher routeChanges,
            EventLog eventLog,
            RouteQueryService routeQueries,
            RouteChangeMonitor routeMonitor,
            StartupGate startupGate,
            AdminOperations adminOperations,
            NamesrvMetrics metrics,
            HealthChecks health,
            MonotonicClock monotonicClock,
            ConnectionStatsCache connections,
            Supplier<Map<String, ?>> version,
            Supplier<Map<String, ?>> status,
            RouteSnapshotManager snapshots,
            JobScheduler snapshotJobs,
            Supplier<Map<String, ?>> snapshot,
            PeerComparisonJob comparisonJob,
            IntConsumer statusConsumer) {}

    private static final int TOKEN_MAX = 4096;
    private static final int TOKEN_FILE_MAX = 1 << 16;

    private final NamesrvConfig settings;
    private final Dependencies dependencies;
    private final VersionTimestamps versionTimestamps = new VersionTimestamps(Clock.systemUTC());
    private @Nullable AdminHttpServer admin;
    private @Nullable AdminHttpServer metrics;
    private volatile int adminPort;

    /** Creates the service without opening a port. */
    public AdminService(NamesrvConfig settings, Dependencies dependencies) {
        this.settings = settings;
        this.dependencies = dependencies;
        if (settings.get(ConfigKeys.ADMIN_PORT) > 0) {
            dependencies.routeChanges().addListener(versionTimestamps);
        }
    }

    /**
     * Opens the configured ports. If {@code adminPort} is not set explicitly and the default port is in use, the admin
     * server stays off.
     *
     * @throws IOException if an explicitly configured port cannot be opened
     */
    public void start() throws IOException {
        if (settings.get(ConfigKeys.ADMIN_PORT) > 0) {
            startAdmin();
        }
        if (settings.get(ConfigKeys.METRICS_PORT) > 0) {
            AdminHttpServer server =
                    server(addCommonEndpoints(new Router()), Optional.empty(), "namesrv-metrics", true);
            InetSocketAddress address =
                    server.start(settings.get(ConfigKeys.METRICS_BIND_ADDRESS), settings.get(ConfigKeys.METRICS_PORT));
            metrics = server;
            log.info("metrics server started address={}", address);
        }
    }

    private void startAdmin() throws IOException {
        Optional<String> token = token(settings);
        if (token.isEmpty() && !isLoopback(settings.get(ConfigKeys.ADMIN_BIND_ADDRESS))) {
            throw new IOException("adminBindAddress: " + settings.get(ConfigKeys.ADMIN_BIND_ADDRESS)
                    + " (an address other than loopback requires adminToken)");
        }
        AdminHttpServer server = server(allEndpoints(), token, "namesrv-admin", false);
        try {
            InetSocketAddress address =
                    server.start(settings.get(ConfigKeys.ADMIN_BIND_ADDRESS), settings.get(ConfigKeys.ADMIN_PORT));
            admin = server;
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
            return Optional.of(settings.get(ConfigKeys.ADMIN_TOKEN)).filter(token -> !token.isEmpty());
        }
        Path file = settings.get(ConfigKeys.ADMIN_TOKEN_FILE).get();
        String token;
        try {
            token = TextFile.read(file, TOKEN_FILE_MAX).text().strip();
        } catch (IOException e) {
            throw new IOException("adminTokenFile: " + e.getMessage(), e);
        }
        if (token.isEmpty() || token.length() > TOKEN_MAX || token.lines().count() > 1) {
            throw new IOException(
                    "adminTokenFile: " + file + ": expected one line with a token of 1.." + TOKEN_MAX + " characters");
        }
        return Optional.of(token);
    }

    /** Returns whether this is a loopback address, which only processes on the same machine can reach. */
    public static boolean isLoopback(String address) {
        return address.equals("localhost") || address.startsWith("127.") || address.equals("::1");
    }

    private AdminHttpServer server(Router router, Optional<String> token, String thread, boolean unrestricted) {
        Set<String> hosts = new HashSet<>(settings.get(ConfigKeys.ADMIN_HOSTS));
        hosts.add(settings.get(ConfigKeys.ADMIN_BIND_ADDRESS));
        AdminAuthorizer authorizer = unrestricted
                ? AdminAuthorizer.UNRESTRICTED
                : new AdminAuthorizer(hosts, token, settings.get(ConfigKeys.ADMIN_WRITE_ENABLE));
        AdminLimits limits = AdminLimits.of(settings.get(ConfigKeys.ADMIN_CONNECTIONS_MAX));
        AdminHandler handler = new AdminHandler(
                router,
                authorizer,
                new AccessDenialLog(dependencies.eventLog()),
                new ResponseBufferLimiter(limits.unsentBytes()),
                dependencies.statusConsumer());
        return new AdminHttpServer(handler, limits, thread);
    }

    /** Adds the endpoints that both servers have: health checks, metrics and the list of name servers. */
    private Router addCommonEndpoints(Router router) {
        new HealthEndpoints(dependencies.health()).addTo(router);
        new NameServerAddressEndpoint(String.join(";", settings.get(ConfigKeys.NSADDR_LIST))).addTo(router);
        return router.add("/metrics", request -> {
            NamesrvMetrics.ScrapeResult page =
                    dependencies.metrics().scrape(request.headers().get("Accept"));
            return AdminResponse.of(page.contentType(), page.body());
        });
    }

    private Router allEndpoints() {
        Router router = addCommonEndpoints(new Router());
        RouteTableCache tables = new RouteTableCache(
                dependencies.routes(),
                () -> dependencies
                        .kvConfig()
                        .getKVListByNamespace(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED)
                        .map(Map::keySet)
                        .orElse(Set.of()),
                System::nanoTime);
        new BrokerEndpoints(
                        dependencies.routes(),
                        tables,
                        dependencies.eventLog(),
                        dependencies.monotonicClock(),
                        Clock.systemUTC())
                .addTo(router);
        TopicEndpoints topics = new TopicEndpoints(
                dependencies.routes(),
                tables,
                dependencies.kvConfig(),
                dependencies.routeQueries(),
                versionTimestamps,
                dependencies.routeMonitor());
        topics.addTo(router);
        new ExplainEndpoint(
                        dependencies.routes(),
                        tables,
                        topics,
                        dependencies.kvConfig(),
                        dependencies.config(),
                        dependencies.routeQueries(),
                        dependencies.startupGate())
                .addTo(router);
        new EventEndpoint(dependencies.eventLog()).addTo(router);
        HeartbeatFeed heartbeatFeed = new HeartbeatFeed(tables, dependencies.monotonicClock());
        new EventStreamEndpoint(
                        dependencies.eventLog(),
                        dependencies.status(),
                        heartbeatFeed,
                        settings.get(ConfigKeys.ADMIN_STREAMS_MAX))
                .addTo(router);
        new ActionEndpoints(dependencies.adminOperations()).addTo(router);
        new SnapshotEndpoints(dependencies.snapshots(), dependencies.snapshotJobs(), dependencies.snapshot())
                .addTo(router);
        new ConnectionEndpoints(dependencies.connections(), tables).addTo(router);
        new ConfigEndpoints(dependencies.config(), dependencies.kvConfig()).addTo(router);
        new ComparisonEndpoint(dependencies.comparisonJob(), Clock.systemUTC()).addTo(router);
        new ConsoleFiles().addTo(router);
        return router.add("/api/v1", request -> AdminResponse.json(Map.of("paths", router.describe())))
                .add("/api/v1/openapi.json", request -> AdminResponse.of("application/json; charset=utf-8", openApi()))
                .add(
                        "/api/v1/version",
                        request -> AdminResponse.json(dependencies.version().get()))
                .add(
                        "/api/v1/status",
                        request -> AdminResponse.json(dependencies.status().get()));
    }

    private static byte[] openApi() {
        try (InputStream file = AdminService.class.getResourceAsStream("openapi.json")) {
            return Objects.requireNonNull(file, "openapi.json").readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the port of the admin server, or 0 if the admin server did not start. */
    public int port() {
        return adminPort;
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close();
        }
        if (metrics != null) {
            metrics.close();
        }
    }
}
