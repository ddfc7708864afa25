package io.namesrv.server.bootstrap;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.MemberEdit;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.server.route.ChangeOrigin;
import io.namesrv.server.route.RouteChangePublisher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records what a starting peer needs to interpret the tables of this server. Shortly after the start, a missing broker
 * may just not have registered yet. During this time, the history lists the brokers that were removed. Thread-safe.
 */
public final class TableHistory implements RouteChangePublisher.Listener {
    /**
     * The time after the start within which every live broker registers. A broker registers at least once a minute, and
     * can use an outdated DNS record for another 30 seconds.
     */
    static final Duration REGISTRATION_TIME = Duration.ofMinutes(2);

    /** Further removals are not recorded. A peer then keeps these brokers of its snapshot until they expire. */
    private static final int REMOVED_MAX = 10_000;

    private record Key(String brokerName, long brokerId, String brokerAddr) {}

    private final MonotonicClock clock;
    private final Map<Key, Member> removed = new HashMap<>();
    private long startedAt;
    private boolean startedWithData;
    private boolean complete;

    public TableHistory(MonotonicClock clock) {
        this.clock = clock;
        this.startedAt = clock.millis();
    }

    /**
     * Records that the server is about to accept registrations.
     *
     * @param withData whether the server has loaded data from its disk or from a peer
     */
    synchronized void start(boolean withData) {
        startedAt = clock.millis();
        startedWithData = withData;
    }

    /** Continues the history of the peer whose tables this server has loaded. */
    synchronized void inherit(PeerState peer) {
        complete = peer.coverage() == PeerState.Coverage.COMPLETE && peer.hasConfirmedBrokers();
        peer.removed().forEach(this::recordRemoval);
    }

    @Override
    public synchronized void changed(RouteChange change, ChangeOrigin origin) {
        if (isComplete()) {
            removed.clear();
            return;
        }
        for (RouteChange.Edit edit : change.edits()) {
            if (edit instanceof MemberEdit member && member.after().isEmpty()) {
                member.before().ifPresent(row -> recordRemoval(Member.of(row, List.of())));
            }
        }
    }

    private void recordRemoval(Member member) {
        if (removed.size() < REMOVED_MAX) {
            Broker broker = member.broker();
            removed.put(
                    new Key(broker.brokerName(), broker.brokerId(), broker.brokerAddr()),
                    member.withRemainingMillis(0));
        }
    }

    private boolean isComplete() {
        return complete || clock.millis() - startedAt > REGISTRATION_TIME.toMillis();
    }

    /** Returns the state that this server reports to its peers. */
    synchronized PeerState describe(List<BrokerLiveInfo> brokers, boolean sticky) {
        long now = clock.millis();
        boolean isComplete = isComplete();
        List<Member> members = new ArrayList<>(isComplete ? List.of() : removed.values());
        for (BrokerLiveInfo row : brokers) {
            Member member = Member.of(row, List.of());
            members.add(
                    row.state() == BrokerState.ALIVE
                            ? member
                            : member.withRemainingMillis(Math.max(0, row.timeoutMillis() - row.silentMillis(now))));
        }
        return new PeerState(
                members,
                isComplete ? PeerState.Coverage.COMPLETE : PeerState.Coverage.PARTIAL,
                sticky,
                startedWithData ? Long.MAX_VALUE : now - startedAt);
    }
}
