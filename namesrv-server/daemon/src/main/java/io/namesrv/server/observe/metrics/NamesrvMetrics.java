package io.namesrv.server.observe.metrics;

import io.namesrv.remoting.protocol.UntrustedText;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The registry of all metrics of a server. Each name gets the prefix {@code rocketmq_namesrv_}. The functions that
 * supply values are called at each scrape, on any thread, and must not block.
 *
 * <p>The JVM metrics are registered at the first scrape, because loading their MXBeans would delay the startup.
 */
public final class NamesrvMetrics {
    static final String PREFIX = "rocketmq_namesrv_";
    static final double MILLIS_PER_SECOND = 1e3;
    static final double NANOS_PER_SECOND = 1e9;

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private boolean jvmRegistered;

    public void gauge(String name, String help, DoubleSupplier value) {
        gauge(name, help, List.of(), () -> Map.of(List.of(), value.getAsDouble()));
    }

    /** Registers a gauge with one series per label value. */
    public void gauge(String name, String help, String label, Supplier<Map<String, ? extends Number>> values) {
        GaugeWithCallback.builder()
                .name(PREFIX + name)
                .help(help)
                .labelNames(label)
                .callback(series -> values.get().forEach((value, number) -> series.call(number.doubleValue(), value)))
                .register(registry);
    }

    /** Registers a gauge with one series for each list of label values. The values can contain names from the network. */
    public void gauge(String name, String help, List<String> labels, Supplier<Map<List<String>, Double>> values) {
        GaugeWithCallback.builder()
                .name(PREFIX + name)
                .help(help)
                .labelNames(labels.toArray(String[]::new))
                .callback(series -> escapeLabels(values.get())
                        .forEach((key, value) -> series.call(value, key.toArray(String[]::new))))
                .register(registry);
    }

    /** Escapes control characters. If labels become equal, one series remains, because duplicates would fail the scrape. */
    private static Map<List<String>, Double> escapeLabels(Map<List<String>, Double> series) {
        Map<List<String>, Double> escaped = new HashMap<>();
        series.forEach((labels, value) -> escaped.merge(
                labels.stream()
                        .map(label -> UntrustedText.sanitize(label, Integer.MAX_VALUE))
                        .toList(),
                value,
                Math::max));
        return escaped;
    }

    public void counter(String name, String help, LongSupplier value) {
        CounterWithCallback.builder()
                .name(PREFIX + name)
                .help(help)
                .callback(series -> series.call((double) value.getAsLong()))
                .register(registry);
    }

    /** Registers a counter with one series per label value. */
    public void counter(String name, String help, String label, Supplier<Map<String, ? extends Number>> values) {
        CounterWithCallback.builder()
                .name(PREFIX + name)
                .help(help)
                .labelNames(label)
                .callback(series -> values.get().forEach((value, number) -> series.call(number.doubleValue(), value)))
                .register(registry);
    }

    /** Registers a counter that the caller increments. */
    public Counter newCounter(String name, String help, String... labels) {
        return Counter.builder()
                .withoutExemplars()
                .name(PREFIX + name)
                .help(help)
                .labelNames(labels)
                .register(registry);
    }

    /** Registers a counter with one series for each reason, and returns the function that counts a reason. */
    <E extends Enum<E>> Consumer<E> newCounterByReason(String name, String help, E[] reasons) {
        Counter counter = newCounter(name, help, "reason");
        Function<E, String> label = reason -> reason.name().toLowerCase(Locale.ROOT);
        Stream.of(reasons).map(label).forEach(counter::initLabelValues);
        return reason -> counter.labelValues(label.apply(reason)).inc();
    }

    PrometheusRegistry registry() {
        return registry;
    }

    /**
     * Writes all metrics in the format that the {@code Accept} header of the scraper requests.
     *
     * @return the content type of the written text
     */
    public String scrape(String accept, ByteArrayOutputStream out) {
        registerJvmMetrics();
        ExpositionFormatWriter writer = ExpositionFormats.init().findWriter(accept.toLowerCase(Locale.ROOT));
        try {
            writer.write(out, registry.scrape());
        } catch (IOException e) {
            throw new IllegalStateException("cannot write the metrics to memory", e);
        }
        return writer.getContentType();
    }

    private synchronized void registerJvmMetrics() {
        if (!jvmRegistered) {
            jvmRegistered = true;
            JvmMetrics.builder().register(registry);
        }
    }
}
