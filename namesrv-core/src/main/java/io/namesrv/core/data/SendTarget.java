package io.namesrv.core.data;

import org.jspecify.annotations.Nullable;

/**
 * Decides whether a broker group takes the sends of a topic. Routes, the write stop and all diagnoses use it.
 *
 * <p>Its readers need three degrees of certainty, because a master can lack a topic of its routes: {@link #getsSends},
 * {@link #takesSends} and {@link #surelyTakesSends}.
 *
 * @param group the members that the producer sees; null if it sees none
 * @param readOnly whether the write bit is removed from all topics of the group, as by a sticky drain
 */
public record SendTarget(@Nullable BrokerData group, boolean readOnly) {

    /** Returns whether clients in zone mode see the group. As in NameServer 5.3.3, a group without a master is in every zone. */
    public boolean isVisibleIn(String zone) {
        return group != null && (!group.hasMaster() || group.zoneName().equalsIgnoreCase(zone));
    }

    /** Returns whether the group waits for its master, while a slave can act as master. */
    public boolean isMasterAway() {
        return group != null && group.enableActingMaster() && !group.hasMaster();
    }

    /** Returns the permission that routes show. */
    public int perm(TopicQueueEntry entry) {
        return readOnly || isMasterAway() ? PermName.withoutWrite(entry.perm()) : entry.perm();
    }

    /** Returns the number of queues that producers use while the group has a master. */
    public int writeQueues(TopicQueueEntry entry) {
        boolean permitted = !readOnly && (entry.perm() & PermName.WRITE) != 0;
        return permitted ? Math.max(0, entry.declared().writeQueueNums()) : 0;
    }

    /**
     * Returns whether the route leads producers to the group, even if its master lacks the topic. Lasting decisions use
     * this degree, because each name server finds an {@link Omission} at its own time.
     */
    public boolean getsSends(TopicQueueEntry entry) {
        return writeQueues(entry) > 0 && group != null && group.hasMaster();
    }

    /** Returns whether the sends probably succeed, so that the group can replace another one. */
    public boolean takesSends(TopicQueueEntry entry) {
        return getsSends(entry) && !entry.omission().isLikely();
    }

    /** Returns whether nothing casts doubt on the sends. Advice to drain another group needs this degree. */
    public boolean surelyTakesSends(TopicQueueEntry entry) {
        return getsSends(entry) && !entry.omission().isPossible();
    }
}
