package io.namesrv.server.admin.api;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminRequest;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.status.ServerPhase;
import io.namesrv.server.protocol.KnownNamespaces;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The endpoints for the HTTP service discovery of Prometheus. */
public final class DiscoveryEndpoints {
    /** The default of the broker setting {@code metricsPromExporterPort}. */
    private static final int EXPORTER_PORT = 5557;

    private static final int PORT_MAX = 65_535;

    private static final int PROXIES_MAX = 10_000;

    /** The allowed hosts. Addresses come from untrusted brokers, and Prometheus builds URLs from them. */
    private static final Pattern HOST = Pattern.compile("[\\w.:-]+");

    record TargetGroup(List<String> targets, Map<String, String> labels) {}

    private final RouteInfoManager routes;
    private final KVConfigManager kvConfig;
    private final ServerPhase phase;

    public DiscoveryEndpoints(RouteInfoManager routes, KVConfigManager kvConfig, ServerPhase phase) {
        this.routes = routes;
        this.kvConfig = kvConfig;
        this.phase = phase;
    }

    public void addTo(Router router) {
        router.add("/api/v1/discovery/brokers", this::brokers).add("/api/v1/discovery/proxies", this::proxies);
    }

    private AdminResponse brokers(AdminRequest request) {
        if (!phase.servesRoutes()) {
            // Prometheus retains its targets after an error, but would drop them for an empty list.
            throw AdminException.unavailable(
                    "not_yet", Phrase.of("the name server is starting or stopping"), Phrase.of("retry later"));
        }
        if (!request.hasOnly("port", "portOffset")) {
            throw AdminException.badRequest(Phrase.of("unknown parameter (expected: port or portOffset)"));
        }
        boolean relative = request.has("portOffset");
        if (relative && request.has("port")) {
            throw AdminException.badRequest(Phrase.of("expected port or portOffset, not both"));
        }
        int port = request.number("port", EXPORTER_PORT, 1, PORT_MAX);
        int offset = request.number("portOffset", 0, -PORT_MAX, PORT_MAX);
        List<TargetGroup> groups = new ArrayList<>();
        List<BrokerLiveInfo> brokers = new ArrayList<>(routes.brokers());
        brokers.sort(Comparator.comparing(BrokerLiveInfo::brokerName).thenComparingLong(BrokerLiveInfo::brokerId));
        for (BrokerLiveInfo broker : brokers) {
            HostPort.parse(broker.brokerAddr())
                    .flatMap(address -> target(
                            address.getHostString(), relative ? address.getPort() + offset : port, labels(broker)))
                    .ifPresent(groups::add);
        }
        return AdminResponse.json(groups);
    }

    private static Map<String, String> labels(BrokerLiveInfo broker) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("cluster", broker.clusterName());
        labels.put("group", broker.brokerName());
        labels.put("role", BrokerEndpoints.role(broker.brokerId()));
        labels.put("broker_id", Long.toString(broker.brokerId()));
        if (!broker.zoneName().isEmpty()) {
            labels.put("zone", broker.zoneName());
        }
        labels.put("__meta_rocketmq_address", broker.brokerAddr());
        return labels;
    }

    private AdminResponse proxies(AdminRequest request) {
        if (!request.query().parameters().isEmpty()) {
            throw AdminException.badRequest(Phrase.of("unknown parameter (expected: none)"));
        }
        List<TargetGroup> groups = new ArrayList<>();
        Set<String> addresses = new HashSet<>();
        kvConfig.getKVListByNamespace(KnownNamespaces.PROXY_EXPORTERS).orElse(Map.of()).entrySet().stream()
                .limit(PROXIES_MAX)
                .filter(proxy -> addresses.add(HostPort.canonical(proxy.getKey())))
                .forEach(proxy -> {
                    Map<String, String> labels = Map.of("cluster", proxy.getValue(), "role", "proxy");
                    HostPort.parse(proxy.getKey())
                            .flatMap(address -> target(address.getHostString(), address.getPort(), labels))
                            .ifPresent(groups::add);
                });
        return AdminResponse.json(groups);
    }

    private static Optional<TargetGroup> target(String registeredHost, int port, Map<String, String> labels) {
        // The zone of an IPv6 address names an interface of the broker's machine, so it is useless for Prometheus.
        String host = registeredHost.contains(":") ? HostPort.canonicalHost(registeredHost) : registeredHost;
        return HOST.matcher(host).matches() && port > 0 && port <= PORT_MAX
                ? Optional.of(new TargetGroup(List.of(NetUtil.toSocketAddressString(host, port)), labels))
                : Optional.empty();
    }
}
