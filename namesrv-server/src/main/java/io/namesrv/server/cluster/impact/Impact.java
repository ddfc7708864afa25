package io.namesrv.server.cluster.impact;

import io.namesrv.server.cluster.impact.NameSample.Names;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What clients lose if brokers stop. Problems that exist before the brokers stop are not included.
 *
 * @param brokers the brokers that stop, as name and ID: {@code broker-a/0}
 * @param unwritable the topics that lose their last writable queue
 * @param unreadable the topics that lose their last readable queue
 * @param reduced the other topics that lose more than half of their writable or readable queues
 * @param orderConfs the topics whose order configuration names a group that loses its master or its last broker
 * @param masterless the groups that lose their master and still have a slave
 * @param orderConfsApply whether clients get order configurations; if not, {@code orderConfs} does not count as a loss
 */
public record Impact(
        List<String> brokers,
        Names unwritable,
        Names unreadable,
        Names reduced,
        Names orderConfs,
        Names masterless,
        boolean orderConfsApply) {
    /** The default for the maximum number of names in each list. */
    public static final int DEFAULT_LIMIT = 100;

    /** Returns whether clients lose anything. */
    public boolean hasLoss() {
        return affectsOrderTopics()
                || Stream.of(unwritable, unreadable, reduced, masterless).anyMatch(names -> names.total() > 0);
    }

    /** Returns whether producers use an order configuration that names a group affected by the stop. */
    public boolean affectsOrderTopics() {
        return orderConfsApply && orderConfs.total() > 0;
    }

    /** Returns the fields of the JSON form in a new, modifiable map. */
    public Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("brokers", brokers);
        json.put("loss", hasLoss());
        json.put("unwritable", unwritable.toJson());
        json.put("unreadable", unreadable.toJson());
        json.put("reduced", reduced.toJson());
        json.put("orderConfs", orderConfs.toJson());
        json.put("masterless", masterless.toJson());
        return json;
    }
}
