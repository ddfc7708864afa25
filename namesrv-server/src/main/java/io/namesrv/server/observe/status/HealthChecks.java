package io.namesrv.server.observe.status;

import io.namesrv.remoting.RequestExecutor;
import io.namesrv.server.route.liveness.ExpiredBrokerScanner;
import io.namesrv.server.route.snapshot.LoadProgress;
import io.namesrv.server.route.view.AddressViewsLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs the health checks. If a {@link Weight#LIVENESS} check fails, the process must be restarted. If a {@link
 * Weight#READINESS} check fails, callers should use another name server. If a {@link Weight#DEGRADED} check fails, the
 * server still works but needs the attention of an operator.
 */
public final class HealthChecks {
    /**
     * The health check fails if no scan for expired brokers has completed for this number of milliseconds. The
     * Prometheus alert rules use the same limit.
     */
    private static final long SCAN_LATE_MILLIS = 30_000;

    /** The severity of a failed check, most severe first. */
    public enum Weight {
        LIVENESS,
        READINESS,
        DEGRADED
    }

    /**
     * The result of a check.
     *
     * @param ok whether the check passed
     * @param detail a short description of the result
     */
    public record Check(String name, Weight weight, boolean ok, String detail) {}

    private final ServerPhase phase;
    private final ExpiredBrokerScanner scanner;
    private final ThroughputSampler sampler;
    private final List<RequestExecutor> executors;
    private final List<Path> damagedFiles;
    private final Optional<AddressViewsLoader> viewsLoader;

    /** Creates the checks. {@code damagedFiles} are the files that were moved aside at the start. */
    public HealthChecks(
            ServerPhase phase,
            ExpiredBrokerScanner scanner,
            ThroughputSampler sampler,
            List<RequestExecutor> executors,
            List<Path> damagedFiles,
            Optional<AddressViewsLoader> viewsLoader) {
        this.phase = phase;
        this.scanner = scanner;
        this.sampler = sampler;
        this.executors = executors;
        this.damagedFiles = damagedFiles;
        this.viewsLoader = viewsLoader;
    }

    /** Returns the progress while routes are loaded from the snapshot. */
    public Optional<LoadProgress> loading() {
        return phase.snapshots().loading();
    }

    /** Evaluates all checks without blocking. */
    public List<Check> checkAll() {
        List<Check> checks = new ArrayList<>(List.of(
                scanner(scanner.ageMillis()),
                port(phase.stage()),
                serviceWait(phase.startupGate().remainingMillis()),
                eviction(scanner.isSuppressed()),
                snapshot(phase.snapshots().status().isFailing()),
                connections(sampler.increaseInLastMinute(ThroughputSampler.REJECTED_CONNECTIONS)),
                queues(executors),
                memory(executors)));
        if (phase.peers().isEnabled()) {
            checks.add(brokers(phase.peers().aheadOfThisServer()));
        }
        if (!damagedFiles.isEmpty()) {
            checks.add(new Check("files", Weight.DEGRADED, false, "damaged and moved aside: " + damagedFiles));
        }
        viewsLoader.ifPresent(loader -> checks.add(views(loader.problem())));
        return checks;
    }

    /** Returns whether all checks passed that have at least the given weight. */
    public static boolean isHealthy(List<Check> checks, Weight weight) {
        return checks.stream().allMatch(check -> check.ok() || check.weight().compareTo(weight) > 0);
    }

    private static Check scanner(long ageMillis) {
        boolean ok = ageMillis < SCAN_LATE_MILLIS;
        return new Check("scanner", Weight.LIVENESS, ok, "last " + ageMillis / 1000 + " s ago");
    }

    private static Check port(ServerPhase.Stage stage) {
        boolean ready = stage == ServerPhase.Stage.READY;
        return new Check("port", Weight.READINESS, ready, ready ? "open" : "server is " + stage.label());
    }

    private static Check serviceWait(long remainingMillis) {
        boolean accepting = remainingMillis <= 0;
        long seconds = (remainingMillis + 999) / 1000;
        return new Check(
                "needWaitForService",
                Weight.READINESS,
                accepting,
                accepting ? "route queries are accepted" : "route queries are rejected for another " + seconds + " s");
    }

    private static Check brokers(List<String> peersAhead) {
        return new Check(
                "brokers",
                Weight.READINESS,
                peersAhead.isEmpty(),
                peersAhead.isEmpty()
                        ? "this server has brokers, or no peer has any"
                        : "no broker is registered here, but some are at " + String.join(";", peersAhead)
                                + "; add this server to namesrvAddr of the brokers");
    }

    private static Check eviction(boolean suspended) {
        return new Check(
                "eviction",
                Weight.DEGRADED,
                !suspended,
                suspended ? "suspended, too many brokers expired together" : "active");
    }

    private static Check views(Optional<String> problem) {
        return new Check("views", Weight.DEGRADED, problem.isEmpty(), problem.orElse("in effect"));
    }

    private static Check snapshot(boolean failing) {
        return new Check("snapshot", Weight.DEGRADED, !failing, failing ? "last write failed" : "no write errors");
    }

    private static Check connections(long rejected) {
        return new Check(
                "connections",
                Weight.DEGRADED,
                rejected == 0,
                (rejected == 0 ? "none" : rejected) + " rejected in the last minute"
                        + (rejected == 0 ? "" : ", see connectionsMax and connectionsPerIpMax"));
    }

    private static Check queues(List<RequestExecutor> executors) {
        String full = executors.stream()
                .filter(executor -> executor.queueSize() > executor.queueCapacity() / 2)
                .map(executor -> executor.name() + " " + executor.queueSize() + "/" + executor.queueCapacity())
                .collect(Collectors.joining(" "));
        return new Check("queues", Weight.DEGRADED, full.isEmpty(), full.isEmpty() ? "less than half full" : full);
    }

    private static Check memory(List<RequestExecutor> executors) {
        boolean ok = executors.stream().noneMatch(RequestExecutor::isShedding);
        return new Check("memory", Weight.DEGRADED, ok, ok ? "sufficient" : "low, bulk requests are rejected");
    }
}
