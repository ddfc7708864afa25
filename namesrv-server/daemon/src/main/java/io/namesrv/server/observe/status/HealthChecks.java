package io.namesrv.server.observe.status;

import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.netty.Capacity;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.route.liveness.ExpiredBrokerScanner;
import io.namesrv.server.route.snapshot.LoadProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Evaluates the health checks of this server. The checks of {@code doctor} inspect the cluster instead. */
public final class HealthChecks {
    /** The name of the check that fails if only the peers have brokers. */
    public static final String BROKERS = "brokers";

    /** The name of the check that fails if the start has found damaged files. */
    public static final String FILES = "files";

    /** The scan for expired brokers is late after this time and this number of intervals, as in the alert rules. */
    private static final long SCAN_LATE_MILLIS = 30_000;

    private static final int SCAN_LATE_INTERVALS = 3;

    /** A check recovers within 30 seconds after its cause has ended. */
    private static final int RECENT_REJECTION_SECONDS = 25;

    /** The severity of a failed check. */
    public enum Severity {
        /** The process must be restarted. */
        LIVENESS(2),
        /** Callers should use another name server. */
        READINESS(1),
        /** The server still works, but needs the attention of an operator. */
        DEGRADED(0);

        private final int weight;

        Severity(int weight) {
            this.weight = weight;
        }

        public boolean isAtLeast(Severity other) {
            return weight >= other.weight;
        }
    }

    /** The result of a health check. {@code detail} is a short description of the result. */
    public record HealthCheck(String name, Severity severity, boolean ok, Phrase detail) {}

    /**
     * Data that the server reloads while it runs, such as the accounts.
     *
     * @param problem returns why the latest version is not in effect; must not block
     * @param warning returns a warning about the version in effect, which does not fail the check; must not block
     */
    public record ReloadedSource(String name, Supplier<Optional<String>> problem, Supplier<Optional<String>> warning) {
        public ReloadedSource(String name, Supplier<Optional<String>> problem) {
            this(name, problem, Optional::empty);
        }
    }

    private final ServerPhase phase;
    private final ExpiredBrokerScanner scanner;
    private final RemotingServer server;
    private final ThroughputSampler sampler;
    private final List<RequestExecutor> executors;
    private final Supplier<List<HealthCheck>> fallbacks;
    private final List<ReloadedSource> sources;

    public HealthChecks(
            ServerPhase phase,
            ExpiredBrokerScanner scanner,
            RemotingServer server,
            ThroughputSampler sampler,
            List<RequestExecutor> executors,
            Supplier<List<HealthCheck>> fallbacks,
            List<ReloadedSource> sources) {
        this.phase = phase;
        this.scanner = scanner;
        this.server = server;
        this.sampler = sampler;
        this.executors = executors;
        this.fallbacks = fallbacks;
        this.sources = sources;
    }

    public List<ReloadedSource> sources() {
        return sources;
    }

    /** Returns the progress while routes are loaded from the snapshot. */
    public Optional<LoadProgress> loading() {
        return phase.snapshots().loading();
    }

    /** Evaluates all checks without blocking. */
    public List<HealthCheck> evaluate() {
        String fullQueues = executors.stream()
                .filter(executor -> executor.queueSize() > executor.queueCapacity() / 2)
                .map(executor -> executor.name() + " " + executor.queueSize() + "/" + executor.queueCapacity())
                .collect(Collectors.joining(" "));
        boolean lowMemory = executors.stream().anyMatch(RequestExecutor::isShedding);
        List<HealthCheck> checks = new ArrayList<>(List.of(
                scanner(scanner.ageMillis(), scanner.interval()),
                port(phase.stage()),
                serviceWait(phase.startupGate().remainingMillis()),
                degradedIf(
                        scanner.isSuppressed(),
                        "eviction",
                        Phrase.of("suspended, too many brokers expired together"),
                        Phrase.of("active")),
                degradedIf(
                        phase.snapshots().status().isFailing(),
                        "snapshot",
                        Phrase.of("last write failed"),
                        Phrase.of("no write errors")),
                connections(),
                degradedIf(
                        !fullQueues.isEmpty(), "queues", Phrase.literal(fullQueues), Phrase.of("less than half full")),
                degradedIf(
                        lowMemory, "memory", Phrase.of("low, bulk requests are rejected"), Phrase.of("sufficient"))));
        if (phase.peers().isEnabled()) {
            checks.add(brokers(phase.peers().aheadOfThisServer()));
        }
        checks.addAll(fallbacks.get());
        sources.forEach(source -> checks.add(reload(source)));
        return checks;
    }

