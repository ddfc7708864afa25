package io.namesrv.server.route.view;

import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.file.ReloadingFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the views and their ports up to date with the file. A changed file takes effect completely or not at all. If a
 * port is in use or a rule adds a conflict between brokers, the change waits until that problem is resolved.
 */
public final class AddressViewsLoader {
    /** The name of the file in health checks and findings. */
    public static final String SOURCE_NAME = "views";

    private static final Logger log = LoggerFactory.getLogger(AddressViewsLoader.class);
    private static final int LOGGED_LINES_MAX = 50;

    private final Path path;
    private final ReloadingFile<List<AddressView>> file;
    private final AddressViews views;
    private final ViewPorts ports;
    private final RouteInfoManager routes;
    private final Runnable changeListener;

    /** The address conflicts in the latest version of the file, even if that version has not taken effect. */
    private AddressConflicts fileConflicts = AddressConflicts.NONE;

    private volatile Optional<String> problem = Optional.empty();

    /**
     * Reads the file and puts its views into effect, without opening their ports.
     *
     * @param changeListener called after a changed file has taken effect
     * @throws IOException if the file cannot be read or is invalid
     */
    public AddressViewsLoader(
            Path path,
            AddressViews views,
            RemotingServer server,
            NamesrvConfig config,
            RouteInfoManager routes,
            Runnable changeListener)
            throws IOException {
        this.path = path;
        this.file = new ReloadingFile<>(
                AddressViewsFile.source(path), content -> AddressViewsFile.parse(path, content, config));
        this.views = views;
        this.ports = new ViewPorts(server, config.get(ConfigKeys.BIND_ADDRESS));
        this.routes = routes;
        this.changeListener = changeListener;
        views.replace(file.current());
    }

    /** Opens the ports of the views. The server must be running. */
    public void start() throws IOException {
        try {
            ports.open(views.all());
        } catch (IOException e) {
            throw new IOException(AddressViewsFile.describe(path, String.valueOf(e.getMessage())), e);
        }
        logLoaded();
    }

    /** Returns why the file is not in effect, or which rule conflicts with the registered brokers. Thread-safe. */
    public Optional<String> problem() {
        return file.error().or(() -> problem);
    }

    /** Checks the file and the brokers. Must be called regularly after {@link #start}, by one thread at a time. */
    public void reload() {
        file.reload();
        List<Broker> brokers = Broker.allOf(routes.clusterInfo());
        boolean changed = file.error().isEmpty() && !file.current().equals(views.all());
        Optional<String> rejection = changed ? tryChange(file.current(), brokers) : Optional.empty();
        AddressConflicts conflicts = views.updateConflicts(brokers);
        Optional<String> found = rejection.or(conflicts::first).map(cause -> AddressViewsFile.describe(path, cause));
        if (found.isPresent() && !found.equals(problem)) {
            log.error(
                    rejection.isPresent()
                            ? "cannot reload address views, the previous ones stay in effect: {}"
                            : "address view conflicts with the registered brokers: {}",
                    found.get());
        }
        problem = found;
    }

    /**
     * Activates the new views, or returns why they are rejected. An address conflict prevents the change only if the
     * conflict is new.
     */
    private Optional<String> tryChange(List<AddressView> next, List<Broker> brokers) {
        fileConflicts = fileConflicts.update(next, brokers);
        Optional<String> rejection =
                fileConflicts.firstAddedSince(views.updateConflicts(brokers)).or(() -> activate(next));
        if (rejection.isEmpty()) {
            logLoaded();
            logUnusedRules(brokers);
        }
        return rejection;
    }

    /** Replaces the ports and the views, or returns why a port cannot be opened. */
    private Optional<String> activate(List<AddressView> next) {
        List<AddressView> previous = views.all();
        // The first client of a new port can arrive before all ports are open, and must already get its view.
        views.replace(
                Stream.concat(previous.stream(), ports.unopened(next).stream().map(AddressView::withoutNetworks))
                        .toList());
        try {
            ports.open(next);
        } catch (IOException e) {
            ports.retain(previous);
            views.replace(previous);
            return Optional.of(String.valueOf(e.getMessage()));
        }
        ports.retain(next);
        views.replace(next);
        changeListener.run();
        return Optional.empty();
    }

    private void logUnusedRules(List<Broker> brokers) {
        int[] lines = views.all().stream()
                .flatMapToInt(view -> view.mapping().unusedRules(brokers).values().stream()
                        .mapToInt(line -> line)
                        .distinct()
                        .sorted())
                .limit(LOGGED_LINES_MAX)
                .toArray();
        if (lines.length > 0) {
            log.warn("address rules match no registered broker file={} lines={}", path, lines);
        }
    }

    private void logLoaded() {
        AddressViewsFile.warnings(path, views.all()).stream()
                .limit(LOGGED_LINES_MAX)
                .forEach(warning -> log.warn("probable mistake in address views: {}", warning));
        log.info(
                "address views loaded file={} views={} ports={}",
                path,
                views.all().stream().map(AddressView::name).toList(),
                views.all().stream().flatMapToInt(view -> view.port().stream()).toArray());
    }
}
