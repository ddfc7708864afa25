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
 * @param connection the connection of the last registration, even if it has closed; {@link ConnectionId#NONE} if the
 *     broker has not registered at this server
 * @param registration the sequence number of the last accepted registration, counted across all brokers
 * @param registrations the number of accepted registrations since the broker was added
 * @param lease decides for how long the broker stays
 */
public record BrokerLiveInfo(
        Broker broker,
        DataVersion dataVersion,
        ConnectionId connection,
        long registration,
        int registrations,
        Lease lease) {

    public BrokerState state() {
        if (lease.isProvisional()) {
            return BrokerState.PROVISIONAL;
        }
        return lease.hidden()
                ? BrokerState.NOT_AVAILABLE
                : lease.misses() > 0 ? BrokerState.SUSPECT : BrokerState.ALIVE;
    }

    /**
     * Returns the time of the last heartbeat or registration. For a borrowed broker, returns the time of its last
     * heartbeat at the peer.
     */
    public long lastSeen() {
        Lease.Confirmation confirmation = lease.confirmation();
        return confirmation != null && lease.isBorrowed() ? confirmation.heardAtMillis() : lease.lastHeartbeatMillis();
    }

    /** Returns the number of consecutive scans that found the broker expired. */
    public int misses() {
        return lease.misses();
    }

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

    public BrokerLiveInfo withLease(Lease newLease) {
        return new BrokerLiveInfo(broker, dataVersion, connection, registration, registrations, newLease);
    }

    /** Returns the entry after a heartbeat. {@link Lease#onHeartbeat} decides its new state. */
    public BrokerLiveInfo withHeartbeat(long now) {
        return withLease(lease.onHeartbeat(now));
    }

    /** Returns whether the broker has registered at this server. If not, it comes from the snapshot or a peer. */
    public boolean hasRegisteredHere() {
        return !connection.equals(ConnectionId.NONE);
    }

    /**
     * Returns whether both entries have the same state, acting-master flag and zone. If one of these three values
     * changes, the routes of the broker's topics can change.
     */
    public boolean hasSameGroupView(BrokerLiveInfo other) {
        return state() == other.state()
                && enableActingMaster() == other.enableActingMaster()
                && zoneName().equals(other.zoneName());
    }

    /** Returns whether the broker is provisional: clients get its address, but other brokers of its group do not. */
    public boolean isProvisional() {
        return lease.isProvisional();
    }

    /** Returns the updated entry after the broker has renewed its registration over the same connection. */
    public BrokerLiveInfo renewed(long now, long number) {
        return new BrokerLiveInfo(
                broker, dataVersion, connection, number, registrations + 1, Lease.registered(timeoutMillis(), now));
    }

    /** Returns a copy of this entry in another cluster, for a broker group that moves to that cluster. */
    public BrokerLiveInfo inCluster(String cluster) {
        return new BrokerLiveInfo(
                broker.inCluster(cluster), dataVersion, connection, registration, registrations, lease);
    }

    /** Returns the number of milliseconds since the last heartbeat. */
    public long silentMillis(long now) {
        return now - lastSeen();
    }
}
