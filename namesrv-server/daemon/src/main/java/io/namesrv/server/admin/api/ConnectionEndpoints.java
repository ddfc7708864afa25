package io.namesrv.server.admin.api;

import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionStats;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.protocol.LanguageCode;
import io.namesrv.remoting.protocol.RocketMQVersion;
import io.namesrv.server.admin.api.Pagination.Page;
import io.namesrv.server.admin.http.AdminRequest;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.json.RecordJson.Inline;
import io.namesrv.server.observe.status.ConnectionStatsCache;
import io.namesrv.server.request.access.PresentedCredentials;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The endpoint for the open connections. */
public final class ConnectionEndpoints {
    private static final int GROUPS_MAX = 50;

    private static final Map<String, Comparator<ConnectionStats>> ORDERS = Map.of(
            "id", Comparator.comparingLong(ConnectionStats::id),
            "idleMs", Comparator.comparingLong(ConnectionStats::idleMillis),
            "requests", Comparator.comparingLong(stats -> stats.traffic().requests()),
            "bytesIn", Comparator.comparingLong(stats -> stats.traffic().bytesIn()),
            "bytesOut", Comparator.comparingLong(stats -> stats.traffic().bytesOut()),
            "pendingBytes", Comparator.comparingLong(stats -> stats.traffic().pendingBytes()));

    private static final List<String> KINDS = Stream.of(PeerType.values())
            .map(ConnectionStatsCache::label)
            .distinct()
            .sorted()
            .toList();

    /** The attributes by which connections are grouped. Language and version are empty before the first request. */
    public record Release(String kind, boolean nameServer, Optional<String> language, Optional<String> version) {
        static Release of(ConnectionStats connection) {
            Optional<String> language = connection.language().map(LanguageCode::name);
            Optional<String> version = language.map(known -> RocketMQVersion.of(connection.version()));
            return new Release(
                    ConnectionStatsCache.label(connection.peerType()),
                    connection.peerType() == PeerType.PEER,
                    language,
                    version);
        }
    }

    /** An open connection. {@code brokers} are the brokers that registered over it. */
    public record Client(
            long id,
            String remote,
            @Inline Release release,
            boolean tls,
            @Inline PresentedCredentials credentials,
            Instant connectedAt,
            long idleMs,
            long requests,
            long bytesIn,
            long bytesOut,
            long pendingBytes,
            List<String> brokers) {}

    record ReleaseCount(@Inline Release release, long count) {}

    record ClientPage(@Inline Page<Client> page, List<ReleaseCount> groups) {}

    private final ConnectionStatsCache connections;
    private final Supplier<Collection<Connection>> openConnections;
    private final RouteInfoManager routes;

    public ConnectionEndpoints(
            ConnectionStatsCache connections,
            Supplier<Collection<Connection>> openConnections,
            RouteInfoManager routes) {
        this.connections = connections;
        this.openConnections = openConnections;
        this.routes = routes;
    }

    public void addTo(Router router) {
        router.add("/api/v1/clients", this::clients);
    }

    private AdminResponse clients(AdminRequest request) {
        Optional<String> kind = request.choice("kind", KINDS, label -> label);
        Map<Long, List<String>> brokers = brokersByConnection();
        Map<Long, Connection> open =
                openConnections.get().stream().collect(Collectors.toMap(Connection::id, connection -> connection));
        Function<ConnectionStats, Client> toClient =
                stats -> toJson(stats, open.get(stats.id()), brokers.getOrDefault(stats.id(), List.of()));
        Collection<ConnectionStats> matching = connections.connections();
        if (request.parameter("q").isPresent()) {
            TextFilter filter = TextFilter.of(request);
            matching = matching.stream()
                    .filter(connection -> matches(filter, toClient.apply(connection)))
                    .toList();
        }
        List<ConnectionStats> selected = matching.stream()
                .filter(connection ->
                        kind.isEmpty() || kind.get().equals(ConnectionStatsCache.label(connection.peerType())))
                .toList();
        Page<Client> page =
                Pagination.page(request, Pagination.sorted(request, selected, ORDERS), toClient, "q", "kind");
        return AdminResponse.json(new ClientPage(page, groups(selected)));
    }

    /** Returns the brokers of each connection as name and ID, for example {@code broker-a/0}. */
    private Map<Long, List<String>> brokersByConnection() {
        return RouteTableCopy.sorted(routes.brokers()).stream()
                .filter(broker -> broker.hasRegisteredHere())
                .collect(Collectors.groupingBy(
                        broker -> broker.connection().value(),
                        Collectors.mapping(
                                broker -> broker.brokerName() + "/" + broker.brokerId(), Collectors.toList())));
    }

    /** Counts the connections by peer type, language and version, largest group first. */
    private static List<ReleaseCount> groups(Collection<ConnectionStats> connections) {
        Map<Release, Long> counts =
                connections.stream().collect(Collectors.groupingBy(Release::of, Collectors.counting()));
        return counts.entrySet().stream()
                .sorted(Map.Entry.<Release, Long>comparingByValue().reversed())
                .limit(GROUPS_MAX)
                .map(group -> new ReleaseCount(group.getKey(), group.getValue()))
                .toList();
    }

    private static boolean matches(TextFilter filter, Client client) {
        PresentedCredentials credentials = client.credentials();
        Stream<String> texts = Stream.of(
                        Optional.of(client.remote()),
                        client.release().language(),
                        client.release().version(),
                        client.release().version().map(name -> name.replace('_', '.')),
                        credentials.account(),
                        credentials.signature(),
                        Optional.of("denied").filter(word -> credentials.denied()),
                        credentials.certificate())
                .flatMap(Optional::stream);
        return filter.matches(Stream.concat(texts, client.brokers().stream()));
    }

    /** Converts the stats of a connection. {@code open} is null if the connection has closed since. */
    private static Client toJson(ConnectionStats connection, @Nullable Connection open, List<String> brokers) {
        return new Client(
                connection.id(),
                connection.remote(),
                Release.of(connection),
                connection.tls(),
                open == null ? PresentedCredentials.NONE : PresentedCredentials.of(open),
                Instant.ofEpochMilli(connection.openedAtMillis()),
                connection.idleMillis(),
                connection.traffic().requests(),
                connection.traffic().bytesIn(),
                connection.traffic().bytesOut(),
                connection.traffic().pendingBytes(),
                brokers);
    }
}
