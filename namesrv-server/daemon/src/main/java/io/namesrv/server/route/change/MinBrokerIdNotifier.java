package io.namesrv.server.route.change;

import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.NamesrvConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies brokers when the smallest broker ID of their group changes (request 905), if
 * {@code notifyMinBrokerIdChanged} is set. Does not wait for delivery: a broker that misses the notification learns the
 * ID with its next query.
 */
public final class MinBrokerIdNotifier {
    private static final Logger log = LoggerFactory.getLogger(MinBrokerIdNotifier.class);
    private static final Duration WRITE_TIMEOUT = Duration.ofMillis(300);
    private static final Duration IDLE = Duration.ofMinutes(2);

    /** Brokers do not respond to notifications, so a connection needs hardly any memory for received data. */
    private static final int RESPONSE_BYTES_MAX = 4096;

    private final LogRateLimiter failureLog = new LogRateLimiter(20, Duration.ofSeconds(10));
    private final RouteInfoManager routes;
    private final RemotingClient sender;
    private final DynamicConfig config;

    public MinBrokerIdNotifier(RouteInfoManager routes, RemotingClient sender, DynamicConfig config) {
        this.routes = routes;
        this.sender = sender;
        this.config = config;
    }

    /** Returns the options for the client that sends the notifications. */
    public static ClientOptions clientOptions(NamesrvConfig config, SerializeType serializeType) {
        return new ClientOptions(
                ClientOptions.DEFAULT.connectTimeout(),
                IDLE,
                config.get(ConfigKeys.SERVER_ONEWAY_SEMAPHORE_VALUE),
                RESPONSE_BYTES_MAX,
                serializeType,
                config.get(ConfigKeys.PROTOCOL_VERSION),
                ClientOptions.DEFAULT.nativeTransport(),
                Optional.empty());
    }

    /**
     * Sends the notifications that are still current. Threads can arrive here in another order than they changed the
     * tables. The method is synchronized, so that the last notification of a group describes its current state.
     */
    synchronized void notifyMinBrokerIdChanged(List<MinBrokerIdChange> changes) {
        if (!config.get(ConfigKeys.NOTIFY_MIN_BROKER_ID_CHANGED)) {
            return;
        }
        for (MinBrokerIdChange change : changes) {
            if (!routes.isCurrent(change)) {
                continue;
            }
            Map<String, String> fields = new LinkedHashMap<>();
            fields.put("brokerName", change.brokerName());
            fields.put("minBrokerId", Long.toString(change.minBrokerId()));
            fields.put("minBrokerAddr", change.minBrokerAddr());
            change.haServerAddr().filter(addr -> !addr.isEmpty()).ifPresent(addr -> fields.put("haBrokerAddr", addr));
            change.offlineBrokerAddr().ifPresent(addr -> fields.put("offlineBrokerAddr", addr));
            for (String recipient : change.recipients()) {
                if (hasHost(recipient)) {
                    send(recipient, RemotingCommand.request(RequestCode.NOTIFY_MIN_BROKER_ID_CHANGE, fields));
                }
            }
        }
    }

    /** A host can be empty, or include a blank or remark. Its lookup would only delay other notifications. */
    private static boolean hasHost(String address) {
        return HostPort.parse(address)
                .filter(parsed -> parsed.getHostString().chars().noneMatch(Character::isWhitespace))
                .isPresent();
    }

    private void send(String recipient, RemotingCommand request) {
        var ignored = sender.sendOneway(recipient, request, WRITE_TIMEOUT).whenComplete((written, failure) -> {
            if (failure != null) {
                Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
                failureLog.warn(
                        log,
                        "one-way request not sent code={} to={} cause={}",
                        RequestCode.name(request.code()),
                        UntrustedText.sanitizeForLog(recipient),
                        UntrustedText.sanitizeForLog(String.valueOf(cause.getMessage())));
            }
        });
    }
}
