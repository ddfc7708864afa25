package io.namesrv.server.route.change;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.protocol.UntrustedText;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the two namespaces of the key/value configuration that affect routes. One contains the order configuration of
 * topics, which is part of their routes. The other lists the sticky drains. Its entries remain in
 * effect after a broker has unregistered, and after a restart of the name server.
 */
public final class KVConfigRouteListener implements KVConfigManager.Listener {
    private static final Logger log = LoggerFactory.getLogger(KVConfigRouteListener.class);

    private static final String ORIGIN = "key/value settings";

    private final RouteInfoManager routes;
    private final RouteChangePublisher publisher;

    public KVConfigRouteListener(RouteInfoManager routes, RouteChangePublisher publisher) {
        this.routes = routes;
        this.publisher = publisher;
    }

    /**
     * Applies the current configuration to the route tables, and subscribes to its changes. Must be called before the
     * server accepts requests.
     */
    public static void subscribe(KVConfigManager kvConfig, RouteInfoManager routes, RouteChangePublisher publisher) {
        KVConfigRouteListener listener = new KVConfigRouteListener(routes, publisher);
        kvConfig.getKVListByNamespace(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED)
                .ifPresent(brokers -> {
                    log.info(
                            "restored persisted removals of write permission count={} brokers={}",
                            brokers.size(),
                            UntrustedText.sanitizeForLog(String.join(",", brokers.keySet())));
                    listener.setStickyDrains(brokers.keySet());
                });
        kvConfig.addListener(listener);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // an unchanged namespace is the same object
    public void changed(Map<String, Map<String, String>> before, Map<String, Map<String, String>> after) {
        Map<String, String> previous = before.getOrDefault(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED, Map.of());
        Map<String, String> current = after.getOrDefault(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED, Map.of());
        if (current != previous) {
            setStickyDrains(current.keySet());
        }
        updateOrderTopics(
                before.getOrDefault(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, Map.of()),
                after.getOrDefault(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, Map.of()));
    }

    /** Gives new route versions to the topics whose order configuration has changed. */
    @SuppressWarnings("ReferenceEquality") // an unchanged namespace is the same object
    private void updateOrderTopics(Map<String, String> previous, Map<String, String> current) {
        if (current != previous) {
            Set<String> topics = new HashSet<>(previous.keySet());
            topics.addAll(current.keySet());
            topics.removeIf(topic -> Objects.equals(previous.get(topic), current.get(topic)));
            publisher.changed(routes.orderConfigChanged(topics), ORIGIN);
        }
    }

    private void setStickyDrains(Set<String> brokerNames) {
        publisher.changed(routes.withholdWritePerm(brokerNames), ORIGIN);
    }
}
