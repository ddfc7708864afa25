package io.namesrv.server.route.change;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.stream.IntStream;

/**
 * A sorted list of topic names that is a view of a slightly longer list. The groups of a cluster have nearly the same
 * topics, so they share the longer list, and each stores only the positions that it omits. Immutable.
 */
final class SharedNames extends AbstractList<String> implements RandomAccess {

    /** Names often have long common prefixes, so their hash codes are much faster to compare. */
    static final Comparator<String> ORDER =
            Comparator.comparingInt(String::hashCode).thenComparing(Comparator.naturalOrder());

    /** Shorter lists are not worth sharing. */
    static final int NAMES_MIN = 64;

    /** Similar lists have at least so many names for each difference. */
    private static final int NAMES_PER_DIFFERENCE = 16;

    private final List<String> base;

    /** For each omitted name of {@link #base}, the number of this list's names before it. Ascending. */
    private final int[] omitted;

    private SharedNames(List<String> base, int[] omitted) {
        this.base = base;
        this.omitted = omitted;
    }

    /** Returns a list that is equal to {@code names}, and shares the memory of a known list if one is similar. */
    static List<String> share(List<String> names, List<List<String>> known) {
        return known.stream()
                .filter(other -> other.size() == names.size() && other.equals(names))
                .findFirst()
                .or(() -> known.stream()
                        .map(other -> other instanceof SharedNames shared ? shared.base : other)
                        .sorted(Comparator.<List<String>>comparingInt(List::size)
                                .reversed())
                        .flatMap(other -> viewOfUnion(names, other).stream())
                        .findFirst())
                .orElse(names);
    }

    /** Returns {@code names} as a view of the union of both lists; empty if they are not similar. */
    private static Optional<List<String>> viewOfUnion(List<String> names, List<String> other) {
        List<String> union = new ArrayList<>();
        IntStream.Builder omitted = IntStream.builder();
        int differences = 0;
        int own = 0;
        int index = 0;
        while (own < names.size() || index < other.size()) {
            int order = compareAt(names, own, other, index);
            if (order != 0 && ++differences > names.size() / NAMES_PER_DIFFERENCE) {
                return Optional.empty();
            } else if (order > 0) {
                omitted.add(own);
            }
            union.add(order < 0 ? names.get(own) : other.get(index));
            own += order <= 0 ? 1 : 0;
            index += order >= 0 ? 1 : 0;
        }
        List<String> base = union.size() == other.size() ? other : List.copyOf(union);
        return Optional.of(new SharedNames(base, omitted.build().toArray()));
    }

    /** The end of a list comes after all names. */
    private static int compareAt(List<String> first, int firstIndex, List<String> second, int secondIndex) {
        if (firstIndex == first.size() || secondIndex == second.size()) {
            return firstIndex == first.size() ? 1 : -1;
        }
        return ORDER.compare(first.get(firstIndex), second.get(secondIndex));
    }

    @Override
    public String get(int index) {
        Objects.checkIndex(index, size());
        int low = 0;
        for (int high = omitted.length; low < high; ) {
            int middle = (low + high) >>> 1;
            if (omitted[middle] <= index) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return base.get(index + low);
    }

    @Override
    public int size() {
        return base.size() - omitted.length;
    }
}
