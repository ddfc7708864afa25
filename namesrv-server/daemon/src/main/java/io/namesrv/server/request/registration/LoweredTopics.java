package io.namesrv.server.request.registration;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * The topics that the return of a master has left read-only, and that it has not registered since. Unlike other stale
 * topics, they are also known if the master splits its table. Guarded by its {@link StaleTopics}.
 */
final class LoweredTopics {
    private Set<String> topics;

    /** The system topics of the first registration that had any. They recur when the master has sent all parts. */
    private Set<String> firstSystemTopics = Set.of();

    private boolean confirmed;

    LoweredTopics(Set<String> topics) {
        this.topics = new HashSet<>(topics);
    }

    /** Applies a registration of the master, including the one with which it has returned. */
    void record(Set<String> registered, Set<String> systemTopics) {
        if (topics.removeAll(registered) && topics.isEmpty()) {
            topics = new HashSet<>(); // releases the large table of the set
        }
        confirmed |= !Collections.disjoint(firstSystemTopics, systemTopics);
        if (firstSystemTopics.isEmpty()) {
            firstSystemTopics = systemTopics;
        }
    }

    boolean contains(String topic) {
        return topics.contains(topic);
    }

    /** Returns a view of the topics, or none while a further part can contain them. */
    Set<String> confirmed() {
        return confirmed ? topics : Set.of();
    }
}
