package io.namesrv.server.observe.layout;

import io.namesrv.server.json.Labeled;

/**
 * Whether producers can send to a topic or a broker group, and why not. The HTTP API contains the labels, so the names must
 * not change. A topic has the {@linkplain #isBetterThan best} state of its groups.
 */
public enum SendState implements Labeled {
    WRITABLE(0),
    /** The master is only restored, and this server has not heard it since its start. */
    RESTORED(1),
    /** Queues accept sends, but a master has returned with fewer read queues of the topic, or without its message type. */
    REDUCED(2),
    /** Producers get queues whose sends can fail, beside any working ones. */
    AT_RISK(3),
    /** The master is in the routes, but does not respond. */
    UNRESPONSIVE(4),
    /** The master runs, but does not have the topic. */
    LACKING(5),
    DRAINED(6),
    /** The master declares no topic as writable ({@code brokerPermission}). */
    GROUP_READ_ONLY(7),
    WITHOUT_MASTER(8),
    /** The group has left the routes of this server. */
    LOST(9),
    /** The topic itself has no write permission or no write queue. */
    READ_ONLY(10),
    DELETED(11),
    /** This server has never had the topic, or has forgotten it. */
    MISSING(12);

    private final int rank;

    SendState(int rank) {
        this.rank = rank;
    }

    /** Returns whether a topic with a group in each of the two states has this state. */
    public boolean isBetterThan(SendState other) {
        return rank < other.rank;
    }

    /** Returns whether producers get queues that are not known to fail. */
    public boolean mayAcceptSends() {
        return acceptsSends() || this == AT_RISK;
    }

    /** Returns whether nothing is known to fail. */
    public boolean acceptsSends() {
        return this == WRITABLE || this == RESTORED || this == REDUCED;
    }
}
