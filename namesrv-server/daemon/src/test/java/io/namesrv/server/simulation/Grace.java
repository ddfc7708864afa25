package io.namesrv.server.simulation;

import static io.namesrv.server.simulation.BrokerTrace.NEVER;

import io.namesrv.server.simulation.ClusterSettings.Feature;
import io.namesrv.server.simulation.ClusterSettings.Peers;

/**
 * The only reasons for which a server may list a dead broker that Apache NameServer does not list. Each reason has a
 * deadline, and the first scan after it must remove the broker. A pause of the server postpones a deadline by its own
 * length. Any number of pauses add 30 seconds to that, and so does {@code evictionBrake}.
 * {@code docs/failures.md} has the same list.
 */
enum Grace {
    /** The broker's own timeout has not passed. Apache NameServer ignores heartbeats after it has evicted a broker. */
    TIMEOUT(true) {
        @Override
        long deadline(SimulatedServer server, SimulatedBroker broker) {
            BrokerTrace trace = server.traceOf(broker);
            return trace.registered && !trace.hasEnded()
                    ? server.postpone(trace.heardAt, broker.group().timeoutMillis)
                    : NEVER;
        }
    },

    /** The broker comes from the snapshot or a peer. Its timeout begins with the start of the server. */
    RESTORED(false) {
        @Override
        long deadline(SimulatedServer server, SimulatedBroker broker) {
            BrokerTrace trace = server.traceOf(broker);
            // Apache NameServer does not report the timeout of a broker.
            long timeout = server.settings().peers() == Peers.WITH_APACHE
                    ? SimulatedGroup.DEFAULT_TIMEOUT_MILLIS
                    : broker.group().timeoutMillis;
            return trace.registered || trace.hasEnded()
                    ? NEVER
                    : server.postpone(Math.max(server.startedAt(), trace.heardAt), timeout);
        }
    },

    /** The connection has closed after the server kept the broker waiting. The broker has 30 seconds to return. */
    GAVE_UP(false) {
        @Override
        long deadline(SimulatedServer server, SimulatedBroker broker) {
            BrokerTrace trace = server.traceOf(broker);
            return trace.hasEnded() && trace.mayHaveGivenUp
                    ? server.postpone(Math.max(trace.endedAt, trace.heardAt), MILLIS)
                    : NEVER;
        }
    },

    /** With {@code repairFromPeers}, a peer has heard from the broker later. The broker stays one poll longer than there. */
    BORROWED(false) {
        @Override
        long deadline(SimulatedServer server, SimulatedBroker broker) {
            return server.settings().has(Feature.REPAIR)
                    ? server.borrowingOf(broker).deadline()
                    : NEVER;
        }
    };

    static final long MILLIS = 30_000;

    /** Whether group queries may show the broker too. */
    final boolean visibleToBrokers;

    Grace(boolean visibleToBrokers) {
        this.visibleToBrokers = visibleToBrokers;
    }

    abstract long deadline(SimulatedServer server, SimulatedBroker broker);

    boolean applies(SimulatedServer server, SimulatedBroker broker) {
        return server.scannedAt() <= deadline(server, broker);
    }
}
