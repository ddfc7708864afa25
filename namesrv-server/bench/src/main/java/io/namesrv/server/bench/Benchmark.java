package io.namesrv.server.bench;

import io.namesrv.server.bench.Workload.Trait;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs workloads against several servers in turn. Only the creating thread may use it, except for {@link #cancel}. */
public final class Benchmark implements AutoCloseable {
    /** One server's part of a round. */
    private interface Turn {
        Map<Metric, Double> run() throws IOException;
    }

    private record Participant(String server, Turn turn) {}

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
     * Runs a workload and then removes its brokers and topics from the servers, also after a failure. A server with a
     * start command gets a new process for the workload, or for each round of a cold or heap workload.
     *
     * @return the results, sorted by metric and then in the order of the servers; unknown values are omitted
     * @throws java.net.ConnectException if a server accepts no connection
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
        // A server remembers removed topics and closed connections, which would count towards the heap of later rounds.
        boolean cold = workload.is(Trait.COLD) || workload.is(Trait.HEAP);
        try (TrialGroup group = new TrialGroup(loop, names, workload.layout(), timing)) {
            List<Participant> participants = new ArrayList<>();
            List<Trial> running = new ArrayList<>();
            for (Target target : targets) {
                if (cold && target.startCommand() != null) {
                    participants.add(new Participant(target.name(), () -> runInNewProcess(workload, target)));
                } else {
                    Trial trial = group.open(target);
                    running.add(trial);
                    participants.add(new Participant(target.name(), turn(workload, trial, group)));
                }
            }
            if (workload.is(Trait.SIMULTANEOUS)) {
                return measureTogether((Production) workload.round(), running);
            }
            if (workload.is(Trait.READ_ONLY)) {
                // The echo server is the first to warm up, because this also warms up the generator.
                Turn echo = turn(workload, group.openEcho(), group);
                warmUp(echo);
                participants.add(new Participant(Target.ECHO, echo));
                for (Trial trial : running) {
                    group.sendHeartbeats();
                    trial.register();
                }
            }
            if (cold) {
                return measure(participants, running.isEmpty() ? timing.rounds() : 1);
            }
            for (Trial trial : running) {
                warmUp(turn(workload, trial, group));
            }
            return measure(participants, timing.rounds());
        }
    }

    private static Turn turn(Workload workload, Trial trial, TrialGroup group) {
        return () -> {
            group.sendHeartbeats();
            return workload.round().run(trial);
        };
    }

    private Map<Metric, Double> runInNewProcess(Workload workload, Target target) throws IOException {
        try (TrialGroup group = new TrialGroup(loop, names, workload.layout(), timing)) {
            Trial trial = group.open(target);
            if (workload.is(Trait.READ_ONLY)) {
                trial.register();
            }
            return workload.round().run(trial);
        }
    }

    private void warmUp(Turn turn) throws IOException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < timing.warmup().toNanos()) {
            turn.run();
        }
    }

    private List<Series> measureTogether(Production production, List<Trial> trials) throws IOException {
        Map<Metric, Map<String, List<Double>>> values = new EnumMap<>(Metric.class);
        for (List<Map<Metric, Double>> round : production.runTogether(trials, timing.rounds())) {
            for (int index = 0; index < targets.size(); index++) {
                addRound(targets.get(index).name(), round.get(index), values);
            }
        }
        return toSeries(values);
    }

    private static List<Series> measure(List<Participant> participants, int rounds) throws IOException {
        Map<Metric, Map<String, List<Double>>> values = new EnumMap<>(Metric.class);
        List<Participant> order = new ArrayList<>(participants);
        for (int round = 0; round < rounds; round++) {
            for (Participant participant : order) {
                addRound(participant.server(), participant.turn().run(), values);
            }
            Collections.reverse(order);
        }
        return toSeries(values);
    }

    private static void addRound(
            String server, Map<Metric, Double> round, Map<Metric, Map<String, List<Double>>> values) {
        round.forEach((metric, value) -> values.computeIfAbsent(metric, key -> new LinkedHashMap<>())
                .computeIfAbsent(server, key -> new ArrayList<>())
                .add(value));
    }

    private static List<Series> toSeries(Map<Metric, Map<String, List<Double>>> values) {
        List<Series> results = new ArrayList<>();
        values.forEach((metric, servers) -> servers.forEach((server, series) -> {
            if (!series.contains(Double.NaN)) {
                results.add(new Series(metric, server, List.copyOf(series)));
            }
        }));
        return results;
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
