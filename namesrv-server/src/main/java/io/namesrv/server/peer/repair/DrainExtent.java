package io.namesrv.server.peer.repair;

import io.namesrv.core.route.RouteInfoManager;

/**
 * How many topics of a broker group a drain covers. A group counts as drained if at least half of its topics are
 * drained. Requiring all topics would be too strict, because a topic that is created or changed during a drain is
 * writable. One drained topic would not be enough, because a topic that the broker has deleted stays read-only after
 * the drain has ended.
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

    static DrainExtent of(RouteInfoManager routes, String group) {
        return of(routes.drainedTopicCount(group), routes.topicCount(group));
    }
}
