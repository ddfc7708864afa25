package io.namesrv.core.data;

import java.util.Comparator;

/**
 * An entry of {@code topicQueueTable}: the queues of a topic on one broker group. The permission change by an operator
 * is stored separately from the queues that the broker registered. Entries are {@link Comparable}, so that a hash map
 * stays fast even if a peer registers many entries with equal hash codes.
 *
 * @param declared the queues as registered by the broker. They lack the write bit if a master has taken over from an
 *     acting master, and has not registered the topic.
 * @param permOverride the permission change by an operator
 * @param restored whether the entry comes from the snapshot or a peer, and no registration has confirmed it yet
 */
public record TopicQueueEntry(QueueData declared, PermOverride permOverride, boolean restored)
        implements Comparable<TopicQueueEntry> {
    private static final Comparator<TopicQueueEntry> ORDER = Comparator.comparing(TopicQueueEntry::brokerName)
            .thenComparingInt(entry -> entry.declared.readQueueNums())
            .thenComparingInt(entry -> entry.declared.writeQueueNums())
            .thenComparingInt(entry -> entry.declared.perm())
            .thenComparingInt(entry -> entry.declared.topicSysFlag())
            .thenComparing(TopicQueueEntry::permOverride)
            .thenComparing(TopicQueueEntry::restored);

    /** A permission change by an operator. The change lasts until the broker registers a new data version. */
    public enum PermOverride {
        /** No change: the permission that the broker registered applies. */
        NONE,
        /** Code 205 has removed the write bit. */
        WIPED,
        /** Code 327 has set the read and write bits. */
        ADDED,
        /** Code 327 first set the read and write bits, then code 205 removed the write bit. */
        ADDED_THEN_WIPED
    }

    /** Creates an entry that was not loaded from the snapshot. */
    public TopicQueueEntry(QueueData declared, PermOverride mark) {
        this(declared, mark, false);
    }

    /** Returns this entry, marked as loaded from the snapshot. */
    public TopicQueueEntry asRestored() {
        return restored ? this : new TopicQueueEntry(declared, permOverride, true);
    }

    /** Returns whether both entries are equal, ignoring {@link #restored}. */
    public boolean isVisiblyEqual(TopicQueueEntry other) {
        return declared.equals(other.declared) && permOverride == other.permOverride;
    }

    public String brokerName() {
        return declared.brokerName();
    }

    /** Returns the permission, including the change by an operator. */
    public int perm() {
        return switch (permOverride) {
            case NONE -> declared.perm();
            case WIPED -> PermName.withoutWrite(declared.perm());
            case ADDED -> declared.perm() | PermName.READ | PermName.WRITE;
            case ADDED_THEN_WIPED -> PermName.withoutWrite(declared.perm() | PermName.READ);
        };
    }

    /** Returns this entry without the change by an operator. */
    public TopicQueueEntry asDeclared() {
        return permOverride == PermOverride.NONE ? this : new TopicQueueEntry(declared, PermOverride.NONE, restored);
    }

    /** Returns the entry without the write bit, as required by code 205 (wipe write permission). */
    public TopicQueueEntry withWritePermWiped() {
        return switch (permOverride) {
            case NONE -> new TopicQueueEntry(declared, PermOverride.WIPED, restored);
            case ADDED -> new TopicQueueEntry(declared, PermOverride.ADDED_THEN_WIPED, restored);
            case WIPED, ADDED_THEN_WIPED -> this;
        };
    }

    /**
     * Returns the updated entry after code 327 (add write permission). If code 205 had removed the write bit, the entry
     * gets back the permission that the broker registered. Otherwise it gets the read and write bits. NameServer 5.3.3
     * sets the permission to 6 (read and write) in both cases; see bug 14 in docs/deviations.md.
     */
    public TopicQueueEntry withWritePermAdded() {
        return switch (permOverride) {
            case NONE -> new TopicQueueEntry(declared, PermOverride.ADDED, restored);
            case WIPED, ADDED_THEN_WIPED -> new TopicQueueEntry(declared, PermOverride.NONE, restored);
            case ADDED -> this;
        };
    }

    /** Returns the entry with the permission that the broker registered, if code 205 has removed the write bit. */
    public TopicQueueEntry withWritePermRestored() {
        return permOverride == PermOverride.ADDED ? this : asDeclared();
    }

    @Override
    public int compareTo(TopicQueueEntry other) {
        return ORDER.compare(this, other);
    }

    /** Returns whether a drain that is not sticky has removed the write bit. */
    public boolean isDrained() {
        return permOverride == PermOverride.WIPED || permOverride == PermOverride.ADDED_THEN_WIPED;
    }
}
