package io.namesrv.server.route.view;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.remoting.UserText;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.config.yaml.YamlMap;
import io.namesrv.server.config.yaml.YamlMap.BadYamlException;
import io.namesrv.server.route.view.AddressMapping.Target;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the address rules of one view. */
final class AddressMappingParser {
    /** A member of a group as the commands print it, such as {@code broker-a/1}. */
    private static final Pattern MEMBER = Pattern.compile("(?<name>.+)/(?<id>[0-9]{1,18})");

    /** The line number of the rule that assigns each target address. The keys are canonical addresses. */
    private final Map<String, Integer> targetLines = new HashMap<>();

    private final List<String> warnings = new ArrayList<>();

    private AddressMappingParser() {}

    static AddressMapping parse(YamlMap view) throws BadYamlException {
        AddressMappingParser parser = new AddressMappingParser();
        AddressMapping mapping = new AddressMapping(
                parser.byAddress(view.map("addresses")),
                parser.byName(view.map("brokers")),
                parser.pattern(view),
                omitUnmapped(view),
                parser.warnings(view));
        if (mapping.omitUnmapped() && mapping.pattern().isEmpty() && parser.targetLines.isEmpty()) {
            throw view.invalidValue("unmapped", "omits all brokers (expected: addresses, brokers or pattern)");
        }
        return mapping;
    }

    /** Returns the probable mistakes of a view. Must be called after its rules have been read. */
    private List<String> warnings(YamlMap view) throws BadYamlException {
        for (String key : List.of("addresses", "brokers")) {
            if (view.keys().contains(key) && view.map(key).keys().isEmpty()) {
                warnings.add("line " + view.line(key) + ": " + key + ": has no rules");
            }
        }
        if (view.keys().contains("pattern") && view.text("pattern").isBlank()) {
            warnings.add("line " + view.line("pattern") + ": pattern: is empty");
        }
        YamlMap brokers = view.map("brokers");
        for (String name : brokers.keys()) {
            if (BrokerAddresses.isValid(name) || NetUtil.isValidIpV4Address(name)) {
                warnings.add("line " + brokers.line(name) + ": " + name
                        + " is an address, not a broker name (move the rule to addresses)");
            }
        }
        for (YamlMap.Item item : view.items("networks")) {
            for (String network : UserText.splitWords(UserText.ascii(item.text()))) {
                if (network.matches("[\\d.]+\\.0|[\\p{XDigit}:]*::")) {
                    warnings.add("line " + item.line() + ": networks: " + network
                            + " is a single address (add a prefix length; "
                            + (network.contains(":") ? "::/0" : "0.0.0.0/0") + " matches all clients)");
                }
            }
        }
        return List.copyOf(warnings);
    }

    private Map<String, Target> byAddress(YamlMap addresses) throws BadYamlException {
        Map<String, Target> targets = new HashMap<>();
        for (String key : addresses.keys()) {
            String registered =
                    addresses.parsed(key, HostPort.canonical(UserText.ascii(key)), BrokerAddresses::requireValid);
            if (targets.put(registered, target(addresses, key)) != null) {
                throw addresses.invalidValue(key, "duplicate key");
            }
        }
        return Map.copyOf(targets);
    }

    private Map<String, Map<Long, Target>> byName(YamlMap brokers) throws BadYamlException {
        Map<String, Map<Long, Target>> targets = new HashMap<>();
        for (String key : brokers.keys()) {
            Matcher member = MEMBER.matcher(key);
            boolean hasId = !brokers.isMap(key) && member.matches();
            long id = hasId ? Long.parseLong(member.group("id")) : MasterAddress.ID;
            Map<Long, Target> rules = brokers.isMap(key) ? byId(brokers.map(key)) : Map.of(id, target(brokers, key));
            Map<Long, Target> group =
                    targets.computeIfAbsent(hasId ? member.group("name") : key, name -> new HashMap<>());
            if (!Collections.disjoint(group.keySet(), rules.keySet())) {
                throw brokers.invalidValue(key, "another rule names the same broker");
            }
            group.putAll(rules);
        }
        return Map.copyOf(targets);
    }

    private Map<Long, Target> byId(YamlMap members) throws BadYamlException {
        Map<Long, Target> targets = new HashMap<>();
        for (String id : members.keys()) {
            if (!id.matches("0|[1-9][0-9]{0,17}")) {
                throw members.invalidValue(id, "not a broker ID (expected: 0 for the master, 1 or more for a slave)");
            }
            targets.put(Long.valueOf(id), target(members, id));
        }
        return Map.copyOf(targets);
    }

    private Target target(YamlMap map, String key) throws BadYamlException {
        String address = map.parsed(key, UserText.ascii(map.required(key)), BrokerAddresses::requireValid);
        Integer otherLine = targetLines.putIfAbsent(HostPort.canonical(address), map.line(key));
        if (otherLine != null) {
            throw map.invalidValue(key, address + " is already the address of the broker in line " + otherLine);
        }
        warnOfWildcard(address, map.line(key));
        return new Target(address, map.line(key));
    }

    /** Checks an address, or a pattern whose port can be a placeholder. */
    private void warnOfWildcard(String address, int line) {
        String host = address.replaceFirst(":[^:]*$", "");
        if (List.of("0.0.0.0", "::").contains(HostPort.canonicalHost(host))) {
            warnings.add("line " + line + ": " + address
                    + " is a wildcard address (expected: an address that clients can connect to)");
        }
    }

    private Optional<AddressTemplate> pattern(YamlMap view) throws BadYamlException {
        String pattern = UserText.ascii(view.text("pattern"));
        if (pattern.isEmpty()) {
            return Optional.empty();
        }
        int line = view.line("pattern");
        warnOfWildcard(pattern, line);
        return Optional.of(view.parsed("pattern", pattern, text -> AddressTemplate.parse(text, line)));
    }

    private static boolean omitUnmapped(YamlMap view) throws BadYamlException {
        return switch (UserText.ascii(view.text("unmapped")).toLowerCase(Locale.ROOT)) {
            case "", "keep" -> false;
            case "omit" -> true;
            default -> throw view.invalidValue("unmapped", "expected keep or omit");
        };
    }
}
