package io.namesrv.server.admin.api;

import io.namesrv.remoting.ConnectionStats;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.protocol.LanguageCode;
import io.namesrv.remoting.protocol.RocketMQVersion;
import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminRequest;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.observe.status.ConnectionStatsCache;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The endpoint for the open connections. */
public final class ConnectionEndpoints {
    private static final int GROUPS_MAX = 50;

    private static final Map<String, Comparator<ConnectionStats>> ORDERS = Map.of(
            "id", Comparator.comparing(ConnectionStats::id),
            "idleMs", Comparator.comparing(ConnectionStats::idleMillis),
            "requests", Comparator.comparing(stats -> stats.traffic().requests()),
            "bytesIn", Comparator.comparing(stats -> stats.traffic().bytesIn()),
            "bytesOut", Comparator.comparing(stats -> stats.traffic().bytesOut()),
            "pendingBytes", Comparator.comparing(stats -> stats.traffic().pendingBytes()));

    private static final List<PeerType> KINDS = Stream.of(PeerType.values())
            .sorted(Comparator.comparing(PeerType::name))
            .toList();

    /** The attributes by which connections are grouped. */
    private record Release(PeerType kind, Optional<LanguageCode> language, int version) {
        static Release of(ConnectionStats connection) {
            return new Release(connection.peerType(), connection.language(), connection.version());
        }

        Map<String, @Nullable Object> toJson() {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("kind", ConnectionStatsCache.label(kind));
            fields.put("language", language.map(LanguageCode::name));
            fields.put("version", language.map(known -> RocketMQVersion.of(version)));
            return fields;
        }
    }

    private final ConnectionStatsCache connections;
    private final RouteTableCache tables;

    public ConnectionEndpoints(ConnectionStatsCache connections, RouteTableCache tables) {
        this.connections = connections;
        this.tables = tables;
    }

    public void addTo(Router router) {
        router.add("/api/v1/clients", this::clients);
    }

    private AdminResponse clients(AdminRequest request) throws AdminException {
        Optional<PeerType> kind = request.choice("kind", KINDS, ConnectionStatsCache::label);
        Map<Long, List<String>> brokers = brokersByConnection();
        List<ConnectionStats> matching = connections.connections();
        if (request.parameter("q").isPresent()) {
            matching = matching.stream()
                    .filter(connection -> matches(request, connection, brokers(brokers, connection)))
                    .toList();
        }
        List<ConnectionStats> selected = matching.stream()
                .filter(connection -> kind.isEmpty() || kind.get() == connection.peerType())
                .toList();
        return Pagination.page(
                request,
                Pagination.sorted(request, selected, ORDERS),
                connection -> toJson(connection, brokers(brokers, connection)),
                Map.of("groups", groups(matching)));
    }

    /** Returns the brokers of each connection as name and ID, for example {@code broker-a/0}. */
    private Map<Long, List<String>> brokersByConnection() {
        return tables.brokers().stream()
                .filter(row -> !row.isRestored())
                .collect(Collectors.groupingBy(
                        row -> row.connection().value(),
                        Collectors.mapping(row -> row.brokerName() + "/" + row.brokerId(), Collectors.toList())));
    }

    /** Counts the connections by peer type, language and version, largest group first. */
    private static List<Map<String, @Nullable Object>> groups(List<ConnectionStats> connections) {
        Map<Release, Long> counts =
                connections.stream().collect(Collectors.groupingBy(Release::of, Collectors.counting()));
        return counts.entrySet().stream()
                .sorted(Map.Entry.<Release, Long>comparingByValue().reversed())
                .limit(GROUPS_MAX)
                .map(group -> {
                    Map<String, @Nullable Object> fields = group.getKey().toJson();
                    fields.put("count", group.getValue());
                    return fields;
                })
                .toList();
    }

    private static List<String> brokers(Map<Long, List<String>> brokers, ConnectionStats connection) {
        return brokers.getOrDefault(connection.id(), List.of());
    }

    private static boolean matches(AdminRequest request, ConnectionStats connection, List<String> brokers) {
        String language = connection.language().map(LanguageCode::name).orElse("");
        return Pagination.matches(request, connection.remote(), language)
                || brokers.stream().anyMatch(broker -> Pagination.matches(request, broker));
    }

    private static Map<String, @Nullable Object> toJson(ConnectionStats connection, List<String> brokers) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("id", connection.id());
        fields.put("remote", connection.remote());
        fields.putAll(Release.of(connection).toJson());
        fields.put("tls", connection.tls());
        fields.put("connectedAt", Instant.ofEpochMilli(connection.openedAtMillis()));
        fields.put("idleMs", connection.idleMillis());
        fields.put("requests", connection.traffic().requests());
        fields.put("bytesIn", connection.traffic().bytesIn());
        fields.put("bytesOut", connection.traffic().bytesOut());
        fields.put("pendingBytes", connection.traffic().pendingBytes());
        fields.put("brokers", brokers);
        return fields;
    }
}
