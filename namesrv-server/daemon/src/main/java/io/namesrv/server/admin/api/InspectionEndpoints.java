package io.namesrv.server.admin.api;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.remoting.UserText;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminRequest;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.RecordJson.Inline;
import io.namesrv.server.observe.doctor.Inspector;
import io.namesrv.server.observe.doctor.finding.CheckReport;
import io.namesrv.server.observe.doctor.finding.CheckResult;
import io.namesrv.server.observe.doctor.finding.Findings.Window;
import io.namesrv.server.observe.doctor.finding.ProblemList;
import io.namesrv.server.observe.doctor.source.ClusterSources;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Impact;
import io.namesrv.server.observe.layout.ImpactAnalysis;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.peer.compare.ComparisonResult;
import io.namesrv.server.peer.compare.PeerComparisonJob;
import io.namesrv.server.protocol.ZoneNames;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The endpoints for the standing checks, the impact of losing brokers, and the comparison with other name servers. */
public final class InspectionEndpoints {
    /** The maximum number of names in each list of an impact. */
    public static final int NAMES_MAX = 10_000;

    /** The default interval at which RocketMQ's clients refresh their routes. */
    private static final long CLIENT_REFRESH_MILLIS = 30_000;

    /**
     * The maximum time until all clients have routes without the brokers, in milliseconds.
     *
     * @param stopped the time if the connections of the brokers close
     * @param failed the time if the brokers' machine or the network fails, so that the brokers expire
     */
    public record NoticeTimes(long stopped, long failed) {}

    /**
     * The response for an impact.
     *
     * @param caveat the brokers that have not registered yet, if there are any
     * @param next the cursor of the next names, if any list has more
     */
    public record ImpactReport(
            @Inline Impact impact, NoticeTimes noticeMs, Optional<Phrase> caveat, Optional<String> next) {}

    record LatestComparison(long ageMs, @Inline ComparisonResult.Json comparison) {}

    private final Inspector inspector;
    private final ClusterSources sources;
    private final DynamicConfig config;
    private final Clock clock;

    public InspectionEndpoints(Inspector inspector, ClusterSources sources, DynamicConfig config, Clock clock) {
        this.inspector = inspector;
        this.sources = sources;
        this.config = config;
        this.clock = clock;
    }

    public void addTo(Router router) {
        router.addAsync("/api/v1/checks", request -> checks())
                .addAsync("/api/v1/problems", this::problems)
                .add(
                        "/api/v1/servers",
                        request -> AdminResponse.json(sources.servers()
                                .report(sources.routes().sizes().brokers())))
                .addAsync("/api/v1/impact", this::impact)
                .add("/api/v1/compare", request -> latestComparison());
    }

    private CompletableFuture<AdminResponse> checks() {
        return inspector.withReport(report -> AdminResponse.json(report.shortened(CheckResult::shortened)));
    }

    private CompletableFuture<AdminResponse> problems(AdminRequest request) {
        Optional<String> group = request.parameter("broker");
        if (group.isEmpty()) {
            return inspector.withReport(report -> problemsOf(report, CheckResult::shortened));
        }
        return inspector.withReport(report -> report).thenCompose(report -> problemsOfGroup(report, group.get()));
    }

    /** Repeats each check whose findings about the group may not be among the first, which the report has. */
    private CompletableFuture<AdminResponse> problemsOfGroup(CheckReport report, String group) {
        Map<String, CompletableFuture<CheckResult>> results = new HashMap<>();
        for (CheckResult check : report.checks()) {
            results.put(
                    check.name(),
                    check.omitsGroups()
                            ? inspector.withCheck(
                                    CheckName.valueOf(check.name().toUpperCase(Locale.ROOT)),
                                    run -> run.apply(Window.page(0, Integer.MAX_VALUE))
                                            .ofGroup(group)
                                            .foundBy(report.at()))
                            : CompletableFuture.completedFuture(check.ofGroup(group)));
        }
        return CompletableFuture.allOf(results.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> problemsOf(
                        report,
                        check -> Objects.requireNonNull(results.get(check.name()))
                                .join()));
    }

