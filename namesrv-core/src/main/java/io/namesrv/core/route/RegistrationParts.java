package io.namesrv.core.route;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.TopicConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recognizes registrations that a broker has already sent with its current data version.
 *
 * <p>Apache's NameServer ignores changed topics if the data version is unchanged. However, a broker can send its topics
 * in several registrations with the same version: in parts ({@code enableSplitRegistration}), or first a single changed
 * topic and then all topics. Each such registration is new and must be written. The parts contain different topics, so
 * the first topic identifies a part.
 */
final class RegistrationParts {
    /** broker → first topic of each registration with the current data version → number of topics */
    private final Map<BrokerAddrInfo, Map<String, Integer>> parts = new HashMap<>();

    /**
     * Records a registration.
     *
     * @param sameVersion whether the broker's previous registration had the same data version
     * @return whether the broker has already registered these topics with this data version
     */
    boolean isRepeated(Registration registration, boolean sameVersion) {
        if (!sameVersion) {
            parts.remove(registration.broker().key());
        }
        List<TopicConfig> topics = registration.table().topics();
        if (topics.isEmpty()) {
            return false;
        }
        Map<String, Integer> sizes = parts.computeIfAbsent(registration.broker().key(), key -> new HashMap<>(2));
        String firstTopic = topics.get(0).topicName();
        if (sizes.getOrDefault(firstTopic, 0) >= topics.size()) {
            return true;
        }
        sizes.put(firstTopic, topics.size());
        return false;
    }

    void remove(BrokerAddrInfo key) {
        parts.remove(key);
    }
}
