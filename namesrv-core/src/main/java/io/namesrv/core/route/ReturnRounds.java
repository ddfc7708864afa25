package io.namesrv.core.route;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.route.RegistrationScope.Sender;
import io.namesrv.core.route.TableRound.Protection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows the masters that have not registered their whole table since their return. Unlike the rounds of
 * {@link UnregisteredTopics}, these rounds also run in a group that has no topics to mark. They affect no route and no
 * response. Thread-safe.
 */
final class ReturnRounds {

    private final Map<String, TableRound> rounds = new ConcurrentHashMap<>();

    /** The groups with a round that has begun with a table smaller than any part, as that of a new store is. */
    private final Set<String> smallTables = ConcurrentHashMap.newKeySet();

    void masterRegistered(String group, RegistrationScope scope, TableOverlap table, Sender sender, long now) {
        int builtInTopics = table.builtInTopics();
        boolean isSmall =
                scope.mayBeWhole() && builtInTopics != 0 && table.size() < RegistrationScope.USUAL_PART_TOPICS_MIN;
        if (sender.hasReturned() && isSmall) {
            smallTables.add(group);
        } else if (sender.hasReturned() || scope.kind() == RegistrationScope.Kind.PART) {
            smallTables.remove(group);
        }
        Optional<TableRound> next = sender.hasReturned()
                ? Optional.of(TableRound.start(Protection.NONE, scope, builtInTopics, now))
                : Optional.ofNullable(rounds.get(group))
                        .flatMap(round -> round.after(scope, builtInTopics, sender, now));
        // A master that registers nothing new for a whole period has no further parts.
        next.map(round -> round.orUntil(now + RegistrationScope.LONGEST_PERIOD_MILLIS))
                .ifPresentOrElse(round -> rounds.put(group, round), () -> end(group));
    }

    void end(String group) {
        rounds.remove(group);
        smallTables.remove(group);
    }

    void endOverdue(PauseAwareClock.Reading now) {
        rounds.values().removeIf(round -> round.isOverdue(now));
        smallTables.retainAll(rounds.keySet());
    }

    boolean hasSmallTable(String group) {
        return smallTables.contains(group);
    }

    boolean isOpen(String group) {
        return rounds.containsKey(group);
    }
}
