package io.namesrv.server.peer.compare;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the name server settings that affect the responses to clients and brokers. */
final class SettingsComparator {
    static final String ORDER_MESSAGES = "orderMessageEnable";
    static final String ACTING_MASTER = "supportActingMaster";
    static final String ROUTE_ORDER = "routeOrder";

    /**
     * The compared settings that Apache's name servers also have, with their defaults. A server that does not return
     * such a setting predates the setting, and behaves as if it had the default value.
     */
    private static final Map<String, String> DEFAULTS = Map.of(
            ORDER_MESSAGES,
            "false",
            ACTING_MASTER,
            "false",
            "returnOrderTopicConfigToBroker",
            "true",
            "deleteTopicWithBrokerRegistration",
            "false",
            "notifyMinBrokerIdChanged",
            "false",
            "enableAllTopicList",
            "true",
            "enableTopicList",
            "true",
            "needWaitForService",
            "false",
            "clusterTest",
            "false");

    /** The compared settings that only this project's name servers have. Other servers are ignored. */
    private static final Set<String> OWN_SETTINGS = Set.of(
            "brokerExpiredTimeMillis",
            "evictionMisses",
            "evictionBrake",
            "brokerIdentity",
            "nameCheck",
            "permWipeSticky",
            "silentBrokerWriteStop",
            ROUTE_ORDER);

    private SettingsComparator() {}

    /** Returns the addresses of the servers whose settings show that they run namesrv. */
    static Set<String> ownServers(Map<String, SortedMap<String, String>> configs) {
        return configs.entrySet().stream()
                .filter(config -> !Collections.disjoint(config.getValue().keySet(), OWN_SETTINGS))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the differences by setting.
     *
     * @param configs the settings of each server, by server address
     */
    static SortedMap<String, Difference> compare(Map<String, SortedMap<String, String>> configs) {
        SortedMap<String, Difference> differences = new TreeMap<>();
        Stream.concat(DEFAULTS.keySet().stream(), OWN_SETTINGS.stream()).forEach(key -> {
            Map<String, String> values = new LinkedHashMap<>();
            configs.forEach((server, config) -> {
                String value = config.containsKey(key) ? config.get(key) : DEFAULTS.get(key);
                if (value != null) {
                    values.put(server, value);
                }
            });
            Difference.ifDifferent(DifferenceKind.SETTING, key, values)
                    .ifPresent(difference -> differences.put(key, difference));
        });
        return Collections.unmodifiableSortedMap(differences);
    }
}
