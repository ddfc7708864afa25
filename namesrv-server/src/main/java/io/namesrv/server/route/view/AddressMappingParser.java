package io.namesrv.server.route.view;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.server.config.YamlMap;
import io.namesrv.server.config.YamlMap.BadYamlException;
import io.namesrv.server.route.view.AddressMapping.Target;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the address rules of one view. */
final class AddressMappingParser {
    /** The line number of the rule that assigns each target address. The keys are canonical addresses. */
    private final Map<String, Integer> targetLines = new HashMap<>();

    private AddressMappingParser() {}

    static AddressMapping parse(YamlMap view) throws BadYamlException {
        AddressMappingParser parser = new AddressMappingParser();
        AddressMapping mapping = new AddressMapping(
                parser.byAddress(view.map("addresses")),
                parser.byName(view.map("brokers")),
                pattern(view),
                omitUnmapped(view));
        if (mapping.omitUnmapped() && mapping.pattern().isEmpty() && parser.targetLines.isEmpty()) {
            throw view.invalidValue("unmapped", "omits all brokers (expected: addresses, brokers or pattern)");
        }
        return mapping;
    }

    private Map<String, Target> byAddress(YamlMap addresses) throws BadYamlException {
        Map<String, Target> targets = new HashMap<>();
        for (String key : addresses.keys()) {
            String registered =
                    addresses.parsed(key, BrokerAddresses.canonical(key.strip()), BrokerAddresses::requireValid);
            if (targets.put(registered, target(addresses, key)) != null) {
                throw addresses.invalidValue(key, "duplicate key");
            }
        }
        return Map.copyOf(targets);
    }

    private Map<String, Map<Long, Target>> byName(YamlMap brokers) throws BadYamlException {
        Map<String, Map<Long, Target>> targets = new HashMap<>();
        for (String name : brokers.keys()) {
            targets.put(
                    name,
                    brokers.isMap(name) ? byId(brokers.map(name)) : Map.of(MasterAddress.ID, target(brokers, name)));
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
        String address = map.parsed(key, map.required(key).strip(), BrokerAddresses::requireValid);
        Integer otherLine = targetLines.putIfAbsent(BrokerAddresses.canonical(address), map.line(key));
        if (otherLine != null) {
            throw map.invalidValue(key, address + " is already the address of the broker in line " + otherLine);
        }
        return new Target(address, map.line(key));
    }

    private static Optional<AddressTemplate> pattern(YamlMap view) throws BadYamlException {
        String pattern = view.text("pattern").strip();
        return pattern.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        view.parsed("pattern", pattern, text -> AddressTemplate.parse(text, view.line("pattern"))));
    }

    private static boolean omitUnmapped(YamlMap view) throws BadYamlException {
        return switch (view.text("unmapped").strip().toLowerCase(Locale.ROOT)) {
            case "", "keep" -> false;
            case "omit" -> true;
            default -> throw view.invalidValue("unmapped", "expected keep or omit");
        };
    }
}
