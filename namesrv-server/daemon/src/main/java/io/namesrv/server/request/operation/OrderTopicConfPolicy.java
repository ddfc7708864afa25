package io.namesrv.server.request.operation;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.kv.OrderTopicConfValidator;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.Strictness;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the order configuration of a topic when it is set. A value is invalid if producers cannot parse it. Invalid
 * values are logged. With {@code orderConfCheck=strict}, they are also rejected.
 */
public final class OrderTopicConfPolicy {
    private static final Logger log = LoggerFactory.getLogger(OrderTopicConfPolicy.class);

    private final LogRateLimiter warnings = new LogRateLimiter(20, Duration.ofSeconds(10));

    /** Logs a warning if any stored value is invalid. The warning contains the first invalid value as an example. */
    public void checkLoaded(KVConfigManager kvConfig) {
        SortedMap<String, String> invalid = new TreeMap<>();
        kvConfig.getKVListByNamespace(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG)
                .orElse(Map.of())
                .forEach((topic, value) ->
                        OrderTopicConfValidator.findInvalidEntry(value).ifPresent(entry -> invalid.put(topic, entry)));
        if (!invalid.isEmpty()) {
            log.warn(
                    "order topics have invalid values count={} topic={} entry=\"{}\" expected=name:number;name:number",
                    invalid.size(),
                    UntrustedText.sanitizeForLog(invalid.firstKey()),
                    UntrustedText.sanitizeForLog(invalid.values().iterator().next()));
        }
    }

    /**
     * Checks a value before it is set.
     *
     * @param caller the address of the caller, for the log
     * @throws RemotingCommandException if the value is rejected
     */
    void check(String topic, String value, Strictness strictness, String caller) throws RemotingCommandException {
        Optional<String> invalidEntry = OrderTopicConfValidator.findInvalidEntry(value);
        if (invalidEntry.isEmpty()) {
            return;
        }
        boolean rejected = strictness == Strictness.STRICT;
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
                    "order topic " + UntrustedText.sanitize(topic, KVConfigProcessor.HALF_REMARK) + ": \""
                            + UntrustedText.sanitize(invalidEntry.get(), KVConfigProcessor.HALF_REMARK)
                            + "\" is not name:number (expected: name:number;name:number; orderConfCheck=strict)");
        }
    }
}
