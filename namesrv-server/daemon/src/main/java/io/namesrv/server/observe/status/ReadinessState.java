package io.namesrv.server.observe.status;

import io.namesrv.server.json.Labeled;

/** Stores the port of the server, and its stage. Thread-safe. */
public final class ReadinessState {
    /** The stages between startup and shutdown. */
    public enum Stage implements Labeled {
        STARTING,
        LOADING,
        /** All components have started, and the port is open. */
        READY,
        /** The readiness probe fails, so that load balancers send new callers to another name server. */
        STOPPING
    }

    private volatile int port;
    private volatile Stage stage = Stage.STARTING;

    /**
     * Creates the state of a server that has not started yet.
     *
     * @param port the configured port
     */
    public ReadinessState(int port) {
        this.port = port;
    }

    /** Stores the port that the server has opened. */
    public void setPort(int bound) {
        port = bound;
    }

    public void setStage(Stage next) {
        stage = next;
    }

    /** Returns the open port. Before the server has started, returns the configured port. */
    public int port() {
        return port;
    }

    public Stage stage() {
        return stage;
    }
}
