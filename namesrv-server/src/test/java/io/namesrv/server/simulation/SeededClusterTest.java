package io.namesrv.server.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random sequences of events in a cluster, and compares each server with a model of Apache NameServer.
 * {@code -Dcluster.seed} selects the first seed, and {@code -Dcluster.seeds} the number of seeds.
 */
final class SeededClusterTest {
    private static final long FIRST_SEED = Long.getLong("cluster.seed", 1);
    private static final int SEEDS = Integer.getInteger("cluster.seeds", 16);

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void no_server_is_ever_worse_than_apache_name_server(long seed) {
        // The first values of Random are similar for consecutive seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        ClusterSettings settings = ClusterSettings.of(seed, random);
        List<Step> steps = RandomSteps.sequence(random);

        run(settings, steps).map(failure -> shorten(settings, failure)).ifPresent(failure -> {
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

    private static Optional<Failure> run(ClusterSettings settings, List<Step> steps) {
        try (SimulatedCluster cluster = new SimulatedCluster(settings)) {
            cluster.run(steps);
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
                shortest = run(settings, steps)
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
