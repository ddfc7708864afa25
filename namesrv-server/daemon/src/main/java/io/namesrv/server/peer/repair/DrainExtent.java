package io.namesrv.server.peer.repair;

import io.namesrv.core.route.RouteInfoManager;

/**
 * How many topics of a broker group a drain covers. A group counts as drained if at least half of its topics are
 * drained.
 *
 * <p>This threshold tolerates two exceptions. During a drain, a newly created topic is writable. After a drain, a topic
 * stays read-only if the broker no longer registers it.
 */
public enum DrainExtent {
    NONE,
    MOST_TOPICS,
    ALL_TOPICS;

    static DrainExtent of(int drainedTopics, int topics) {
        if (drainedTopics == 0 || 2 * drainedTopics < topics) {
            return NONE;
        }
        return drainedTopics < topics ? MOST_TOPICS : ALL_TOPICS;
    }

    public static DrainExtent of(RouteInfoManager routes, String group) {
        return of(routes.drainedTopicCount(group), routes.topicCount(group));
    }
}
