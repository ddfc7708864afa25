package io.namesrv.server.observe.layout;

import io.namesrv.server.json.Phrase;
import io.namesrv.server.request.access.Lockout;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A broker on which this name server cannot count, and what the peers know about it.
 *
 * @param since the last heartbeat, or the time at which the broker left. An eviction does not change it. For a rejected
 *     or borrowed broker, this is the current time.
 * @param witnesses the peers that hear or miss the broker, as {@code evidence} states. For an unconfirmed or rejected
 *     broker, the peers at which it is registered.
 * @param detail the peer of a borrowed broker, or the cause of a rejection
 * @param lockout a rejection of connections that can belong to the broker; null if there is none
 * @param outOfService whether the group was drained, read-only or unused before the outage began
 */
public record Outage(
        String group,
        long id,
        String address,
        Kind kind,
        Instant since,
        Evidence evidence,
        List<String> witnesses,
        Phrase detail,
        @Nullable Lockout lockout,
        boolean outOfService) {

    /** What this name server has observed. */
    public enum Kind {
        /** The broker has not registered since a start or a pause of this server, but is not late yet. */
        UNCONFIRMED,
        LATE,
        SILENT,
        /** The broker is silent, and its group is under a write stop. */
        WRITE_STOPPED,
        BORROWED,
        REJECTED,
        /** The master runs as a slave, and no member has succeeded it. */
        DEMOTED,
        EVICTED,
        DISCONNECTED,
        SHUT_DOWN,
        /** The port of the broker was closed when this server started. */
        STOPPED,
        /** Another broker has taken the ID or the address of the broker. */
        REPLACED;

        /** Returns whether the broker is no longer in the tables. */
        public boolean isRemoval() {
            return switch (this) {
                case UNCONFIRMED, LATE, SILENT, WRITE_STOPPED, BORROWED, REJECTED, DEMOTED -> false;
                case EVICTED, DISCONNECTED, SHUT_DOWN, STOPPED, REPLACED -> true;
            };
        }
    }

    /** What the peers add to the observation. */
    public enum Evidence {
        /** A peer has heard from the broker after this server. */
        HEARD,
        /** Most name servers miss the broker, it has announced its stop, or its port on this machine was closed. */
        DOWN,
        /** The peers do not respond, or have had no time to miss the broker. */
        UNDECIDED,
        NO_PEERS,
        /** An earlier run of this server has confirmed the loss, but the broker still has time to register. */
        BEFORE_START,
        /** Neither this server nor a peer has heard the broker since the start, and it still has time to register. */
        AWAITED
    }

    /** Returns the name of the broker, such as {@code broker-a/0}. */
    public String name() {
        return group + "/" + id;
    }

    /** Returns whether the broker may merely not have registered since the start of this server. */
    public boolean mayStillRegister() {
        return evidence == Evidence.BEFORE_START || evidence == Evidence.AWAITED;
    }

    /** Returns whether the broker is registered here, but may be down. */
    public boolean isUnresponsive() {
        return evidence != Evidence.HEARD && (kind == Kind.LATE || kind == Kind.SILENT || kind == Kind.WRITE_STOPPED);
    }
}
