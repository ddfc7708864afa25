package io.namesrv.server.request.registration;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.data.SkippedTopics;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.json.ForeignMessages;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.protocol.NameValidator;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records rejections, skipped topics, ignored clusters and repeated takeovers of registrations for the standing
 * checks. Thread-safe.
 */
public final class RegistrationAnomalies {
    private static final int ENTRIES_MAX = 1000;

    private static final long DELAY_MARGIN_MILLIS = 10_000;

    /** The time within which a running broker registers again. */
    private static final long REGISTRATION_GAP_MILLIS = Lease.REGISTRATION_INTERVAL_MAX_MILLIS + DELAY_MARGIN_MILLIS;

    /** A failover and its reversal are two takeovers. */
    private static final int TAKEOVERS_MIN = 3;

    /**
     * Two brokers that replace each other.
     *
     * @param subject the {@code name/id} that two addresses register, or the address that two names register
     */
    public record Contest(String subject, List<String> rivals) {}

    private record Takeovers(int count, long lastMillis) {}

    private record Rejection(BrokerIdentity broker, Phrase cause, long lastMillis) {}

    private record Denial(Phrase cause, long lastMillis) {}

    private final RouteInfoManager routes;
    private final MonotonicClock clock;
    private final Map<String, SkippedTopics> skipped = new LinkedHashMap<>();
    private final Map<Contest, Takeovers> takeovers = new LinkedHashMap<>();
    private final Map<List<String>, Rejection> rejections = new LinkedHashMap<>();
    private final Map<List<String>, Denial> deniedHeartbeats = new LinkedHashMap<>();
    private final Map<List<String>, String> ignoredClusters = new LinkedHashMap<>();

    public RegistrationAnomalies(RouteInfoManager routes, MonotonicClock clock) {
        this.routes = routes;
        this.clock = clock;
    }

    void record(Registered registered, BrokerIdentity broker) {
        String group = broker.brokerName();
        boolean isCompleteAgain = hasSkippedTopics(group)
                && routes.membersOfGroup(group).stream().noneMatch(routes::isRegistrationIncomplete);
        synchronized (this) {
            if (isCompleteAgain) {
                skipped.remove(group);
            }
            recordAccepted(registered, broker);
        }
    }

    private synchronized boolean hasSkippedTopics(String group) {
        return skipped.containsKey(group);
    }

    private void recordAccepted(Registered registered, BrokerIdentity broker) {
        rejections.remove(keyOf(broker));
        deniedHeartbeats.remove(keyOf(broker));
        registered.skipped().ifPresent(topics -> putLatest(skipped, broker.brokerName(), topics));
        for (RegistrationConflict conflict : registered.conflicts()) {
            if (conflict.kind() == Kind.ID_TAKEN_OVER || conflict.kind() == Kind.ADDRESS_TAKEN_OVER) {
                recordTakeover(new Contest(
                        conflict.subject(),
                        Stream.of(conflict.before(), conflict.after()).sorted().toList()));
            }
        }
    }

    /** Records whether a registered broker states another cluster than its group has, and if so returns the group's cluster. */
    Optional<String> recordCluster(BrokerIdentity broker) {
        Optional<String> ofGroup = routes.membersOfGroup(broker.brokerName()).stream()
                .findFirst()
                .map(BrokerLiveInfo::clusterName)
                .filter(cluster -> !cluster.equals(broker.clusterName()));
        synchronized (this) {
            if (ofGroup.isPresent()) {
                putLatest(ignoredClusters, keyOf(broker), broker.clusterName());
            } else {
                ignoredClusters.remove(keyOf(broker));
            }
        }
        return ofGroup;
    }

    /** Returns the cluster in a broker's last registration, unless the broker's group is in that cluster. */
    public synchronized Optional<String> ignoredCluster(BrokerLiveInfo broker) {
        return Optional.ofNullable(ignoredClusters.get(keyOf(BrokerIdentity.of(broker))))
                .filter(cluster -> !cluster.equals(broker.clusterName()));
    }

