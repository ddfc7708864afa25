package io.namesrv.server.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** Runs sequences of events in a cluster, and compares each server with a model of Apache NameServer. */
final class ClusterRuns {
    private ClusterRuns() {}

    static void run(ClusterSettings settings, Step... steps) throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(settings)) {
            cluster.run(List.of(steps));
        }
    }

    /** Runs a random sequence. A failure names the shortest part of the sequence that causes it. */
    static void runSeed(long seed) {
        // The first values of Random are similar for consecutive seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        ClusterSettings settings = ClusterSettings.of(seed, random);
        List<Step> steps = RandomSteps.sequence(random);

        findFailure(settings, steps).map(failure -> shorten(settings, failure)).ifPresent(failure -> {
            throw new AssertionError(
                    "seed %d fails with %s after these steps:%n  %s%n%s"
                            .formatted(
                                    seed,
                                    settings,
                                    failure.steps().stream().map(Step::toString).collect(Collectors.joining("\n  ")),
                                    failure.cause()),
                    failure.cause());
        });
    }

    private record Failure(List<Step> steps, Throwable cause) {
        /** Returns the broken rule, without times, ports and the response. */
        String rule() {
            return String.valueOf(cause.getMessage()).replaceAll("\\d+|: found .*", "");
        }
    }

    private static Optional<Failure> findFailure(ClusterSettings settings, List<Step> steps) {
        try {
            run(settings, steps.toArray(Step[]::new));
            return Optional.empty();
        } catch (Exception | AssertionError e) {
            return Optional.of(new Failure(steps, e));
        }
    }

    /** Omits ever smaller parts of the sequence, until each remaining step is necessary for the failure. */
    private static Failure shorten(ClusterSettings settings, Failure failure) {
        Failure shortest = failure;
        for (int length = failure.steps().size() / 2; length > 0; ) {
            int previousSize = shortest.steps().size();
            for (int start = previousSize - length; start >= 0; start -= length) {
                List<Step> steps = new ArrayList<>(shortest.steps());
                steps.subList(start, start + length).clear();
                shortest = findFailure(settings, steps)
                        .filter(other -> other.rule().equals(failure.rule()))
                        .orElse(shortest);
            }
            if (length > 1 || shortest.steps().size() == previousSize) {
                length /= 2;
            }
        }
        return shortest;
    }
}
