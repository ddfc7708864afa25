package io.namesrv.server.preflight;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.admin.AdminService;
import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.client.NamesrvClientOptions;
import io.namesrv.server.cluster.discovery.NameServerList;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.ConfigLoader;
import io.namesrv.server.config.ConfigValidator;
import io.namesrv.server.config.ConfigValidator.Finding;
import io.namesrv.server.config.ConfigValidator.Level;
import io.namesrv.server.config.ConfigValidator.Result;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.config.TlsOptionsLoader;
import io.namesrv.server.file.AtomicFile.BadContentException;
import io.namesrv.server.request.access.AccountsFile;
import io.namesrv.server.route.kv.KVConfigFile;
import io.namesrv.server.route.view.AddressView;
import io.namesrv.server.route.view.AddressViewsFile;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the TLS files, accounts, address views, directories and ports that the name server needs to start. The check opens the ports
 * for a moment and writes no files.
 */
public final class PreflightCheck {
    private static final String LISTEN_PORT = "listenPort";
    private static final String VIEWS_FILE = "addressViewsFile";
    private static final String LOG_DIR = "NAMESRV_LOG_DIR";

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private final Map<String, String> properties;
    private final Map<String, String> environment;
    private final NamesrvConfig config;
    private final List<Finding> findings = new ArrayList<>();

    private PreflightCheck(Map<String, String> properties, Map<String, String> environment, NamesrvConfig config) {
        this.properties = properties;
        this.environment = environment;
        this.config = config;
    }

    /** Returns everything that would prevent a start of this process with these settings. */
    public static List<String> errors(Optional<Path> configFile) {
        return errors(check(ConfigLoader.systemProperties(), System.getenv(), configFile));
    }

