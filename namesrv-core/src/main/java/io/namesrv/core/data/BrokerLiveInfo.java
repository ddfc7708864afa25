package io.namesrv.core.data;

import io.namesrv.core.data.Registration.Broker;

/**
 * An entry of {@code brokerLiveTable}: one registered broker process.
 *
 * <p>{@code registration} and {@code connection} identify the last accepted registration of the broker. A caller can
 * compare them later to find out whether the broker has registered again.
 *
 * @param broker the broker's description from its latest registration
 * @param dataVersion the version of the topic table that the broker registered last
 * @param lastSeen the time of the last heartbeat or registration, in {@link io.namesrv.core.MonotonicClock}
 *     milliseconds
 * @param connection the connection of the last registration; {@link ConnectionId#NONE} if the broker was loaded from
 *     the snapshot and has not registered yet
 * @param registration the sequence number of the last accepted registration, counted across all brokers
 * @param registrations the number of accepted registrations since the broker was added
 * @param misses the number of consecutive scans that found the broker expired
 */
public record BrokerLiveInfo(
        Broker broker,
        DataVersion dataVersion,
        long lastSeen,

        ConnectionId connection,
        long registration,
        int registrations,
        BrokerState state,
        int misses) {

    public BrokerAddrInfo key() {
        return broker.key();
    }

    public String clusterName() {
        return broker.clusterName();
    }

    public String brokerName() {
        return broker.brokerName();
    }

    public long brokerId() {
        return broker.brokerId();
    }

    public String brokerAddr() {
        return broker.brokerAddr();
    }

    public String haServerAddr() {
        return broker.haServerAddr();
    }

    public boolean enableActingMaster() {
        return broker.enableActingMaster();
    }

    public String zoneName() {
        return broker.zoneName();
    }

    public long timeoutMillis() {
        return broker.timeoutMillis();
    }

    /**
     * Returns the updated entry after a heartbeat at the time {@code now}. A heartbeat does not make a provisional
     * broker alive, because such a broker must register first. If the broker was loaded from the snapshot, the
     * heartbeat does not change its entry at all.
     */
    public BrokerLiveInfo withHeartbeat(long now) {
        if (isProvisional()) {
            return isRestored() ? this : provisionalSince(now);
        }
        return with(now, BrokerState.ALIVE, 0);
    }

    /** Returns a provisional copy of this entry, with {@code since} as the time of the last heartbeat. */
    public BrokerLiveInfo provisionalSince(long since) {
        return with(since, BrokerState.PROVISIONAL, 0);
    }

    /** Returns a copy of this entry with the state and the number of misses that an expiration scan has determined. */
    public BrokerLiveInfo withState(BrokerState newState, int newMisses) {
        return with(lastSeen, newState, newMisses);
    }

    /** Returns whether the broker was loaded from the snapshot at startup and has not registered yet. */
    public boolean isRestored() {
        return connection.equals(ConnectionId.NONE);
    }

    /**
     * Returns whether both entries have the same state, acting-master flag and zone. If one of these three values
     * changes, the routes of the broker's topics can change.
     */
    public boolean hasSameGroupView(BrokerLiveInfo other) {
        return state == other.state
                && enableActingMaster() == other.enableActingMaster()
                && zoneName().equals(other.zoneName());
    }

    /** Returns whether the broker must register again before it counts as alive. */
    public boolean isProvisional() {
        return state == BrokerState.PROVISIONAL;
    }

    /** Returns the updated entry after the broker has renewed its registration over the same connection. */
    public BrokerLiveInfo renewed(long now, long number) {
        return new BrokerLiveInfo(
                broker, dataVersion, now, connection, number, registrations + 1, BrokerState.ALIVE, 0);
    }

    private BrokerLiveInfo with(long newLastSeen, BrokerState newState, int newMisses) {
        return new BrokerLiveInfo(
                broker, dataVersion, newLastSeen, connection, registration, registrations, newState, newMisses);
    }

    /** Returns a copy of this entry in another cluster, for a broker group that moves to that cluster. */
    public BrokerLiveInfo inCluster(String cluster) {
        return new BrokerLiveInfo(
                broker.inCluster(cluster),
                dataVersion,
                lastSeen,
                connection,
                registration,
                registrations,
                state,
                misses);
    }

    /** Returns the number of milliseconds since the last heartbeat. */
    public long silentMillis(long now) {
        return now - lastSeen;
    }
}
