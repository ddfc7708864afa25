package io.namesrv.server.route.incident;

import static io.namesrv.server.route.incident.SharedNames.ORDER;

import io.namesrv.server.route.incident.RememberedRow.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The remembered topics of one group. Immutable. A topic needs only one reference in a sorted list, and groups with
 * similar topics share these lists.
 *
 * @param names the names of the topics of each row; each name occurs once
 * @param complete false if a limit or a missing file has cut the topics
 */
public record GroupTopics(Map<RememberedRow, List<String>> names, boolean complete) {

    static final GroupTopics NONE = new GroupTopics(Map.of(), true);

    /** Collects topics in any order. */
    static final class Builder {
        private final Map<RememberedRow, List<String>> names = new HashMap<>();

        /** Returns the list to which the caller adds the topics of a row. */
        List<String> namesOf(RememberedRow row) {
            return names.computeIfAbsent(row, _ -> new ArrayList<>());
        }

        GroupTopics build(boolean complete) {
            names.values().removeIf(List::isEmpty);
            names.replaceAll((_, unsorted) -> sorted(unsorted));
            return new GroupTopics(Collections.unmodifiableMap(names), complete);
        }

        /** Sorts numbers first, which leaves only the names with equal hash codes to the comparator. */
        private static List<String> sorted(List<String> unsorted) {
            long[] keys = new long[unsorted.size()];
            Arrays.setAll(keys, index -> (long) unsorted.get(index).hashCode() << Integer.SIZE | index);
            Arrays.sort(keys);
            String[] sorted = new String[keys.length];
            Arrays.setAll(sorted, index -> unsorted.get((int) keys[index]));
            Arrays.sort(sorted, ORDER);
            return List.of(sorted);
        }
    }

    public Optional<RememberedRow> find(String topic) {
        return names.entrySet().stream()
                .filter(entry -> Collections.binarySearch(entry.getValue(), topic, ORDER) >= 0)
                .map(Map.Entry::getKey)
                .findAny();
    }

    /** Returns the names of the topics with a status. */
    public Stream<String> select(Predicate<Status> status) {
        return listsOf(status).flatMap(List::stream);
    }

    public int count(Predicate<Status> status) {
        return listsOf(status).mapToInt(List::size).sum();
    }

    private Stream<List<String>> listsOf(Predicate<Status> status) {
        return names.entrySet().stream()
                .filter(entry -> status.test(entry.getKey().status()))
                .map(Map.Entry::getValue);
    }

    /** Returns these topics without those that have a status. */
    GroupTopics without(Predicate<Status> status) {
        return withLists((row, all) -> status.test(row.status()) ? List.of() : all);
    }

    /**
     * Returns these topics without one of them.
     *
     * @param shortened the lists without that topic, by their originals, so that groups continue to share them
     */
    GroupTopics without(String topic, IdentityHashMap<List<String>, List<String>> shortened) {
        return withLists((_, all) -> {
            int index = Collections.binarySearch(all, topic, ORDER);
            return index < 0 ? all : shortened.computeIfAbsent(all, _ -> SharedNames.without(all, index));
        });
    }

    /** Replaces the list of each row, and omits the rows without names. Returns this object if no list has changed. */
    @SuppressWarnings("ReferenceEquality") // comparing the lists would read all names
    GroupTopics withLists(BiFunction<RememberedRow, List<String>, List<String>> replacement) {
        Map<RememberedRow, List<String>> changed = new HashMap<>();
        names.forEach((row, before) -> {
            List<String> after = replacement.apply(row, before);
            if (after != before) {
                changed.put(row, after);
            }
        });
        if (changed.isEmpty()) {
            return this;
        }
        names.forEach(changed::putIfAbsent);
        changed.values().removeIf(List::isEmpty);
        return new GroupTopics(Collections.unmodifiableMap(changed), complete);
    }

    GroupTopics incomplete() {
        return new GroupTopics(names, false);
    }

    /**
     * Returns the values of the rows of several groups by topic, in no particular order. Topics with the same rows share
     * one list.
     *
     * @param converter returns the value of a row; empty to omit the row
     */
    public static <T> Map<String, List<T>> byTopic(
            Collection<RememberedGroup> groups, BiFunction<RememberedGroup, RememberedRow, Optional<T>> converter) {
        IdentityHashMap<List<String>, List<T>> byNames = new IdentityHashMap<>();
        for (RememberedGroup group : groups) {
            group.topics()
                    .names
                    .forEach((row, names) -> converter
                            .apply(group, row)
                            .ifPresent(value -> byNames.computeIfAbsent(names, _ -> new ArrayList<>(1))
                                    .add(value)));
        }
        Map<String, List<T>> byTopic = new HashMap<>();
        byNames.forEach((names, values) -> {
            IdentityHashMap<List<T>, List<T>> joined = new IdentityHashMap<>();
            BinaryOperator<List<T>> join = (first, second) -> joined.computeIfAbsent(first, _ -> concat(first, second));
            names.forEach(topic -> byTopic.merge(topic, values, join));
        });
        return byTopic;
    }

    /** Returns the topics that have a status in any of these groups. Reads a shared list only once. */
    public static Set<String> namesOf(Collection<RememberedGroup> groups, Predicate<Status> status) {
        Set<List<String>> lists = Collections.newSetFromMap(new IdentityHashMap<>());
        groups.forEach(group -> group.topics().listsOf(status).forEach(lists::add));
        return lists.stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        List<T> all = new ArrayList<>(first.size() + second.size());
        all.addAll(first);
        all.addAll(second);
        return all;
    }
}
