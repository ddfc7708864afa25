package io.namesrv.server.route.view;

import io.namesrv.remoting.netty.HostPort;
import io.namesrv.remoting.protocol.UntrustedText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The rules that give a broker its address in one view. Rules by address are tried first, then rules by name, then the
 * template.
 *
 * @param byAddress the targets by {@linkplain HostPort#canonical canonical} registered address
 * @param byName the targets by broker name and ID
 * @param omitUnmapped whether a broker without a rule is omitted instead of keeping its address
 * @param warnings the probable mistakes in the rules, each with its line
 */
record AddressMapping(
        Map<String, Target> byAddress,
        Map<String, Map<Long, Target>> byName,
        Optional<AddressTemplate> pattern,
        boolean omitUnmapped,
        List<String> warnings) {
    /** An address for clients, with the line of its rule in the file. */
    record Target(String address, int line) {}

    /** Returns the address for clients; empty if the broker is omitted. */
    Optional<String> addressOf(Broker broker) {
        return orUnmapped(find(broker), broker.address());
    }

    /** Returns the address of a filter server, which has no name or ID; empty if the server is omitted. */
    Optional<String> filterServerAddress(String registered) {
        return orUnmapped(findByAddress(registered), registered);
    }

    private Optional<String> orUnmapped(Optional<Target> target, String registered) {
        return target.isEmpty() && !omitUnmapped ? Optional.of(registered) : target.map(Target::address);
    }

    /** Returns the result of the first rule that gives the broker a valid address. */
    Optional<Target> find(Broker broker) {
        return findByAddress(broker.address())
                .or(() -> Optional.ofNullable(
                        byName.getOrDefault(broker.name(), Map.of()).get(broker.id())))
                .or(() -> pattern.map(template -> new Target(template.expand(broker), template.line()))
                        .filter(target -> BrokerAddresses.isValid(target.address())));
    }

    private Optional<Target> findByAddress(String registered) {
        return byAddress.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(byAddress.get(HostPort.canonical(registered)));
    }

    /** Returns a description of the conflict for each broker that gets an invalid address or shares its address. */
    Map<Broker, String> findConflicts(List<Broker> brokers) {
        Map<Broker, String> conflicts = new LinkedHashMap<>();
        Map<String, Broker> owners = new HashMap<>();
        for (Broker broker : brokers) {
            Optional<Target> target = find(broker);
            if (target.isEmpty() && pattern.isPresent()) {
                conflicts.put(
                        broker,
                        "line " + pattern.get().line() + ": " + broker + " gets the invalid address "
                                + UntrustedText.sanitizeForLog(pattern.get().expand(broker)));
            }
            Broker owner = orUnmapped(target, broker.address())
                    .map(address -> owners.putIfAbsent(HostPort.canonical(address), broker))
                    .orElse(null);
            if (owner != null && !owner.canonicalAddress().equals(broker.canonicalAddress())) {
                Target rule = target.or(() -> find(owner)).orElseThrow();
                String description = "line " + rule.line() + ": " + owner + " and " + broker + " get the same address "
                        + rule.address();
                conflicts.putIfAbsent(owner, description);
                conflicts.putIfAbsent(broker, description);
            }
        }
        return conflicts;
    }

    /** Returns the line numbers of the per-broker rules that match none of these brokers. */
    IntStream unusedLines(List<Broker> brokers) {
        Set<Target> unused = new HashSet<>(byAddress.values());
        byName.values().forEach(byId -> unused.addAll(byId.values()));
        brokers.forEach(broker -> find(broker).ifPresent(unused::remove));
        return unused.stream().mapToInt(Target::line).distinct().sorted();
    }
}
