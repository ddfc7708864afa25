package io.namesrv.server.simulation;

/** What one server has received from one broker since its start. Times are simulated milliseconds. */
final class BrokerTrace {
    static final long NEVER = Long.MIN_VALUE / 2;

    /** The time of the last registration or heartbeat. */
    long heardAt = NEVER;

    /** The time at which the broker unregistered, or the connection of its last registration closed. */
    long endedAt = NEVER;

    /** Whether the connection closed after the server had kept the broker waiting. */
    boolean mayHaveGivenUp;

    /** Whether the broker has registered. */
    boolean registered;

    /** Whether the last registration had the ID of a master. */
    boolean isMaster;

    /** The connection of the last registration. */
    long connection = NEVER;

    boolean hasEnded() {
        return endedAt != NEVER;
    }
}
