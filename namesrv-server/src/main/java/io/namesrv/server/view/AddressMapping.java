package io.namesrv.server.view;

import io.namesrv.remoting.protocol.UntrustedText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rules that give a broker its address in one view. They are tried in the order of the components.
 *
 * @param byAddress the targets by {@linkplain BrokerAddresses#canonical canonical} registered address
 * @param byName the targets by broker name and ID
 * @param omitUnmapped whether a broker without a rule is omitted instead of keeping its address
 */
record AddressMapping(
        Map<String, Target> byAddress,
        Map<String, Map<Long, Target>> byName,
        Optional<AddressTemplate> pattern,
        boolean omitUnmapped) {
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
                : Optional.ofNullable(byAddress.get(BrokerAddresses.canonical(registered)));
    }

    /** Describes the first rule that gives one of these brokers an invalid address or the address of another broker. */
    Optional<String> findConflict(List<Broker> brokers) {
        Map<String, Broker> owners = new HashMap<>();
        for (Broker broker : brokers) {
            Optional<Target> target = find(broker);
            if (target.isEmpty() && pattern.isPresent()) {
                return Optional.of("line " + pattern.get().line() + ": " + broker + " gets the invalid address "
                        + UntrustedText.sanitizeForLog(pattern.get().expand(broker)));
            }
            Broker owner = orUnmapped(target, broker.address())
                    .map(address -> owners.putIfAbsent(BrokerAddresses.canonical(address), broker))
                    .orElse(null);
            if (owner != null
                    && !BrokerAddresses.canonical(owner.address())
                            .equals(BrokerAddresses.canonical(broker.address()))) {
                return target.or(() -> find(owner))
                        .map(rule -> "line " + rule.line() + ": " + owner + " and " + broker + " get the same address "
                                + rule.address());
            }
        }
        return Optional.empty();
    }
}
