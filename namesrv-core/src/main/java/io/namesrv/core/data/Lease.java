package io.namesrv.core.data;

import io.namesrv.core.PauseAwareClock;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides for how long a broker stays in the route tables. Every broker in the tables has exactly one lease. A
 * registration starts a new lease, and an unregistration ends any lease. Every other event has a method named
 * {@code on...}. If that method returns an empty result, the lease ends. docs/architecture.md shows these transitions
 * as a table.
 *
 * <p>Usually, the broker's own heartbeats renew the lease. A <i>borrowed</i> broker stays without them, because a peer
 * (another name server) reports that the broker is registered there. Such a report is a {@link Confirmation}. In
 * namesrv-server, {@code PeerDirectory} polls the peers every few seconds, {@code PeerReports} decides which reports
 * count, and {@code BrokerLoader} applies them.
 *
 * <p><b>How borrowing starts.</b> The first confirmation needs the setting {@code repairFromPeers} or the command
 * {@code mqnamesrv sync}; {@code PeerRepair} handles both. Loading from a peer at startup makes a broker only
 * {@linkplain State#RESTORED restored}.
 *
 * <ul>
 *   <li>If the broker is missing here, {@code BorrowOperation} adds it as borrowed, provided that
 *       {@code RouteInfoManager.lacks} allows it. {@code sync} also borrows a restored broker in this way.
 *   <li>If the broker is in the tables and a peer has a later heartbeat, {@link #onPeerConfirmation} stores the
 *       confirmation. At the deadline, {@link #onScan} then makes the broker borrowed instead of evicting it.
 * </ul>
 *
 * <p><b>What keeps the broker.</b> Each poll renews the confirmation while the broker is registered at any peer, even
 * without {@code repairFromPeers}. The new deadline is the last heartbeat at the peer plus the broker's timeout.
 * Apache's server reports no heartbeat times, so each of its confirmations is valid for at most 75 seconds after the
 * poll. A peer cannot confirm a broker that it has only borrowed or restored itself.
 *
 * <p><b>How borrowing ends.</b> If the broker sends a heartbeat or registration to this server, it stays and is no
 * longer borrowed. Otherwise, it is removed in any of these cases:
 *
 * <ul>
 *   <li>The last confirmation expires. The next scan of {@code ExpiredBrokerScanner} evicts the broker.
 *   <li>A peer has removed the broker, and no peer has heard from it since. {@code PeerReports.removedAmong} decides
 *       this, and {@link #onPeerRemoval} ends the lease.
 *   <li>The broker unregisters here, or another broker with its ID or address replaces it.
 * </ul>
 *
 * <p>A lease is immutable, so a heartbeat can replace it under the read lock. Its times come from a
 * {@link PauseAwareClock}, which does not count the pauses of this server.
 *
 * @param timeoutMillis how long the lease lasts after a heartbeat
 * @param hasRegistered whether the broker has registered at this server since it was added to the tables
 * @param lastHeartbeatMillis the time of the broker's last heartbeat or registration at this server. If there was none,
 *     the time at which the broker was added.
 * @param confirmation the latest report that the broker is registered at a peer; null if there is none. A heartbeat at
 *     this server clears it.
 * @param braked whether {@code evictionBrake} has extended the deadline since the last heartbeat
 * @param misses the number of scans since the deadline
 * @param hidden whether routes omit the broker, because the next scan will end the lease
 */
public record Lease(
        State state,
        long timeoutMillis,
        boolean hasRegistered,
        long lastHeartbeatMillis,
        long deadlineMillis,
        @Nullable Confirmation confirmation,
        boolean braked,
        int misses,
        boolean hidden) {

    /** The longest time between two registrations: a broker limits {@code registerNameServerPeriod} to a minute. */
    public static final long REGISTRATION_INTERVAL_MAX_MILLIS = 60_000;

    /** The time that a broker gets to reconnect and register: 30 seconds, the default registration interval. */
    public static final long RECONNECT_MILLIS = PauseAwareClock.GRACE_MILLIS;

    /**
     * The longest time for which Apache's server lists a dead broker: the default timeout of 120 seconds, plus a margin
     * for its next scan. That server reports no heartbeat times, so this server assumes that a broker in its list has
     * sent a heartbeat at most this long ago.
     */
    public static final long APACHE_EVICTION_MILLIS = 135_000;

    /** How long a confirmation by Apache's server normally lasts. This is long enough for that server to restart. */
    private static final long APACHE_CONFIRMATION_MILLIS = 75_000;

    private static final long TWO_POLLS_MILLIS = 10_000;

    /** After this time without a heartbeat, a broker with the default timeout has only 10 seconds left. */
    private static final long NEARLY_EXPIRED_MILLIS = 120_000 - TWO_POLLS_MILLIS;

    /** Why the broker is in the tables. */
    public enum State {
        /** The normal state: the broker has registered at this server. */
        REGISTERED,
        /**
         * The broker has registered, but must do so again, because this server may have missed a change of its topics.
         * Either its connection has closed, or it has sent no heartbeat for longer than its timeout.
         */
        DETACHED,
        /**
         * The broker has sent requests to this server, but is provisional until its next registration. For example, a
         * restored broker has sent only a heartbeat.
         */
        AWAITING_REGISTRATION,
        /** This server loaded the broker at startup, from the snapshot or a peer. The broker has sent nothing since. */
        RESTORED,
        /** This server gets no heartbeats from the broker, but a peer does. */
        BORROWED
    }

    /** Why the connection of a registration has closed. */
    public enum Close {
        /** The broker has closed the connection, or has sent invalid data. */
        BY_BROKER,
        /** The broker has closed the connection because this server responded too slowly. */
        AFTER_WAITING,
        /** This server has closed the connection, so the broker may be alive. */
        BY_SERVER
    }

    /**
     * The report of a peer that a broker is registered there.
     *
     * @param hasHeartbeat whether the peer has reported the time of a heartbeat. Apache's server does not.
     * @param heardAtMillis the time of that heartbeat, or else the time of the poll
     * @param deadlineMillis the time until which this report keeps the broker in the tables
     */
    public record Confirmation(String peer, boolean hasHeartbeat, long heardAtMillis, long deadlineMillis) {
        public static Confirmation of(String peer, OptionalLong heardAt, long timeoutMillis, long now) {
            return heardAt.isPresent()
                    ? new Confirmation(peer, true, heardAt.getAsLong(), heardAt.getAsLong() + timeoutMillis)
                    : new Confirmation(peer, false, now, now + APACHE_CONFIRMATION_MILLIS);
        }
    }

    public static Lease registered(long timeoutMillis, long now) {
        return new Lease(State.REGISTERED, timeoutMillis, true, now, now + timeoutMillis, null, false, 0, false);
    }

    /**
     * Returns the lease of a broker from the snapshot or a peer. The first deadline is normally {@code remainingMillis}
     * from now, which gives the broker time to register.
     *
     * <p>Brokers register at least once a minute. A broker whose timeout is below a minute also sends heartbeats
     * between its registrations, so this server can detect its failure sooner. Its first deadline is at most
     * {@code timeoutMillis} from now, and each heartbeat moves the deadline as usual.
     */
    public static Lease restored(long timeoutMillis, long remainingMillis, long now) {
        long length = timeoutMillis < REGISTRATION_INTERVAL_MAX_MILLIS
                ? Math.min(timeoutMillis, remainingMillis)
                : remainingMillis;
        return new Lease(State.RESTORED, timeoutMillis, false, now, now + length, null, false, 0, false);
    }

    // ---- transitions

    /** Renews the lease. A broker's request counts as a heartbeat even if this server delays or rejects it. */
    public Lease onHeartbeat(long now) {
        State next = switch (state) {
            case REGISTERED, DETACHED, AWAITING_REGISTRATION -> state;
            case RESTORED, BORROWED -> hasRegistered ? State.DETACHED : State.AWAITING_REGISTRATION;
        };
        return new Lease(next, timeoutMillis, hasRegistered, now, now + timeoutMillis, null, false, 0, false);
    }

    /**
     * Handles a closed connection. The result depends on the cause. If the broker has simply disconnected, the lease
     * ends. If it gave up because this server was slow or paused, it gets 30 seconds to reconnect. If this server has
     * closed the connection, the deadline stays the same.
     */
    public Optional<Lease> onClose(Close close, PauseAwareClock.Reading now) {
        if (!isHeardHere() || close == Close.BY_SERVER) {
            return Optional.of(state == State.REGISTERED ? with(State.DETACHED, deadlineMillis, confirmation) : this);
        }
        if (close == Close.BY_BROKER && !now.inGrace()) {
            return Optional.empty();
        }
        // A live broker also closes its connection if it gets no response, for example during a pause of this server.
        long since = close == Close.AFTER_WAITING ? now.millis() : now.resumedAt();
        return Optional.of(restart(State.AWAITING_REGISTRATION, since + RECONNECT_MILLIS, confirmation));
    }

    /**
     * Records that the broker is registered at a peer. Normally, the report counts only if the peer has received a
     * later heartbeat than this server.
     *
     * <p>If the broker is borrowed, the report extends its deadline. Otherwise, the report is only stored.
     * {@link #onScan} uses it if the broker expires here.
     *
     * @param heardAt the time of the last heartbeat at the peer; empty for Apache's server
     */
    public Lease onPeerConfirmation(String peer, OptionalLong heardAt, long now) {
        boolean peerHasLaterHeartbeat = heardAt.orElse(now - APACHE_EVICTION_MILLIS) - lastHeartbeatAtPeersMillis() > 0;
        boolean isKnownOnlyFromPeers = isBorrowed() && !hasRegistered;
        if (peerHasLaterHeartbeat || isKnownOnlyFromPeers) {
            return confirmedBy(Confirmation.of(peer, heardAt, timeoutMillis, now));
        }
        if (heardAt.isEmpty() && now - lastHeartbeatMillis >= NEARLY_EXPIRED_MILLIS) {
            // Apache's server still lists the broker, which is about to expire here. The broker may be dead, or only
            // cut off from this server. If it is dead, Apache's server evicts it within seconds. Each poll therefore
            // keeps the broker for only 10 more seconds.
            return confirmedBy(new Confirmation(peer, false, now, now + TWO_POLLS_MILLIS));
        }
        return this;
    }

    private Lease confirmedBy(Confirmation next) {
        if (confirmation != null && next.heardAtMillis() - confirmation.heardAtMillis() < 0) {
            return this;
        }
        return with(state, isBorrowed() ? next.deadlineMillis() : deadlineMillis, next);
    }

    /** Handles the removal of the broker at a peer. The lease ends unless this server hears from the broker itself. */
    public Optional<Lease> onPeerRemoval() {
        return isHeardHere() ? Optional.of(with(state, deadlineMillis, null)) : Optional.empty();
    }

    /**
     * Extends the deadline by 30 seconds if the broker is {@linkplain #isOverdue overdue}, at most once between two
     * heartbeats. The setting {@code evictionBrake} triggers this when most brokers are overdue, because the cause may
     * then be this server's own network.
     */
    public Lease onBrake(long now) {
        if (braked || misses > 0 || !isOverdue(now)) {
            return this;
        }
        long extended = deadlineMillis + RECONNECT_MILLIS;
        return new Lease(
                state, timeoutMillis, hasRegistered, lastHeartbeatMillis, extended, confirmation, true, 0, false);
    }

    /**
     * Checks the deadline. If it has passed and a peer still confirms the broker, the broker becomes borrowed.
     *
     * <p>Without such a confirmation, an expired lease ends. A provisional lease ends in the first scan after its
     * deadline. Other leases end after {@code evictionMisses} scans.
     */
    public Optional<Lease> onScan(PauseAwareClock.Reading now, int evictionMisses) {
        if (!isExpired(now)) {
            // A pause of this server or the eviction brake can keep a broker for longer than its timeout. This server
            // may have missed changes of the broker's topics in that time, so the broker must register again.
            boolean mustRegister = state == State.REGISTERED && millisSinceHeartbeat(now) > timeoutMillis;
            return Optional.of(mustRegister ? with(State.DETACHED, deadlineMillis, confirmation) : this);
        }
        if (confirmation != null && confirmation.deadlineMillis() - now.millis() >= 0) {
            return Optional.of(borrowed(confirmation));
        }
        int scans = misses + 1;
        if (isProvisional() || scans >= evictionMisses) {
            return Optional.empty();
        }
        boolean endsWithNextScan = scans + 1 == evictionMisses;
        return Optional.of(new Lease(
                state,
                timeoutMillis,
                hasRegistered,
                lastHeartbeatMillis,
                deadlineMillis,
                null,
                braked,
                scans,
                endsWithNextScan));
    }

    /** Returns the time since the last heartbeat, including the last pause of this server. */
    private long millisSinceHeartbeat(PauseAwareClock.Reading now) {
        boolean hasPausedSince = now.pauses() > 0 && lastHeartbeatMillis - now.resumedAt() <= 0;
        return now.millis() - lastHeartbeatMillis + (hasPausedSince ? now.lastPauseMillis() : 0);
    }

    /** Returns a lease that lasts only as long as the confirmation of a peer. */
    public Lease borrowed(Confirmation source) {
        return restart(State.BORROWED, source.deadlineMillis(), source);
    }

    private Lease with(State newState, long newDeadline, @Nullable Confirmation newConfirmation) {
        return new Lease(
                newState,
                timeoutMillis,
                hasRegistered,
                lastHeartbeatMillis,
                newDeadline,
                newConfirmation,
                braked,
                misses,
                hidden);
    }

    private Lease restart(State newState, long newDeadline, @Nullable Confirmation newConfirmation) {
        return new Lease(
                newState,
                timeoutMillis,
                hasRegistered,
                lastHeartbeatMillis,
                newDeadline,
                newConfirmation,
                false,
                0,
                false);
    }

    // ---- queries

    /** Returns whether the deadline has passed. */
    public boolean isExpired(PauseAwareClock.Reading now) {
        // A lease that awaits a registration gets no extra time after a pause. Usually, onClose has already given it
        // 30 seconds to reconnect.
        return state == State.AWAITING_REGISTRATION
                ? now.millis() - deadlineMillis > 0
                : hasPassed(deadlineMillis, now);
    }

    /**
     * Returns whether a deadline has passed. Shortly after a pause of this server, brokers get 30 extra seconds to
     * reconnect. The extra seconds of several pauses do not add up, so repeated pauses cannot keep a dead broker
     * forever.
     */
    public static boolean hasPassed(long deadlineMillis, PauseAwareClock.Reading now) {
        return now.millis() - deadlineMillis > (now.inGrace() ? RECONNECT_MILLIS : 0);
    }

    /** Returns whether a registered broker has sent no heartbeat for half of its timeout. */
    public boolean isOverdue(long now) {
        return !isProvisional() && now - lastHeartbeatMillis > timeoutMillis / 2;
    }

    /** Returns whether the lease relies on the broker's own requests. False for restored and borrowed brokers. */
    public boolean isHeardHere() {
        return state != State.RESTORED && state != State.BORROWED;
    }

    /** Returns whether the broker is provisional: clients get its address, but other brokers of its group do not. */
    public boolean isProvisional() {
        return state != State.REGISTERED && state != State.DETACHED;
    }

    /** Returns whether the broker has sent nothing since this server restored it at its start. */
    public boolean isUnheard() {
        return state == State.RESTORED;
    }

    public boolean isBorrowed() {
        return state == State.BORROWED;
    }

    /**
     * Returns the latest time at which a peer may have received the same heartbeat that this server received last. A
     * broker sends each heartbeat to all servers, but it arrives at slightly different times. The allowed difference is
     * a tenth of the timeout.
     */
    public long lastHeartbeatAtPeersMillis() {
        return lastHeartbeatMillis + timeoutMillis / 10;
    }
}
