package io.namesrv.server.request.operation;

import static io.namesrv.core.kv.KVConfigManager.NAMESPACE_WRITE_PERM_WIPED;
import static io.namesrv.server.request.operation.WritePermProcessor.ADD_COUNT_FIELD;
import static io.namesrv.server.request.operation.WritePermProcessor.WIPE_COUNT_FIELD;
import static io.namesrv.server.request.operation.WritePermProcessor.success;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.protocol.NameValidator;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores removed write permissions in the key/value configuration, from which {@link
 * io.namesrv.server.route.change.KVConfigRouteListener} applies them to the route tables. A response is complete after the
 * change has been written to disk.
 */
public final class StickyWritePerms {
    private static final Logger log = LoggerFactory.getLogger(StickyWritePerms.class);

    private final LogRateLimiter failures = new LogRateLimiter(10, Duration.ofSeconds(10));
    private final RouteInfoManager routes;
    private final KVConfigManager kvConfig;
    private final NameValidator validator;
    private final EventLog eventLog;
    private final Clock clock;
    private final Optional<String> readOnlyReason;

    /**
     * Creates the store.
     *
     * @param clock provides the time that is stored with a removal
     * @param readOnlyReason why this server must not change the key/value configuration; empty if changes are allowed.
     *     The response to a rejected change contains this text as the remark.
     */
    public StickyWritePerms(
            RouteInfoManager routes,
            KVConfigManager kvConfig,
            NameValidator validator,
            EventLog eventLog,
            Clock clock,
            Optional<String> readOnlyReason) {
        this.routes = routes;
        this.kvConfig = kvConfig;
        this.validator = validator;
        this.eventLog = eventLog;
        this.clock = clock;
        this.readOnlyReason = readOnlyReason;
    }

    boolean isWiped(String brokerName) {
        return kvConfig.getKVConfig(NAMESPACE_WRITE_PERM_WIPED, brokerName).isPresent();
    }

    CompletionStage<RemotingCommand> wipe(String brokerName, String peer) throws RemotingCommandException {
        Optional<String> violation = validator.checkBroker(brokerName);
        if (violation.isPresent()) {
            throw new RemotingCommandException(
                    ResponseCode.SYSTEM_ERROR, "the custom field <brokerName> " + violation.get());
        }
        requireWritable();
        String mark = "by=" + peer + " at=" + clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return kvConfig.putKVConfig(NAMESPACE_WRITE_PERM_WIPED, brokerName, mark)
                .handle((change, failure) ->
                        change != null && change.exceededLimit().isPresent()
                                ? RemotingCommand.error(
                                        ResponseCode.SYSTEM_ERROR,
                                        change.exceededLimit().get().toString())
                                : respondPersisted(WIPE_COUNT_FIELD, brokerName, failure, peer));
    }

    CompletionStage<RemotingCommand> add(String brokerName, String peer) throws RemotingCommandException {
        requireWritable();
        return kvConfig.deleteKVConfig(NAMESPACE_WRITE_PERM_WIPED, brokerName)
                .handle((change, failure) -> respondPersisted(ADD_COUNT_FIELD, brokerName, failure, peer));
    }

    private void requireWritable() throws RemotingCommandException {
        if (readOnlyReason.isPresent()) {
            throw new RemotingCommandException(ResponseCode.SYSTEM_ERROR, readOnlyReason.get());
        }
    }

    /**
     * Builds the response after the key/value configuration was written. The route tables were updated before this
     * method is called.
     */
    private RemotingCommand respondPersisted(
            String field, String brokerName, @Nullable Throwable failure, String peer) {
        if (failure == null) {
            int topics = routes.topicCount(brokerName);
            if (topics == 0 && field.equals(WIPE_COUNT_FIELD)) {
                log.warn(
                        "write permission removed for a broker without topics, restore it if the name is wrong broker={}",
                        UntrustedText.sanitizeForLog(brokerName));
            }
            log.info(
                    "write permission {} broker={} topics={} from={}",
                    field.equals(WIPE_COUNT_FIELD) ? "removed until it is restored" : "restored",
                    UntrustedText.sanitizeForLog(brokerName),
                    topics,
                    peer);
            eventLog.record(EventDetails.of(
                            EventType.KV_CHANGED,
                            (field.equals(WIPE_COUNT_FIELD) ? "put" : "delete") + " namespace="
                                    + NAMESPACE_WRITE_PERM_WIPED)
                    .group(brokerName)
                    .by(peer));
            return success(field, topics);
        }
        failures.error(
                log,
                "cannot change write permission broker={} from={}",
                UntrustedText.sanitizeForLog(brokerName),
                peer,
                failure);
        return KVConfigProcessor.notWritten(failure);
    }
}
