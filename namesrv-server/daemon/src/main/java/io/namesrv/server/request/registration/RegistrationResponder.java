package io.namesrv.server.request.registration;

import io.namesrv.core.data.RegisterBrokerResult;
import io.namesrv.core.data.RegisterBrokerResult.IdentityConflict;
import io.namesrv.core.data.RegisterBrokerResult.LimitReached;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RegisterBrokerResult.StaleStateVersion;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.TopicSummary;
import io.namesrv.core.data.SkippedTopics;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.ForeignMessages;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import io.namesrv.server.protocol.ResponseBodyEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the responses to registrations (103), and reports rejections and skipped topics in logs and events. */
public final class RegistrationResponder {
    private static final Logger log = LoggerFactory.getLogger(RegistrationProcessor.class);

    /**
     * Logs every accepted registration at DEBUG level. {@code conf/logback.xml} assigns a separate file to this logger.
     */
    private static final Logger traffic = LoggerFactory.getLogger("io.namesrv.traffic");

    private final LogRateLimiter warnings = new LogRateLimiter(20, Duration.ofSeconds(10));

    /** A slave repeats its cluster every 30 seconds, which must not use up the limit for other warnings. */
    private final LogRateLimiter clusterWarnings = new LogRateLimiter(5, Duration.ofMinutes(10));

    private final KVConfigManager kvConfig;
    private final DynamicConfig config;
    private final EventLog eventLog;
    private final Consumer<RegistrationRejection> rejections;
    private final RegistrationAnomalies anomalies;

    /** The order configurations of all topics, as a map and as JSON. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record EncodedTable(Map<String, String> table, byte[] json) {}

    private volatile EncodedTable orderTopicConf = new EncodedTable(Map.of(), new byte[0]);

    public RegistrationResponder(
            KVConfigManager kvConfig,
            DynamicConfig config,
            EventLog eventLog,
            Consumer<RegistrationRejection> rejections,
            RegistrationAnomalies anomalies) {
        this.kvConfig = kvConfig;
        this.config = config;
        this.eventLog = eventLog;
        this.rejections = rejections;
        this.anomalies = anomalies;
    }

    void logAccepted(Registered registered, BrokerIdentity broker, TopicSummary topics, Connection connection) {
        logTraffic(broker, topics, registered, connection);
        anomalies.record(registered, broker);
        anomalies
                .recordCluster(broker)
                .ifPresent(ofGroup -> clusterWarnings.warn(
                        log,
                        "slave states another cluster than its group stated=\"{}\" used=\"{}\" broker={} id={} from={}",
                        UntrustedText.sanitizeForLog(broker.clusterName()),
                        UntrustedText.sanitizeForLog(ofGroup),
                        UntrustedText.sanitizeForLog(broker.brokerName()),
                        broker.brokerId(),
                        connection));
        // The topic that is named after the cluster has no name if the cluster has none.
        if (topics.skipped() > (broker.clusterName().isBlank() ? 1 : 0)) {
            warn(
                    "invalid topics skipped count=" + topics.skipped() + " example="
                            + UntrustedText.sanitizeForLog(topics.skippedExample()),
                    broker,
                    connection);
        }
        registered.skipped().ifPresent(skipped -> reportSkipped(skipped, broker, connection));
    }

    private void reportSkipped(SkippedTopics skipped, BrokerIdentity broker, Connection connection) {
        String example = UntrustedText.sanitizeForLog(skipped.example());
        String message =
                "topics beyond a limit skipped setting=" + skipped.limit().key() + " limit="
                        + skipped.limit().max() + " count=" + skipped.count() + " example=" + example;
        if (warn(message, broker, connection)) {
            eventLog.record(EventDetails.of(
                            EventType.LIMIT_HIT,
                            Phrase.of("{} skipped, {}", Phrase.topics(skipped.count()), Phrase.limit(skipped.limit())))
                    .broker(broker.clusterName(), broker.brokerName(), broker.brokerId(), broker.brokerAddr())
                    .topic(skipped.example())
                    .by(connection.remote()));
        }
    }

    /** Throws the error for the broker. A broker with an outdated state version gets a success response instead. */
    RemotingCommand reject(RegisterBrokerResult result, BrokerIdentity broker, Connection connection)
            throws RemotingCommandException {
        if (result instanceof StaleStateVersion stale) {
            recordRejection(
                    RegistrationRejection.STATE_VERSION,
                    Phrase.of(
                            "broker ID belongs to a greater state version: {}",
                            "holder="
                                    + UntrustedText.sanitizeForLog(stale.currentAddr()) + " stateVersion="
                                    + stale.currentStateVersion()
                                    + " offered=" + stale.newStateVersion()),
                    broker,
                    connection);
            return RemotingCommand.success(orderTopicConf());
        }
        if (result instanceof IdentityConflict conflict) {
            String member =
                    conflict.owner().brokerName() + "/" + conflict.owner().brokerId();
            String address = conflict.owner().brokerAddr();
            recordRejection(
                    RegistrationRejection.IDENTITY,
                    Phrase.of(
                            "broker identity belongs to a live broker: holder={} at {}",
                            UntrustedText.sanitizeForLog(member),
                            UntrustedText.sanitizeForLog(address)),
                    broker,
                    connection);
            throw new RemotingCommandException(
                    ResponseCode.NO_PERMISSION,
                    "register broker failed, the identity belongs to the live broker "
                            + UntrustedText.sanitizeForRemark(member + " at " + address) + " (brokerIdentity)");
        }
        if (result instanceof LimitReached limitReached) {
            throw rejectForLimit(Phrase.limit(limitReached.limit()), broker, connection);
        }
        // This is no problem of the broker, because its next full registration is accepted.
        rejections.accept(RegistrationRejection.SINGLE_TOPIC);
        logRejection(Phrase.of("single topic of an unregistered broker"), broker, connection);
        throw new RemotingCommandException(ResponseCode.SYSTEM_ERROR, "register broker failed");
    }

