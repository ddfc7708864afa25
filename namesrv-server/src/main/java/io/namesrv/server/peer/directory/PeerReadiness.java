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
     * If this server has no brokers, returns the addresses of the peers that have brokers. A restored or borrowed
     * broker at this server already counts as gone in the last tenth of its lease, so that the server becomes unready
     * before the routes disappear.
     */
    public List<String> aheadOfThisServer() {
        if (routes.hasLastingBrokers()) {
            return List.of();
        }
        // Ignore a broker that this server has removed, unless it is registered at the peer. The peer may only have
        // restored it from an outdated snapshot.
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
