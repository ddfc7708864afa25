package io.namesrv.server.route.change;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.GroupEdit;
import io.namesrv.core.route.RouteInfoManager;
import java.util.HashMap;
import java.util.Map;

/** Finds the clusters of the broker groups in a route change, whose topic rows name only the group. */
public final class GroupClusters {
    private final RouteInfoManager routes;
    private final Map<String, String> removed = new HashMap<>();
    private final Map<String, String> registered = new HashMap<>();

    public GroupClusters(RouteChange change, RouteInfoManager routes) {
        this.routes = routes;
        for (RouteChange.Edit edit : change.edits()) {
            if (edit instanceof GroupEdit group && group.after().isEmpty()) {
                group.before().ifPresent(data -> removed.put(data.brokerName(), data.cluster()));
            }
        }
    }

    /** Returns the cluster of each group that the change has removed. */
    public Map<String, String> removed() {
        return removed;
    }

    /** Returns the cluster of a group; empty if a later change has already removed the group. */
    public String of(String group) {
        String cluster = removed.get(group);
        return cluster != null ? cluster : registered.computeIfAbsent(group, this::lookUp);
    }

    private String lookUp(String group) {
        return routes.membersOfGroup(group).stream()
                .findFirst()
                .map(BrokerLiveInfo::clusterName)
                .orElse("");
    }
}
