package io.namesrv.server.cluster.bootstrap;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.MemberEdit;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.server.route.change.ChangeOrigin;
import io.namesrv.server.route.change.RouteChangePublisher;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Records the brokers that were removed from the tables. A starting peer drops only these brokers from its snapshot,
 * because other missing brokers may just not have registered here. Thread-safe.
 */
public final class TableHistory implements RouteChangePublisher.Listener {
    /** Above this number, the oldest removals are forgotten. A peer then keeps these brokers until they expire. */
    private static final int REMOVED_MAX = 2_000;

    private record Key(String brokerName, long brokerId, String brokerAddr) {
        static Key of(Broker broker) {
            return new Key(broker.brokerName(), broker.brokerId(), broker.brokerAddr());
        }
    }

    private final MonotonicClock clock;
    private final Map<Key, Member> removed = new LinkedHashMap<>();

    public TableHistory(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Continues the history of the peer whose tables this server has loaded. */
    synchronized void inherit(PeerState peer) {
        peer.removed().forEach(this::recordRemoval);
    }

    @Override
    public synchronized void changed(RouteChange change, ChangeOrigin origin) {
        for (RouteChange.Edit edit : change.edits()) {
            if (edit instanceof MemberEdit member && member.after().isPresent()) {
                removed.remove(Key.of(member.after().get().broker()));
            } else if (edit instanceof MemberEdit member) {
                member.before().ifPresent(row -> recordRemoval(Member.of(row, List.of())));
            }
        }
    }

    private void recordRemoval(Member member) {
        removed.put(Key.of(member.broker()), member.withRemainingMillis(0));
        if (removed.size() > REMOVED_MAX) {
            removed.remove(removed.keySet().iterator().next());
        }
    }

    synchronized boolean wasRemoved(Member member) {
        return removed.containsKey(Key.of(member.broker()));
    }

    /** Returns the state that this server reports to its peers. */
    synchronized PeerState describe(List<BrokerLiveInfo> brokers) {
        long now = clock.millis();
        Map<Key, Member> members = new LinkedHashMap<>(removed);
        for (BrokerLiveInfo row : brokers) {
            Member member = Member.of(row, List.of());
            members.put(
                    Key.of(row.broker()),
                    row.state() == BrokerState.ALIVE
                            ? member
                            : member.withRemainingMillis(Math.max(0, row.timeoutMillis() - row.silentMillis(now))));
        }
        return new PeerState(List.copyOf(members.values()), true);
    }
}
