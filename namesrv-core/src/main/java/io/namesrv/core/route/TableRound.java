package io.namesrv.core.route;

import java.util.OptionalLong;

/**
 * The wait for a master to register its whole table once more, after it has omitted topics. A {@link Pass} ends when a
 * built-in topic occurs for the second time, because all parts of a table lie between both occurrences. The round
 * is complete when its last pass ends.
 *
 * @param builtInTopics the bits of {@link RegistrationScope#builtInTopics} that have occurred in this pass
 * @param deadline the time at which the omissions count as confirmed without a further registration; empty unless the
 *     latest table seemed whole
 */
record TableRound(Protection protection, Pass pass, int builtInTopics, OptionalLong deadline) {

    /**
     * A round normally has one pass. A gap in the data versions can be a rejected part, so a second pass then follows.
     * Deletions of topics can cause a gap in every pass, so there is no third one, and a part that is rejected in both
     * passes counts as omitted.
     */
    enum Pass {
        FIRST,
        FIRST_WITH_GAP,
        SECOND
    }

    /** Whether the omitted topics lose their write bit. */
    enum Protection {
        /** They stay writable, because no slave has acted as master. */
        NONE,
        /** They lose it when the round is complete. */
        PENDING,
        /** They have lost it, except for those that the master seemed to create automatically. */
        APPLIED
    }

    static TableRound start(Protection protection) {
        return new TableRound(protection, Pass.FIRST, 0, OptionalLong.empty());
    }

    /** Returns this round after a gap. A gap before the first built-in topic lies outside of the round. */
    TableRound withGap() {
        return pass == Pass.FIRST && builtInTopics != 0
                ? new TableRound(protection, Pass.FIRST_WITH_GAP, builtInTopics, deadline)
                : this;
    }

    boolean isCompletedBy(RegistrationScope scope) {
        return recursIn(scope) && pass != Pass.FIRST_WITH_GAP;
    }

    private boolean recursIn(RegistrationScope scope) {
        return (builtInTopics & scope.builtInTopics()) != 0;
    }

    /** Returns this round after a registration that has not completed it. */
    TableRound continuedBy(RegistrationScope scope) {
        return recursIn(scope)
                ? new TableRound(protection, Pass.SECOND, scope.builtInTopics(), deadline)
                : new TableRound(protection, pass, builtInTopics | scope.builtInTopics(), deadline);
    }

    TableRound withDeadline(OptionalLong newDeadline) {
        return new TableRound(protection, pass, builtInTopics, newDeadline);
    }

    /** Returns whether the master must be asked for its table. With {@code forceRegister=false}, it sends none by itself. */
    boolean needsTable() {
        return protection != Protection.NONE || (builtInTopics == 0 && deadline.isEmpty());
    }
}
