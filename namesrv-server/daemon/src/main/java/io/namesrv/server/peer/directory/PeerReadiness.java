package io.namesrv.server.peer.directory;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.route.RouteInfoManager;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects that the peers have brokers while this server has none. This server must then report that it is not ready,
 * because its clients would get no routes.
 */
public final class PeerReadiness {
    private final PeerDirectory peers;
    private final RouteInfoManager routes;

    public PeerReadiness(PeerDirectory peers, RouteInfoManager routes) {
        this.peers = peers;
        this.routes = routes;
    }

    public PeerDirectory peers() {
        return peers;
    }

    public boolean isEnabled() {
        return peers.mayLoad();
    }

    /**
     * Returns the addresses of the peers that have brokers, but only if this server has none.
     *
     * <p>A restored or borrowed broker here is not counted if less than a tenth of its lease remains. The server thus
     * becomes unready shortly before its routes disappear.
     */
    public List<String> aheadOfThisServer() {
        if (routes.hasLastingBrokers()) {
            return List.of();
        }
        // A peer may have restored a dead broker from an outdated snapshot. A broker that this server has removed
        // therefore counts only if it has registered at the peer.
        Set<BrokerAddrInfo> removed = routes.offers().stream()
                .filter(BrokerOffer::isRemoved)
                .map(offer -> offer.broker().key())
                .collect(Collectors.toSet());
        return peers.responding().stream()
                .filter(peer -> peer.brokers().listed().stream()
                        .anyMatch(offer -> offer.isRegistered()
                                || !removed.contains(offer.broker().key())))
                .map(PeerView::address)
                .sorted()
                .toList();
    }
}
