package io.namesrv.server.cluster.bootstrap;

import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.server.route.snapshot.SnapshotPart;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * The brokers of a name server.
 *
 * @param members the brokers. A confirmed broker has {@link Member#UNLIMITED} time. A provisional broker has the time
 *     until the server removes it, and a broker that was removed or has expired has no time.
 * @param providesTables whether the server has a {@link TableProcessor}. Other servers provide only the responses that
 *     clients get, and list no removed brokers.
 */
record PeerState(List<Member> members, boolean providesTables) {

    /** Decodes the result of {@link #toResponse}. Returns an empty result for any other response. */
    static Optional<PeerState> fromResponse(RemotingCommand response) {
        return response.fields().has(TableProcessor.TABLE_FIELD)
                ? Optional.of(new PeerState(
                        new SnapshotPart().decode(response.bodyBytes()).members(), true))
                : Optional.empty();
    }

    RemotingCommand toResponse() {
        return RemotingCommand.success(SnapshotPart.encode(new RouteSnapshot(0, members, List.of(), List.of())))
                .withExtField(TableProcessor.TABLE_FIELD, TableProcessor.BROKERS);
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
     * Returns whether the brokers of the snapshot that this server does not list count as dead. This assumption is
     * needed only for a server that lists no removed brokers. It may have just started, so it must have confirmed two
     * thirds of the snapshot's groups.
     */
    boolean supersedes(RouteSnapshot snapshot) {
        Set<String> groups = groupNames(snapshot.members());
        int total = groups.size();
        groups.retainAll(groupNames(confirmed()));
        return !providesTables && 3 * groups.size() >= 2 * total;
    }

    static Set<String> groupNames(List<Member> members) {
        return members.stream()
                .map(member -> member.broker().brokerName())
                .collect(Collectors.toCollection(HashSet::new));
    }
}
