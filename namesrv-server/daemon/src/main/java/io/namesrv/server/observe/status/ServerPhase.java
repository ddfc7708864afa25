package io.namesrv.server.observe.status;

import io.namesrv.server.observe.status.ReadinessState.Stage;
import io.namesrv.server.peer.directory.PeerReadiness;
import io.namesrv.server.request.query.StartupGate;
import io.namesrv.server.route.snapshot.RouteSnapshotManager;
import java.time.Clock;

/** Describes the phase of the server between startup and shutdown. */
public record ServerPhase(
        ReadinessState state,
        RouteSnapshotManager snapshots,
        StartupGate startupGate,
        PeerReadiness peers,
        Clock clock) {

    /**
     * Returns whether the server is ready and accepts route queries. Until the server is ready, its route tables can be
     * incomplete.
     */
    public boolean servesRoutes() {
        return state.stage() == Stage.READY && startupGate.remainingMillis() == 0;
    }

    Stage stage() {
        return snapshots.loading().isPresent() ? Stage.LOADING : state.stage();
    }
}