    /** Reports a registration that was denied or too large, and so has not reached the processor. */
    public void recordUnprocessed(Connection connection, RemotingCommand request, RemotingCommandException cause) {
        BrokerIdentity broker = BrokerIdentity.ofRejected(request);
        boolean denied = cause.code() == ResponseCode.NO_PERMISSION;
        recordRejection(
                denied ? RegistrationRejection.DENIED : RegistrationRejection.INVALID,
                ForeignMessages.toPhrase(cause.remark()),
                broker,
                connection);
    }

    /** Reports a registration that exceeds a limit, and returns the error for the broker. */
    RemotingCommandException rejectForLimit(Phrase cause, BrokerIdentity broker, Connection connection) {
        recordRejection(RegistrationRejection.INVALID, cause, broker, connection);
        return new RemotingCommandException(ResponseCode.SYSTEM_ERROR, "register broker failed, " + cause.text());
    }

    void recordRejection(RegistrationRejection reason, Phrase cause, BrokerIdentity broker, Connection connection) {
        rejections.accept(reason);
        anomalies.recordRejection(broker, cause);
        logRejection(cause, broker, connection);
    }

    /** Logs a rejection and records its event. Both are rate-limited, because a broker can retry immediately. */
    private void logRejection(Phrase cause, BrokerIdentity broker, Connection connection) {
        if (warn(
                "register broker rejected reason=\"" + UntrustedText.sanitizeForLog(cause.text()) + '"',
                broker,
                connection)) {
            eventLog.record(EventDetails.of(EventType.BROKER_REFUSED, cause)
                    .broker(broker.clusterName(), broker.brokerName(), broker.brokerId(), broker.brokerAddr())
                    .by(connection.remote()));
        }
    }

    private boolean warn(String message, BrokerIdentity broker, Connection connection) {
        return warnings.warn(log, "{} {} from={}", message, broker.logFields(), connection);
    }

    static void logClampedTimeout(Registration registration, UndecodedRegistration request, Connection connection) {
        long requested = request.header()
                .heartbeatTimeoutMillis()
                .orElse(registration.broker().timeoutMillis());
        if (requested != registration.broker().timeoutMillis()) {
            log.info(
                    "heartbeatTimeoutMillis out of range, adjusted requested={} used={} {} from={}",
                    requested,
                    registration.broker().timeoutMillis(),
                    request.broker().logFields(),
                    connection);
        }
    }

    private static void logTraffic(
            BrokerIdentity broker, TopicSummary topics, Registered result, Connection connection) {
        if (traffic.isDebugEnabled()) {
            traffic.debug(
                    "register broker {} topics={} skipped={} edits={} from={}",
                    broker.logFields(),
                    topics.topics(),
                    topics.skipped(),
                    result.change().rowCount(),
                    connection);
        }
    }

    private byte[] orderTopicConf() {
        if (!config.get(ConfigKeys.RETURN_ORDER_TOPIC_CONFIG_TO_BROKER)) {
            return new byte[0];
        }
        return kvConfig.getKVListByNamespace(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG)
                .map(this::encode)
                .orElseGet(() -> new byte[0]);
    }

    /**
     * Encodes the order configurations of all topics as JSON. The last result is cached, because the configurations
     * rarely change and many responses contain them.
     */
    @SuppressWarnings("ReferenceEquality") // each change creates a new table
    private byte[] encode(Map<String, String> table) {
        EncodedTable cached = orderTopicConf;
        if (cached.table != table) {
            cached = new EncodedTable(table, ResponseBodyEncoder.kvTable(table));
            orderTopicConf = cached;
        }
        return cached.json;
    }

    /** Returns the response to an accepted registration. A slave learns the addresses of its master. */
    RemotingCommand accept(Registered registered) {
        Map<String, String> fields = new HashMap<>();
        registered.master().ifPresent(masterAddress -> {
            fields.put("masterAddr", masterAddress.brokerAddr());
            if (!masterAddress.haServerAddr().isEmpty()) {
                fields.put("haServerAddr", masterAddress.haServerAddr());
            }
        });
        return RemotingCommand.success(orderTopicConf()).withExtFields(fields);
    }
}
