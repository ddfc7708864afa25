package io.namesrv.server.observe.metrics;

import static io.namesrv.server.observe.metrics.NamesrvMetrics.PREFIX;

import io.namesrv.server.observe.status.LatencyHistogram;
import io.namesrv.server.observe.status.RequestStats;
import io.namesrv.server.observe.status.RequestStats.Lane;
import io.namesrv.server.request.registration.RegistrationRejection;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** The metrics about requests and their queues. The counts of {@link RequestStats} are converted at each scrape. */
public final class RequestMetrics {
    private RequestMetrics() {}

    public static void register(NamesrvMetrics metrics, RequestStats stats) {
        CounterWithCallback.builder()
                .name(PREFIX + "requests_total")
                .help("Requests by type, request code and response code")
                .labelNames("type", "code", "result")
                .callback(series -> stats.counts()
                        .forEach((kind, count) -> series.call(
                                count.doubleValue(),
                                RequestStats.Type.of(kind.code()).name(),
                                kind.code() == RequestStats.UNSUPPORTED_CODE
                                        ? "unknown"
                                        : Integer.toString(kind.code()),
                                kind.oneway() ? "oneway" : Integer.toString(kind.result()))))
                .register(metrics.registry());
        metrics.counter(
                "rt_total",
                "Total time from reading a request to writing its response, in milliseconds",
                "type",
                () -> mapValues(stats.latencies(), latency -> latency.sum(TimeUnit.MILLISECONDS)));
        histogram(
                metrics,
                "request_seconds",
                "Time from reading a request to writing its response",
                "type",
                stats.latencies());
        metrics.counter(
                "answer_cache_total",
                "Route queries by result of the response cache lookup",
                "result",
                stats::cacheLookups);
        registerQueues(metrics, stats.lanes());
    }

    private static void registerQueues(NamesrvMetrics metrics, Map<String, Lane> lanes) {
        histogram(
                metrics,
                "queue_wait_seconds",
                "Time that requests waited for a thread",
                "lane",
                mapValues(lanes, Lane::waits));
        metrics.counter(
                "queue_rejected_total",
                "Requests that were rejected as busy: queue full or too slow, or low memory",
                "lane",
                () -> mapValues(lanes, Lane::rejections));
        metrics.gauge(
                "queue_size",
                "Requests that wait for a thread",
                "lane",
                () -> mapValues(lanes, lane -> lane.executor().queueSize()));
        metrics.gauge(
                "queue_capacity",
                "Maximum number of requests that can wait for a thread",
                "lane",
                () -> mapValues(lanes, lane -> lane.executor().queueCapacity()));
    }

    /** Registers the counter of rejected registrations, and returns the function that counts a rejection. */
    public static Consumer<RegistrationRejection> registerRejections(NamesrvMetrics metrics) {
        return metrics.newCounterByReason(
                "register_refused_total", "Rejected broker registrations by reason", RegistrationRejection.values());
    }

    private static void histogram(
            NamesrvMetrics metrics, String name, String help, String label, Map<String, LatencyHistogram> series) {
        metrics.registry().register((Collector) () -> {
            HistogramSnapshot.Builder family =
                    HistogramSnapshot.builder().name(PREFIX + name).help(help);
            series.forEach((value, histogram) -> family.dataPoint(histogram.dataPoint(Labels.of(label, value))));
            return family.build();
        });
    }

    private static <T, R> Map<String, R> mapValues(Map<String, T> map, Function<T, R> function) {
        Map<String, R> result = new HashMap<>();
        map.forEach((key, value) -> result.put(key, function.apply(value)));
        return result;
    }
}
