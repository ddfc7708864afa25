package io.namesrv.server.route.incident;

import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.json.Labeled;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The queues that a topic had on a group, and what follows from their absence. */
public record RememberedRow(TopicQueueEntry queues, Status status) {

    /** {@link #after} has the transitions. */
    public enum Status implements Labeled {
        /** Is never a finding, and only explains a missing route. The topics that brokers create for themselves are such. */
        INFORMATIVE,
        /** The topic was in the routes, but this server has not heard the master register it. */
        COPIED,
        /** The master has registered the topic before it left. */
        REGISTERED,
        /** A master has returned, and its whole table lacks the topic. */
        MISSING,
        /** A master has returned, and has the topic with fewer read queues or another message type. */
        REDUCED;

        public boolean isLacking() {
            return this == MISSING || this == REDUCED;
        }

        /** Returns whether the group must get the topic back. */
        public boolean isExpected() {
            return this != INFORMATIVE;
        }
    }

    /** Returns whether a topic has fewer read queues than it had, or has lost its message type. */
    public static boolean isReduced(TopicQueueEntry current, TopicQueueEntry earlier) {
        return current.declared().readQueueNums() < earlier.declared().readQueueNums()
                || current.attributes().hasLostTypeOf(earlier.attributes());
    }

    RememberedRow with(Status other) {
        return other == status ? this : new RememberedRow(queues, other);
    }

    /**
     * Returns the status of a topic while a master is registered; empty if the entry ends.
     *
     * @param current the queues of the topic in the tables
     * @param whole whether the master has registered its whole table
     */
    Optional<Status> after(@Nullable TopicQueueEntry current, boolean whole) {
        if (current != null && current.isRegistered()) {
            if (!status.isExpected()) {
                return Optional.empty();
            }
            // A broker with a restricted permission registers no attributes, so the comparison of the type must wait.
            return isReduced(current, queues)
                    ? Optional.of(Status.REDUCED)
                    : Optional.of(Status.REGISTERED).filter(_ -> hidesType(current));
        }
        return switch (status) {
            case INFORMATIVE, COPIED -> whole ? Optional.empty() : Optional.of(status);
            case REGISTERED, MISSING, REDUCED -> Optional.of(whole ? Status.MISSING : status);
        };
    }

    private boolean hidesType(TopicQueueEntry current) {
        return current.attributes().hidesTypeOf(queues.attributes());
    }

    /** Returns whether this row stays when a broker leaves with another row of the same topic. */
    boolean outranks(RememberedRow later) {
        return status.isExpected()
                && (later.status != Status.REGISTERED
                        || (status != Status.COPIED && (isReduced(later.queues, queues) || hidesType(later.queues))));
    }
}
