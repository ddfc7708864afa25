package io.namesrv.server.observe.status;

import io.namesrv.server.cluster.bootstrap.Peers;
import io.namesrv.server.request.query.StartupGate;
import io.namesrv.server.route.snapshot.RouteSnapshotManager;

/** Describes the phase of the server between startup and shutdown. */
public record ServerPhase(ReadinessState state, RouteSnapshotManager snapshots, StartupGate startupGate, Peers peers) {

    /**
     * Returns whether the server is ready and accepts route queries. Until the server is ready, its route tables can be
     * incomplete.
     */
    public boolean servesRoutes() {
        return state.isReady() && startupGate.remainingMillis() == 0;
    }

    /** Returns {@code starting}, {@code loading}, {@code ready} or {@code stopping}. */
    String label() {
        if (state.isReady()) {
            return "ready";
        }
        if (state.isStopping()) {
            return "stopping";
        }
        return snapshots.loading().isPresent() ? "loading" : "starting";
    }
}
