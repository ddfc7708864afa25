package io.namesrv.remoting.netty;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Decides which connections a server admits. Thread-safe.
 *
 * <p>A connection above a limit waits in the <em>reserve</em> until its first request shows whether it belongs to a
 * broker, a peer or an operator. If the reserve is full, a new connection displaces the connection that has waited
 * longest. Connections that send nothing therefore cannot keep a broker out.
 *
 * <p>An address must leave one place free for every 20 of its own connections. A program that leaks connections
 * therefore cannot take the last places, but the clients behind one load balancer can use 95 % of the capacity.
 */
final class ConnectionLimiter {

    static final String PER_ADDRESS_LIMIT = "connectionsPerIpMax";

    private static final int MIN_RESERVE = 16;
    private static final int CONNECTIONS_PER_FREE_PLACE = 20;

    /** Displaced connections need their file descriptors until their I/O thread closes them. */
    private static final int DISPLACED_MAX = 16;

    /** An operator's address with more connections runs clients, whose route queries look like those of mqadmin. */
    private static final int OPERATOR_CONNECTIONS_MAX = 16;

    private enum State {
        /** The connection is not counted, because it is new, rejected or closed. */
        NONE,
        ADMITTED,
        /** The connection must pass a {@link ReserveGate}. */
        WAITING,
        DISPLACED,
        /** A broker that has passed the gate. */
        BROKER,
        /** A peer or an operator that has passed the gate. */
        GUEST
    }

    /** The sender of a connection's first request. */
    enum Caller {
        BROKER,
        PEER_OR_OPERATOR,
        /** A route query from the address of an operator. */
        OPERATOR_OR_CLIENT,
        CLIENT
    }

    /**
     * The result for a connection that exceeds a limit.
     *
     * @param limit the name of the limit
     * @param displaced completes when the connection loses its place in the reserve; complete if it has got none
     */
    record Excess(String limit, CompletableFuture<?> displaced) {}

    /** The place of one connection. Guarded by the limiter. */
    static final class Permit {
        private State state = State.NONE;
        private @Nullable InetAddress address;
        private int bytes = ConnectionPolicy.PLAIN_BYTES;

        /** Creates a permit. The address is null for a proxy, which sends the client's address later. */
        Permit(@Nullable InetAddress address) {
            this.address = address;
        }
    }

    private final ConnectionPolicy policy;
    private final int maxByOpenFiles;
    private final Map<InetAddress, Integer> countByAddress = new HashMap<>();

    /** The connections that wait for their first request, oldest first. */
    private final Map<Permit, Excess> waiting = new LinkedHashMap<>();

    /** The admitted connections, including those that have passed the gate. */
    private int open;

    /** The connections that have passed the gate, and have not yet got the place of a closed connection. */
    private int inReserve;

    private long openBytes;
    private int guests;
    private int displaced;

    ConnectionLimiter(ConnectionPolicy policy, int maxByOpenFiles) {
        this.policy = policy;
        this.maxByOpenFiles = maxByOpenFiles;
    }

    /** Returns the capacity for connections that cost as much as the open ones. */
    synchronized Capacity capacity() {
        return policy.capacity(open == 0 ? ConnectionPolicy.PLAIN_BYTES : openBytes / open, maxByOpenFiles);
    }

    /** Counts a new connection. The result is empty if the connection is admitted. */
    synchronized Optional<Excess> acquire(Permit permit) {
        Capacity capacity = capacity();
        Optional<String> limit = exceededLimit(permit, capacity);
        if (limit.isEmpty()) {
            setState(permit, State.ADMITTED);
            return Optional.empty();
        }
        int usedReserve = waiting.size() + Math.min(inReserve, Math.max(0, open - capacity.connections()));
        if (usedReserve >= reserve(capacity.connections())) {
            if (waiting.isEmpty() || displaced >= DISPLACED_MAX) {
                return Optional.of(new Excess(limit.get(), CompletableFuture.completedFuture(true)));
            }
            displaceOldest();
        }
        Excess excess = new Excess(limit.get(), new CompletableFuture<>());
        setState(permit, State.WAITING);
        waiting.put(permit, excess);
        return Optional.of(excess);
    }

