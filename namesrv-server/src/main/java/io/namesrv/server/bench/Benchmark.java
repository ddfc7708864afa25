package io.namesrv.server.bench;

import io.namesrv.server.bench.Workload.Trait;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs workloads against several servers in turn. Only the creating thread may use it, except for {@link #cancel}. */
public final class Benchmark implements AutoCloseable {
    private final List<Target> targets;
    private final Timing timing;
    private final IoLoop loop;
    private final Names names = Names.random();

    public Benchmark(List<Target> targets, Timing timing) {
        this.targets = List.copyOf(targets);
        this.timing = timing;
        loop = new IoLoop(timing.timeout());
    }

    /**
     * Runs a workload and then removes its brokers and topics from the servers, also after a failure.
     *
     * @return the results, sorted by metric and then in the order of the servers; unknown values are omitted
     * @throws ConnectException if a server accepts no connection
     * @throws IOException if a response is wrong or missing, or if the run is cancelled
     */
    public List<Series> run(Workload workload) throws IOException {
        List<Series> results = new ArrayList<>();
        try {
            // Netty reuses buffer objects only on threads that it knows. Without this call, each query would allocate.
            FastThreadLocalThread.runWithFastThreadLocal(() -> {
                try {
                    results.addAll(runTrials(workload));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return results;
    }

    private List<Series> runTrials(Workload workload) throws IOException {
        Layout layout = workload.layout();
        List<Trial> trials = new ArrayList<>();
        Closeable cleanup = () -> closeAll(trials.iterator());
        try (EchoServer echo = new EchoServer(names, layout);
                cleanup) {
            for (Target target : targets) {
                new Load(loop, target, 1, 1).close(); // fail before any server is changed
                ResourceUsage usage = LocalJvm.listeningOn(target.address(), timing.timeout());
                trials.add(new Trial(loop, target, usage, names, layout, timing));
            }
            if (workload.is(Trait.READ_ONLY)) {
                // The echo server is the first to warm up, because this also warms up the generator.
                Trial limit = new Trial(loop, echo.target(), echo, names, layout, timing);
                warmUp(workload, limit, trials);
                for (Trial trial : trials) {
                    sendHeartbeats(trials);
                    trial.register();
                }
                trials.add(limit);
            }
            if (workload.is(Trait.COLD)) {
                return measure(workload, trials, 1);
            }
            for (Trial trial : trials.subList(0, targets.size())) {
                warmUp(workload, trial, trials);
            }
            return measure(workload, trials, timing.rounds());
        }
    }

    private void warmUp(Workload workload, Trial trial, List<Trial> trials) throws IOException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < timing.warmup().toNanos()) {
            sendHeartbeats(trials);
            workload.round().run(trial);
        }
    }

    private static List<Series> measure(Workload workload, List<Trial> trials, int rounds) throws IOException {
        Map<Metric, Map<String, List<Double>>> values = new EnumMap<>(Metric.class);
        List<Trial> order = new ArrayList<>(trials);
        for (int round = 0; round < rounds; round++) {
            for (Trial trial : order) {
                sendHeartbeats(trials);
                workload.round()
                        .run(trial)
                        .forEach((metric, value) -> values.computeIfAbsent(metric, key -> new LinkedHashMap<>())
                                .computeIfAbsent(trial.server(), key -> new ArrayList<>())
                                .add(value));
            }
            Collections.reverse(order);
        }
        List<Series> results = new ArrayList<>();
        values.forEach((metric, servers) -> servers.forEach((server, series) -> {
            if (!series.contains(Double.NaN)) {
                results.add(new Series(metric, server, List.copyOf(series)));
            }
        }));
        return results;
    }

    /** Sends heartbeats, so that brokers do not expire on the servers that wait for their turn. */
    private static void sendHeartbeats(List<Trial> trials) throws IOException {
        for (Trial trial : trials) {
            trial.sendHeartbeats();
        }
    }

    /** Closes every trial, even if some of them fail. */
    private static void closeAll(Iterator<Trial> trials) throws IOException {
        if (trials.hasNext()) {
            Trial trial = trials.next();
            try (trial) {
                closeAll(trials);
            }
        }
    }

    /** Makes the current or next run clean up and fail. Thread-safe. */
    public void cancel() {
        loop.fail(new InterruptedIOException("cancelled"));
    }

    @Override
    public void close() {
        loop.close();
    }
}
