package io.namesrv.server.observe.layout;

import io.namesrv.server.json.Labeled;

/**
 * Whether a broker group takes messages, and why not. The HTTP API contains the labels, so the names must not change.
 * After the first constant, the states that are easiest to end come first.
 */
public enum GroupState implements Labeled {
    IN_SERVICE,
    /** An operator has removed the write permission at this name server. */
    DRAINED,
    /** The master declares no topic as writable, which is the effect of its setting {@code brokerPermission}. */
    READ_ONLY,
    /** This name server does not hear from the master, but a peer does. */
    CUT_OFF,
    /** This name server rejects the registrations of the master. */
    REJECTED,
    WITHOUT_MASTER,
    /** The master is in the routes, but does not respond or has missed a heartbeat. */
    UNRESPONSIVE,
    /** No member is in the routes. */
    LOST;

    /** Returns whether the state is neither normal nor chosen by an operator. */
    public boolean isFailure() {
        return compareTo(CUT_OFF) >= 0;
    }
}
