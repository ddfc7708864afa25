package io.namesrv.core.data;

import java.util.List;
import java.util.Optional;

/** The result of a registration. All results except {@link Registered} leave the tables unchanged. */
public sealed interface RegisterBrokerResult {
    /**
     * The registration was accepted.
     *
     * @param change the changes; empty for a renewed registration
     * @param first whether the broker id is new in its group
     * @param master the master of the broker's group; present only if the broker is a slave and the master is available
     * @param minBrokerIdChanges the groups whose smallest broker id changed
     * @param conflicts the conflicts with other brokers; the caller logs them
     * @param skipped the topics beyond a limit; the caller reports them
     */
    record Registered(
            RouteChange change,
            boolean first,
            Optional<MasterAddress> master,
            List<MinBrokerIdChange> minBrokerIdChanges,
            List<RegistrationConflict> conflicts,
            Optional<SkippedTopics> skipped)
            implements RegisterBrokerResult {

        /** Creates the result of a registration without skipped topics. */
        public Registered(
                RouteChange change,
                boolean first,
                Optional<MasterAddress> master,
                List<MinBrokerIdChange> minBrokerIdChanges,
                List<RegistrationConflict> conflicts) {
            this(change, first, master, minBrokerIdChanges, conflicts, Optional.empty());
        }
    }

    /**
     * Rejected: another address has registered the broker id with a greater state version.
     *
     * @param currentAddr the address of the broker that is registered with this id
     * @param currentStateVersion the state version of the broker that is registered with this id
     * @param newStateVersion the state version of the rejected registration
     */
    record StaleStateVersion(String currentAddr, long currentStateVersion, long newStateVersion)
            implements RegisterBrokerResult {}

    /**
     * Rejected because of {@link BrokerIdentityPolicy#STICKY}: the registration conflicts with a live broker and does
     * not have a newer data version.
     */
    record IdentityConflict(BrokerLiveInfo owner) implements RegisterBrokerResult {}

    /**
     * Rejected, as in NameServer 5.x: the registration contains only one topic, and its broker id is not registered
     * yet.
     */
    record SingleTopicOfUnknownBroker() implements RegisterBrokerResult {}

    /** Rejected: the broker itself would exceed a limit of the tables. Topics beyond a limit are only skipped. */
    record LimitReached(LimitExceeded limit) implements RegisterBrokerResult {}
}
