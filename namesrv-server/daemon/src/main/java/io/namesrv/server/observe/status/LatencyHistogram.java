package io.namesrv.server.observe.status;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A histogram of durations. Unlike the histogram of the Prometheus library, it counts a whole batch of requests in one
 * call. Thread-safe.
 */
public final class LatencyHistogram {
    private static final double NANOS_PER_SECOND = 1e9;

    /** The upper bounds of the buckets in seconds. The last bucket has no upper bound. */
    private static final List<Double> BOUNDS =
            List.of(.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1.0, 2.5, Double.POSITIVE_INFINITY);

    private static final long[] BOUND_NANOS = BOUNDS.stream()
            .limit(BOUNDS.size() - 1L)
            .mapToLong(seconds -> Math.round(seconds * NANOS_PER_SECOND))
            .toArray();

    private final LongAdder sumNanos = new LongAdder();
    private final List<LongAdder> buckets =
            Stream.generate(LongAdder::new).limit(BOUNDS.size()).toList();

    /**
     * Adds {@code count} equal durations.
     *
     * @param count the number of durations, at least 1
     * @param totalNanos the sum of the durations in nanoseconds
     */
    void add(int count, long totalNanos) {
        sumNanos.add(totalNanos);
        buckets.get(bucket(totalNanos / count)).add(count);
    }

    private static int bucket(long nanos) {
        int bucket = 0;
        while (bucket < BOUND_NANOS.length && nanos > BOUND_NANOS[bucket]) {
            bucket++;
        }
        return bucket;
    }

    /** Returns the number of durations in each bucket, summed over several histograms. */
    static List<Long> counts(Collection<LatencyHistogram> histograms) {
        return IntStream.range(0, BOUNDS.size())
                .mapToObj(i -> histograms.stream()
                        .mapToLong(histogram -> histogram.buckets.get(i).sum())
                        .sum())
                .toList();
    }

    /**
     * Estimates a quantile of the durations that were added between two calls of {@link #counts}. The value is
     * interpolated within its bucket. For the last bucket, which has no upper bound, the value is the lower bound.
     *
     * @return the quantile in milliseconds with two decimal places; empty if no durations were added
     */
    static Optional<Double> quantileMillis(List<Long> before, List<Long> after, double share) {
        long[] counts = new long[BOUNDS.size()];
        Arrays.setAll(counts, i -> after.get(i) - before.get(i));
        double remaining = share * Arrays.stream(counts).sum();
        double lowerBound = 0;
        for (int i = 0; i < counts.length; i++) {
            double upperBound = BOUNDS.get(i).isInfinite() ? lowerBound : BOUNDS.get(i);
            if (counts[i] > 0 && remaining <= counts[i]) {
                double seconds = lowerBound + (upperBound - lowerBound) * remaining / counts[i];
                return Optional.of(Math.round(seconds * 1000 * 100) / 100.0);
            }
            remaining -= counts[i];
            lowerBound = upperBound;
        }
        return Optional.empty();
    }

    /** Returns the sum of all durations in the given unit, including fractions of this unit. */
    public double sum(TimeUnit unit) {
        return sumNanos.sum() / (double) unit.toNanos(1);
    }

    /** Returns the histogram as a data point for Prometheus. */
    public HistogramDataPointSnapshot dataPoint(Labels labels) {
        ClassicHistogramBuckets counts = ClassicHistogramBuckets.of(BOUNDS, counts(List.of(this)));
        return new HistogramDataPointSnapshot(counts, sum(TimeUnit.SECONDS), labels, Exemplars.EMPTY, 0);
    }
}
