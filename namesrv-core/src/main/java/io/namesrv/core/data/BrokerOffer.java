package io.namesrv.core.data;

import java.util.OptionalLong;

/**
 * A peer's report about one broker. Use {@link #isRegistered} and {@link #isRemoved} to get the broker's state at the
 * peer. If both are false, the broker is provisional there.
 *
 * @param member the broker. Its {@code remainingMillis} is {@link RouteSnapshot.Member#UNLIMITED} if it is registered,
 *     and 0 if it is removed.
 * @param heardAt the time of the broker's last heartbeat at the peer, on the clock of this server; empty if it is
 *     unknown. For a removed broker, this is the last time at which it may have been alive.
 */
public record BrokerOffer(RouteSnapshot.Member member, OptionalLong heardAt) {
    public Registration.Broker broker() {
        return member.broker();
    }

    public boolean isRegistered() {
        return member.remainingMillis() == RouteSnapshot.Member.UNLIMITED;
    }

    public boolean isRemoved() {
        return member.remainingMillis() <= 0;
    }
}