    private static AdminResponse problemsOf(CheckReport report, UnaryOperator<CheckResult> selection) {
        return AdminResponse.json(ProblemList.of(report.shortened(selection)));
    }

    private AdminResponse latestComparison() {
        PeerComparisonJob comparisonJob = sources.servers().comparisons();
        if (!comparisonJob.isEnabled()) {
            throw AdminException.notFound(
                    "no_peers",
                    Phrase.of("comparePeers is empty or contains only this name server"),
                    Phrase.of("set comparePeers to the other name servers, or run mqnamesrv compare"));
        }
        ComparisonResult latest = comparisonJob
                .latest()
                .orElseThrow(() -> AdminException.unavailable(
                        "not_yet",
                        Phrase.of("the first comparison has not finished yet"),
                        Phrase.of("retry after comparePeersIntervalSeconds")));
        long age = Duration.between(latest.at(), clock.instant()).toMillis();
        return AdminResponse.json(new LatestComparison(
                Math.max(0, age), latest.toJson(sources.servers().suggester().ownAddress())));
    }

    private CompletableFuture<AdminResponse> impact(AdminRequest request) {
        // An unencoded semicolon starts a new parameter, so broker=a;b would silently omit b.
        if (!request.hasOnly("broker", "zone", "limit", "cursor")) {
            throw AdminException.badRequest(
                    Phrase.of("unknown parameter (expected: broker, zone, limit or cursor; separate names by commas)"));
        }
        int limit = request.number("limit", Impact.DEFAULT_LIMIT, 1, NAMES_MAX);
        int start = Pagination.cursor(request);
        int end = (int) Math.min(Integer.MAX_VALUE, (long) start + limit);
        List<BrokerLiveInfo> brokers = sources.routes().brokers();
        Set<BrokerLiveInfo> selected = new HashSet<>();
        selected.addAll(select(request, "broker", brokers, InspectionEndpoints::namesOf, Comparator.naturalOrder()));
        selected.addAll(select(request, "zone", brokers, broker -> List.of(broker.zoneName()), ZoneNames.ORDER));
        if (selected.isEmpty()) {
            throw AdminException.badRequest(Phrase.of("broker or zone is required"));
        }
        Set<String> members = selected.stream()
                .map(broker -> broker.brokerName() + "/" + broker.brokerId())
                .collect(Collectors.toSet());
        boolean byGroup = namesOnlyGroups(request, selected);
        BiPredicate<String, Long> stops = (group, id) -> members.contains(group + "/" + id);
        return inspector.withLayout(layout -> {
            ImpactAnalysis analysis = new ImpactAnalysis(
                    layout,
                    stops,
                    layout.states().unreliableBrokers(),
                    layout.states().awaitedBrokers(),
                    config.get(ConfigKeys.ORDER_MESSAGE_ENABLE));
            Impact impact = analysis.run(end, byGroup);
            Optional<String> next = impact.longestList() > end ? Optional.of(Integer.toString(end)) : Optional.empty();
            return AdminResponse.json(new ImpactReport(
                    impact.skip(start), noticeTimes(selected, brokers.size()), caveatOf(layout.states()), next));
        });
    }

    private static boolean namesOnlyGroups(AdminRequest request, Set<BrokerLiveInfo> selected) {
        Set<String> groups = selected.stream().map(BrokerLiveInfo::brokerName).collect(Collectors.toSet());
        return !request.has("zone")
                && request.query().parameters().getOrDefault("broker", List.of()).stream()
                        .allMatch(value -> groups.contains(value) || groups.containsAll(words(value, groups)));
    }

