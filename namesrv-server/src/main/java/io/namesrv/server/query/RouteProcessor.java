package io.namesrv.server.query;

import io.namesrv.remoting.Connection;
import io.namesrv.remoting.DeferredResponse;
import io.namesrv.remoting.RejectionPolicy;
import io.namesrv.remoting.RequestContext;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.protocol.RequestHeaders.RouteWait;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Handles route queries (105). */
public final class RouteProcessor {
    private final RouteQueryService queryService;
    private final RouteWatchers watchers;
    private final RouteResponseCache cache;
    private final StartupGate startupGate;

    public RouteProcessor(
            RouteQueryService queryService, RouteWatchers watchers, RouteResponseCache cache, StartupGate startupGate) {
        this.queryService = queryService;
        this.watchers = watchers;
        this.cache = cache;
        this.startupGate = startupGate;
    }

    /**
     * Returns the cached response, or a response with code 17 if the topic does not exist. Returns null if {@link
     * #getRouteInfoByTopic} must handle the query. Called on the I/O thread.
     */
    @Nullable
    public PreparedResponse respondFromCache(Connection connection, FastHeaderParser request) {
        return isNotReady() ? null : cache.find(request);
    }

    public CompletionStage<RemotingCommand> getRouteInfoByTopic(RequestContext context, RemotingCommand request)
            throws RemotingCommandException {
        RouteQuery query = RouteQuery.from(request);
        RouteView view = queryService.currentView(query.topic());
        if (isNotReady()) {
            rejectUnlessGroupIsKnown(request, view);
        }
        if (view.diffEnabled() && request.fields().has(RouteWatchRequest.FIELD) && !request.isOneway()) {
            return watchers.watch(
                    new RouteWatchRequest(request, queryService),
                    context.connection(),
                    RouteWait.from(request.fields()).timeout());
        }
        if (view.isVersionedFor(query)) {
            Duration maxWait = RouteWait.from(request.fields()).timeout();
            if (!maxWait.isZero() && view.isUnchangedFor(query) && !request.isOneway()) {
                Optional<DeferredResponse> deferred = watchers.tryWatch(
                        query,
                        view.version(),
                        context.connection(),
                        maxWait,
                        () -> respond(query, queryService.currentView(query.topic())));
                if (deferred.isPresent()) {
                    return deferred.get();
                }
                view = queryService.currentView(query.topic()); // the route may have changed in the meantime
            }
        }
        return CompletableFuture.completedFuture(respond(query, view));
    }

    private RemotingCommand respond(RouteQuery query, RouteView view) {
        return view.toResponse(query, variant -> cache.body(view, variant));
    }

    /**
     * Rejects a query during the waiting time after the start. A broker that queries its group gets the members that
     * have registered so far. If no member has registered yet, that query is rejected too, because the broker
     * would conclude that it is alone.
     */
    private static void rejectUnlessGroupIsKnown(RemotingCommand request, RouteView view)
            throws RemotingCommandException {
        boolean groupQuery = RejectionPolicy.isGroupQuery(request);
        if (!groupQuery || view.route().isEmpty()) {
            throw new RemotingCommandException(
                    groupQuery ? ResponseCode.SYSTEM_BUSY : ResponseCode.SYSTEM_ERROR, "name server not ready");
        }
    }

    private boolean isNotReady() {
        return startupGate.remainingMillis() > 0;
    }
}
