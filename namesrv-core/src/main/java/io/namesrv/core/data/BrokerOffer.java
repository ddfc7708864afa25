package io.namesrv.core.data;

import java.util.OptionalLong;

/**
 * A peer's report about one broker. {@code member.remainingMillis()} encodes the broker's state at the peer:
 * {@link RouteSnapshot.Member#UNLIMITED} means registered, 0 means removed, and any other value means provisional.
 *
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
