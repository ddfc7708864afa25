package io.namesrv.server.event;

import io.namesrv.server.json.Labeled;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of events. */
public enum EventType implements Labeled {
    DAEMON_STARTED,
    DAEMON_STOPPING,
    BROKER_REGISTERED,
    /** A registered broker changed its data or topics. */
    BROKER_CHANGED,
    /** A broker unregistered, or another broker replaced it. */
    BROKER_UNREGISTERED,
    BROKER_CONNECTION_CLOSED,
    /** A registered broker does not respond to TCP keepalive or to probes. */
    BROKER_SILENT,
    BROKER_SUSPECT,
    BROKER_NOT_AVAILABLE,
    /** A broker was removed because it sent no heartbeat within its timeout. */
    BROKER_EVICTED,
    BROKER_RECOVERED,
    BROKER_REFUSED,
    /** An operator has dismissed a lost broker. */
    BROKER_DISMISSED,
    /** A broker that does not register at this server was taken from a peer. */
    BROKER_BORROWED,
    MIN_BROKER_ID_CHANGED,
    TOPIC_CREATED,
    TOPIC_CHANGED,
    TOPIC_DELETED,
    PERM_WIPED,
    PERM_RESTORED,
    /** Route responses show a group as read-only, because its master is silent. */
    WRITES_STOPPED,
    WRITES_RESUMED,
    KV_CHANGED,
    CONFIG_CHANGED,
    /** A change that an operator requested was rejected. */
    CHANGE_REFUSED,
    SNAPSHOT_WRITTEN,
    SNAPSHOT_FAILED,
    SNAPSHOT_LOADED,
    /** An operator has made the server load data from its peers. */
    PEER_SYNCED,
    TLS_RELOADED,
    VIEWS_RELOADED,
    ACCOUNTS_RELOADED,
    /** A request was rejected because its sender lacks the permission. */
    ACCESS_REFUSED,
    LIMIT_HIT,
    CLOCK_JUMP,
    EVICTION_BRAKED;

    private static final Map<String, EventType> BY_LABEL =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(EventType::label, type -> type));

    /** Returns whether the event reports a failure or a rejection. */
    public boolean isFailure() {
        return switch (this) {
            case BROKER_NOT_AVAILABLE, BROKER_EVICTED, SNAPSHOT_FAILED, LIMIT_HIT, EVICTION_BRAKED -> true;
            case BROKER_SILENT, WRITES_STOPPED, BROKER_REFUSED, CHANGE_REFUSED, ACCESS_REFUSED -> true;
            case DAEMON_STARTED, DAEMON_STOPPING, CLOCK_JUMP, SNAPSHOT_WRITTEN, SNAPSHOT_LOADED, PEER_SYNCED -> false;
            case BROKER_REGISTERED, BROKER_CHANGED, BROKER_UNREGISTERED, BROKER_CONNECTION_CLOSED -> false;
            case BROKER_SUSPECT, BROKER_RECOVERED, BROKER_DISMISSED, BROKER_BORROWED, MIN_BROKER_ID_CHANGED -> false;
            case TOPIC_CREATED, TOPIC_CHANGED, TOPIC_DELETED, PERM_WIPED, PERM_RESTORED, WRITES_RESUMED -> false;
            case KV_CHANGED, CONFIG_CHANGED, TLS_RELOADED, VIEWS_RELOADED, ACCOUNTS_RELOADED -> false;
        };
    }

    /** Returns the type with this {@link #label()}. */
    public static Optional<EventType> of(String label) {
        return Optional.ofNullable(BY_LABEL.get(label));
    }
}