    private static Optional<Phrase> caveatOf(GroupStates states) {
        if (states.awaitsUnknownBrokers()) {
            return Optional.of(
                    Phrase.of(
                            "This name server has restored no brokers at its start, and may not know all brokers yet. Repeat this query in a minute."));
        }
        List<String> awaited = List.copyOf(states.awaitedBrokers());
        if (awaited.isEmpty()) {
            return Optional.empty();
        }
        boolean restored = !states.waitingTime().isZero()
                && states.outages().stream()
                        .anyMatch(outage -> outage.kind() == Outage.Kind.UNCONFIRMED
                                && states.groups().containsKey(outage.group()));
        return Optional.of(
                restored
                        ? Phrase.of(
                                "This result rests on restored routes. A broker counts as a replacement only when it has registered here. Not yet registered: {}.",
                                Phrase.join(awaited))
                        : Phrase.of(
                                "A broker counts as a replacement only when it has registered here. Not yet registered: {}.",
                                Phrase.join(awaited)));
    }

    /**
     * Returns the brokers that a repeatable parameter selects. Each value is tried as one name, then as a list.
     *
     * @throws AdminException if a name matches no broker, because a typing error must not hide a loss
     */
    private static List<BrokerLiveInfo> select(
            AdminRequest request,
            String parameter,
            List<BrokerLiveInfo> brokers,
            Function<BrokerLiveInfo, List<String>> names,
            Comparator<String> nameOrder) {
        Map<String, List<BrokerLiveInfo>> byName = new TreeMap<>(nameOrder);
        for (BrokerLiveInfo broker : brokers) {
            names.apply(broker)
                    .forEach(name -> byName.computeIfAbsent(name, first -> new ArrayList<>())
                            .add(broker));
        }
        List<BrokerLiveInfo> selected = new ArrayList<>();
        for (String value : request.query().parameters().getOrDefault(parameter, List.of())) {
            List<String> words = byName.containsKey(value) ? List.of(value) : words(value, byName.keySet());
            for (String word : words.isEmpty() ? List.of(value) : words) {
                List<BrokerLiveInfo> matches = byName.getOrDefault(word, byName.get(addressKey(word)));
                if (matches == null || UserText.strip(word).isEmpty()) {
                    throw BrokerEndpoints.brokerNotFound(
                            Phrase.of(
                                    "{} \"{}\" matches no registered broker",
                                    parameter,
                                    UntrustedText.sanitizeForLog(word)),
                            word,
                            brokers.stream()
                                    .map(broker -> names.apply(broker).getFirst())
                                    .filter(name -> !name.isEmpty())
                                    .toList());
                }
                selected.addAll(matches);
            }
        }
        return selected;
    }

    /** Splits a list. Blanks separate names too, unless they are part of a known name. */
    private static List<String> words(String list, Set<String> known) {
        return UserText.split(list).stream()
                .flatMap(name -> known.contains(name) ? Stream.of(name) : UserText.splitWords(name).stream())
                .toList();
    }

    /** Returns the same key for all forms of an address or a host. Its prefix keeps it apart from group names. */
    private static String addressKey(String text) {
        String address = UserText.ascii(text);
        String host = HostPort.canonicalHost(address);
        return "\0" + (HostPort.isHost(host) ? host : HostPort.canonical(address));
    }

    private static List<String> namesOf(BrokerLiveInfo broker) {
        String address = broker.brokerAddr();
        return List.of(
                broker.brokerName(),
                broker.brokerName() + "/" + broker.brokerId(),
                address,
                addressKey(address),
                addressKey(HostPort.parse(address)
                        .map(InetSocketAddress::getHostString)
                        .orElse(address)));
    }

    private NoticeTimes noticeTimes(Set<BrokerLiveInfo> selected, int allBrokers) {
        long timeout =
                selected.stream().mapToLong(BrokerLiveInfo::timeoutMillis).max().orElseThrow();
        long scanInterval =
                config.get(ConfigKeys.SCAN_NOT_ACTIVE_BROKER_INTERVAL).toMillis();
        // With several misses, a broker is hidden from routes one scan before it is removed.
        long delay = Math.max(1, config.get(ConfigKeys.EVICTION_MISSES) - 1) * scanInterval;
        if (config.get(ConfigKeys.EVICTION_BRAKE) && selected.size() > allBrokers / 2) {
            delay += PauseAwareClock.GRACE_MILLIS;
        }
        return new NoticeTimes(CLIENT_REFRESH_MILLIS, timeout + delay + CLIENT_REFRESH_MILLIS);
    }
}
