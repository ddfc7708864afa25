package io.namesrv.server.peer.repair;

import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.server.peer.directory.PeerView;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The last transfer of a broker group from a peer. Decides when the group's topics must be read again.
 *
 * @param complete whether no limit has excluded a broker or topic
 * @param absent the topics that were deleted here and were also missing at the peer during this transfer. A deleted
 *     topic is normally not copied back. If one of these topics reappears at the peer, it has been created again, so it
 *     may be copied.
 */
record GroupTransfer(Version version, boolean complete, long at, Set<String> absent) {
    /**
     * A borrowed group's topics are normally read again when the peer reports a change. They are read at this interval
     * if the peer cannot report changes, like Apache's server, or if a limit made the last transfer incomplete.
     */
    private static final long REREAD_MILLIS = 60_000;

    /** The state of a broker group at a peer. When this state changes, the group's topics must be read again. */
    record Version(Set<Member> members, long queueChanges) {
        static Version of(PeerView peer, String group, List<BrokerOffer> offers) {
            Set<Member> members = offers.stream().map(BrokerOffer::member).collect(Collectors.toSet());
            return new Version(members, peer.brokers().of(group).queueChanges());
        }
    }

    /**
     * Returns whether the group needs no new transfer.
     *
     * @param allBorrowed whether this server still borrows all offered brokers
     */
    boolean isCurrent(PeerView peer, String group, List<BrokerOffer> offers, boolean allBorrowed) {
        if (!version.equals(Version.of(peer, group, offers))) {
            return false;
        }
        boolean isRecent = peer.brokers().queriedAt() - at < REREAD_MILLIS;
        boolean reportsChanges = peer.brokers().activity().containsKey(group);
        return complete ? allBorrowed && (isRecent || reportsChanges) : isRecent;
    }
}
