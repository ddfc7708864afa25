package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.ConnectionStats;
import io.namesrv.remoting.netty.Capacity;
import io.namesrv.remoting.netty.Capacity.Bound;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.config.ConfigKey;
import io.namesrv.server.config.LimitKeys;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.source.ClusterSources;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.status.HealthChecks;
import io.namesrv.server.observe.status.HealthChecks.HealthCheck;
import io.namesrv.server.request.query.RouteWatchers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of this server's health, certificates and limits. The health checks do not depend on them. */
public final class ServerChecks {

    private static final Duration CERTIFICATE_WARNING = Duration.ofDays(30);
    private static final double THRESHOLD = 0.8;

    /** @param user the group, connection or host that uses the most; empty for a limit of the whole server */
    private record Usage(ConfigKey<? extends Number> limit, long used, Optional<String> user) {
        Usage(ConfigKey<? extends Number> limit, long used) {
            this(limit, used, Optional.empty());
        }
    }

    private final HealthChecks health;
    private final ReloadingSslContexts tls;
    private final RouteWatchers watchers;
    private final Supplier<Capacity> capacity;

    public ServerChecks(
            HealthChecks health, ReloadingSslContexts tls, RouteWatchers watchers, Supplier<Capacity> capacity) {
        this.health = health;
        this.tls = tls;
        this.watchers = watchers;
        this.capacity = capacity;
    }

    List<StandingCheck> all() {
        return List.of(
                failedHealth(CheckName.SERVER_WITHOUT_BROKERS),
                failedHealth(CheckName.RELOAD_FAILED),
                failedHealth(CheckName.SERVER_DEGRADED),
                new StandingCheck(CheckName.CERTIFICATE_EXPIRING, this::expiringCertificates),
                new StandingCheck(CheckName.LIMIT_NEARLY_REACHED, this::limits));
    }

    private StandingCheck failedHealth(CheckName name) {
        return new StandingCheck(
                name,
                (inspection, findings) -> health.evaluate().stream()
                        .filter(check -> !check.ok() && reporterOf(check) == name)
                        .forEach(check -> findings.add(
                                describe(check, inspection),
                                inspection
                                        .doubts()
                                        .aboutAnyBroker()
                                        .filter(_ -> name == CheckName.SERVER_WITHOUT_BROKERS))));
    }

    private CheckName reporterOf(HealthCheck check) {
        if (check.name().equals(HealthChecks.BROKERS)) {
            return CheckName.SERVER_WITHOUT_BROKERS;
        }
        return health.isReloadedSource(check) ? CheckName.RELOAD_FAILED : CheckName.SERVER_DEGRADED;
    }

    private Finding describe(HealthCheck check, Inspection inspection) {
        String name = check.name();
        if (name.equals(HealthChecks.BROKERS)) {
            Phrase cause = Phrase.of("No broker registers at this name server, but its peers have brokers.");
            return OutageChecks.adviseBorrowing(new Finding(name, cause), inspection);
        } else if (health.isReloadedSource(check)) {
            return new Finding(name, Phrase.of("Reloading {} has failed: {}.", name, check.detail()));
        }
        Phrase failed = Phrase.of("The health check {} has failed: {}.", name, check.detail());
        return new Finding(
                name,
                name.equals(HealthChecks.FILES)
                        ? Phrase.of("{} Check what was lost, and then delete these files.", failed)
                        : failed);
    }

    private void expiringCertificates(Inspection inspection, Findings findings) {
        tls.decisiveCertificates().forEach((setting, certificate) -> {
            Instant expiry = certificate.getNotAfter().toInstant();
            if (expiry.isBefore(inspection.now().plus(CERTIFICATE_WARNING))) {
                Phrase cause = expiry.isBefore(inspection.now())
                        ? Phrase.of("The certificate in {} expired at {}.", setting, expiry)
                        : Phrase.of("The certificate in {} expires at {}.", setting, expiry);
                String subject = certificate.getSubjectX500Principal().getName();
                findings.add(new Finding(setting, cause).affecting(List.of(subject)));
            }
        });
    }

