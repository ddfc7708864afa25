package io.namesrv.server.wiring;

import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.file.Quarantine;
import io.namesrv.server.logging.LogDirectory;
import io.namesrv.server.observe.status.HealthChecks;
import io.namesrv.server.observe.status.HealthChecks.HealthCheck;
import io.namesrv.server.observe.status.HealthChecks.Severity;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Reports the features that the server runs without, because its machine or its files do not allow them. */
final class Fallbacks {
    private final PersistentState state;

    /** The fallbacks that last until the next start. */
    private final List<HealthCheck> permanent = new ArrayList<>();

    Fallbacks(PersistentState state, NamesrvConfig config) throws IOException {
        this.state = state;
        Instant start =
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
        List<Path> damaged = new ArrayList<>(Quarantine.since(config.get(ConfigKeys.KV_CONFIG_PATH), start));
        damaged.addAll(Quarantine.since(config.get(ConfigKeys.CONFIG_STORE_PATH), start));
        if (!damaged.isEmpty()) {
            permanent.add(failed(HealthChecks.FILES, "damaged and moved aside: " + damaged));
        }
        if ("Linux".equals(System.getProperty("os.name")) && !Epoll.isAvailable()) {
            permanent.add(failed(
                    "transport",
                    "cut links are not detected and systemd is not notified, because epoll is unavailable: "
                            + Epoll.unavailabilityCause().getMessage()));
        }
        LogDirectory.unwritable(System.getenv())
                .ifPresent(directory -> permanent.add(failed(
                        "logs", "no log files are written; make " + directory + " writable and restart the server")));
    }

    /** Returns a failed health check for each fallback. Does not block. */
    List<HealthCheck> evaluate() {
        List<HealthCheck> checks = new ArrayList<>(permanent);
        state.dataFileLock().problem().ifPresent(problem -> checks.add(failed("kvConfigPath", problem)));
        state.snapshots().lock().problem().ifPresent(problem -> checks.add(failed("routeSnapshotDir", problem)));
        return checks;
    }

    private static HealthCheck failed(String name, String detail) {
        return new HealthCheck(name, Severity.DEGRADED, false, detail);
    }
}
