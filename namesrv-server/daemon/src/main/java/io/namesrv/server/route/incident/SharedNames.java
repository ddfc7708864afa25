package io.namesrv.server.route.incident;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.stream.IntStream;

/**
 * A sorted list of topic names that mostly consists of ranges of a similar list, its <i>base</i>. The groups of a cluster
 * have nearly the same topics, so each of them needs memory only for its differences. Immutable.
 */
final class SharedNames extends AbstractList<String> implements RandomAccess {

    /** Names often have long common prefixes, so their hash codes are much faster to compare. */
    static final Comparator<String> ORDER =
            Comparator.comparingInt(String::hashCode).thenComparing(Comparator.naturalOrder());

    /** Shorter lists are not worth sharing. */
    static final int NAMES_MIN = 64;

    /** A list with more differences should become a base itself, because its successors are more similar to it. */
    private static final int NAMES_PER_DIFFERENCE_MIN = 16;

    private final List<String> base;

    /** The names that the base lacks. */
    private final List<String> added;

    /** The index of the first name of each range in this list. */
    private final int[] starts;

    /** The index of the first name of each range in {@link #base}, followed by {@link #added}. */
    private final int[] sources;

    private final int size;

    private SharedNames(List<String> base, List<String> added, int[] starts, int[] sources, int size) {
        this.base = base;
        this.added = added;
        this.starts = starts;
        this.sources = sources;
        this.size = size;
    }

    /** Returns the list whose memory these names use: their base, or the list itself if it shares nothing. */
    static List<String> baseOf(List<String> names) {
        return names instanceof SharedNames shared ? shared.base : names;
    }

    /** Returns a list that is equal to {@code names}, and shares the memory of {@code known}; empty unless they are similar. */
    static Optional<List<String>> share(List<String> names, List<String> known) {
        if (known.size() == names.size() && known.equals(names)) {
            return Optional.of(known);
        }
        List<String> base = baseOf(known);
        int differencesMax = names.size() / NAMES_PER_DIFFERENCE_MIN;
        return Math.abs(base.size() - names.size()) > differencesMax
                ? Optional.empty()
                : inRangesOf(base, names, differencesMax);
    }

    private static Optional<List<String>> inRangesOf(List<String> base, List<String> names, int differencesMax) {
        List<String> added = new ArrayList<>();
        IntStream.Builder starts = IntStream.builder();
        IntStream.Builder sources = IntStream.builder();
        int ranges = 0;
        int position = 0;
        int continuation = -1;
        for (int index = 0; index < names.size(); index++) {
            String name = names.get(index);
            position = skipSmaller(base, position, name);
            boolean isInBase = position < base.size() && base.get(position).equals(name);
            int source = isInBase ? position++ : base.size() + added.size();
            if (!isInBase) {
                added.add(name);
            }
            if (source != continuation) {
                starts.add(index);
                sources.add(source);
                ranges++;
            }
            if (Math.max(ranges, added.size()) > differencesMax) {
                return Optional.empty();
            }
            continuation = source + 1;
        }
        return Optional.of(new SharedNames(
                base,
                List.copyOf(added),
                starts.build().toArray(),
                sources.build().toArray(),
                names.size()));
    }

    private static int skipSmaller(List<String> base, int from, String name) {
        int position = from;
        while (position < base.size()
                && !base.get(position).equals(name)
                && ORDER.compare(base.get(position), name) < 0) {
            position++;
        }
        return position;
    }

    /** Returns a list without the name at an index. Splits one range, and copies no names. */
    static List<String> without(List<String> names, int index) {
        SharedNames all = names instanceof SharedNames shared
                ? shared
                : new SharedNames(names, List.of(), new int[] {0}, new int[] {0}, names.size());
        IntStream.Builder starts = IntStream.builder();
        IntStream.Builder sources = IntStream.builder();
        for (int range = 0; range < all.starts.length; range++) {
            int start = all.starts[range];
            int end = range + 1 < all.starts.length ? all.starts[range + 1] : all.size;
            if (start != index) {
                starts.add(start > index ? start - 1 : start);
                sources.add(all.sources[range]);
            }
            if (start <= index && index + 1 < end) {
                starts.add(index);
                sources.add(all.sources[range] + index + 1 - start);
            }
        }
        return new SharedNames(
                all.base, all.added, starts.build().toArray(), sources.build().toArray(), all.size - 1);
    }

    List<String> added() {
        return added;
    }

    int ranges() {
        return starts.length;
    }

    @Override
    public String get(int index) {
        int found = Arrays.binarySearch(starts, Objects.checkIndex(index, size));
        int range = found >= 0 ? found : -found - 2;
        int source = sources[range] + index - starts[range];
        return source < base.size() ? base.get(source) : added.get(source - base.size());
    }

    @Override
    public int size() {
        return size;
    }
}
