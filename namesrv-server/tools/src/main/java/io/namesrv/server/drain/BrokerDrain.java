package io.namesrv.server.drain;

import io.namesrv.core.Plurals;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.remoting.UserText;
import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.observe.layout.Impact;
import io.namesrv.server.peer.compare.CompareOptions;
import io.namesrv.server.peer.compare.Difference;
import io.namesrv.server.peer.compare.ProbeFailure;
import io.namesrv.server.peer.compare.ProgressListener;
import io.namesrv.server.peer.compare.RouteFetcher;
import io.namesrv.server.peer.compare.ServerInventories;
import io.namesrv.server.peer.compare.ServerProbe;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes or restores the write permission of a broker at all name servers. Then queries the routes of each server to
 * check whether the broker is still writable.
 */
public final class BrokerDrain implements AutoCloseable {
    /**
     * The impact of a drain.
     *
     * @param unreliable the brokers of other groups that do not count as a replacement
     * @param failures the failed queries for these brokers, by server address
     */
    public record Preview(Impact impact, TruncatedNames unreliable, Map<String, ProbeFailure> failures) {}

    /** The separators of lists, typographic dashes, and quotes. */
    private static final Pattern PASTED_CHARACTER =
            Pattern.compile("[,;\\uFF0C\\uFF1B\\u3001\\u2010-\\u2015\\u2212\"'\\p{Pi}\\p{Pf}]");

    private final CompareOptions options;
    private final Supplier<Optional<SslContext>> tls;
    private final Clock clock;
    private final List<ServerProbe> servers;

    /**
     * Prepares the change without connecting to the servers.
     *
     * @param addresses {@code host:port} of each server
     * @param tls supplies the TLS context for each new connection; empty for a connection without TLS
     * @throws IllegalArgumentException if there are no addresses or too many, or if an address is invalid
     */
    public BrokerDrain(
            Collection<String> addresses, CompareOptions options, Supplier<Optional<SslContext>> tls, Clock clock) {
        this.options = options;
        this.tls = tls;
        this.clock = clock;
        this.servers = ServerProbe.of(addresses, 1, options, tls);
    }

    /**
     * Returns the group that a typed text names: as it is registered, without blanks, or by its master.
     *
     * @throws IllegalArgumentException if the text of a drain names no group and looks pasted, because a sticky drain
     *     would store it. An undo accepts every name, so that it can remove such a drain.
     */
    public String groupOf(String typed, boolean undo) {
        if (typed.matches("[\\w.-]+")) {
            return typed;
        }
        String text = UserText.strip(typed);
        List<BrokerData> groups = ServerInventories.query(servers).clusters().values().stream()
                .flatMap(clusters -> clusters.brokerAddrTable().values().stream())
                .toList();
        Optional<String> known = Stream.concat(
                        groups.stream().filter(group -> group.brokerName().equals(typed)),
                        groups.stream()
                                .filter(group -> text.equals(group.brokerName() + "/" + MasterAddress.ID)
                                        || text.equals(group.brokerAddrs().get(MasterAddress.ID))))
                .map(BrokerData::brokerName)
                .findFirst();
        Matcher pasted = PASTED_CHARACTER.matcher(text);
        if (known.isEmpty() && !undo && pasted.find()) {
            throw new IllegalArgumentException("no name server lists a broker " + UntrustedText.sanitizeForLog(text)
                    + ", which contains the character " + pasted.group()
                    + " (expected: one broker group, without quotes or typographic dashes)");
        }
        return known.orElse(text);
    }

    /**
     * Calculates what clients lose without a broker group, from the routes of the first server that knows the group.
     * Returns an empty value if no server knows the group.
     *
     * @throws IOException if the topics or some routes cannot be read
     */
    public Optional<Preview> preview(String broker, ProgressListener progress)
            throws IOException, InterruptedException {
        ServerInventories inventories = ServerInventories.query(servers);
        for (ServerProbe server : inventories.responding()) {
            ClusterInfo clusters = inventories.clusters().get(server.address());
            if (clusters != null && clusters.brokerAddrTable().containsKey(broker)) {
                FetchedRoutes routes = new FetchedRoutes();
                Set<String> withoutRoute = RouteFetcher.fetch(
                        List.of(server),
                        inventories.topics(options),
                        options.concurrency(),
                        progress,
                        (topic, responses) -> responses.values().forEach(response -> routes.add(topic, response)));
                Optional<ProbeFailure> failure = DrainState.whyUnverified(server, inventories, options, withoutRoute);
                if (failure.isPresent()) {
                    throw new IOException(failure.get().toString());
                }
                SortedMap<String, String> orderConfs =
                        inventories.orderConfs().getOrDefault(server.address(), Collections.emptySortedMap());
                UnreliableBrokers unreliable = unreliableBrokers(inventories);
                TruncatedNames others =
                        sample(unreliable.names().stream().filter(name -> !name.startsWith(broker + "/")));
                Impact impact = routes.impact(broker, clusters, orderConfs, unreliable.names());
                return Optional.of(new Preview(impact, others, unreliable.failures()));
            }
        }
        return Optional.empty();
    }

