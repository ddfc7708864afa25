package io.namesrv.server.drain;

import io.namesrv.server.client.RestoredWritePerm;
import io.namesrv.server.drain.DrainResult.Change;
import io.namesrv.server.peer.compare.ProbeFailure;
import io.namesrv.server.peer.compare.ServerInventories;
import io.namesrv.server.peer.compare.ServerProbe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Sends the requests of one drain or undo, and records their results by server address. Not thread-safe.
 *
 * <p>An undo has two steps. First, the servers that store the declared permissions restore them, which can be repeated.
 * The other servers have only the plain request 327, which makes read-only topics writable. They get this request only
 * if their routes show a drain.
 */
final class DrainRequests {
    private final String broker;
    private final List<ServerProbe> servers;
    private final Map<String, Long> touched = new HashMap<>();
    private final Map<String, ProbeFailure> failures = new HashMap<>();
    private final Map<String, Change> changes = new HashMap<>();

    /** The servers whose routes show the permissions that the broker declared. */
    private final List<String> references = new ArrayList<>();

    /** The servers that get no more requests. All groups of a command share this map, so a server costs one timeout. */
    private final Map<String, ProbeFailure> unresponsive;

    DrainRequests(String broker, List<ServerProbe> servers, Map<String, ProbeFailure> unresponsive) {
        this.unresponsive = unresponsive;
        this.broker = broker;
        this.servers = servers;
    }

    String broker() {
        return broker;
    }

    private <T> Map<String, T> send(List<ServerProbe> targets, Function<ServerProbe, CompletableFuture<T>> request) {
        List<ServerProbe> responsive = new ArrayList<>();
        for (ServerProbe server : targets) {
            ProbeFailure earlier = unresponsive.get(server.address());
            if (earlier == null) {
                responsive.add(server);
            } else {
                failures.put(server.address(), earlier);
            }
        }
        Map<String, T> responses = ServerInventories.queryAll(responsive, request, failures);
        failures.forEach((server, failure) -> {
            if (failure.isTimeout()) {
                unresponsive.put(server, failure);
            }
        });
        return responses;
    }

    void drain() {
        touched.putAll(send(servers, server -> server.changeWritePerm(false, broker)));
    }

    /** Restores the declared permissions at the servers that support this. */
    void restore() {
        Map<String, Optional<RestoredWritePerm>> responses = send(servers, server -> server.restoreWritePerm(broker));
        responses.forEach((server, response) -> response.ifPresent(restored -> {
            touched.put(server, restored.changed() ? restored.topics() : 0);
            changes.put(server, restored.changed() ? Change.AS_REQUESTED : Change.NOT_NEEDED);
            if (restored.masterConfirmed()) {
                references.add(server);
            }
        }));
    }

    /** Returns the servers that have responded to {@link #restore}, but do not support it. */
    List<ServerProbe> remaining() {
        return servers.stream()
                .filter(server -> !touched.containsKey(server.address()) && !failures.containsKey(server.address()))
                .toList();
    }

    /** Sends the plain request 327 to the remaining servers whose routes show a drain. */
    void addWhereDrained(Map<String, DrainState> states) {
        Optional<BrokerPermissions> declared = declared(states);
        List<ServerProbe> drained = new ArrayList<>();
        for (ServerProbe server : remaining()) {
            String address = server.address();
            DrainState state = Objects.requireNonNull(states.get(address));
            if (state.failure().isPresent()) {
                failures.put(
                        address,
                        state.failure().get().within("nothing was changed, because the routes cannot be read: "));
            } else if (isDrained(state, declared)) {
                drained.add(server);
            } else {
                touched.put(address, 0L);
                changes.put(address, Change.NOT_NEEDED);
            }
        }
        send(drained, server -> server.changeWritePerm(true, broker)).forEach((server, topics) -> {
            touched.put(server, topics);
            changes.put(server, Change.ALL_TOPICS_OPENED);
        });
    }

    private static boolean isDrained(DrainState state, Optional<BrokerPermissions> declared) {
        BrokerPermissions shown = state.permissions();
        if (state.stored() && shown.writable().findAny().isEmpty()) {
            return true;
        }
        // The first registration of a returning master replaces all permissions.
        return state.hasMaster() && declared.map(shown::isDrained).orElseGet(shown::looksDrained);
    }

    /** Returns the permissions that the broker declared; empty if no server is known to show them. */
    Optional<BrokerPermissions> declared(Map<String, DrainState> states) {
        return references.stream()
                .map(server -> Objects.requireNonNull(states.get(server)))
                .filter(state -> state.unverified().isEmpty())
                .map(DrainState::permissions)
                .findFirst();
    }

    boolean anySucceeded() {
        return !touched.isEmpty();
    }

    /** Returns the number of changed topics; empty if the request failed. */
    Optional<Long> touched(String server) {
        return Optional.ofNullable(touched.get(server));
    }

    Optional<ProbeFailure> failure(String server) {
        return Optional.ofNullable(failures.get(server));
    }

    Change change(String server) {
        return changes.getOrDefault(server, Change.AS_REQUESTED);
    }
}
