package io.namesrv.server.wiring;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.server.config.MemoryBudget;
import io.namesrv.server.observe.metrics.RouteChangeMetrics;
import io.namesrv.server.peer.directory.PeerDirectory;
import io.namesrv.server.peer.repair.BrokerLoader;
import io.namesrv.server.peer.repair.DrainHistory;
import io.namesrv.server.peer.repair.DrainLoader;
import io.namesrv.server.peer.repair.KeyLoader;
import io.namesrv.server.peer.repair.PeerRepair;
import io.namesrv.server.request.query.RouteEpoch;
import io.namesrv.server.request.query.RouteQueryService;
import io.namesrv.server.request.query.RouteResponseCache;
import io.namesrv.server.request.query.RouteWatchers;
import io.namesrv.server.request.usage.TopicUsage;
import io.namesrv.server.route.change.KVConfigRouteListener;
import io.namesrv.server.route.change.MinBrokerIdNotifier;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.namesrv.server.route.change.RouteEventRecorder;
import io.namesrv.server.route.change.VersionTimestamps;
import io.namesrv.server.route.incident.Dismissals;
import io.namesrv.server.route.incident.RemovalHistory;
import io.namesrv.server.route.liveness.SilenceMonitor;
import io.namesrv.server.route.liveness.StoppedBrokerFinder;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The components that respond to route queries, publish route changes and repair the routes.
 *
 * @param changePublisher notifies listeners of each change of the route tables
 */
public record RouteModule(
        RouteQueryService queryService,
        RouteResponseCache responseCache,
        RouteWatchers watchers,
        VersionTimestamps timestamps,
        RemovalHistory removals,
        RouteChangePublisher changePublisher,
        TopicUsage usage,
        DrainHistory drains,
        SilenceMonitor silence,
        PeerRepair repair) {

    /**
     * Creates the components, and registers listeners for the key/value settings that affect routes.
     *
     * @param sender sends notifications to brokers
     */
    public static RouteModule create(
            PersistentState state, ServerContext context, RemotingClient sender, PeerDirectory peers) {
        RouteInfoManager routes = state.routes();
        KVConfigManager kvConfig = state.kvConfig();
        long heapMax = Runtime.getRuntime().maxMemory();
        RouteEpoch epoch = new RouteEpoch(context.wallClock());
        RouteQueryService queryService = new RouteQueryService(routes, kvConfig, context.dynamicConfig(), epoch);
        RouteWatchers watchers =
                new RouteWatchers(routes, queryService, context.executors().routes(), context.config());
        VersionTimestamps timestamps = new VersionTimestamps(context.wallClock());
        RemovalHistory removals = new RemovalHistory(
                routes,
                context.eventLog(),
                context.wallClock(),
                context.clock(),
                MemoryBudget.rememberedTopicsMax(heapMax));
        DrainHistory drains =
                new DrainHistory(routes, state.keyTimes(), context.clocks().steady());
        RouteChangePublisher changePublisher = new RouteChangePublisher(
                new MinBrokerIdNotifier(routes, sender, context.dynamicConfig()),
                List.of(
                        timestamps, // first, because the response to an HTTP wait contains the time
                        (change, origin) -> watchers.monitor().onRouteChange(change),
                        new RouteChangeMetrics(context.metrics()),
                        removals,
                        drains,
                        new RouteEventRecorder(context.eventLog(), routes, removals.plannedWork(), context.clock())));
        KVConfigRouteListener.subscribe(kvConfig, routes, changePublisher);
        context.dynamicConfig().addListener(watchers::onSettingsChanged);

        return new RouteModule(
                queryService,
                new RouteResponseCache(routes, epoch, queryService, MemoryBudget.routeCacheMax(heapMax)),
                watchers,
                timestamps,
                removals,
                changePublisher,
                new TopicUsage(routes, context.clock(), context.wallClock(), MemoryBudget.topicUsageMax(heapMax)),
                drains,
                new SilenceMonitor(
                        routes,
                        queryService.writeStops(),
                        changePublisher,
                        peers,
                        context.dynamicConfig(),
                        context.eventLog(),
                        context.clock()),
                new PeerRepair(
                        context.dynamicConfig(),
                        peers,
                        new BrokerLoader(routes, changePublisher, drains, removals.topics()),
                        new KeyLoader(kvConfig, state.keyTimes(), context.eventLog()),
                        new DrainLoader(routes, changePublisher, drains),
                        context.eventLog()));
    }

    /** Removes the restored brokers of this machine that have stopped. Call it at the start, after the peers were polled. */
    public void removeStoppedBrokers(RouteInfoManager routes) {
        Set<List<String>> heardByPeers = repair.peers().responding().stream()
                .flatMap(peer -> peer.brokers().registered().stream())
                .map(offer ->
                        List.of(offer.broker().brokerName(), offer.broker().brokerAddr()))
                .collect(Collectors.toSet());
        List<BrokerLiveInfo> stopped = StoppedBrokerFinder.find(routes.brokers().stream()
                .filter(broker -> !heardByPeers.contains(List.of(broker.brokerName(), broker.brokerAddr())))
                .toList());
        if (!stopped.isEmpty()) {
            changePublisher.brokersRemoved(routes.removeStopped(stopped), "start");
        }
    }

    public Dismissals dismissals() {
        return removals.dismissals(changePublisher);
    }

    /** Removes deleted topics from the usage records. Can read all topics. */
    public void cleanUpUsage() {
        usage.removeDeletedTopics(removals);
    }
}
