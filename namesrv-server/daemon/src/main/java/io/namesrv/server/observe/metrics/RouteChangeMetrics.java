package io.namesrv.server.observe.metrics;

import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteChange.MemberEdit;
import io.namesrv.server.route.change.ChangeOrigin;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.Map;

/** Counts the changes of the route tables and the removed brokers, each by cause. */
public final class RouteChangeMetrics implements RouteChangePublisher.Listener {
    private static final Map<Cause, String> REMOVAL_REASONS = Map.of(
            Cause.EXPIRED,
            "expired",
            Cause.STOPPED,
            "expired",
            Cause.CONNECTION_CLOSED,
            "closed",
            Cause.UNREGISTER,
            "unregistered");

    private final Counter changes;
    private final Counter removals;

    public RouteChangeMetrics(NamesrvMetrics metrics) {
        changes = metrics.newCounter("route_changes_total", "Changes of the route tables by kind", "kind");
        removals = metrics.newCounter(
                "evictions_total", "Brokers that were removed from the route tables, by reason", "reason");
        for (Cause cause : Cause.values()) {
            changes.initLabelValues(kind(cause));
        }
        REMOVAL_REASONS.values().forEach(removals::initLabelValues);
    }

    private static String kind(Cause cause) {
        return switch (cause) {
            case REGISTER, RESTORED, RECOVERED -> "register";
            case UNREGISTER -> "unregister";
            case CONNECTION_CLOSED -> "close";
            case EXPIRED, STOPPED -> "expire";
            case PERM_WIPED, PERM_ADDED, WRITE_STOP -> "perm";
            case TOPIC_REGISTERED, TOPIC_DELETED, TOPICS_DISMISSED -> "topic";
            case KV_CHANGED, ORDER_CONFIG -> "kv";
        };
    }

    @Override
    public void changed(RouteChange change, ChangeOrigin origin) {
        changes.labelValues(kind(change.cause())).inc();
        String reason = REMOVAL_REASONS.get(change.cause());
        if (reason != null) {
            removals.labelValues(reason).inc(removedMembers(change));
        }
    }

    private static long removedMembers(RouteChange change) {
        return change.edits().stream()
                .filter(edit ->
                        edit instanceof MemberEdit member && member.after().isEmpty())
                .count();
    }
}