    private Optional<String> exceededLimit(Permit permit, Capacity capacity) {
        int fromAddress = connectionsFrom(permit);
        int forOthers = fromAddress < policy.perAddressGuaranteed() ? 0 : fromAddress / CONNECTIONS_PER_FREE_PLACE;
        if (open + forOthers >= capacity.connections()) {
            return Optional.of(capacity.bound().key());
        }
        return fromAddress >= policy.perAddressMax() ? Optional.of(PER_ADDRESS_LIMIT) : Optional.empty();
    }

    private void displaceOldest() {
        Map.Entry<Permit, Excess> oldest = waiting.entrySet().iterator().next();
        oldest.getValue().displaced().complete(null);
        setState(oldest.getKey(), State.DISPLACED);
    }

    /** Sets the address from a PROXY header. The result is empty unless this makes the connection exceed a limit. */
    synchronized Optional<Excess> setAddress(Permit permit, InetAddress address) {
        return update(permit, () -> permit.address = address);
    }

    /** Sets the cost of a TLS connection. The result is empty unless the connection now exceeds a limit. */
    synchronized Optional<Excess> setCost(Permit permit, int bytes) {
        return update(permit, () -> permit.bytes = bytes);
    }

    /** Changes a permit before the first request of its connection. */
    private Optional<Excess> update(Permit permit, Runnable change) {
        if (permit.state != State.ADMITTED) {
            change.run();
            // TLS serves the oldest connection first, which would otherwise be displaced just as its handshake begins.
            Optional.ofNullable(waiting.remove(permit)).ifPresent(excess -> waiting.put(permit, excess));
            return Optional.empty();
        }
        release(permit);
        change.run();
        return acquire(permit);
    }

    /**
     * Admits a waiting connection if its caller may use the reserve. Each kind of caller leaves a part of the reserve to
     * more important callers.
     *
     * @param local whether the caller runs on this machine
     */
    synchronized boolean tryAdmit(Permit permit, Caller caller, boolean local) {
        int capacity = capacity().connections();
        int fromAddress = connectionsFrom(permit);
        int onlyForLocal = local ? reserve(capacity) / 8 : 0;
        boolean allowed = switch (caller) {
            case BROKER -> true;
            case PEER_OR_OPERATOR -> guests < reserve(capacity) / 2 + onlyForLocal;
            case OPERATOR_OR_CLIENT ->
                guests < reserve(capacity) / 4 + onlyForLocal
                        && fromAddress
                                < Math.min(OPERATOR_CONNECTIONS_MAX, Math.min(capacity, policy.perAddressMax()) / 2);
            case CLIENT -> false;
        };
        if (!allowed
                || permit.state != State.WAITING
                || fromAddress - policy.perAddressMax() >= reserve(policy.perAddressMax())) {
            return false;
        }
        setState(permit, caller == Caller.BROKER ? State.BROKER : State.GUEST);
        return true;
    }

    /** Stops counting a connection. Idempotent. */
    synchronized void release(Permit permit) {
        setState(permit, State.NONE);
    }

    /**
     * Returns how many connections must close because their memory has shrunk, or because brokers have used up the
     * reserve of that memory. A margin absorbs small changes.
     */
    synchronized int surplus() {
        Capacity capacity = capacity();
        int excess = open - capacity.connections();
        int reserve = reserve(capacity.connections());
        boolean reserveUsed = capacity.bound() == Capacity.Bound.HEAP && Math.min(inReserve, excess) >= reserve;
        return excess > 2L * reserve || reserveUsed ? excess : 0;
    }

    synchronized int open() {
        return open;
    }

    private int connectionsFrom(Permit permit) {
        return countByAddress.getOrDefault(permit.address, 0);
    }

    private static int reserve(int limit) {
        return Math.max(MIN_RESERVE, (int) (limit * ConnectionPolicy.RESERVE));
    }

    private void setState(Permit permit, State state) {
        waiting.remove(permit);
        count(permit, -1);
        permit.state = state;
        count(permit, 1);
    }

    private void count(Permit permit, int delta) {
        State state = permit.state;
        guests += state == State.GUEST ? delta : 0;
        displaced += state == State.DISPLACED ? delta : 0;
        if (state == State.ADMITTED || state == State.BROKER || state == State.GUEST) {
            if (delta < 0 || state != State.ADMITTED) {
                inReserve = Math.max(0, inReserve + delta);
            }
            open += delta;
            openBytes += (long) delta * permit.bytes;
            if (permit.address != null) {
                countByAddress.merge(
                        permit.address, delta, (count, change) -> count + change == 0 ? null : count + change);
            }
        }
    }
}
