package io.namesrv.server.simulation;

import static io.namesrv.server.simulation.SimulatedBroker.MASTER_ID;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Derives from the steps at which servers a restart of the master must have ended the non-sticky drain of one group.
 *
 * <p>The drain ends at a server when the master registers there after an interruption. The only excuse is a peer that
 * may have the drain, and has noticed no interruption. This excuse does not count if another peer knows of the end.
 */
final class EndedDrains {
    private final SimulatedGroup group;

    private final Set<SimulatedServer> ended = new HashSet<>();

    /** The servers that lacked the master at their last poll, and got an excuse from a peer. */
    private final Set<SimulatedServer> excused = new HashSet<>();

    /** The servers that have run since the last drain. Empty unless that drain has reached all servers. */
    private final Set<SimulatedServer> drained = new HashSet<>();

    /** The servers that must report the end of the last drain to their peers. */
    private final Set<SimulatedServer> informed = new HashSet<>();

    EndedDrains(SimulatedGroup group) {
        this.group = group;
    }

    boolean hasEndedAt(SimulatedServer server) {
        return ended.contains(server) && listsMaster(server);
    }

    /** Records that an operator has begun or undone a drain at these servers. */
    void changed(List<SimulatedServer> servers) {
        servers.forEach(ended::remove);
        informed.clear();
        drained.clear();
        if (servers.size() == Step.ALL_SERVERS.size()
                && servers.stream().allMatch(server -> server.model().isDrained(group.kind()))) {
            drained.addAll(servers);
        }
    }

    void stopped(SimulatedServer server) {
        List.of(ended, excused, drained, informed).forEach(servers -> servers.remove(server));
    }

    /** Records that the master has registered on a new connection at a server that had lost it. */
    void masterReturned(SimulatedServer server) {
        if (excused.contains(server)) {
            ended.remove(server);
            return;
        }
        ended.add(server);
        if (drained.contains(server) && server.settings().limit() == ClusterSettings.Limit.NONE) {
            informed.add(server);
        }
    }

    /**
     * Records a poll.
     *
     * @param known the peers that the server has reached in earlier polls since its start
     */
    void polled(SimulatedServer server, List<SimulatedServer> peers, Set<SimulatedServer> known) {
        excused.remove(server);
        boolean hasRestarted = !drained.contains(server);
        List<SimulatedServer> informants = peers.stream()
                .filter(peer -> !peer.isApache() && informed.contains(peer) && listsMaster(peer))
                .toList();
        if (hasRestarted && !known.containsAll(informants)) {
            informed.add(server);
        }
        if (!informants.isEmpty() || (hasRestarted && informed.contains(server))) {
            if (hasRestarted && listsMaster(server)) {
                ended.add(server);
            }
        } else if (!listsMaster(server)) {
            ended.remove(server);
            informed.remove(server);
            if (peers.stream().anyMatch(this::givesExcuse)) {
                excused.add(server);
            }
        } else if (peers.stream().anyMatch(this::givesExcuse)) {
            ended.remove(server);
            informed.remove(server);
        }
    }

    private boolean givesExcuse(SimulatedServer peer) {
        return !peer.isApache()
                && !hasEndedAt(peer)
                && group.allAddresses().stream().anyMatch(broker -> {
                    BrokerTrace trace = peer.traceOf(broker);
                    boolean isHeard =
                            trace.hasEnded() ? trace.heardAt > trace.endedAt : Grace.TIMEOUT.applies(peer, broker);
                    return trace.isMaster && isHeard;
                });
    }

    private boolean listsMaster(SimulatedServer server) {
        return server.model().members(group.kind()).containsKey(MASTER_ID);
    }
}