    private UnreliableBrokers unreliableBrokers(ServerInventories inventories) {
        try (RemotingClient client = new RemotingClient(options.clientOptions(), tls)) {
            return UnreliableBrokers.query(inventories, client, options.requestTimeout());
        }
    }

    /**
     * Changes the permission at all servers in parallel, then checks the routes. Blocks until all routes are checked.
     * Every address gets the request, even if it turns out to be a further address of a server.
     *
     * @param undo whether to restore the write permission instead of removing it
     */
    public DrainResult run(String broker, boolean undo, ProgressListener progress) throws InterruptedException {
        servers.forEach(ServerProbe::reset);
        DrainRequests requests = new DrainRequests(broker, servers);
        if (undo) {
            requests.restore();
            if (!requests.remaining().isEmpty()) {
                // Request 327 changes all topics, so all of them decide whether it is needed.
                requests.addWhereDrained(DrainState.query(servers, options.withTopics(List.of()), broker, progress));
            }
        } else {
            requests.drain();
        }
        Optional<Instant> lastSuccess = requests.anySucceeded() ? Optional.of(clock.instant()) : Optional.empty();
        Map<String, DrainState> states = DrainState.query(servers, options, broker, progress);
        Set<String> declaredReadOnly =
                requests.declared(states).map(BrokerPermissions::readOnly).orElse(Set.of());
        Map<String, DrainResult.Outcome> outcomes = new LinkedHashMap<>();
        Map<String, String> aliases = new LinkedHashMap<>();
        for (ServerProbe server : servers) {
            String address = server.address();
            DrainState state = Objects.requireNonNull(states.get(address));
            if (!address.equals(state.firstAddress())) {
                aliases.put(address, state.firstAddress());
            }
            Set<String> writable = state.permissions().writable();
            DrainResult.Outcome outcome = new DrainResult.Outcome(
                    state.firstAddress(),
                    requests.touched(address),
                    requests.failure(address),
                    !state.members().isEmpty(),
                    state.stored(),
                    writable.size(),
                    sample(writable.stream()).items(),
                    requests.change(address),
                    sample(writable.stream().filter(declaredReadOnly::contains)),
                    state.unverified(),
                    server.reached());
            // Of several requests to one server, only the first to arrive changes something.
            outcomes.merge(
                    outcome.server(),
                    outcome,
                    BinaryOperator.maxBy(
                            Comparator.comparing(each -> each.touched().orElse(-1L))));
        }
        boolean lost = undo
                && outcomes.values().stream().noneMatch(DrainResult.Outcome::registered)
                && unreliableBrokers(ServerInventories.query(servers))
                        .lostGroups()
                        .contains(broker);
        return new DrainResult(broker, undo, lost, List.copyOf(outcomes.values()), aliases, lastSuccess);
    }

    /** Reads the routes again after a drain. Returns why the drain is not confirmed, by server address. */
    public Map<String, String> checkAgain(String broker, ProgressListener progress) throws InterruptedException {
        servers.forEach(ServerProbe::reset);
        Map<String, String> problems = new TreeMap<>();
        for (DrainState state :
                DrainState.query(servers, options, broker, progress).values()) {
            TruncatedNames writable = sample(state.permissions().writable().stream());
            if (writable.total() > 0) {
                problems.put(
                        state.firstAddress(),
                        "the drain has ended early for " + Plurals.count(writable.total(), "topic") + ": "
                                + writable.examples());
            } else if (state.unverified().isPresent()) {
                problems.put(
                        state.firstAddress(),
                        "cannot check that the drain has lasted: "
                                + state.unverified().get().summary());
            }
        }
        return problems;
    }

    private static TruncatedNames sample(Stream<String> topics) {
        return TruncatedNames.of(topics.map(UntrustedText::sanitizeForLog), Difference.MAX_EXAMPLES);
    }

    @Override
    public void close() {
        servers.forEach(ServerProbe::close);
    }
}