    /** Returns whether a check is about a {@link ReloadedSource}. */
    public boolean isReloadedSource(HealthCheck check) {
        return sources.stream().anyMatch(source -> source.name().equals(check.name()));
    }

    /** Returns whether all checks passed that have at least the given severity. */
    public static boolean isHealthy(List<HealthCheck> checks, Severity severity) {
        return checks.stream().allMatch(check -> check.ok() || !check.severity().isAtLeast(severity));
    }

    private HealthCheck connections() {
        long rejected = sampler.increase(ThroughputSampler.REJECTED_CONNECTIONS, 60);
        Capacity capacity = server.capacity();
        int open = server.connections().size();
        // A rejected client tries again only after 30 seconds, so a server that is still full has not recovered.
        boolean rejects = sampler.increase(ThroughputSampler.REJECTED_CONNECTIONS, RECENT_REJECTION_SECONDS) > 0
                || (rejected > 0 && open >= capacity.connections());
        Phrase detail = Phrase.of(
                "{} of {} open (limit: {}), {} rejected in the last minute",
                open,
                capacity.connections(),
                capacity.bound().key(),
                rejected);
        return new HealthCheck("connections", Severity.DEGRADED, !rejects, detail);
    }

    private static HealthCheck scanner(long ageMillis, Duration interval) {
        boolean ok = ageMillis < Math.max(SCAN_LATE_MILLIS, SCAN_LATE_INTERVALS * interval.toMillis());
        return new HealthCheck("scanner", Severity.LIVENESS, ok, Phrase.of("last {} s ago", ageMillis / 1000));
    }

    private static HealthCheck port(ReadinessState.Stage stage) {
        boolean ready = stage == ReadinessState.Stage.READY;
        return new HealthCheck(
                "port",
                Severity.READINESS,
                ready,
                ready ? Phrase.of("open") : Phrase.of("server is {}", stage.label()));
    }

    private static HealthCheck serviceWait(long remainingMillis) {
        boolean accepting = remainingMillis <= 0;
        long seconds = (remainingMillis + 999) / 1000;
        return new HealthCheck(
                "needWaitForService",
                Severity.READINESS,
                accepting,
                accepting
                        ? Phrase.of("route queries are accepted")
                        : Phrase.of("route queries are rejected for another {} s", seconds));
    }

    private static HealthCheck brokers(List<String> peersAhead) {
        return new HealthCheck(
                BROKERS,
                Severity.READINESS,
                peersAhead.isEmpty(),
                peersAhead.isEmpty()
                        ? Phrase.of("this server has brokers, or no peer has any")
                        : Phrase.of(
                                "no broker is registered here, but some are at {}; add this server to namesrvAddr of the brokers",
                                String.join(";", peersAhead)));
    }

    private static HealthCheck degradedIf(boolean failed, String name, Phrase failure, Phrase normal) {
        return new HealthCheck(name, Severity.DEGRADED, !failed, failed ? failure : normal);
    }

    private static HealthCheck reload(ReloadedSource source) {
        Optional<String> problem = source.problem().get();
        Phrase detail = problem.or(source.warning()).map(Phrase::quoted).orElse(Phrase.of("in effect"));
        return new HealthCheck(source.name(), Severity.DEGRADED, problem.isEmpty(), detail);
    }
}
