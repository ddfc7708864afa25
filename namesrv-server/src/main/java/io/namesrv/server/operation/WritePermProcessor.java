package io.namesrv.server.operation;

import static io.namesrv.core.kv.KVConfigManager.NAMESPACE_WRITE_PERM_WIPED;

import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.WritePermResult;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.access.NamesrvAccessControl;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.protocol.NameValidator;
import io.namesrv.server.route.RouteChangePublisher;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes (205) and restores (327) the write permission of brokers.
 *
 * <p>With {@code permWipeSticky}, a removal is stored in the key/value configuration, and {@link
 * io.namesrv.server.route.KVConfigRouteListener} applies it to the route tables. The response is sent after the
 * removal has been written to disk. Without {@code permWipeSticky}, the removal affects only the current topics of the
 * broker, and ends when the broker sends a changed registration. Request 327 restores the permission even if {@code
 * permWipeSticky} was changed after the removal.
 */
public final class WritePermProcessor {
    private static final Logger log = LoggerFactory.getLogger(WritePermProcessor.class);

    private static final String WIPE_COUNT_FIELD = "wipeTopicCount";
    private static final String ADD_COUNT_FIELD = "addTopicCount";

    private final LogRateLimiter failures = new LogRateLimiter(10, Duration.ofSeconds(10));
    private final RouteInfoManager routes;
    private final KVConfigManager kvConfig;
    private final DynamicConfig config;
    private final NameValidator validator;
    private final RouteChangePublisher publisher;
    private final NamesrvAccessControl access;
    private final EventLog eventLog;
    private final Clock clock;
    private final Optional<String> readOnlyReason;

    /**
     * Creates a processor.
     *
     * @param access identifies the caller for the log
     * @param clock provides the time that is stored with a removal
     * @param readOnlyReason why this server must not change the key/value configuration; empty if changes are allowed.
     *     The response to a rejected change contains this text as the remark.
     */
    public WritePermProcessor(
            RouteInfoManager routes,
            KVConfigManager kvConfig,
            DynamicConfig config,
            NameValidator validator,
            RouteChangePublisher publisher,
            NamesrvAccessControl access,
            EventLog eventLog,
            Clock clock,
            Optional<String> readOnlyReason) {
        this.routes = routes;
        this.kvConfig = kvConfig;
        this.config = config;
        this.validator = validator;
        this.publisher = publisher;
        this.access = access;
        this.eventLog = eventLog;
        this.clock = clock;
        this.readOnlyReason = readOnlyReason;
    }

    public CompletionStage<RemotingCommand> wipeWritePermOfBroker(Connection connection, RemotingCommand request)
            throws RemotingCommandException {
        return wipe(
                request.fields().required("brokerName"),
                new ConnectionId(connection.id()),
                access.describeCaller(connection, request));
    }

    CompletionStage<RemotingCommand> wipe(String brokerName, ConnectionId connection, String peer)
            throws RemotingCommandException {
        if (!config.get(ConfigKeys.PERM_WIPE_STICKY)) {
            WritePermResult result = routes.wipeWritePermOfBroker(brokerName, connection);
            return respondApplied(WIPE_COUNT_FIELD, brokerName, result, peer);
        }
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

    public CompletionStage<RemotingCommand> addWritePermOfBroker(Connection connection, RemotingCommand request)
            throws RemotingCommandException {
        return add(
                request.fields().required("brokerName"),
                new ConnectionId(connection.id()),
                access.describeCaller(connection, request));
    }

    CompletionStage<RemotingCommand> add(String brokerName, ConnectionId connection, String peer)
            throws RemotingCommandException {
        if (kvConfig.getKVConfig(NAMESPACE_WRITE_PERM_WIPED, brokerName).isEmpty()) {
            WritePermResult result = routes.addWritePermOfBroker(brokerName, connection);
            return respondApplied(ADD_COUNT_FIELD, brokerName, result, peer);
        }
        requireWritable();
        return kvConfig.deleteKVConfig(NAMESPACE_WRITE_PERM_WIPED, brokerName)
                .handle((change, failure) -> respondPersisted(ADD_COUNT_FIELD, brokerName, failure, peer));
    }

    private void requireWritable() throws RemotingCommandException {
        if (readOnlyReason.isPresent()) {
            throw new RemotingCommandException(ResponseCode.SYSTEM_ERROR, readOnlyReason.get());
        }
    }

    private CompletionStage<RemotingCommand> respondApplied(
            String field, String brokerName, WritePermResult result, String peer) {
        publisher.permissionChanged(brokerName, result, peer);
        return CompletableFuture.completedFuture(success(field, result.topics()));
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

    private static RemotingCommand success(String field, int topics) {
        return RemotingCommand.success().withExtField(field, Integer.toString(topics));
    }
}
