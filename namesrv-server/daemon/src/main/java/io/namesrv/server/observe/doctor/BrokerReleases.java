package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.remoting.protocol.RocketMQVersion;
import io.namesrv.server.observe.doctor.source.ClusterSources;
import java.util.HashMap;
import java.util.Map;

/**
 * Knows which attributes of topics a master accepts. A master of 4.x ignores all attributes, and one of 5.x rejects the
 * whole command for an attribute that it does not know. A master whose release is unknown counts as the newest.
 *
 * @param versions the {@link RocketMQVersion} of each master that has stated one, by group
 */
record BrokerReleases(Map<String, Integer> versions) {

    private static final int FIRST_WITH_ATTRIBUTES = RocketMQVersion.numberOf(5, 0, 0);

    /** The releases that have added an attribute, or one of its values. */
    private static final Map<String, Integer> ADDED_IN = Map.of(
            "cleanup.policy", RocketMQVersion.numberOf(5, 1, 0),
            "message.type=MIXED", RocketMQVersion.numberOf(5, 1, 4),
            "reserve.time", RocketMQVersion.numberOf(5, 3, 0),
            "message.type=PRIORITY", RocketMQVersion.numberOf(5, 4, 0),
            "message.type=LITE", RocketMQVersion.numberOf(5, 5, 0),
            "lite.topic.expiration", RocketMQVersion.numberOf(5, 5, 0));

    static BrokerReleases of(ClusterSources sources) {
        Map<String, Integer> versions = new HashMap<>();
        for (BrokerLiveInfo member : sources.routes().brokers()) {
            if (member.broker().isMaster()) {
                sources.connections()
                        .find(member.connection())
                        .filter(stats ->
                                RocketMQVersion.release(stats.version()).isPresent())
                        .ifPresent(stats -> versions.put(member.brokerName(), stats.version()));
            }
        }
        return new BrokerReleases(versions);
    }

    boolean hasAttributes(String group) {
        return versionOf(group) >= FIRST_WITH_ATTRIBUTES;
    }

    boolean accepts(String group, String key, String value) {
        return versionOf(group)
                >= ADDED_IN.getOrDefault(key + "=" + value, ADDED_IN.getOrDefault(key, FIRST_WITH_ATTRIBUTES));
    }

    private int versionOf(String group) {
        return versions.getOrDefault(group, Integer.MAX_VALUE);
    }
}