    /** Returns the texts of the errors among the findings. */
    public static List<String> errors(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.level() == Level.ERROR)
                .map(Finding::text)
                .toList();
    }

    /** Checks the settings, and then everything else that the name server needs to start. */
    public static List<Finding> check(
            Map<String, String> properties, Map<String, String> environment, Optional<Path> configFile) {
        Result checked = ConfigValidator.check(properties, environment, configFile);
        List<Finding> findings = new ArrayList<>(checked.findings());
        checked.loaded().ifPresent(loaded -> {
            findings.addAll(ConfigValidator.checkMemory(
                    loaded, Runtime.getRuntime().maxMemory(), RemotingServer.directMemoryMax()));
            findings.addAll(new PreflightCheck(properties, environment, loaded.config()).findings());
        });
        return findings;
    }

    private List<Finding> findings() {
        checkSerializeType();
        checkTls();
        checkAccounts();
        config.get(ConfigKeys.NSADDR_FILE).ifPresent(this::checkNameServerList);
        checkFiles();
        checkPorts();
        return List.copyOf(findings);
    }

    private void checkSerializeType() {
        try {
            SerializeType ignored = SerializeType.configured(properties, environment);
        } catch (IllegalArgumentException e) {
            error(String.valueOf(e.getMessage()));
        }
    }

    private void checkTls() {
        try {
            ReloadingSslContexts ignored =
                    new ReloadingSslContexts(TlsOptionsLoader.load(properties, environment, this::warning));
        } catch (IOException e) {
            String.valueOf(e.getMessage()).lines().forEach(this::error);
        }
    }

    private void checkNameServerList(Path file) {
        try {
            var ignored = NameServerList.open(file);
        } catch (IOException e) {
            error(String.valueOf(e.getMessage()));
        }
    }

    private void checkAccounts() {
        Optional<Path> file = config.accountsFile();
        if (file.isEmpty()) {
            return;
        }
        try {
            AccountsFile.check(file.get());
            if (AccountsFile.isWorldReadable(file.get())) {
                warning("aclFile: " + file.get() + " " + AccountsFile.WORLD_READABLE_WARNING);
            }
        } catch (IOException e) {
            error(String.valueOf(e.getMessage()));
        }
    }

    // ---- files

    private void checkFiles() {
        try {
            KVConfigManager.exceededLimits(
                            new KVConfigFile(config.get(ConfigKeys.KV_CONFIG_PATH)).check(), config.kvLimits())
                    .forEach(limit -> warning("kvConfigPath: " + config.get(ConfigKeys.KV_CONFIG_PATH) + " exceeds "
                            + limit.key() + " (" + limit.max() + "), so new key/value settings are rejected"));
        } catch (IOException e) {
            error("kvConfigPath: " + e.getMessage());
        } catch (BadContentException e) {
            warning("kvConfigPath: " + config.get(ConfigKeys.KV_CONFIG_PATH) + " is corrupt, a start moves it aside: "
                    + e.getMessage());
        }
        warnUnlessWritable(
                "kvConfigPath", config.get(ConfigKeys.KV_CONFIG_PATH), "key/value settings cannot be changed");
        warnUnlessWritable(
                "configStorePath", config.get(ConfigKeys.CONFIG_STORE_PATH), "settings cannot be changed at run time");
        config.get(ConfigKeys.PID_FILE)
                .ifPresent(file -> warnUnlessWritable("pidFile", file, "mqshutdown cannot find the name server"));
        if (config.get(ConfigKeys.ROUTE_SNAPSHOT_ENABLE)) {
            warnUnlessWritable(
                    "routeSnapshotDir",
                    config.get(ConfigKeys.ROUTE_SNAPSHOT_DIR).resolve("alive"),
                    "routes are lost at a restart");
        }
        String logDirectory = environment.getOrDefault(LOG_DIR, "");
        if (!logDirectory.isEmpty()
                && environment.getOrDefault("NAMESRV_LOG_FORMAT", "file").equals("file")) {
            warnUnlessWritable(LOG_DIR, Path.of(logDirectory, "namesrv.log"), "no log files are written");
        }
    }

    /**
     * Adds a warning if the file cannot be written. A missing directory is accepted, because the server creates it when
     * it starts.
     */
    private void warnUnlessWritable(String key, Path file, String consequence) {
        Path absolute = target(file);
        if (Files.exists(absolute) && !Files.isRegularFile(absolute) && !Files.isDirectory(absolute)) {
            warning(key + ": " + file + " is a device, so " + consequence);
            return;
        }
        if (Files.exists(absolute) && !Files.isWritable(absolute)) {
            warning(key + ": cannot write " + file + ", so " + consequence);
            return;
        }
        Path directory = absolute.getParent();
        while (directory != null && !Files.exists(directory)) {
            directory = directory.getParent();
        }
        if (directory == null || !Files.isDirectory(directory) || !Files.isWritable(directory)) {
            warning(key + ": cannot write to " + (directory == null ? file : directory) + ", so " + consequence);
        }
    }

    /** Returns the target of a symbolic link, because only the target's directory must be writable. */
    private static Path target(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException ignored) {
            return file.toAbsolutePath();
        }
    }

    // ---- ports

    private void checkPorts() {
        // All sockets stay open until the end, to detect two settings with the same port.
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            checkPort(
                    sockets,
                    LISTEN_PORT,
                    config.get(ConfigKeys.BIND_ADDRESS),
                    config.get(ConfigKeys.LISTEN_PORT),
                    Level.ERROR);
            if (config.get(ConfigKeys.ADMIN_PORT) > 0) {
                Level level = config.isSet(ConfigKeys.ADMIN_PORT) ? Level.ERROR : Level.WARNING;
                checkPort(
                        sockets,
                        "adminPort",
                        config.get(ConfigKeys.ADMIN_BIND_ADDRESS),
                        config.get(ConfigKeys.ADMIN_PORT),
                        level);
                checkToken();
            }
            if (config.get(ConfigKeys.METRICS_PORT) > 0) {
                checkPort(
                        sockets,
                        "metricsPort",
                        config.get(ConfigKeys.METRICS_BIND_ADDRESS),
                        config.get(ConfigKeys.METRICS_PORT),
                        Level.ERROR);
            }
            config.get(ConfigKeys.ADDRESS_VIEWS_FILE).ifPresent(file -> checkViews(file, sockets));
        } finally {
            sockets.forEach(PreflightCheck::close);
        }
    }

    private void checkViews(Path file, List<ServerSocket> sockets) {
        try {
            for (AddressView view : AddressViewsFile.read(file, config)) {
                view.port()
                        .ifPresent(port ->
                                checkPort(sockets, VIEWS_FILE, config.get(ConfigKeys.BIND_ADDRESS), port, Level.ERROR));
            }
        } catch (IOException e) {
            error(String.valueOf(e.getMessage()));
        }
    }

    private void checkToken() {
        try {
            if (AdminService.token(config).isEmpty()
                    && !AdminService.isLoopback(config.get(ConfigKeys.ADMIN_BIND_ADDRESS))) {
                error("adminBindAddress: " + config.get(ConfigKeys.ADMIN_BIND_ADDRESS)
                        + " (an address other than loopback requires adminToken)");
            }
        } catch (IOException e) {
            error(String.valueOf(e.getMessage()));
        }
    }

    private void checkPort(List<ServerSocket> sockets, String key, String address, int port, Level level) {
        try {
            ServerSocket socket = new ServerSocket();
            sockets.add(socket);
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, port));
        } catch (IOException | IllegalArgumentException e) {
            String problem = key + ": cannot listen on " + address + ":" + port;
            Optional<String> occupant = isLocalAddress(address) ? findOccupant(key, address, port) : Optional.empty();
            findings.add(occupant.map(running -> new Finding(
                            Level.WARNING,
                            problem + " while " + running
                                    + " (expected if you are about to replace or restart that server)"))
                    .orElseGet(() -> new Finding(level, problem + ": " + e.getMessage())));
        }
    }

    /**
     * Describes the name server that uses a port; empty if another program uses the port. Operators usually check
     * settings while the old name server is still running. The ports that it uses are therefore reported as warnings,
     * not as errors.
     */
    private Optional<String> findOccupant(String key, String address, int port) {
        Optional<String> daemon = runningDaemon().map(process -> "the process in pidFile is running, pid " + process);
        if (daemon.isPresent()) {
            return daemon;
        }
        String local = HostPort.ofLocalServer(address, port);
        boolean responds =
                (key.equals(LISTEN_PORT) || key.equals(VIEWS_FILE)) ? isNameServer(local) : isAdminServer(local);
        return responds ? Optional.of("a name server responds there") : Optional.empty();
    }

    /**
     * Returns whether the address belongs to this machine. Binding to an address of another machine always fails,
     * regardless of which ports are in use.
     */
    private static boolean isLocalAddress(String address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException ignored) {
            return false;
        }
    }

    /** Returns the process id in {@code pidFile} if that process is running. */
    private Optional<Long> runningDaemon() {
        return config.get(ConfigKeys.PID_FILE).filter(Files::isReadable).flatMap(PreflightCheck::readRunningPid);
    }

    private static Optional<Long> readRunningPid(Path pidFile) {
        try {
            return Optional.of(Long.parseLong(Files.readString(pidFile).strip()))
                    .filter(pid -> ProcessHandle.of(pid).isPresent());
        } catch (IOException | NumberFormatException ignored) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether a name server responds at the address. This also finds Apache's name server, which writes no pid
     * file.
     */
    private static boolean isNameServer(String address) {
        NamesrvClientOptions options = NamesrvClientOptions.DEFAULT.withRequestTimeout(PROBE_TIMEOUT);
        try (NamesrvClient client = new NamesrvClient(address, options, Optional::empty)) {
            return client.askEachForRoute("check-config")
                    .handle((answers, thrown) -> answers != null && answers.complete())
                    .join();
        }
    }

    /** Returns whether the admin server or the metrics server of a name server responds at the address. */
    private static boolean isAdminServer(String address) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + address + "/livez").toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout((int) PROBE_TIMEOUT.toMillis());
            connection.setReadTimeout((int) PROBE_TIMEOUT.toMillis());
            connection.setInstanceFollowRedirects(false);
            try {
                return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
            } finally {
                connection.disconnect();
            }
        } catch (IOException | IllegalArgumentException ignored) {
            return false;
        }
    }

    private static void close(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException ignored) {
            // the process ends soon and releases the port
        }
    }

    private void error(String text) {
        findings.add(new Finding(Level.ERROR, text));
    }

    private void warning(String text) {
        findings.add(new Finding(Level.WARNING, text));
    }
}
