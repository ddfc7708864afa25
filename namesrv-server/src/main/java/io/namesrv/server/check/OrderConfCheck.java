package io.namesrv.server.check;

import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.layout.ClusterLayout;
import io.namesrv.server.layout.OrderConf;
import io.namesrv.server.layout.Placement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds order configurations that cannot be parsed, or that name a group that is not in the route of their topic. */
final class OrderConfCheck extends StandingCheck {

    OrderConfCheck() {
        super(
                CheckName.ORDER_CONF_BROKEN,
                "With orderMessageEnable, producers and proxies fail for the topic. If the broker is only"
                        + " down, start it and do not run the command: a changed configuration changes the queue of"
                        + " a message key.");
    }

    @Override
    void inspect(Inspection inspection, Findings findings) {
        ClusterLayout layout = inspection.layout();
        Map<String, List<TopicQueueEntry>> queuesByTopic = layout.placements().stream()
                .filter(Placement::pinned)
                .collect(Collectors.toMap(placement -> placement.topics().get(0), Placement::queues));
        for (String topic : layout.orderTopics()) {
            OrderConf conf = layout.orderConf(topic);
            Map<String, Integer> route = new TreeMap<>();
            for (TopicQueueEntry queue : queuesByTopic.getOrDefault(topic, List.of())) {
                route.put(queue.brokerName(), queue.declared().writeQueueNums());
            }
            // An operator can store the configuration before creating the topic.
            Set<String> available = route.isEmpty() ? layout.groups().keySet() : route.keySet();
            List<String> missing = conf.queues().keySet().stream()
                    .filter(group -> !available.contains(group))
                    .map(UntrustedText::sanitizeForLog)
                    .toList();
            if (!conf.valid() || !missing.isEmpty()) {
                String cause = conf.valid()
                        ? "the order configuration names a broker that is not registered or lacks the topic"
                        : "the order configuration does not have the form name:number;name:number";
                findings.addAll(
                        List.of(topic),
                        name -> new Finding(name, cause, missing, fix(name, conf, route, inspection.mqadmin())));
            }
        }
    }

    /** Returns a command that retains the usable entries in their order. If there are none, it uses the route. */
    private static List<String> fix(String topic, OrderConf conf, Map<String, Integer> route, Mqadmin mqadmin) {
        Mqadmin.Command update = mqadmin.command("updateOrderConf").with("-t", topic);
        if (route.isEmpty()) {
            return update.with("-m", "delete").ifSafe();
        }
        Map<String, Integer> usable = new LinkedHashMap<>(conf.queues());
        usable.keySet().retainAll(route.keySet());
        if (!conf.valid()) {
            usable.replaceAll((group, queues) -> queues > 0 ? queues : route.getOrDefault(group, 0));
        }
        Map<String, Integer> entries = usable.isEmpty() ? route : usable;
        String value = entries.entrySet().stream()
                .map(entry -> entry.getKey() + ":" + entry.getValue())
                .collect(Collectors.joining(";"));
        return update.with("-m", "put").with("-v", value).ifSafe();
    }
}
