package io.namesrv.server.drain;

import io.namesrv.core.data.BrokerData;
import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.peer.compare.ServerInventories;
import io.namesrv.server.protocol.ZoneNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds the broker groups whose master is in a zone. If servers disagree, those that hear the master decide. */
final class ZoneSelector {
    /** How well a server knows the zone of a master. */
    private enum Certainty {
        CONFIRMED(2),
        /** The server misses the master, so another member may have replaced it. */
        OUTDATED(1),
        /** The zone may come from Apache's server, which lists that of the member that has registered last. */
        MAYBE_OF_SLAVE(0);

        private final int weight;

        Certainty(int weight) {
            this.weight = weight;
        }
    }

    /** The zone of a group's master according to one server. */
    private record Listing(String server, String zone, Certainty certainty) {}

    private final Map<String, List<Listing>> listingsByGroup = new TreeMap<>();

    /** The groups with slaves whose master only Apache's servers list. */
    private final Set<String> undecidedGroups = new TreeSet<>();

    /** @throws IllegalArgumentException if no server can state the zones of masters */
    ZoneSelector(ServerInventories inventories, UnreliableBrokers states) {
        Map<String, List<Listing>> atApache = new TreeMap<>();
        inventories.clusters().forEach((server, clusters) -> {
            // Apache's server has no description.
            boolean exact = inventories
                    .descriptions()
                    .getOrDefault(server, Optional.empty())
                    .isPresent();
            for (BrokerData group : clusters.brokerAddrTable().values()) {
                if (!group.hasMaster()) {
                    continue;
                }
                if (exact || group.brokerAddrs().size() == 1) {
                    (exact ? listingsByGroup : atApache)
                            .computeIfAbsent(group.brokerName(), first -> new ArrayList<>())
                            .add(new Listing(server, group.zoneName(), certaintyOf(server, group, states)));
                } else {
                    undecidedGroups.add(group.brokerName());
                }
            }
        });
        if (listingsByGroup.isEmpty() && !undecidedGroups.isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot tell the zones of masters from those of slaves, because the servers are Apache's or deny access; name the groups instead");
        }

        atApache.forEach(listingsByGroup::putIfAbsent);
        undecidedGroups.removeAll(listingsByGroup.keySet());
    }

    private static Certainty certaintyOf(String server, BrokerData group, UnreliableBrokers states) {
        if (group.brokerAddrs().size() > 1 && states.awaitsMaster(server, group.brokerName())) {
            return Certainty.MAYBE_OF_SLAVE;
        }
        return states.doubtsMaster(server, group.brokerName()) ? Certainty.OUTDATED : Certainty.CONFIRMED;
    }

    private static Certainty best(List<Listing> listings) {
        return Collections.max(
                listings.stream().map(Listing::certainty).toList(),
                Comparator.comparingInt(certainty -> certainty.weight));
    }

    /** Returns the groups whose zone is unknown until their master registers. */
    List<String> awaitedGroups() {
        return listingsByGroup.entrySet().stream()
                .filter(group -> best(group.getValue()) == Certainty.MAYBE_OF_SLAVE)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the groups whose master is in a zone, or in a list of zones.
     *
     * @param warnings receives texts about the groups whose zone is unknown, or differs between servers
     * @throws IllegalArgumentException if a zone has no master, or if the zone of a master is unknown
     */
    Set<String> groupsIn(String typed, Consumer<String> warnings) {
        if (!awaitedGroups().isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot tell the zones of masters that have not registered yet, nothing was changed; name the groups instead");
        }
        if (!undecidedGroups.isEmpty()) {
            warnings.accept("--zone omits these groups, because no namesrv lists their master: "
                    + String.join(", ", undecidedGroups));
        }

        Map<String, Set<String>> byZone = mastersByZone();
        List<String> zones =
                byZone.containsKey(typed) || UserText.split(typed).isEmpty() ? List.of(typed) : UserText.split(typed);
        Set<String> selected = new TreeSet<>();
        for (String zone : zones) {
            Set<String> ofZone = byZone.getOrDefault(zone, Set.of());
            reportDisagreements(zone, ofZone, warnings);
            if (ofZone.isEmpty()) {
                String known = byZone.isEmpty()
                        ? "none"
                        : byZone.keySet().stream()
                                .map(UntrustedText::sanitizeForLog)
                                .collect(Collectors.joining(", "));
                throw new IllegalArgumentException("no master is registered in zone \""
                        + UntrustedText.sanitizeForLog(zone) + "\", nothing was changed (zones with masters: " + known
                        + "). Masters that have expired need no drain.");
            }
            selected.addAll(ofZone);
        }
        return selected;
    }

    private Map<String, Set<String>> mastersByZone() {
        Map<String, Set<String>> byZone = new TreeMap<>(ZoneNames.ORDER);
        listingsByGroup.forEach((group, listings) -> {
            Certainty best = best(listings);
            for (Listing listing : listings) {
                if (listing.certainty() == best && !listing.zone().isBlank()) {
                    byZone.computeIfAbsent(listing.zone(), first -> new TreeSet<>())
                            .add(group);
                }
            }
        });
        return byZone;
    }

    private void reportDisagreements(String zone, Set<String> selected, Consumer<String> warnings) {
        listingsByGroup.forEach((group, listings) -> {
            long inZone = listings.stream()
                    .filter(listing -> ZoneNames.isSame(listing.zone(), zone))
                    .count();
            if (inZone > 0 && inZone < listings.size()) {
                String zones = listings.stream()
                        .map(listing ->
                                (listing.zone().isBlank() ? "none" : listing.zone()) + " at " + listing.server())
                        .collect(Collectors.joining(", "));
                warnings.accept("the name servers disagree on the zone of " + group + " (" + zones + "); --zone " + zone
                        + (selected.contains(group) ? " includes it" : " omits it"));
            }
        });
    }
}
