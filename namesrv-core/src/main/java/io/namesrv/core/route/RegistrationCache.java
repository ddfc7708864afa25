package io.namesrv.core.route;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.Registration.TopicSummary;
import io.namesrv.core.data.TopicConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes registrations that a broker has sent before. If any table row of a broker group changes, the cached
 * registrations of the group are dropped. A repeated registration that is still in the cache therefore changes only the
 * broker's heartbeat time and registration counters.
 */
final class RegistrationCache {
    /** The last accepted registration of a broker, see {@link RouteInfoManager#registerBroker}. */
    record CachedRegistration(Object fingerprint, boolean deleteMissing, TopicSummary topics) {}

    /** broker name → broker → last registration. */
    private final Map<String, Map<BrokerAddrInfo, CachedRegistration>> byGroup = new HashMap<>();

    /**
     * The registrations that each broker has sent with its current data version: broker → first topic of the
     * registration → number of topics in the registration.
     */
    private final Map<BrokerAddrInfo, Map<String, Integer>> parts = new HashMap<>();

    /**
     * Returns the topics of the broker's last registration if that registration had the same {@code fingerprint} and
     * {@code deleteMissing}.
     */
    Optional<TopicSummary> find(Broker broker, Object fingerprint, boolean deleteMissing) {
        Map<BrokerAddrInfo, CachedRegistration> group = byGroup.getOrDefault(broker.brokerName(), Map.of());
        return Optional.ofNullable(group.get(broker.key()))
                .filter(cached -> cached.deleteMissing() == deleteMissing
                        && cached.fingerprint().equals(fingerprint))
                .map(CachedRegistration::topics);
    }

    /** Replaces the last registration of a registered broker, or removes it if {@code registration} is null. */
    void put(Broker broker, @Nullable CachedRegistration registration) {
        byGroup.computeIfAbsent(broker.brokerName(), name -> new HashMap<>(2))
                .compute(broker.key(), (key, previous) -> registration);
    }

    void invalidate(String brokerName) {
        byGroup.remove(brokerName);
    }

    /**
     * Records the topics of a registration.
     *
     * <p>Apache's NameServer ignores changed topics if the data version is unchanged. However, a broker can send its
     * topics in several registrations with the same version: in parts ({@code enableSplitRegistration}), or first a
     * single changed topic and then all topics. Each such registration is new and must be written. The parts contain
     * different topics, so the first topic identifies a part.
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

    void removeParts(BrokerAddrInfo key) {
        parts.remove(key);
    }
}
