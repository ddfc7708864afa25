package io.namesrv.core.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A notification (code 905) that the smallest broker id of a group has changed. As in NameServer 5.3.3, there is no
 * notification when the first member of a group registers.
 *
 * @param brokerName the name of the group
 * @param minBrokerId the new smallest id
 * @param minBrokerAddr the address of the broker with that id
 * @param haServerAddr the replication address of that broker; present only if that broker has just been added
 * @param offlineBrokerAddr the address of the broker that had the smallest id; present only if it has been removed
 * @param recipients the addresses of the brokers to notify
 */
public record MinBrokerIdChange(
        String brokerName,
        long minBrokerId,
        String minBrokerAddr,
        Optional<String> haServerAddr,
        Optional<String> offlineBrokerAddr,
        List<String> recipients) {

    public MinBrokerIdChange {
        recipients = List.copyOf(recipients);
    }

    /**
     * Returns the notification for a change of a group; empty if the smallest id is the same, or if no slave may act as
     * master. If a broker joins with the smallest id, the other members are notified. If there are no other members,
     * the new broker itself is notified. Unlike in NameServer 5.3.3, a master that becomes a slave at the same address
     * is reported as removed.
     *
     * @param haServerAddr the replication address of the member that now has the smallest id
     */
    public static Optional<MinBrokerIdChange> between(BrokerData previous, BrokerData current, String haServerAddr) {
        if (!current.enableActingMaster() || previous.minBrokerId() == current.minBrokerId()) {
            return Optional.empty();
        }
        boolean added = current.minBrokerId() < previous.minBrokerId();
        List<String> recipients = new ArrayList<>(current.brokerAddrs().values());
        if (added && recipients.size() > 1) {
            recipients.remove(current.minBrokerAddr());
        }
        return Optional.of(new MinBrokerIdChange(
                current.brokerName(),
                current.minBrokerId(),
                current.minBrokerAddr(),
                added ? Optional.of(haServerAddr) : Optional.empty(),
                added ? Optional.empty() : Optional.of(previous.minBrokerAddr()),
                recipients));
    }
}