    /**
     * Records the sender of a denied request if the request is a registration or a heartbeat. Heartbeats count because a
     * broker with a short timeout is evicted before its next registration. Runs on network threads, so it must not
     * wait for the lock of the routes.
     */
    public void recordDenial(RequestHeader request, String message) {
        if (request.code() == RequestCode.REGISTER_BROKER) {
            recordRejection(BrokerIdentity.ofRejected(request.toCommand()), ForeignMessages.toPhrase(message));
        } else if (request.code() == RequestCode.BROKER_HEARTBEAT || request.code() == RequestCode.QUERY_DATA_VERSION) {
            recordDeniedHeartbeat(
                    BrokerIdentity.fromRawFields(request.toCommand().extFields()), ForeignMessages.toPhrase(message));
        }
    }

    private synchronized void recordDeniedHeartbeat(BrokerIdentity broker, Phrase cause) {
        putLatest(
                deniedHeartbeats,
                keyOf(broker),
                new Denial(cause.mapLiterals(UntrustedText::sanitizeForLog), clock.millis()));
    }

    /** The names can come from a caller without any permission, so their length is limited. */
    synchronized void recordRejection(BrokerIdentity broker, Phrase cause) {
        BrokerIdentity shown = new BrokerIdentity(
                NameValidator.sanitizeIfInvalid(broker.clusterName()),
                NameValidator.sanitizeIfInvalid(broker.brokerName()),
                broker.brokerId(),
                NameValidator.sanitizeIfInvalid(broker.brokerAddr()));
        putLatest(
                rejections,
                keyOf(broker),
                new Rejection(shown, cause.mapLiterals(UntrustedText::sanitizeForLog), clock.millis()));
    }

    private static List<String> keyOf(BrokerIdentity broker) {
        return List.of(
                NameValidator.sanitizeIfInvalid(broker.brokerName()),
                NameValidator.sanitizeIfInvalid(broker.brokerAddr()));
    }

    private void recordTakeover(Contest contest) {
        Takeovers previous = takeovers.get(contest);
        int count = previous != null && isRecent(previous) ? previous.count() + 1 : 1;
        putLatest(takeovers, contest, new Takeovers(Math.min(count, TAKEOVERS_MIN), clock.millis()));
    }

    private static <K, V> void putLatest(Map<K, V> map, K key, V value) {
        map.remove(key);
        map.put(key, value);
        if (map.size() > ENTRIES_MAX) {
            map.remove(map.keySet().iterator().next());
        }
    }

    private boolean isRecent(Takeovers entry) {
        return clock.millis() - entry.lastMillis() < REGISTRATION_GAP_MILLIS;
    }

    /** Returns the topics that were skipped last, by group. The group may have been removed since. */
    public synchronized Map<String, SkippedTopics> skippedTopics() {
        return Map.copyOf(skipped);
    }

    /** Returns the brokers that were recently rejected and have not registered since, with the cause. */
    public synchronized Map<BrokerIdentity, Phrase> rejections() {
        rejections.values().removeIf(entry -> clock.millis() - entry.lastMillis() >= REGISTRATION_GAP_MILLIS);
        Map<BrokerIdentity, Phrase> causes = new LinkedHashMap<>();
        rejections.values().forEach(entry -> causes.put(entry.broker(), entry.cause()));
        return causes;
    }

    /**
     * Returns why a recent heartbeat of a broker was denied; empty if none was, or if the broker has registered since. A
     * heartbeat can lack the ID of its broker, so only the name and the address are compared.
     */
    public synchronized Optional<Phrase> heartbeatDenial(BrokerIdentity broker) {
        return Optional.ofNullable(deniedHeartbeats.get(keyOf(broker)))
                .filter(denial -> clock.millis() - denial.lastMillis() < REGISTRATION_GAP_MILLIS)
                .map(Denial::cause);
    }

    /** Returns the brokers that currently replace each other. */
    public synchronized List<Contest> contests() {
        takeovers.values().removeIf(entry -> !isRecent(entry));
        return takeovers.entrySet().stream()
                .filter(entry -> entry.getValue().count() == TAKEOVERS_MIN)
                .map(Map.Entry::getKey)
                .toList();
    }
}
