package io.namesrv.server.admin.api;

import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Pagination, sorting and filtering of lists. The cursor is the position of the next item in the list. */
public final class Pagination {
    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1000;

    /** A part of a list with {@code total} items. {@code next} is the cursor of the next page, if there is one. */
    public record Page<T>(List<T> items, int total, Optional<String> next) {}

    private Pagination() {}

    /**
     * Returns the page that the parameters {@code limit} and {@code cursor} select.
     *
     * @param item converts an item to JSON; only called for the items of the page
     */
    static <T, R> Page<R> page(AdminRequest request, List<T> elements, Function<T, R> item) throws AdminException {
        int limit = limit(request);
        int start = Math.min(request.number("cursor", 0, 0, Integer.MAX_VALUE), elements.size());
        int end = Math.min(elements.size(), start + limit);
        Optional<String> next = end < elements.size() ? Optional.of(Integer.toString(end)) : Optional.empty();
        return new Page<>(elements.subList(start, end).stream().map(item).toList(), elements.size(), next);
    }

    /** Returns the maximum number of items on a page, from the parameter {@code limit}. */
    static int limit(AdminRequest request) throws AdminException {
        return request.number("limit", LIMIT_DEFAULT, 1, LIMIT_MAX);
    }

    /**
     * Sorts the list by the field that the parameter {@code sort} names. A leading minus reverses the order. Without
     * the parameter, the list is returned as it is.
     *
     * @param orders the fields by which the list can be sorted, each with its comparator
     */
    static <T> List<T> sorted(AdminRequest request, List<T> elements, Map<String, Comparator<T>> orders)
            throws AdminException {
        String sort = request.parameter("sort").orElse("");
        if (sort.isEmpty()) {
            return elements;
        }
        Comparator<T> order = orders.get(sort.startsWith("-") ? sort.substring(1) : sort);
        if (order == null) {
            throw AdminException.badRequest("sort: expected one of " + String.join(", ", new TreeSet<>(orders.keySet()))
                    + ", optionally with a leading -");
        }
        return elements.stream()
                .sorted(sort.startsWith("-") ? order.reversed() : order)
                .toList();
    }

    /**
     * Returns whether one of the texts contains the value of the parameter {@code q}, ignoring case. Returns true if
     * the request has no such parameter.
     */
    static boolean matches(AdminRequest request, Stream<String> texts) {
        return contains(texts, request.parameter("q").orElse(""));
    }

    /** Returns whether one of the texts contains {@code part}, ignoring case. */
    public static boolean contains(Stream<String> texts, String part) {
        String lowerPart = part.toLowerCase(Locale.ROOT);
        return part.isEmpty()
                || texts.anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(lowerPart));
    }
}
