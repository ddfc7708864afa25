package io.namesrv.server.request.query;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.server.protocol.ResponseBodyEncoder;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.route.view.AddressView;
import java.util.Comparator;
import java.util.Optional;

/** Handles the queries that return brokers regardless of a topic: clusters (106) and system topics (304). */
public final class ClusterProcessor {
    private final RouteInfoManager routes;
    private final RouteQueryService queryService;
    private final RouteResponseCache cache;

    public ClusterProcessor(RouteInfoManager routes, RouteQueryService queryService, RouteResponseCache cache) {
        this.routes = routes;
        this.queryService = queryService;
        this.cache = cache;
    }

    public RemotingCommand getBrokerClusterInfo(Connection connection, RemotingCommand request)
            throws RemotingCommandException {
        AddressView view = countedView(connection, request);
        Dialect dialect = request.fields().bool("acceptStandardJsonOnly") ? Dialect.STANDARD : Dialect.BARE_KEYS;
        return RemotingCommand.success(cache.clusterInfo(view, dialect));
    }

    public RemotingCommand getSystemTopicList(Connection connection, RemotingCommand request)
            throws RemotingCommandException {
        AddressView view = countedView(connection, request);
        RouteOrder order = queryService.order();
        SystemTopics topics = routes.systemTopicList(order);
        if (!view.isNone()) {
            // Any broker can list its system topics, but the client must be able to reach it.
            ClusterInfo clusters = routes.clusterInfo();
            Comparator<String> names =
                    order.inGroupTable(clusters.brokerAddrTable().size());
            Optional<String> address = view.apply(clusters).brokerAddrTable().values().stream()
                    .min(Comparator.comparing(BrokerData::brokerName, names))
                    .map(BrokerData::minBrokerAddr);
            topics = new SystemTopics(topics.names(), address);
        }
        return RemotingCommand.success(ResponseBodyEncoder.systemTopics(topics));
    }

    private AddressView countedView(Connection connection, RemotingCommand request) throws RemotingCommandException {
        AddressView view =
                queryService.addressViews().forRequest(connection, request).get();
        queryService.addressViews().countResponse(view);
        return view;
    }
}
