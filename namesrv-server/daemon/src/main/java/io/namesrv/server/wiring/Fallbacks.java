package io.namesrv.server.wiring;

import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.file.Quarantine;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.logging.LogDirectory;
import io.namesrv.server.observe.status.HealthChecks;
import io.namesrv.server.observe.status.HealthChecks.HealthCheck;
import io.namesrv.server.observe.status.HealthChecks.Severity;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Reports the features that the server runs without, because its machine or its files do not allow them. */
final class Fallbacks {
    private final PersistentState state;

    /** The files that this start has moved aside. An operator deletes them after checking what was lost. */
    private final List<Path> damagedFiles = new CopyOnWriteArrayList<>();

    private volatile Optional<Path> unwritableLogs = LogDirectory.unwritable(System.getenv());

    Fallbacks(PersistentState state, NamesrvConfig config) throws IOException {
        this.state = state;
        Instant start =
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
        damagedFiles.addAll(Quarantine.since(config.get(ConfigKeys.KV_CONFIG_PATH), start));
        damagedFiles.addAll(Quarantine.since(config.get(ConfigKeys.CONFIG_STORE_PATH), start));
    }

    /** Returns a failed health check for each fallback. Does not block. */
    List<HealthCheck> evaluate() {
        List<HealthCheck> checks = new ArrayList<>();
        List<Path> damaged = List.copyOf(damagedFiles);
        if (!damaged.isEmpty()) {
            checks.add(failed(HealthChecks.FILES, Phrase.of("damaged and moved aside: {}", damaged)));
        }
        if ("Linux".equals(System.getProperty("os.name")) && !Epoll.isAvailable()) {
            checks.add(failed(
                    "transport",
                    Phrase.of(
                            "cut links are not detected and systemd is not notified, because epoll is unavailable: {}",
                            Phrase.quoted(
                                    String.valueOf(Epoll.unavailabilityCause().getMessage())))));
        }
        unwritableLogs.ifPresent(directory ->
                checks.add(failed("logs", Phrase.of("no log files are written; make {} writable", directory))));
        state.dataFileLock().problem().ifPresent(problem -> checks.add(failed("kvConfigPath", problem)));
        state.snapshots().lock().problem().ifPresent(problem -> checks.add(failed("routeSnapshotDir", problem)));
        return checks;
    }

    /** Ends the fallbacks whose cause has ended. Accesses the disk only while there is such a fallback. */
    void retry() {
        state.dataFileLock().retryFailed();
        state.snapshots().lock().retryFailed();
        damagedFiles.removeAll(damagedFiles.stream().filter(Files::notExists).toList());
        unwritableLogs = unwritableLogs.filter(directory -> !LogDirectory.tryOpenFiles(directory));
    }

    private static HealthCheck failed(String name, Phrase detail) {
        return new HealthCheck(name, Severity.DEGRADED, false, detail);
    }
}
