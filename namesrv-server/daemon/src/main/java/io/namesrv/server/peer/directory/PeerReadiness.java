package io.namesrv.server.peer.directory;

import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.route.RouteInfoManager;
import java.util.List;
import java.util.Map;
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
        Map<List<String>, BrokerOffer> removals = routes.offers().stream()
                .filter(BrokerOffer::isRemoved)
                .collect(Collectors.toMap(PeerReadiness::keyOf, offer -> offer, (earlier, later) -> later));
        return peers.responding().stream()
                .filter(peer -> peer.brokers().listed().stream().anyMatch(offer -> {
                    BrokerOffer removal = removals.get(keyOf(offer));
                    return removal == null
                            || hasOutlived(removal, offer, peer.brokers().queriedAt());
                }))
                .map(PeerView::address)
                .sorted()
                .toList();
    }

    /** Omits the cluster, because servers can store the same broker in different clusters. */
    private static List<String> keyOf(BrokerOffer offer) {
        return List.of(offer.broker().brokerName(), offer.broker().brokerAddr());
    }

    /**
     * Returns whether a peer's offer shows that a broker is alive, although this server has removed it. A peer also offers
     * a dead broker if it has restored it, if it was polled before the removal, or if it is about to evict it too.
     */
    private boolean hasOutlived(BrokerOffer removal, BrokerOffer offer, long polledAt) {
        long now = peers.clocks().brokers().millis();
        return offer.isRegistered()
                && polledAt >= removal.heardAt().orElse(polledAt)
                && now - offer.heardAt().orElse(now) < offer.broker().timeoutMillis();
    }
}
