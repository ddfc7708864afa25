package io.namesrv.server.observe.status;

/** Stores the port of the server, and whether the server is ready or stopping. Thread-safe. */
public final class ReadinessState {
    private volatile int port;
    private volatile boolean serving;
    private volatile boolean shuttingDown;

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

    /** Marks the server as ready. Must be called after all components have started. */
    public void setReady() {
        serving = true;
    }

    /**
     * Marks the server as stopping. From now on, the readiness probe fails, so that load balancers send new callers to
     * another name server.
     */
    public void setStopping() {
        shuttingDown = true;
        serving = false;
    }

    /** Returns the open port. Before the server has started, returns the configured port. */
    public int port() {
        return port;
    }

    boolean isStopping() {
        return shuttingDown;
    }

    /** Returns whether the port is open and the server is not stopping. */
    public boolean isReady() {
        return serving;
    }
}
