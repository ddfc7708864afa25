package io.namesrv.server.request.operation;

import io.namesrv.remoting.AsyncRequestProcessor;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.ForeignMessages;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.request.access.NamesrvAccessControl;
import java.time.Duration;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs rejected administrative requests and records events for them. Each log line and event contains the request, the
 * caller and the reason. Successful changes are logged by the classes that make them.
 */
public final class RejectedChangeAuditor {
    private static final Logger log = LoggerFactory.getLogger(RejectedChangeAuditor.class);

    /** Header fields that are not logged: signature data, secrets and long values. */
    private static final Set<String> OMITTED_FIELDS = Set.of("AccessKey", "Signature", "SecurityToken", "value");

    private final LogRateLimiter limiter = new LogRateLimiter(20, Duration.ofSeconds(10));
    private final NamesrvAccessControl access;
    private final EventLog eventLog;

    public RejectedChangeAuditor(NamesrvAccessControl access, EventLog eventLog) {
        this.access = access;
        this.eventLog = eventLog;
    }

    /** Returns a processor that calls the given processor and records the requests that it rejects. */
    public AsyncRequestProcessor audited(AsyncRequestProcessor processor) {
        return (connection, request) -> {
            Supplier<String> description = () -> describe(request);
            Supplier<String> caller = () -> access.describeCaller(connection, request);
            try {
                return audited(processor.process(connection, request), description, caller);
            } catch (RejectedChangeException e) {
                recordRejection(e.reason(), description, caller);
                throw new RemotingCommandException(e.code(), e.reason().text());
            } catch (RemotingCommandException e) {
                recordRejection(ForeignMessages.toPhrase(e.remark()), description, caller);
                throw e;
            }
        };
    }

    private static String describe(RemotingCommand request) {
        TreeMap<String, String> fields = new TreeMap<>(request.extFields());
        fields.keySet().removeAll(OMITTED_FIELDS);
        StringBuilder description = new StringBuilder(RequestCode.name(request.code()));
        fields.forEach((name, value) ->
                description.append(' ').append(name).append('=').append(value));
        return description.toString();
    }

    /** Records a rejection when a change ends with one, and returns its response. Other failures are passed on. */
    CompletionStage<RemotingCommand> audited(
            CompletionStage<RemotingCommand> change, Supplier<String> description, Supplier<String> caller) {
        return change.thenApply(response -> {
                    if (response.code() != ResponseCode.SUCCESS) {
                        recordRejection(
                                ForeignMessages.toPhrase(response.remark().orElse("")), description, caller);
                    }
                    return response;
                })
                .exceptionallyCompose(failure -> {
                    if (!(failure.getCause() instanceof RejectedChangeException e)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    recordRejection(e.reason(), description, caller);
                    return CompletableFuture.completedFuture(
                            RemotingCommand.error(e.code(), e.reason().text()));
                });
    }

    /**
     * Records a rejection, unless too many were recorded recently. The limit prevents a client that repeats a rejected
     * request from filling the log. The suppliers are called only if the rejection is logged.
     */
    private void recordRejection(Phrase reason, Supplier<String> description, Supplier<String> caller) {
        int suppressed = limiter.tryAcquire();
        if (suppressed >= 0) {
            String details = UntrustedText.sanitizeForLog(description.get());
            String callerName = caller.get();
            log.warn(
                    "change rejected reason=\"{}\" request=\"{}\" from={}{}",
                    UntrustedText.sanitizeForLog(reason.text()),
                    details,
                    callerName,
                    LogRateLimiter.suppressedField(suppressed));
            eventLog.record(EventDetails.of(
                            EventType.CHANGE_REFUSED,
                            Phrase.of("{}: {}", details, reason.mapLiterals(UntrustedText::sanitizeForLog)))
                    .by(callerName));
        }
    }
}
