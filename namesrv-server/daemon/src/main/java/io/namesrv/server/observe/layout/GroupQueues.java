package io.namesrv.server.observe.layout;

import io.namesrv.core.data.TopicQueueEntry;

/** A summary of all queues of a broker group. Changes only until it is passed to {@link GroupStates}. */
public final class GroupQueues {

    int topics;
    int declaredPerms;
    boolean drained;

    /** Whether the group has a topic that RocketMQ has not created for itself. */
    boolean hasApplicationTopics;

    /** Whether the group stores message traces. */
    boolean hasTraceTopic;

    /** Whether the group takes the messages of a topic that has no other reliable group. */
    boolean lastWriter;

    /** Adds the queues of one topic. */
    public void add(TopicQueueEntry queue) {
        topics++;
        if (!queue.omission().isConfirmed()) { // such a topic has the permission of an earlier broker
            declaredPerms |= queue.declared().perm();
        }
        drained |= queue.isDrained();
    }
}
