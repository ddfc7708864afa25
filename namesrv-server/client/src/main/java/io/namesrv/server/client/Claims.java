package io.namesrv.server.client;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The facts that name servers returned, each with the servers that returned it. A fact is one part of a response, for
 * example one broker of a route.
 *
 * @param claimants the addresses of the servers that returned each fact, by fact
 */
public record Claims<F>(Map<F, Set<String>> claimants) {
    public Claims {
        Map<F, Set<String>> copy = new LinkedHashMap<>();
        claimants.forEach((fact, servers) -> copy.put(fact, Collections.unmodifiableSet(new LinkedHashSet<>(servers))));
        claimants = Collections.unmodifiableMap(copy);
    }

    /**
     * Splits each response into facts, and collects the servers that returned each fact.
     *
     * @param facts returns the facts that a response contains, for example the registered brokers
     */
    public static <V, F> Claims<F> of(Answers<V> answers, Function<? super V, ? extends Collection<F>> facts) {
        Map<F, Set<String>> claimants = new LinkedHashMap<>();
        answers.given().forEach((server, answer) -> {
            for (F fact : facts.apply(answer.value())) {
                claimants.computeIfAbsent(fact, first -> new LinkedHashSet<>()).add(server);
            }
        });
        return new Claims<>(claimants);
    }

    /** Returns the facts that at least one of the given servers did not return. */
    public Claims<F> disputedAmong(Set<String> servers) {
        Map<F, Set<String>> disputed = new LinkedHashMap<>();
        claimants.forEach((fact, claimedBy) -> {
            if (!claimedBy.containsAll(servers)) {
                disputed.put(fact, claimedBy);
            }
        });
        return new Claims<>(disputed);
    }

    /**
     * Among the facts that {@code kind} selects, returns the fact that most servers returned. If several facts are
     * equally frequent, returns the first one.
     *
     * @param kind selects the facts to compare, for example all addresses that the servers returned for one broker
     */
    public Optional<F> mostClaimed(Predicate<? super F> kind) {
        Optional<F> majority = Optional.empty();
        int votes = 0;
        for (Map.Entry<F, Set<String>> claim : claimants.entrySet()) {
            if (kind.test(claim.getKey()) && claim.getValue().size() > votes) {
                majority = Optional.of(claim.getKey());
                votes = claim.getValue().size();
            }
        }
        return majority;
    }
}
