package io.namesrv.server.peer.compare;

import io.namesrv.server.config.ConfigKey;
import io.namesrv.server.config.ConfigKey.Effect;
import io.namesrv.server.config.ConfigKeys;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the name server settings that affect the responses to clients and brokers. */
public final class SettingsComparator {
    static final String ORDER_MESSAGES = ConfigKeys.ORDER_MESSAGE_ENABLE.name();
    static final String ACTING_MASTER = ConfigKeys.SUPPORT_ACTING_MASTER.name();
    static final String ROUTE_ORDER = ConfigKeys.ROUTE_ORDER.name();

    private static final List<String> COMPARED = ConfigKeys.affecting(Effect.SOME_RESPONSES, Effect.ALL_ROUTES).stream()
            .map(ConfigKey::name)
            .toList();

    /**
     * The default values of Apache's settings. An old release of Apache's server does not know all of these settings,
     * and behaves as if they had their defaults. The comparison therefore uses the default if a server omits one of
     * them.
     */
    private static final Map<String, String> APACHE_DEFAULTS = Map.ofEntries(
            Map.entry(ORDER_MESSAGES, "false"),
            Map.entry(ACTING_MASTER, "false"),
            Map.entry("returnOrderTopicConfigToBroker", "true"),
            Map.entry("deleteTopicWithBrokerRegistration", "false"),
            Map.entry("notifyMinBrokerIdChanged", "false"),
            Map.entry("enableAllTopicList", "true"),
            Map.entry("enableTopicList", "true"),
            Map.entry("needWaitForService", "false"),
            Map.entry("clusterTest", "false"));

    /** The compared settings that Apache's server does not have. */
    private static final List<String> OWN_SETTINGS =
            COMPARED.stream().filter(name -> !APACHE_DEFAULTS.containsKey(name)).toList();

    private SettingsComparator() {}

    /**
     * Parses the response of Apache's server to a query for its settings. That server does not escape values, and repeats
     * the unknown keys of its file. The result omits the compared settings that only namesrv has.
     */
    static SortedMap<String, String> parseApacheSettings(String body) {
        SortedMap<String, String> settings = new TreeMap<>();
        Stream.of(body.split("\n", -1))
                .map(line -> line.split("=", 2))
                .filter(entry -> entry.length == 2 && !OWN_SETTINGS.contains(entry[0]))
                .forEach(entry -> settings.put(entry[0], entry[1]));
        // 4.x repeats the settings of 5.x as they are written in its file.
        APACHE_DEFAULTS
                .keySet()
                .forEach(key -> settings.computeIfPresent(
                        key, (name, text) -> String.valueOf(Boolean.parseBoolean(text.strip()))));
        return settings;
    }

    /**
     * Returns the compared settings of a server for which its replacement has another value. Omits {@code clusterTest},
     * which namesrv cannot enable.
     */
    public static SortedMap<String, String> lostValues(Map<String, String> config, UnaryOperator<String> replacement) {
        SortedMap<String, String> lost = new TreeMap<>();
        COMPARED.forEach(key -> valueOf(config, key)
                .filter(value -> !value.equals(replacement.apply(key)))
                .ifPresent(value -> lost.put(key, value)));
        lost.remove(ConfigKeys.CLUSTER_TEST.name());
        return lost;
    }

    private static Optional<String> valueOf(Map<String, String> config, String key) {
        return Optional.ofNullable(config.containsKey(key) ? config.get(key) : APACHE_DEFAULTS.get(key));
    }

    /** Returns the addresses of the servers that run this implementation, judging by their settings. */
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
        COMPARED.forEach(key -> {
            Map<String, String> values = new LinkedHashMap<>();
            configs.forEach((server, config) -> valueOf(config, key).ifPresent(value -> values.put(server, value)));
            Difference.ifDifferent(DifferenceKind.SETTING, key, values)
                    .ifPresent(difference -> differences.put(key, difference));
        });
        return Collections.unmodifiableSortedMap(differences);
    }
}
