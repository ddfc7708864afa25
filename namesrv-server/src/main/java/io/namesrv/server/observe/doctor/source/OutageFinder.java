package io.namesrv.server.observe.doctor.source;

import io.namesrv.core.data.BorrowedBroker;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.Registration;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.observe.doctor.finding.SilencedFindings;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.observe.layout.Outage.Evidence;
import io.namesrv.server.observe.layout.Outage.Kind;
import io.namesrv.server.peer.directory.PeerBrokers;
import io.namesrv.server.peer.directory.PeerView;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import io.namesrv.server.request.access.Lockout;
import io.namesrv.server.route.change.LostBrokers.LostBroker;
import io.namesrv.server.route.change.RemovalReason;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the brokers that have an outage at this server, and checks whether the peers still hear from them. Uses the
 * latest poll of the peers, so it does no I/O. Reads no topics. Thread-safe.
 */
public final class OutageFinder {

    /** Two servers observe the same heartbeat or disconnection at most this far apart. */
    private static final long SAME_CONTACT_MILLIS = 2_000;

    /**
     * What this server has observed.
     *
     * @param since the time of the last contact, of the first silence, or of the removal
     * @param lateAfterMillis the time without a contact after which a peer misses the broker too
     */
    private record Observation(BrokerIdentity broker, Kind kind, Instant since, long lateAfterMillis, String detail) {}

    private final ClusterSources sources;
    private final HeartbeatIntervals intervals = new HeartbeatIntervals();
    private final Supplier<NamesrvConfig> config;
    private final Clock clock;
    private final long startMillis;

    public OutageFinder(ClusterSources sources, Supplier<NamesrvConfig> config, Clock clock) {
        this.config = config;
        this.clock = clock;
        this.sources = sources;
        this.startMillis = sources.clock().millis();
    }

    /** Returns the current groups and outages. The caller adds the summaries of the queues. */
    public GroupStates states() {
        List<BrokerLiveInfo> brokers = sources.routes().brokers();
        SortedMap<String, BrokerData> groups =
                new TreeMap<>(sources.routes().clusterInfo().brokerAddrTable());
        for (BrokerLiveInfo broker : brokers) {
            if (!broker.state().isVisible()) {
                groups.computeIfPresent(broker.brokerName(), (name, group) -> {
                    SortedMap<Long, String> visible = new TreeMap<>(group.brokerAddrs());
                    visible.remove(broker.brokerId());
                    return visible.isEmpty() ? null : group.withAddrs(visible);
                });
            }
        }
        Map<String, String> sticky = sources.namespace(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED);
        List<PeerView> peers = sources.servers().peers();
        List<Lockout> unidentified = unidentifiedLockouts();
        Set<List<String>> seen = new HashSet<>();
        List<Outage> outages = observe(brokers).stream()
                .filter(own ->
                        seen.add(List.of(own.broker().brokerName(), own.broker().brokerAddr())))
                .map(own -> ask(peers, own, possibleLockout(own, unidentified)))
                .toList();
        return new GroupStates(groups, sticky.keySet(), outages, Map.of());
    }

    /**
     * Returns all observations, with causes first. The caller keeps only the first observation of each broker, so a
     * rejected broker is not also reported as late or removed.
     */
    private List<Observation> observe(List<BrokerLiveInfo> brokers) {
        Instant now = clock.instant();
        List<Observation> all = new ArrayList<>();
        sources.anomalies()
                .rejections()
                .forEach((broker, cause) -> all.add(new Observation(broker, Kind.REJECTED, now, 0, cause)));
        for (BorrowedBroker entry : sources.routes().borrowedBrokers()) {
            // If the heartbeat is late at the peer too, the broker is reported below as late instead of borrowed.
            if (entry.broker().silentMillis(sources.clock().millis()) <= HeartbeatIntervals.LATE_AFTER_MAX_MILLIS) {
                all.add(new Observation(
                        BrokerIdentity.of(entry.broker().broker()),
                        Kind.BORROWED,
                        now,
                        HeartbeatIntervals.LATE_AFTER_MAX_MILLIS,
                        entry.peer()));
            }
        }
        intervals.observe(brokers);
        brokers.forEach(broker -> observe(broker, now).ifPresent(all::add));
        for (LostBroker lost : sources.removals().brokers().list()) {
            BrokerIdentity broker = new BrokerIdentity(lost.cluster(), lost.name(), lost.id(), lost.address());
            all.add(new Observation(
                    broker, kindOf(lost.reason()), lost.at(), HeartbeatIntervals.LATE_AFTER_MAX_MILLIS, ""));
        }
        return all;
    }

    private Optional<Observation> observe(BrokerLiveInfo broker, Instant now) {
        long millis = sources.clock().millis();
        // A restored broker cannot have sent a heartbeat before the start.
        long lastSeen = Math.max(broker.lastSeen(), startMillis);
        long lateAfterMillis = intervals.lateAfterMillis(broker);
        BrokerIdentity identity = BrokerIdentity.of(broker.broker());
        Long silentSince = sources.silence().observations().silent().get(identity);
        Kind kind;
        if (silentSince != null) {
            boolean stopped = broker.broker().isMaster()
                    && sources.silence().stoppedGroups().contains(broker.brokerName());
            kind = stopped ? Kind.WRITE_STOPPED : Kind.SILENT;
        } else if (millis - lastSeen > lateAfterMillis) {
            kind = Kind.LATE;
        } else if (broker.isProvisional()) {
            kind = Kind.UNCONFIRMED;
        } else {
            return Optional.empty();
        }
        Instant since = now.minusMillis(millis - (silentSince == null ? lastSeen : silentSince));
        return Optional.of(new Observation(identity, kind, since, lateAfterMillis, ""));
    }

