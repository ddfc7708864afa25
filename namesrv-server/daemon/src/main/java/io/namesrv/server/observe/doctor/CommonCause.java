package io.namesrv.server.observe.doctor;

import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.json.Labeled;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.protocol.ZoneNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The machines, zones or clusters that explain an outage.
 *
 * @param names the sorted names of these places
 * @param affected the number of their brokers that have an outage
 * @param brokers the number of all their brokers
 */
record CommonCause(Scope scope, List<String> names, int affected, int brokers) {
    /** More places than this are a list of failures, and no common cause. */
    private static final int PLACES_MAX = 3;

    /** The probability below which independent failures are no plausible explanation. */
    private static final double CHANCE_MAX = 0.001;

    /** The kinds of places. If two explain an outage equally well, the narrower one is named. */
    enum Scope implements Labeled {
        MACHINE(0),
        ZONE(1),
        CLUSTER(2);

        private final int width;

        Scope(int width) {
            this.width = width;
        }
    }

    /** Where a broker runs. {@code zone} is empty if the broker states none. */
    record Location(String group, String address, String zone, String cluster) {
        String placeIn(Scope scope) {
            return switch (scope) {
                case MACHINE ->
                    HostPort.parse(address)
                            .map(parsed -> HostPort.canonicalHost(parsed.getHostString()))
                            .orElse("");
                case ZONE -> zone;
                case CLUSTER -> cluster;
            };
        }
    }

    /** Returns the places that explain most of the outage; empty if none do. {@code all} includes {@code affected}. */
    static Optional<CommonCause> find(Collection<Location> affected, Collection<Location> all) {
        return Stream.of(Scope.values())
                .map(scope -> failedPlaces(scope, affected, all))
                .filter(cause -> cause.explains(affected.size(), all.size()))
                .min(Comparator.comparingInt((CommonCause cause) -> -cause.affected())
                        .thenComparingInt(CommonCause::brokers)
                        .thenComparingInt(cause -> cause.names().size())
                        .thenComparingInt(cause -> cause.scope().width));
    }

    /** Returns the machine that runs all brokers, if it has failed. For this server alone, that looks like its own failure. */
    static Optional<CommonCause> onlyMachine(Collection<Location> affected, Collection<Location> all) {
        return Optional.of(failedPlaces(Scope.MACHINE, affected, all))
                .filter(cause -> cause.names().size() == 1 && cause.brokers() == all.size());
    }

    /** Brokers that fail together are noticed one by one, so three quarters stand for all. */
    static boolean isNearlyAll(int affected, int brokers) {
        return 4L * affected >= 3L * brokers;
    }

    private static CommonCause failedPlaces(Scope scope, Collection<Location> affected, Collection<Location> all) {
        Map<String, Integer> sizes = countByPlace(scope, all);
        Map<String, Set<String>> failedGroups = affected.stream()
                .collect(Collectors.groupingBy(
                        broker -> broker.placeIn(scope),
                        () -> mapOfPlaces(scope),
                        Collectors.mapping(Location::group, Collectors.toSet())));
        List<String> names = new ArrayList<>();
        int affectedInside = 0;
        int brokersInside = 0;
        for (Map.Entry<String, Integer> place : countByPlace(scope, affected).entrySet()) {
            int failed = place.getValue();
            int size = sizes.getOrDefault(place.getKey(), failed);
            // The members of a group are often stopped together, so only groups count as independent.
            int groups = failedGroups.getOrDefault(place.getKey(), Set.of()).size();
            boolean isConcentrated =
                    failed == affected.size() && Math.pow((double) size / all.size(), groups - 1.0) < CHANCE_MAX;
            if (groups > 1 && (isNearlyAll(failed, size) || isConcentrated)) {
                names.add(place.getKey());
                affectedInside += failed;
                brokersInside += size;
            }
        }
        return new CommonCause(scope, names, affectedInside, brokersInside);
    }

    private static Map<String, Integer> countByPlace(Scope scope, Collection<Location> brokers) {
        Map<String, Integer> counts = mapOfPlaces(scope);
        brokers.forEach(broker -> counts.merge(broker.placeIn(scope), 1, Integer::sum));
        counts.remove("");
        return counts;
    }

    private static <T> Map<String, T> mapOfPlaces(Scope scope) {
        return scope == Scope.ZONE ? new TreeMap<>(ZoneNames.ORDER) : new TreeMap<>();
    }

    /** Returns whether the places have most of the affected brokers, while most of the brokers elsewhere work. */
    private boolean explains(int allAffected, int allBrokers) {
        int affectedElsewhere = allAffected - affected;
        return names.size() <= PLACES_MAX
                && affected > affectedElsewhere
                && 2 * affectedElsewhere < allBrokers - brokers;
    }

    /** Returns a text such as "zone a and zone b". */
    Phrase places() {
        return Phrase.join(names.stream().map(this::describe).toList());
    }

    private Phrase describe(String name) {
        return switch (scope) {
            case MACHINE -> Phrase.of("machine {}", name);
            case ZONE -> Phrase.of("zone {}", name);
            case CLUSTER -> Phrase.of("cluster {}", name);
        };
    }
}
