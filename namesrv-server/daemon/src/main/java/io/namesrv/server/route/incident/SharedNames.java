package io.namesrv.server.route.incident;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.stream.IntStream;

/**
 * A sorted list of topic names that mostly consists of ranges of a similar list. The groups of a cluster have nearly the
 * same topics, so each of them needs memory only for its differences. Immutable.
 */
final class SharedNames extends AbstractList<String> implements RandomAccess {

    /** Names often have long common prefixes, so their hash codes are much faster to compare. */
    static final Comparator<String> ORDER =
            Comparator.comparingInt(String::hashCode).thenComparing(Comparator.naturalOrder());

    /** Shorter lists are not worth sharing. */
    static final int NAMES_MIN = 64;

    /** A range needs as much memory as eight references, so shorter ranges would save too little. */
    private static final int NAMES_PER_RANGE_MIN = 16;

    private final List<List<String>> ranges;

    /** The index of the first name of each range. */
    private final int[] starts;

    private final int size;

    private SharedNames(List<List<String>> ranges, int[] starts, int size) {
        this.ranges = List.copyOf(ranges);
        this.starts = starts;
        this.size = size;
    }

    /** Returns a list that is equal to {@code names}, and shares the memory of a known list if one is similar. */
    static List<String> share(List<String> names, List<List<String>> known) {
        int differencesMax = names.size() / NAMES_PER_RANGE_MIN;
        return known.stream()
                .filter(other -> other.size() == names.size() && other.equals(names))
                .findFirst()
                .or(() -> known.stream()
                        .filter(other -> !(other instanceof SharedNames))
                        .filter(other -> Math.abs(other.size() - names.size()) <= differencesMax)
                        .flatMap(other -> inRangesOf(other, names, differencesMax).stream())
                        .findFirst())
                .orElse(names);
    }

    private static Optional<List<String>> inRangesOf(List<String> base, List<String> names, int rangesMax) {
        List<List<String>> ranges = new ArrayList<>();
        IntStream.Builder starts = IntStream.builder();
        for (int start = 0; start < names.size(); start += ranges.getLast().size()) {
            if (ranges.size() == rangesMax) {
                return Optional.empty();
            }
            starts.add(start);
            ranges.add(firstRange(base, names.subList(start, names.size())));
        }
        return Optional.of(new SharedNames(ranges, starts.build().toArray(), names.size()));
    }

    /** Returns the longest range of {@code base} with which the names begin, or else only the first name. */
    private static List<String> firstRange(List<String> base, List<String> names) {
        int start = Collections.binarySearch(base, names.getFirst(), ORDER);
        if (start < 0) {
            return List.of(names.getFirst());
        }
        int length = 1;
        while (length < Math.min(names.size(), base.size() - start)
                && names.get(length).equals(base.get(start + length))) {
            length++;
        }
        return base.subList(start, start + length);
    }

    @Override
    public String get(int index) {
        int found = Arrays.binarySearch(starts, Objects.checkIndex(index, size));
        int range = found >= 0 ? found : -found - 2;
        return ranges.get(range).get(index - starts[range]);
    }

    @Override
    public int size() {
        return size;
    }
}
