package io.namesrv.server.bench;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.bench.BrokerRequests.Content;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A named measurement. {@code docs/performance.md} describes the workloads. */
public record Workload(String name, Layout layout, Round round, Set<Trait> traits) {
    /** The procedure of one round. */
    interface Round {
        Map<Metric, Double> run(Trial trial) throws IOException;
    }

    enum Trait {
        /**
         * The rounds only query routes. The brokers register before the first round, and the echo server takes part.
         */
        READ_ONLY,
        /** Measures a newly started server without a warm-up. A server without a start command has one round. */
        COLD,
        /** Measures the start itself, so the servers need start commands. */
        START,
        /** Measures the growth of the heap, which earlier load would distort. The rounds are those of {@link #COLD}. */
        HEAP,
        /** Measures the resident memory, which earlier workloads would increase. */
        RESIDENT,
        /** Puts a {@link Production} load on all servers at the same time. */
        SIMULTANEOUS
    }

    private static final Layout SMALL = new Layout(1000, 4, 4);
    private static final Layout MEDIUM = new Layout(10_000, 4, 16);
    private static final Layout WIDE = new Layout(10_000, 8, 16);
    private static final Layout FULL_16 = new Layout(10_000, 16, 16);
    private static final Layout FULL_64 = new Layout(10_000, 64, 64);

    private static final Layout USUAL = new Layout(5000, 40, 40);
    private static final Production PRODUCTION = new Production(5000, 10, Duration.ofSeconds(30));

    /** A client uses one server at a time, so three servers share the 5,000 clients. */
    private static final Production ONE_OF_THREE = new Production(1667, 10, Duration.ofSeconds(30));

    public static final List<Workload> ALL = List.of(
            new Workload("production", USUAL, PRODUCTION, Trait.RESIDENT),
            new Workload("cluster-usual", USUAL, ONE_OF_THREE, Trait.RESIDENT, Trait.SIMULTANEOUS),
            new Workload(
                    "cluster-large", new Layout(50_000, 40, 400), ONE_OF_THREE, Trait.RESIDENT, Trait.SIMULTANEOUS),
            route("route-64x1", SMALL, 64, 1),
            route("route-16x32", SMALL, 16, 32),
            route("route-10k-topics", MEDIUM, 64, 1),
            route("route-1000-connections", MEDIUM, 1000, 1),
            route("route-9000-connections", MEDIUM, 9000, 1),
            route("route-256-brokers", new Layout(10_000, 4, 256), 64, 1),
            route("route-100k-topics", new Layout(100_000, 4, 32), 64, 1),
            route("route-500k-topics", new Layout(500_000, 4, 32), 64, 1),
            wideRoute("route-wide", TopicChoice.UNIFORM, SerializeType.JSON),
            wideRoute("route-unknown", TopicChoice.PARTLY_UNKNOWN, SerializeType.JSON),
            wideRoute("route-zipf", TopicChoice.ZIPF, SerializeType.JSON),
            wideRoute("route-binary", TopicChoice.UNIFORM, SerializeType.ROCKETMQ),
            new Workload("register-unchanged", FULL_16, trial -> trial.registrations(Content.UNCHANGED)),
            new Workload("register-64-brokers", FULL_64, trial -> trial.registrations(Content.UNCHANGED)),
            new Workload("register-changed", FULL_16, trial -> trial.registrations(Content.CHANGED)),
            new Workload("register-compressed", FULL_16, trial -> trial.registrations(Content.CHANGED_COMPRESSED)),
            new Workload("register-first", FULL_64, Trial::firstRegistrations),
            new Workload("storm", FULL_16, trial -> trial.storm(16, 2000, 150)),
            new Workload("removal", FULL_64, Trial::removal),
            new Workload("heap-connections", SMALL, trial -> trial.connectionHeap(5000), Trait.HEAP),
            new Workload("heap-topics", new Layout(100_000, 4, 16), Trial::topicHeap, Trait.HEAP),
            new Workload("cold-start", SMALL, Trial::start, Trait.COLD, Trait.START),
            new Workload("cold-route", SMALL, trial -> trial.sequentialQueries(1000), Trait.COLD, Trait.READ_ONLY),
            new Workload("cold-register", FULL_64, Trial::firstRegistrations, Trait.COLD));

    Workload(String name, Layout layout, Round round, Trait... traits) {
        this(name, layout, round, Set.of(traits));
    }

    private static Workload route(String name, Layout layout, int connections, int depth) {
        Round round = trial -> trial.queries(connections, depth, TopicChoice.UNIFORM, SerializeType.JSON);
        return new Workload(name, layout, round, Trait.READ_ONLY);
    }

    private static Workload wideRoute(String name, TopicChoice choice, SerializeType type) {
        return new Workload(name, WIDE, trial -> trial.queries(64, 1, choice, type), Trait.READ_ONLY);
    }

    /**
     * Returns the workloads with these names. The first word of a name, such as {@code route}, selects a group.
     *
     * @throws IllegalArgumentException if a name is unknown
     */
    public static List<Workload> select(List<String> names) {
        return names.stream().flatMap(name -> named(name).stream()).distinct().toList();
    }

    /**
     * Checks that servers without a start command can run the workloads in this order.
     *
     * @throws IllegalArgumentException if a workload needs a new process
     */
    public static void checkNoStartNeeded(List<Workload> workloads) {
        for (int i = 0; i < workloads.size(); i++) {
            Workload workload = workloads.get(i);
            if (workload.is(Trait.START)) {
                throw new IllegalArgumentException(workload.name + " needs --start");
            }
            if (i > 0 && !workload.canFollow(workloads.get(i - 1))) {
                throw new IllegalArgumentException(workload.name + " needs newly started servers and must run first");
            }
        }
    }

    private boolean canFollow(Workload previous) {
        if (is(Trait.HEAP)) {
            return previous.is(Trait.HEAP) && ALL.indexOf(previous) < ALL.indexOf(this);
        }
        return !is(Trait.COLD) && !is(Trait.RESIDENT);
    }

    private static List<Workload> named(String name) {
        List<Workload> matches = ALL.stream()
                .filter(workload -> (workload.name + "-").startsWith(name + "-"))
                .toList();
        if (matches.isEmpty()) {
            throw new IllegalArgumentException("unknown workload " + name + " (--help lists the workloads)");
        }
        return matches;
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }
}
