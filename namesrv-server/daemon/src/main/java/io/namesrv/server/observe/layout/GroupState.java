package io.namesrv.server.observe.layout;

import io.namesrv.server.json.Labeled;

/** Whether a broker group takes messages, and why not. The HTTP API contains the labels, so the names must not change. */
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
        return switch (this) {
            case IN_SERVICE, DRAINED, READ_ONLY -> false;
            case CUT_OFF, REJECTED, WITHOUT_MASTER, UNRESPONSIVE, LOST -> true;
        };
    }

    /** Returns a rank of the work that ends this state. Advice starts with the group of the lowest rank. */
    public int repairEffort() {
        return switch (this) {
            case IN_SERVICE -> 0;
            case DRAINED -> 1;
            case READ_ONLY -> 2;
            case CUT_OFF -> 3;
            case REJECTED -> 4;
            case WITHOUT_MASTER -> 5;
            case UNRESPONSIVE -> 6;
            case LOST -> 7;
        };
    }
}
