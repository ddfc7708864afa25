package io.namesrv.server.observe.status;

import io.namesrv.server.observe.status.ReadinessState.Stage;
import io.namesrv.server.peer.directory.PeerReadiness;
import io.namesrv.server.request.query.StartupGate;
import io.namesrv.server.route.snapshot.RouteSnapshotManager;
import java.time.Clock;

/** Describes the phase of the server between startup and shutdown. */
public final class ServerPhase {
    private final ReadinessState state;
    private final RouteSnapshotManager snapshots;
    private final StartupGate startupGate;
    private final PeerReadiness peers;
    private final Clock clock;

    public ServerPhase(
            ReadinessState state,
            RouteSnapshotManager snapshots,
            StartupGate startupGate,
            PeerReadiness peers,
            Clock clock) {
        this.state = state;
        this.snapshots = snapshots;
        this.startupGate = startupGate;
        this.peers = peers;
        this.clock = clock;
    }

    public ReadinessState state() {
        return state;
    }

    public RouteSnapshotManager snapshots() {
        return snapshots;
    }

    public StartupGate startupGate() {
        return startupGate;
    }

    public PeerReadiness peers() {
        return peers;
    }

    public Clock clock() {
        return clock;
    }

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
