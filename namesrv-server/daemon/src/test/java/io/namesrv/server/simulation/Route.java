package io.namesrv.server.simulation;

import java.util.Map;

/** The queues and the addresses of one group in the route of a topic. */
record Route(int queues, int perm, Map<Long, String> addresses) {
    static final int WRITE = 2;

    boolean isWritable() {
        return (perm & WRITE) != 0;
    }

    Route readOnly() {
        return new Route(queues, perm & ~WRITE, addresses);
    }
}
