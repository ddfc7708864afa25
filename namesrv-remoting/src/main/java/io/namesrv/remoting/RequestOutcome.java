package io.namesrv.remoting;

/**
 * The outcome of a request, or of consecutive requests with the same code and result on the fast path.
 *
 * @param connection origin of the request
 * @param code request code, supported or not
 * @param lane name of the executor, which metrics report as {@code lane}; empty if no executor was involved
 * @param queuedNanos nanoseconds from arrival until processing started or the request was rejected
 * @param runNanos nanoseconds from the start of processing until the response was ready or was deferred; 0 if the
 *     request was not processed
 * @param result response code; for a one-way request, the code that the response would have had
 * @param oneway whether the request was one-way and got no response
 * @param count number of requests; {@code runNanos} is their total
 * @param isFastPath whether a {@link FastPathHandler} provided the responses
 * @param cacheHits number of fast path responses whose body did not have to be encoded
 */
public record RequestOutcome(
        Connection connection,
        int code,
        String lane,
        long queuedNanos,
        long runNanos,
        int result,
        boolean oneway,
        int count,
        boolean isFastPath,
        int cacheHits) {}
