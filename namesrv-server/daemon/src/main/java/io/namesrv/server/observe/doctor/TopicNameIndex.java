package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.TopicKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Finds the similar topics of many names, without reading all topics for each name. The index only selects candidates,
 * and {@link SimilarTopics} decides. Immutable.
 */
final class TopicNameIndex {
    /** A name, and the form by which it is sorted. */
    private record Entry(String key, String name) {}

    /** The entries of a sorted list whose keys have the same first {@code length} characters. */
    private record Range(List<Entry> sorted, int from, int to, int length) {
        static Range of(Collection<String> names, UnaryOperator<String> key) {
            List<Entry> sorted = names.stream()
                    .map(name -> new Entry(key.apply(name), name))
                    .sorted(Comparator.comparing(Entry::key))
                    .toList();
            return new Range(sorted, 0, sorted.size(), 0);
        }

        int size() {
            return to - from;
        }

        List<Entry> entries() {
            return sorted.subList(from, to);
        }

        /** Returns the entries whose key continues with a character. */
        Range narrow(char next) {
            int first = firstFrom(next, from);
            return new Range(sorted, first, firstFrom(next + 1, first), length + 1);
        }

        private int firstFrom(int character, int start) {
            int low = start;
            int high = to;
            while (low < high) {
                int middle = (low + high) >>> 1;
                String key = sorted.get(middle).key();
                if (key.length() > length && key.charAt(length) >= character) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
            return low;
        }

        /** Returns the range for each prefix of a text, by the length of the prefix. */
        Range[] prefixesOf(String text) {
            Range[] ranges = new Range[text.length() + 1];
            ranges[0] = this;
            for (int i = 0; i < text.length(); i++) {
                ranges[i + 1] = ranges[i].narrow(text.charAt(i));
            }
            return ranges;
        }

        /** Passes each name whose key occurs in a text. */
        void forEachWithin(String text, Consumer<String> consumer) {
            for (int start = 0; start < text.length(); start++) {
                Range range = this;
                for (int end = start; end < text.length() && range.size() > 0; end++) {
                    range = range.narrow(text.charAt(end));
                    for (int i = range.from; i < range.to && sorted.get(i).key().length() == range.length; i++) {
                        consumer.accept(sorted.get(i).name());
                    }
                }
            }
        }
    }

    private final Range byPrefix;
    private final Range bySuffix;
    private final Map<String, List<String>> byBareName = new HashMap<>();

    /** The topics that contain each of the names. */
    private final Map<String, List<String>> containing = new HashMap<>();

    /** @param names all names that the caller will pass to {@link #similarTo} */
    TopicNameIndex(List<String> topics, Collection<String> names) {
        byPrefix = Range.of(topics, SimilarTopics::plain);
        bySuffix = Range.of(topics, topic -> reversed(SimilarTopics.plain(topic)));
        Range wanted = Range.of(names, SimilarTopics::plain);
        for (Entry topic : byPrefix.entries()) {
            add(byBareName, SimilarTopics.withoutNamespace(topic.key()), topic.name());
            wanted.forEachWithin(topic.key(), name -> {
                if (TopicKind.of(name) == TopicKind.of(topic.name())) {
                    add(containing, name, topic.name());
                }
            });
        }
    }

    private static void add(Map<String, List<String>> lists, String key, String topic) {
        List<String> topics = lists.computeIfAbsent(key, first -> new ArrayList<>(1));
        if (topics.size() < SimilarTopics.CANDIDATES_MAX) {
            topics.add(topic);
        }
    }

    List<String> similarTo(String name) {
        String plain = SimilarTopics.plain(name);
        Set<String> candidates = new HashSet<>(containing.getOrDefault(name, List.of()));
        candidates.addAll(byBareName.getOrDefault(SimilarTopics.withoutNamespace(plain), List.of()));
        byPrefix.forEachWithin(plain, candidates::add);
        // A misspelt topic shares the text before and after two characters, so it is in the smaller of two ranges.
        String reversed = reversed(plain);
        Range[] prefixes = byPrefix.prefixesOf(plain);
        Range[] suffixes = bySuffix.prefixesOf(reversed);
        for (int place = 0; place <= plain.length(); place++) {
            Range before = prefixes[place];
            Range after = suffixes[Math.max(0, plain.length() - place - 2)];
            boolean forward = before.size() <= after.size();
            for (Entry entry : (forward ? before : after).entries()) {
                if (SimilarTopics.differsInOnePlace(entry.key(), forward ? plain : reversed)) {
                    candidates.add(entry.name());
                }
            }
        }
        return SimilarTopics.find(candidates.stream().sorted().toList(), name);
    }

    /** Unlike {@link StringBuilder#reverse}, also reverses surrogate pairs. */
    private static String reversed(String text) {
        char[] characters = new char[text.length()];
        for (int i = 0; i < characters.length; i++) {
            characters[i] = text.charAt(characters.length - 1 - i);
        }
        return new String(characters);
    }
}
