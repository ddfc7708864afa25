package io.namesrv.server.route.change;

import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.json.Labeled;
import java.util.Optional;
import java.util.stream.Stream;

/** Why a broker, or the queues of a topic, were removed. */
public enum RemovalReason implements Labeled {
    EVICTED,
    CONNECTION_CLOSED,
    UNREGISTERED,
    /** The broker was restored from the snapshot, but did not run when this server started. */
    STOPPED,
    /** An operator deleted the topic. */
    DELETED,
    /** The group registers without the topic, or another broker took the ID or the address of the broker. */
    NO_LONGER_REGISTERED,
    /** The master has registered as a slave. */
    DEMOTED;

    public static Optional<RemovalReason> of(EventDetails event) {
        return Optional.ofNullable(event.reason()).flatMap(RemovalReason::find);
    }

    public static RemovalReason parse(String label) {
        return find(label).orElseThrow(() -> new IllegalArgumentException("unknown reason of a removal"));
    }

    private static Optional<RemovalReason> find(String label) {
        return Stream.of(values())
                .filter(reason -> reason.label().equals(label))
                .findFirst();
    }

    /** Returns why a change has removed a broker, and with the last broker the topics of its group. */
    public static RemovalReason ofBroker(Cause cause) {
        return switch (cause) {
            case EXPIRED -> EVICTED;
            case STOPPED -> STOPPED;
            case CONNECTION_CLOSED -> CONNECTION_CLOSED;
            case UNREGISTER -> UNREGISTERED;
            case REGISTER,
                    RECOVERED,
                    RESTORED,
                    PERM_WIPED,
                    PERM_ADDED,
                    TOPIC_REGISTERED,
                    TOPIC_DELETED,
                    TOPICS_DISMISSED,
                    KV_CHANGED,
                    ORDER_CONFIG,
                    WRITE_STOP -> NO_LONGER_REGISTERED;
        };
    }

    /** Returns why a change has removed a single topic from a group. */
    public static RemovalReason ofTopic(Cause cause) {
        return cause == Cause.TOPIC_DELETED ? DELETED : NO_LONGER_REGISTERED;
    }

    /** Returns whether a topic with this reason was removed together with its broker group. */
    public boolean isLossOfGroup() {
        return this != DELETED && this != NO_LONGER_REGISTERED;
    }
}
