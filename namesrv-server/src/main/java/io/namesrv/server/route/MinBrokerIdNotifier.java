package io.namesrv.server.route;

import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.remoting.netty.OnewaySender;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Notifies brokers when the smallest broker ID of their group changes (request 905), if
 * {@code notifyMinBrokerIdChanged} is set. Does not wait for delivery: a broker that misses the notification learns the
 * ID with its next query.
 */
public final class MinBrokerIdNotifier {
    private final OnewaySender sender;
    private final DynamicConfig config;

    public MinBrokerIdNotifier(OnewaySender sender, DynamicConfig config) {
        this.sender = sender;
        this.config = config;
    }

    void notifyMinBrokerIdChanged(List<MinBrokerIdChange> changes) {
        if (!config.get(ConfigKeys.NOTIFY_MIN_BROKER_ID_CHANGED)) {
            return;
        }
        for (MinBrokerIdChange change : changes) {
            Map<String, String> fields = new LinkedHashMap<>();
            fields.put("brokerName", change.brokerName());
            fields.put("minBrokerId", Long.toString(change.minBrokerId()));
            fields.put("minBrokerAddr", change.minBrokerAddr());
            change.haServerAddr().filter(addr -> !addr.isEmpty()).ifPresent(addr -> fields.put("haBrokerAddr", addr));
            change.offlineBrokerAddr().ifPresent(addr -> fields.put("offlineBrokerAddr", addr));
            for (String recipient : change.recipients()) {
                sender.send(recipient, RemotingCommand.request(RequestCode.NOTIFY_MIN_BROKER_ID_CHANGE, fields));
            }
        }
    }
}
