package io.namesrv.core.data;

/**
 * Whether the master of a group has omitted a topic that is in the group's routes. Routes outlive a topic if it is
 * deleted only at the broker, or if the master loses its store while a slave runs.
 */
public enum Omission {
    /** Nothing suggests that the master lacks the topic. */
    NONE,
    /** The master has not registered the topic yet, but its registrations may not have covered its whole table. */
    AWAITED,
    /** The master has omitted the topic from one whole table. */
    SUSPECTED,
    /** The master has omitted the topic throughout a round of registrations. */
    CONFIRMED;

    /** Returns whether the master can lack the topic. This is normal while its parts arrive, so it only prevents advice. */
    public boolean isPossible() {
        return this != NONE;
    }

    /** Returns whether the master probably lacks the topic. Nothing may then rely on the group as a replacement. */
    public boolean isLikely() {
        return this == SUSPECTED || this == CONFIRMED;
    }

    /** Returns whether the master is known to lack the topic. Findings need this degree, because they can page somebody. */
    public boolean isConfirmed() {
        return this == CONFIRMED;
    }
}