    /** Returns the lockouts that can belong to a broker. The operator silences those of probes. */
    private List<Lockout> unidentifiedLockouts() {
        var silences = new SilencedFindings(CheckName.LOCKED_OUT, config.get().get(ConfigKeys.CHECKS_SILENCED));
        return sources.lockouts().current().stream()
                .filter(lockout -> lockout.isUnidentified() && !silences.apply(lockout.name()))
                .sorted(Comparator.comparing(Lockout::name))
                .toList();
    }

    /**
     * Returns a lockout that may have caused an outage. A broker that fails the TLS handshake cannot state its name, so
     * the lockout is matched by host. Behind NAT, the hosts differ. For a removed broker, any persistent lockout is
     * therefore a possible cause.
     */
    private static @Nullable Lockout possibleLockout(Observation own, List<Lockout> unidentified) {
        String host = HostPort.parse(own.broker().brokerAddr())
                .map(address -> HostPort.canonicalHost(address.getHostString()))
                .orElse("");
        return unidentified.stream()
                .filter(lockout -> lockout.host().equals(host))
                .findFirst()
                .or(() -> unidentified.stream()
                        .filter(lockout -> own.kind().isRemoval() && lockout.isPersistent())
                        .findFirst())
                .orElse(null);
    }

    public static Kind kindOf(RemovalReason removal) {
        return switch (removal) {
            case EVICTED -> Kind.EVICTED;
            case CONNECTION_CLOSED -> Kind.DISCONNECTED;
            case UNREGISTERED -> Kind.SHUT_DOWN;
            case DELETED, NO_LONGER_REGISTERED -> Kind.REPLACED;
        };
    }

    /**
     * Decides from the reports of the peers whether a broker is down, or only cut off from this server.
     *
     * <p>A peer <i>misses</i> the broker if it does not list it, reports it as silent, or has had no recent contact. A
     * peer <i>hears</i> the broker if its last contact is later than this server's. Any other peer may not have noticed
     * the failure yet.
     *
     * <p>The broker is alive if one peer hears it. It is down if most servers, including this one, miss it and no peer
     * is still undecided. The decision does not wait for Apache's server, which reports no contact times.
     */
    private Outage ask(List<PeerView> peers, Observation own, @Nullable Lockout lockout) {
        BrokerIdentity broker = own.broker();
        List<String> hearing = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        boolean pending = false;
        long lostAt = sources.clock().millis()
                - Duration.between(own.since(), clock.instant()).toMillis();
        boolean asks = own.kind() != Kind.UNCONFIRMED && own.kind() != Kind.REJECTED;
        List<PeerView> responding =
                peers.stream().filter(peer -> asks && peer.responds()).toList();
        for (PeerView peer : responding) {
            PeerBrokers view = peer.brokers();
            List<BrokerOffer> known = view.offers().stream()
                    .filter(offer -> offer.broker().brokerAddr().equals(broker.brokerAddr()))
                    .toList();
            if (known.isEmpty() && !own.kind().isRemoval()) {
                continue; // the broker may never have registered there
            }
            Registration.Broker listed = known.stream()
                    .filter(offer -> !offer.isRemoved())
                    .map(BrokerOffer::broker)
                    .findFirst()
                    .orElse(null);
            OptionalLong contact = listed == null ? OptionalLong.empty() : view.lastContact(listed);
            // The last contact of an evicted or borrowed broker was at least one timeout earlier.
            boolean expired = own.kind() == Kind.EVICTED || own.kind() == Kind.BORROWED;
            long lastOwnContact = lostAt - (listed != null && expired ? listed.timeoutMillis() : 0);
            if (listed == null
                    || view.of(broker.brokerName()).unresponsive().contains(broker.brokerAddr())
                    || view.queriedAt() - contact.orElse(view.queriedAt()) > own.lateAfterMillis()) {
                missing.add(peer.address());
            } else if (contact.orElse(Long.MIN_VALUE) > lastOwnContact + SAME_CONTACT_MILLIS) {
                hearing.add(peer.address());
            } else {
                pending |= contact.isPresent();
            }
        }
        // A borrowed broker stays until it expires at its peer, which can be long after all peers have missed it.
        boolean missedByAll = !missing.isEmpty() && missing.size() == responding.size();
        Kind kind = own.kind() == Kind.BORROWED && missedByAll ? Kind.LATE : own.kind();
        Evidence evidence = peers.isEmpty() ? Evidence.NO_PEERS : Evidence.UNDECIDED;
        List<String> witnesses = List.of();
        if (!asks) {
            evidence = Evidence.UNDECIDED;
        } else if (kind == Kind.BORROWED || !hearing.isEmpty()) {
            evidence = Evidence.HEARD;
            witnesses = hearing;
        } else if (kind == Kind.SHUT_DOWN) {
            evidence = Evidence.DOWN;
        } else if (!pending && !missing.isEmpty() && 2 * (missing.size() + 1) > peers.size() + 1) {
            evidence = Evidence.DOWN;
            witnesses = missing;
        }

        String group = broker.brokerName();
        return new Outage(
                group,
                broker.brokerId(),
                broker.brokerAddr(),
                kind,
                own.since(),
                evidence,
                witnesses,
                own.detail(),
                lockout);
    }
}
