package io.namesrv.server.bootstrap;

import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.remoting.protocol.ExtFields;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.server.snapshot.SnapshotPart;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * The brokers of a name server, and what it can know about other brokers.
 *
 * @param members the brokers. A confirmed broker has {@link Member#UNLIMITED} time. A provisional broker has the time
 *     until the server removes it, and a broker that was removed or has expired has no time.
 * @param sticky whether the server has {@code permWipeSticky}; true if this is unknown
 * @param historyMillis the time since the server started without any data; {@link Long#MAX_VALUE} if it loaded data,
 *     or if this is unknown
 */
record PeerState(List<Member> members, Coverage coverage, boolean sticky, long historyMillis) {
    /** Whether a server lists every live broker. */
    enum Coverage {
        COMPLETE,
        /** The server has started recently, and brokers may still have to register. */
        PARTIAL,
        /** The server provides only the responses that clients get, like Apache's servers. */
        UNKNOWN
    }

    private static final String COMPLETE_FIELD = "complete";
    private static final String STICKY_FIELD = "permWipeSticky";
    private static final String HISTORY_FIELD = "historyMillis";

    static PeerState withUnknownCoverage(List<Member> members) {
        return new PeerState(members, Coverage.UNKNOWN, true, Long.MAX_VALUE);
    }

    /** Decodes the result of {@link #toResponse}. Returns an empty result for any other response. */
    static Optional<PeerState> fromResponse(RemotingCommand response) {
        ExtFields fields = response.fields();
        if (!fields.has(COMPLETE_FIELD)) {
            return Optional.empty();
        }
        return Optional.of(new PeerState(
                new SnapshotPart().decode(response.bodyBytes()).members(),
                fields.bool(COMPLETE_FIELD) ? Coverage.COMPLETE : Coverage.PARTIAL,
                fields.bool(STICKY_FIELD),
                fields.optionalLong(HISTORY_FIELD).orElse(Long.MAX_VALUE)));
    }

    RemotingCommand toResponse() {
        return RemotingCommand.success(SnapshotPart.encode(new RouteSnapshot(0, members, List.of(), List.of())))
                .withExtFields(Map.of(
                        COMPLETE_FIELD, Boolean.toString(coverage == Coverage.COMPLETE),
                        STICKY_FIELD, Boolean.toString(sticky),
                        HISTORY_FIELD, Long.toString(historyMillis)));
    }

    /** Returns the brokers that have registered at the server. */
    List<Member> confirmed() {
        return withRemainingMillis(millis -> millis == Member.UNLIMITED);
    }

    List<Member> provisional() {
        return withRemainingMillis(millis -> millis > 0 && millis != Member.UNLIMITED);
    }

    List<Member> removed() {
        return withRemainingMillis(millis -> millis <= 0);
    }

    private List<Member> withRemainingMillis(LongPredicate filter) {
        return members.stream()
                .filter(member -> filter.test(member.remainingMillis()))
                .toList();
    }

    boolean hasConfirmedBrokers() {
        return !confirmed().isEmpty();
    }

    boolean hasBrokers() {
        return members.stream().anyMatch(member -> member.remainingMillis() > 0);
    }

    /**
     * Returns whether a broker of the snapshot that this server does not list is dead. A server with unknown coverage
     * may have just started, so it must have confirmed two thirds of the snapshot's groups.
     */
    boolean supersedes(RouteSnapshot snapshot) {
        if (coverage != Coverage.UNKNOWN) {
            return coverage == Coverage.COMPLETE;
        }
        Set<String> groups = groupNames(snapshot.members());
        int total = groups.size();
        groups.retainAll(groupNames(confirmed()));
        return 3 * groups.size() >= 2 * total;
    }

    private static Set<String> groupNames(List<Member> members) {
        return members.stream()
                .map(member -> member.broker().brokerName())
                .collect(Collectors.toCollection(HashSet::new));
    }
}
