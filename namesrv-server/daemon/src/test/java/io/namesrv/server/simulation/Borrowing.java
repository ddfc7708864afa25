package io.namesrv.server.simulation;

import static io.namesrv.server.simulation.BrokerTrace.NEVER;
import static io.namesrv.server.simulation.SimulatedCluster.POLL_MILLIS;

import java.util.HashMap;
import java.util.Map;

/** Follows for how long the peers of a server give it a reason to list a broker. */
final class Borrowing {
    /** Apache NameServer reports no heartbeats, so each poll in which it lists the broker counts for this time. */
    private static final long APACHE_MILLIS = 75_000;

    /** Apache NameServer can list a dead broker for this time, so such a listing counts only until the next poll. */
    private static final long APACHE_EVICTION_MILLIS = 135_000;

    /** The broker may stay for {@code millis} from {@code since}, because the peer heard from it at {@code heardAt}. */
    private record Report(long heardAt, long since, long millis) {}

    private final Map<SimulatedServer, Report> byPeer = new HashMap<>();
    private final SimulatedServer server;
    private final SimulatedBroker broker;

    Borrowing(SimulatedServer server, SimulatedBroker broker) {
        this.server = server;
        this.broker = broker;
    }

    /** Records what a poll of a peer would show now. */
    void observe(SimulatedServer peer, long now) {
        BrokerTrace trace = peer.traceOf(broker);
        if (peer.isApache()) {
            if (peer.model().lists(broker.address())) {
                byPeer.put(peer, new Report(trace.heardAt, now, APACHE_MILLIS));
            }
        } else if (trace.registered && (!trace.hasEnded() || Grace.GAVE_UP.applies(peer, broker))) {
            byPeer.put(peer, new Report(trace.heardAt, trace.heardAt, broker.group().timeoutMillis));
        } else if (trace.hasEnded()) {
            byPeer.computeIfPresent(
                    peer,
                    (key, last) -> last.since() + last.millis() > now ? new Report(last.heardAt(), now, 0) : last);
        }
    }

    /** Returns the time after which the next scan must remove the broker. */
    long deadline() {
        BrokerTrace own = server.traceOf(broker);
        long deadline = NEVER;
        for (Map.Entry<SimulatedServer, Report> entry : byPeer.entrySet()) {
            Report report = entry.getValue();
            boolean isNews = report.heardAt() > own.endedAt
                    && (entry.getKey().isApache() || own.hasEnded() || report.heardAt() > own.heardAt);
            if (isNews) {
                boolean isWeak = entry.getKey().isApache()
                        && own.registered
                        && report.since() - own.heardAt <= APACHE_EVICTION_MILLIS;
                long millis = isWeak ? POLL_MILLIS : report.millis();
                deadline = Math.max(deadline, server.postpone(report.since(), millis + POLL_MILLIS));
            }
        }
        if (deadline != NEVER && own.heardAt > own.endedAt) { // the broker's own heartbeats keep it too
            deadline = Math.max(deadline, server.postpone(own.heardAt, broker.group().timeoutMillis));
        }
        return deadline;
    }
}
