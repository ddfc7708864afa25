package io.namesrv.server.config;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Suggests a known word for a misspelt word. */
public final class SpellingSuggestion {
    private SpellingSuggestion() {}

    /** Returns the known word that is most similar to {@code word}, if it differs only in case or in a few letters. */
    public static Optional<String> among(Collection<String> known, String word) {
        Optional<String> best = Optional.empty();
        int bestDistance = Integer.MAX_VALUE;
        for (String candidate : known) {
            int limit = Math.max(1, candidate.length() / 5);
            if (Math.abs(word.length() - candidate.length()) > limit) {
                continue;
            }
            int distance = distance(word.toLowerCase(Locale.ROOT), candidate.toLowerCase(Locale.ROOT), limit);
            if (distance <= limit && distance < bestDistance) {
                bestDistance = distance;
                best = Optional.of(candidate);
            }
        }
        return best;
    }

    /** Like {@link #among}, but for broker groups. Another last character means another group, not a typing error. */
    public static Optional<String> amongGroups(Collection<String> known, String name) {
        return among(known, name)
                .filter(similar ->
                        similar.length() != name.length() || !similar.regionMatches(0, name, 0, name.length() - 1));
    }

    /** Returns a suffix for a message, such as {@code " (did you mean listenPort?)"}, or an empty string. */
    public static String hint(Collection<String> known, String word) {
        return among(known, word)
                .map(suggestion -> " (did you mean " + suggestion + "?)")
                .orElse("");
    }

    /**
     * Returns the edit distance, or {@link Integer#MAX_VALUE} once it must exceed the limit. A swap of two adjacent
     * letters counts as one edit.
     */
    private static int distance(String word, String candidate, int limit) {
        int[] previousRow = new int[candidate.length() + 1];
        for (int j = 0; j <= candidate.length(); j++) {
            previousRow[j] = j;
        }
        int[] rowBeforePrevious = previousRow;
        for (int i = 1; i <= word.length(); i++) {
            int[] row = new int[candidate.length() + 1];
            row[0] = i;
            for (int j = 1; j <= candidate.length(); j++) {
                int replaced = previousRow[j - 1] + (word.charAt(i - 1) == candidate.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, Math.min(previousRow[j], row[j - 1]) + 1);
                boolean swapped = i > 1
                        && j > 1
                        && word.charAt(i - 1) == candidate.charAt(j - 2)
                        && word.charAt(i - 2) == candidate.charAt(j - 1);
                if (swapped) {
                    row[j] = Math.min(row[j], rowBeforePrevious[j - 2] + 1);
                }
            }
            if (Arrays.stream(row).allMatch(edits -> edits > limit)) {
                return Integer.MAX_VALUE;
            }
            rowBeforePrevious = previousRow;
            previousRow = row;
        }
        return previousRow[candidate.length()];
    }
}
