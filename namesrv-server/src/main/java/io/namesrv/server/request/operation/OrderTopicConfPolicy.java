package io.namesrv.server.request.operation;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.kv.OrderTopicConfValidator;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the order configuration of a topic when it is set. A value is invalid if producers cannot parse it. Invalid
 * values are logged. With {@code orderConfCheck=strict}, they are also rejected.
 */
public final class OrderTopicConfPolicy {
    private static final Logger log = LoggerFactory.getLogger(OrderTopicConfPolicy.class);

    /** The maximum length of each quoted text if a remark quotes two texts from the client. */
    private static final int HALF_REMARK = UntrustedText.REMARK_MAX / 2;

    private final LogRateLimiter warnings = new LogRateLimiter(20, Duration.ofSeconds(10));
    private final BooleanSupplier strict;

    /**
     * Creates a policy.
     *
     * @param strict returns whether invalid values are rejected; called for each invalid value
     */
    public OrderTopicConfPolicy(BooleanSupplier strict) {
        this.strict = strict;
    }

    /** Logs a warning if any stored value is invalid. The warning contains the first invalid value as an example. */
    public void checkLoaded(KVConfigManager kvConfig) {
        Map<String, String> values = kvConfig.getKVListByNamespace(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG)
                .orElse(Map.of());
        long invalidValues = values.values().stream()
                .filter(value -> OrderTopicConfValidator.findInvalidEntry(value).isPresent())
                .count();
        values.entrySet().stream()
                .filter(value -> OrderTopicConfValidator.findInvalidEntry(value.getValue())
                        .isPresent())
                .findFirst()
                .ifPresent(first -> log.warn(
                        "order topics have invalid values count={} topic={} entry=\"{}\""
                                + " expected=name:number;name:number",
                        invalidValues,
                        UntrustedText.sanitizeForLog(first.getKey()),
                        UntrustedText.sanitizeForLog(OrderTopicConfValidator.findInvalidEntry(first.getValue())
                                .orElseThrow())));
    }

    /**
     * Checks a value before it is set.
     *
     * @param caller the address of the caller, for the log
     * @throws RemotingCommandException if the value is rejected
     */
    void check(String topic, String value, String caller) throws RemotingCommandException {
        Optional<String> invalidEntry = OrderTopicConfValidator.findInvalidEntry(value);
        if (invalidEntry.isEmpty()) {
            return;
        }
        boolean rejected = strict.getAsBoolean();
        warnings.warn(
                log,
                "order topic value is invalid action={} topic={} entry=\"{}\" expected=name:number;name:number"
                        + " from={}",
                rejected ? "rejected" : "accepted",
                UntrustedText.sanitizeForLog(topic),
                UntrustedText.sanitizeForLog(invalidEntry.get()),
                caller);
        if (rejected) {
            throw new RemotingCommandException(
                    ResponseCode.SYSTEM_ERROR,
                    "order topic " + UntrustedText.sanitize(topic, HALF_REMARK) + ": \""
                            + UntrustedText.sanitize(invalidEntry.get(), HALF_REMARK)
                            + "\" is not name:number (expected: name:number;name:number; orderConfCheck=strict)");
        }
    }
}
