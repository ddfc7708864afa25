package io.namesrv.core.data;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of the topics of a group whose master is registered at this server.
 *
 * @param whole whether the master has registered its whole table since its return
 * @param smallTable whether it has returned with fewer topics than a part has, so that no further parts can follow
 * @param complete false if a limit has skipped some of these topics
 * @param queues the queues of each requested topic on the group; null if the group does not have the topic
 */
public record MasterTable(
        BrokerLiveInfo master,
        boolean whole,
        boolean smallTable,
        boolean complete,
        List<@Nullable TopicQueueEntry> queues) {}