    /** Finds limits that are more than 80 % used. Ignores the limits of buffers, whose usage changes within seconds. */
    private void limits(Inspection inspection, Findings findings) {
        int open = inspection.sources().connections().connections().size();
        Capacity allowed = capacity.get();
        if (open > THRESHOLD * allowed.connections()) {
            String bound = allowed.bound().key();
            Phrase cause = Phrase.of(
                    "The capacity is nearly reached: {} of {} connections are open (limit: {}).",
                    open,
                    allowed.connections(),
                    bound);
            // Operators silence findings by their subject, and the memory only determines the default of
            // connectionsMax.
            String subject = allowed.bound() == Bound.OPEN_FILES ? bound : LimitKeys.CONNECTIONS_MAX.name();
            findings.add(new Finding(subject, cause).advising(Advice.forConnectionLimit(bound)));
        }
        for (Usage usage : measure(inspection.sources(), inspection.states())) {
            long limit = inspection.config().get(usage.limit()).longValue();
            if (usage.used() > THRESHOLD * limit) {
                Phrase cause = Phrase.of(
                        "{} is nearly reached: {} of {} are used.",
                        usage.limit().name(),
                        usage.used(),
                        limit);
                String setting = usage.limit().name();
                Finding finding = new Finding(setting, cause)
                        .affecting(usage.user().stream().toList());
                findings.add(adviseHeap(finding, setting, inspection));
            }
        }
    }

    /** Advises a larger heap if the heap determines the value of the setting. */
    static Finding adviseHeap(Finding finding, String setting, Inspection inspection) {
        boolean followsHeap = Stream.of(LimitKeys.ROUTE_TABLES_MAX, LimitKeys.ROUTE_WATCH_MEMORY_MAX)
                .anyMatch(key ->
                        key.name().equals(setting) && !inspection.config().isSet(key));
        return followsHeap ? finding.advising(Advice.RAISE_HEAP) : finding;
    }

    private List<Usage> measure(ClusterSources sources, GroupStates states) {
        RouteInfoManager routes = sources.routes();
        RouteTableSizes sizes = routes.sizes();
        List<BrokerLiveInfo> brokers = routes.brokers();
        Stream<String> brokerConnections = brokers.stream()
                .filter(broker -> broker.hasRegisteredHere())
                .map(broker -> "connection " + broker.connection().value());
        Map<String, Long> topicCounts = states.groups().keySet().stream()
                .collect(Collectors.toMap(group -> group, group -> (long) routes.topicCount(group)));
        Collection<ConnectionStats> open = sources.connections().connections();
        Stream<String> hosts =
                open.stream().map(connection -> connection.remoteAddress().getHostString());
        KVConfigManager.Limits kv = sources.kvConfig().usage();
        return List.of(
                new Usage(LimitKeys.TOPICS_MAX, sizes.topics()),
                new Usage(LimitKeys.BROKERS_MAX, sizes.brokers()),
                new Usage(LimitKeys.CLUSTERS_MAX, sizes.clusters()),
                new Usage(LimitKeys.ROUTE_TABLES_MAX, routes.routeBytes()),
                largest(LimitKeys.TOPICS_PER_BROKER_MAX, topicCounts),
                largest(LimitKeys.BROKERS_PER_GROUP_MAX, count(brokers.stream().map(BrokerLiveInfo::brokerName))),
                largest(LimitKeys.BROKERS_PER_CHANNEL_MAX, count(brokerConnections)),
                largest(LimitKeys.CONNECTIONS_PER_IP_MAX, count(hosts)),
                new Usage(LimitKeys.ROUTE_WAITERS_MAX, watchers.waitingQueries()),
                new Usage(LimitKeys.ROUTE_WATCH_MEMORY_MAX, watchers.watchMemory()),
                new Usage(LimitKeys.KV_NAMESPACES_MAX, kv.namespaces()),
                new Usage(LimitKeys.KV_KEYS_MAX, kv.keys()),
                new Usage(LimitKeys.KV_NAMESPACE_MAX, kv.namespaceBytes()),
                new Usage(LimitKeys.KV_TOTAL_MAX, kv.bytes()));
    }

    private static Map<String, Long> count(Stream<String> users) {
        return users.collect(Collectors.groupingBy(user -> user, Collectors.counting()));
    }

    private static Usage largest(ConfigKey<Integer> limit, Map<String, Long> usedByUser) {
        return usedByUser.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(entry -> new Usage(limit, entry.getValue(), Optional.of(entry.getKey())))
                .orElse(new Usage(limit, 0));
    }
}
