package io.namesrv.server.status;

import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.RequestObserver;
import io.namesrv.remoting.RequestOutcome;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts requests and unsupported request codes, and logs slow requests. */
public final class RequestStats implements RequestObserver {
    private static final Logger log = LoggerFactory.getLogger(RequestStats.class);

    /**
     * The maximum number of different unsupported request codes that are counted. Without a limit, peers could fill the
     * memory by sending many different codes.
     */
    private static final int UNSUPPORTED_CODES_MAX = 64;

    private final DynamicConfig config;
    private final LogRateLimiter slowRequestLog = new LogRateLimiter(10, Duration.ofMinutes(1));
    private final LongAdder requests = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder routes = new LongAdder();
    private final LongAdder registrations = new LongAdder();
    private final ConcurrentMap<Integer, LongAdder> unsupported = new ConcurrentHashMap<>();

    public RequestStats(DynamicConfig config) {
        this.config = config;
    }

    @Override
    public void onCompleted(RequestOutcome outcome) {
        count(outcome.code(), 1);
        if (outcome.result() != ResponseCode.SUCCESS) {
            rejected.increment();
        }
        if (outcome.result() == ResponseCode.REQUEST_CODE_NOT_SUPPORTED) {
            countUnsupported(outcome);
        }
        long durationMillis = TimeUnit.NANOSECONDS.toMillis(outcome.queuedNanos() + outcome.runNanos());
        long slowMillis = config.get(ConfigKeys.SLOW_REQUEST_MILLIS).toMillis();
        if (slowMillis > 0 && durationMillis >= slowMillis) {
            logSlow(outcome);
        }
        if (log.isDebugEnabled()) {
            log.debug(
                    "request code={} result={} oneway={} from={}",
                    RequestCode.name(outcome.code()),
                    outcome.result(),
                    outcome.oneway(),
                    outcome.context());
        }
    }

    @Override
    public void onFastPathCompleted(int code, int result, int count, long nanos) {
        count(code, count);
        if (result != ResponseCode.SUCCESS) {
            rejected.add(count);
        }
        if (log.isDebugEnabled()) {
            log.debug("fast path requests code={} result={} count={}", RequestCode.name(code), result, count);
        }
    }

    private void count(int code, int increment) {
        requests.add(increment);
        if (code == RequestCode.GET_ROUTEINFO_BY_TOPIC) {
            routes.add(increment);
        } else if (code == RequestCode.REGISTER_BROKER) {
            registrations.add(increment);
        }
    }

    private void logSlow(RequestOutcome outcome) {
        int suppressed = slowRequestLog.tryAcquire();
        if (suppressed >= 0) {
            log.warn(
                    "slow request code={} lane={} waitedMs={} ranMs={} result={} from={}{}",
                    RequestCode.name(outcome.code()),
                    outcome.lane(),
                    TimeUnit.NANOSECONDS.toMillis(outcome.queuedNanos()),
                    TimeUnit.NANOSECONDS.toMillis(outcome.runNanos()),
                    outcome.result(),
                    outcome.context(),
                    LogRateLimiter.suppressedField(suppressed));
        }
    }

    private void countUnsupported(RequestOutcome outcome) {
        LongAdder count = unsupported.get(outcome.code());
        if (count == null && unsupported.size() < UNSUPPORTED_CODES_MAX) {
            log.warn("request code not supported code={} from={}", outcome.code(), outcome.context());
            count = unsupported.computeIfAbsent(outcome.code(), code -> new LongAdder());
        }
        if (count != null) {
            count.increment();
        }
    }

    /** Returns the number of all requests. */
    public long requests() {
        return requests.sum();
    }

    /** Returns the number of route queries. */
    public long routes() {
        return routes.sum();
    }

    /** Returns the number of broker registrations. */
    public long registrations() {
        return registrations.sum();
    }

    /** Returns the number of requests with an error response. */
    public long rejected() {
        return rejected.sum();
    }

    /** Returns the number of requests for each unsupported request code. */
    SortedMap<Integer, Long> unsupported() {
        SortedMap<Integer, Long> counts = new TreeMap<>();
        unsupported.forEach((code, count) -> counts.put(code, count.sum()));
        return counts;
    }

    /** Logs the numbers of all requests, rejected requests and unsupported request codes. */
    public void logTotals() {
        log.info("request totals requests={} rejected={} unsupportedCodes={}", requests(), rejected(), unsupported());
    }
}
