package io.namesrv.server.route.view;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.json.Phrase;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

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

    /**
     * Returns a description of the conflict for each broker that gets an invalid address or shares its address. An
     * invalid address is no conflict if the registered one is already invalid.
     */
    Map<Broker, Phrase> findConflicts(List<Broker> brokers) {
        Map<Broker, Phrase> conflicts = new LinkedHashMap<>();
        Map<String, Broker> owners = new HashMap<>();
        for (Broker broker : brokers) {
            Optional<Target> target = find(broker);
            if (target.isEmpty() && pattern.isPresent() && BrokerAddresses.isValid(broker.canonicalAddress())) {
                conflicts.put(
                        broker,
                        Phrase.of(
                                "line {}: {} gets the invalid address {}",
                                pattern.get().line(),
                                broker,
                                UntrustedText.sanitizeForLog(pattern.get().expand(broker))));
            }
            Broker owner = orUnmapped(target, broker.address())
                    .map(address -> owners.putIfAbsent(HostPort.canonical(address), broker))
                    .orElse(null);
            if (owner != null && !owner.canonicalAddress().equals(broker.canonicalAddress())) {
                Target rule = target.or(() -> find(owner)).orElseThrow();
                Phrase description = Phrase.of(
                        "line {}: {} and {} get the same address {}", rule.line(), owner, broker, rule.address());
                conflicts.putIfAbsent(owner, description);
                conflicts.putIfAbsent(broker, description);
            }
        }
        return conflicts;
    }

    /**
     * Returns the line of each per-broker rule that applies to none of these brokers. The key is the address or the
     * name in the rule, followed by {@code /ID} for a slave.
     */
    SortedMap<String, Integer> unusedRules(List<Broker> brokers) {
        Map<String, Target> rules = new HashMap<>(byAddress);
        byName.forEach((name, byId) ->
                byId.forEach((id, target) -> rules.put(id == MasterAddress.ID ? name : name + "/" + id, target)));
        Set<Target> used =
                brokers.stream().flatMap(broker -> find(broker).stream()).collect(Collectors.toSet());
        SortedMap<String, Integer> lines = new TreeMap<>();
        rules.forEach((key, target) -> {
            if (!used.contains(target)) {
                lines.put(key, target.line());
            }
        });
        return lines;
    }

    /** Describes the rule that was probably meant for a broker that has no rule of its own. */
    Optional<Phrase> findMisspeltRule(Broker broker) {
        if (byName.containsKey(broker.name()) || findByAddress(broker.address()).isPresent()) {
            return Optional.empty();
        }
        for (Map.Entry<String, Map<Long, Target>> rule : byName.entrySet()) {
            Target target = rule.getValue().get(broker.id());
            String name = rule.getKey();
            if (target != null && name.equalsIgnoreCase(broker.name())) {
                return Optional.of(Phrase.of(
                        "the rule for {} in line {} matches no broker of this group, because it differs in case",
                        name,
                        target.line()));
            }
            if (target != null && HostPort.canonical(name).equals(broker.canonicalAddress())) {
                return Optional.of(Phrase.of(
                        "the rule for {} in line {} matches no broker, because it belongs under addresses",
                        name,
                        target.line()));
            }
        }
        return Optional.empty();
    }
}
