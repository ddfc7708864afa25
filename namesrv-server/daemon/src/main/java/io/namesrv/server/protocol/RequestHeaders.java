package io.namesrv.server.protocol;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.Registration;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.ExtFields;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.UntrustedText;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The header fields of requests, for the requests that several classes read. The {@code from} methods reject a request that
 * lacks a required field.
 */
public final class RequestHeaders {
    private static final Logger log = LoggerFactory.getLogger(RequestHeaders.class);
    private static final LogRateLimiter LOG_LIMITER = new LogRateLimiter(5, Duration.ofMinutes(1));

    /** The field with which GET_KVLIST_BY_NAMESPACE (219) requests the names of all namespaces as keys. */
    public static final String LIST_NAMESPACES = "listNamespaces";

    private RequestHeaders() {}

    /** Returns the number in an optional field. Logs a warning if the field is not a number. */
    private static OptionalLong optionalLong(ExtFields fields, String name) {
        OptionalLong value = fields.optionalLong(name);
        if (value.isEmpty() && fields.has(name)) {
            LOG_LIMITER.warn(
                    log,
                    "header field ignored, not a number name={} value={}",
                    name,
                    UntrustedText.sanitizeForLog(fields.optional(name).orElse("")));
        }
        return value;
    }

    /** A broker process in one role, for example the sender of a request of code 103, 104 or 322. */
    public record BrokerIdentity(String clusterName, String brokerName, long brokerId, String brokerAddr) {
        public static BrokerIdentity of(Registration.Broker broker) {
            return new BrokerIdentity(
                    broker.clusterName(), broker.brokerName(), broker.brokerId(), broker.brokerAddr());
        }

        public static BrokerIdentity of(BrokerLiveInfo broker) {
            return of(broker.broker());
        }

        public static BrokerIdentity from(ExtFields fields) throws RemotingCommandException {
            return new BrokerIdentity(
                    fields.required("clusterName"),
                    fields.required("brokerName"),
                    fields.requiredLong("brokerId"),
                    fields.required("brokerAddr"));
        }

        /**
         * Returns the broker fields of a rejected request, for use in logs. Missing fields are empty. The broker ID
         * is always -1.
         */
        public static BrokerIdentity fromRawFields(Map<String, String> fields) {
            return new BrokerIdentity(
                    fields.getOrDefault("clusterName", ""),
                    fields.getOrDefault("brokerName", ""),
                    -1,
                    fields.getOrDefault("brokerAddr", ""));
        }

        /** Returns as much as a rejected request states about its broker. */
        public static BrokerIdentity ofRejected(RemotingCommand request) {
            try {
                return from(request.fields());
            } catch (RemotingCommandException e) {
                return fromRawFields(request.extFields());
            }
        }

        public String logFields() {
            return "cluster=" + UntrustedText.sanitizeForLog(clusterName) + " broker="
                    + UntrustedText.sanitizeForLog(brokerName) + " id=" + brokerId + " address="
                    + UntrustedText.sanitizeForLog(brokerAddr);
        }
    }

    /**
     * The header of REGISTER_BROKER (103).
     *
     * @param haServerAddr the replication address; empty if absent
     * @param heartbeatTimeoutMillis the heartbeat timeout; sent only by 5.x brokers that support acting masters
     * @param zoneName the zone of the broker; empty if absent
     */
    public record RegisterBroker(
            BrokerIdentity broker,
            String haServerAddr,
            OptionalLong heartbeatTimeoutMillis,
            ActingMasterSupport actingMaster,
            boolean compressed,
            String zoneName) {
        public static RegisterBroker from(ExtFields fields) throws RemotingCommandException {
            return new RegisterBroker(
                    BrokerIdentity.from(fields),
                    fields.optional("haServerAddr").orElse(""),
                    optionalLong(fields, "heartbeatTimeoutMillis"),
                    actingMaster(fields),
                    fields.bool("compressed"),
                    fields.optional("__ZONE_NAME").map(ZoneNames::read).orElse(""));
        }

        /**
         * Returns the checksum that the broker sent for the body, or 0 if it sent no valid one. Apache's brokers clear
         * the sign bit, but other brokers send all 32 bits. This method therefore clears the sign bit.
         */
        public static int bodyCrc32(ExtFields fields) {
            long value = optionalLong(fields, "bodyCrc32").orElse(0);
            boolean isChecksum = value >= Integer.MIN_VALUE && value <= 0xFFFF_FFFFL;
            return isChecksum ? (int) value & Integer.MAX_VALUE : 0;
        }

        private static ActingMasterSupport actingMaster(ExtFields fields) {
            if (!fields.has("enableActingMaster")) {
                return ActingMasterSupport.UNSPECIFIED;
            }
            return fields.bool("enableActingMaster") ? ActingMasterSupport.ENABLED : ActingMasterSupport.DISABLED;
        }
    }
}
