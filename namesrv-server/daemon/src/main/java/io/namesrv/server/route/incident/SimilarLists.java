package io.namesrv.server.route.incident;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds a remembered list of names that is similar to a new one, without a search through all groups. Similar sorted lists
 * almost always agree in one of their outermost names, so these names are the keys. Thread-safe.
 */
final class SimilarLists {

    /** The references are weak, so that a list ends with its last group. */
    private final Map<String, WeakReference<List<String>>> latestByKey = new ConcurrentHashMap<>();

    /** Returns a list that is equal to {@code names}, and shares the memory of a known one; empty if none is similar. */
    Optional<List<String>> share(List<String> names) {
        return keysOf(names)
                .flatMap(key -> Optional.ofNullable(latestByKey.get(key)).map(WeakReference::get).stream())
                .flatMap(known -> SharedNames.share(names, known).stream())
                .findFirst();
    }

    void add(List<String> names) {
        keysOf(names).forEach(key -> latestByKey.put(key, new WeakReference<>(names)));
    }

    void clear() {
        latestByKey.clear();
    }

    private static Stream<String> keysOf(List<String> names) {
        return names.size() < SharedNames.NAMES_MIN
                ? Stream.empty()
                : Stream.of(names.getFirst(), names.getLast(), names.get(1), names.get(names.size() - 2));
    }
}
