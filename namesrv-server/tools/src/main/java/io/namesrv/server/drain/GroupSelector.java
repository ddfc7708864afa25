package io.namesrv.server.drain;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.peer.compare.ServerInventories;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the broker groups that the arguments of a drain select. Throws {@link IllegalArgumentException} for a mistake. */
final class GroupSelector {
    /** The separators of lists, typographic dashes, and quotes. */
    private static final Pattern PASTED_CHARACTER =
            Pattern.compile("[,;\\uFF0C\\uFF1B\\u3001\\u2010-\\u2015\\u2212\"'\\p{Pi}\\p{Pf}]");

    private final ServerInventories inventories;
    private final List<BrokerData> groups;

    GroupSelector(ServerInventories inventories) {
        this.inventories = inventories;
        this.groups = groupsAt(server -> true);
    }

    private List<BrokerData> groupsAt(Predicate<String> server) {
        return inventories.clusters().entrySet().stream()
                .filter(entry -> server.test(entry.getKey()))
                .flatMap(entry -> entry.getValue().brokerAddrTable().values().stream())
                .toList();
    }

    boolean isListed(String name) {
        return groups.stream().anyMatch(group -> group.brokerName().equals(name));
    }

    /**
     * Returns the group that a typed text names: as it is registered, without blanks, or by its master.
     *
     * <p>Rejects a text that names no group and looks pasted, because a sticky drain would store it. An undo accepts
     * every name, so that it can remove such a drain.
     */
    String groupOf(String typed, boolean undo) {
        if (isListed(typed)) {
            return typed;
        }
        String text = UserText.strip(typed);
        Optional<String> known = groups.stream()
                .filter(group -> text.equals(group.brokerName() + "/" + MasterAddress.ID)
                        || text.equals(group.brokerAddrs().get(MasterAddress.ID)))
                .map(BrokerData::brokerName)
                .findFirst();
        Matcher pasted = PASTED_CHARACTER.matcher(text);
        if (known.isEmpty() && !undo && pasted.find()) {
            throw new IllegalArgumentException("no name server lists a broker " + UntrustedText.sanitizeForLog(text)
                    + ", which contains the character " + pasted.group()
                    + " (expected: one broker group per argument, without quotes or typographic dashes)");
        }
        return known.orElse(text);
    }

    /** Returns the groups whose master is in a zone, or in a list of zones. */
    Set<String> groupsIn(String typed) {
        Map<String, Set<String>> byZone = mastersByZone();
        List<String> zones =
                byZone.containsKey(typed) || UserText.split(typed).isEmpty() ? List.of(typed) : UserText.split(typed);
        Set<String> selected = new TreeSet<>();
        for (String zone : zones) {
            Set<String> ofZone = byZone.get(zone);
            if (ofZone == null) {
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

    /** Apache's server, which has no description, lists a group in the zone of the member that has registered last. */
    private Map<String, Set<String>> mastersByZone() {
        List<BrokerData> exact = groupsAt(server -> inventories
                .descriptions()
                .getOrDefault(server, Optional.empty())
                .isPresent());
        if (exact.isEmpty()
                && groups.stream().anyMatch(group -> group.brokerAddrs().size() > 1)) {
            throw new IllegalArgumentException(
                    "cannot tell the zones of masters from those of slaves, because the servers are Apache's or deny access; name the groups instead");
        }
        return (exact.isEmpty() ? groups : exact)
                .stream()
                        .filter(group -> group.hasMaster() && !group.zoneName().isEmpty())
                        .collect(Collectors.groupingBy(
                                BrokerData::zoneName,
                                TreeMap::new,
                                Collectors.mapping(BrokerData::brokerName, Collectors.toSet())));
    }
}
