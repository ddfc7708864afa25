package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.TopicKind;
import io.namesrv.server.config.SpellingSuggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds the topics that a user may have meant. */
public final class SimilarTopics {
    private static final int RESULTS_MAX = 5;

    /** Limits the number of edit distances that are calculated. */
    private static final int CANDIDATES_MAX = 1000;

    private SimilarTopics() {}

    /** Returns the name with or without a namespace, then the closest spelling, then names that overlap with it. */
    public static List<String> find(List<String> topics, String name) {
        List<String> namespaced = new ArrayList<>();
        List<String> candidates = new ArrayList<>();
        List<String> overlapping = new ArrayList<>();
        String lowerName = name.toLowerCase(Locale.ROOT);
        String bareName = withoutNamespace(lowerName);
        TopicKind kind = TopicKind.of(name);
        for (String topic : topics) {
            String lower = topic.toLowerCase(Locale.ROOT);
            if (topic.equals(name)) {
                continue;
            }
            if (differsInOnePlace(lower, lowerName) && candidates.size() < CANDIDATES_MAX) {
                candidates.add(topic);
            }
            if (lower.endsWith(bareName) && withoutNamespace(lower).equals(bareName)) {
                addIfSameKind(topic, kind, namespaced);
            } else if (lower.contains(lowerName) || (lower.length() > 2 && lowerName.contains(lower))) {
                addIfSameKind(topic, kind, overlapping);
            }
        }
        return Stream.of(
                        namespaced.stream().sorted(),
                        SpellingSuggestion.among(candidates, name).stream(),
                        overlapping.stream().sorted())
                .flatMap(names -> names)
                .distinct()
                .limit(RESULTS_MAX)
                .toList();
    }

    private static void addIfSameKind(String topic, TopicKind kind, List<String> names) {
        if (names.size() < CANDIDATES_MAX && TopicKind.of(topic) == kind) {
            names.add(topic);
        }
    }

    private static String withoutNamespace(String topic) {
        return topic.substring(topic.lastIndexOf('%') + 1);
    }

    /** Returns whether the texts are equal except for two adjacent characters. Much faster than an edit distance. */
    private static boolean differsInOnePlace(String first, String second) {
        int prefix = 0;
        while (prefix < Math.min(first.length(), second.length()) && first.charAt(prefix) == second.charAt(prefix)) {
            prefix++;
        }
        int suffix = Math.max(first.length(), second.length()) - prefix - 2;
        return suffix <= 0 || first.regionMatches(first.length() - suffix, second, second.length() - suffix, suffix);
    }
}
