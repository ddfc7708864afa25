package io.namesrv.server.route.liveness;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.LinkState;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.process.JobScheduler;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.namesrv.server.route.liveness.WriteStopPolicy.Master;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Notices within seconds that a registered broker does not respond. TCP keepalive on the registration connection
 * detects a broken network link. Never removes a broker. Runs on its own thread.
 *
 * <p>With {@code silentBrokerWriteStop}, the monitor also {@linkplain BrokerProbe probes} the masters, which detects
 * a suspended process too. It then makes the group of a silent master read-only in the routes, if
 * {@link WriteStopPolicy} allows it.
 */
public final class SilenceMonitor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SilenceMonitor.class);
    private static final Duration TICK = Duration.ofMillis(200);
    private static final long REFRESH_MILLIS = 1_000;

    /** The interval of probes. It is short enough to detect a silent master within six seconds. */
    private static final long ROUND_MILLIS = 2_300;

    /** A longer time between two ticks is a pause of this server, which must not count against brokers. */
    private static final long PAUSE_MILLIS = 1_000;

    /** The peers are polled every second while a master has not responded for a time in this range. */
    private static final long SUSPECT_FROM_MILLIS = 500;

    private static final long SUSPECT_UNTIL_MILLIS = 10_000;

    /** A peer that reaches a master reports a contact within this time: one round of its probes, a poll, and a margin. */
    private static final long PEER_CONTACT_MILLIS = 5_000;

    /**
     * The latest observations.
     *
     * @param silent when each silent broker was first reported as silent, in milliseconds on {@link PauseAwareClock}
     * @param probed the time of the last response of each master that probes reach
     * @param blocked the probed address of each master that sends heartbeats although its probes fail
     */
    public record Observations(
            Map<BrokerIdentity, Long> silent,
            Map<BrokerIdentity, Long> probed,
            Map<BrokerIdentity, InetSocketAddress> blocked) {}

    private static final class Watch {
        BrokerLiveInfo broker;
        boolean linkCut;

        @Nullable
        BrokerProbe probe;

        Watch(BrokerLiveInfo broker) {
            this.broker = broker;
        }

        /**
         * Returns whether the broker is silent. A cut link counts even if probes succeed, because a proxy may respond
         * to them.
         */
        boolean isSilent(long now) {
            return linkCut || (probe != null && probe.isSilent(now));
        }

        /** Sets the address to probe. It can change, because a broker's host name can move to another machine. */
        void probeAt(InetSocketAddress address) {
            if (probe == null || !probe.address().equals(address)) {
                stopProbing();
                probe = new BrokerProbe(address);
            }
        }

        void stopProbing() {
            if (probe != null) {
                probe.close();
                probe = null;
            }
        }
    }

    private final RouteInfoManager routes;
    private final WriteStops writeStops;
    private final RouteChangePublisher publisher;
    private final PeerContacts peers;
    private final DynamicConfig config;
    private final EventLog eventLog;
    private final PauseAwareClock clock;
    private final WriteStopPolicy policy = new WriteStopPolicy();
    private final JobScheduler scheduler = new JobScheduler("namesrv-silence");
    private final ByteBuffer scratch = ByteBuffer.allocate(1);

    private Map<BrokerIdentity, Watch> watches = Map.of();
    private LongFunction<Optional<LinkState>> links = connection -> Optional.empty();
    private boolean probesWaiting;
    private long lastTick;
    private long markChanges;
    private long nextRefresh = Long.MIN_VALUE;
    private long nextRound = Long.MIN_VALUE;
    private volatile Observations observations = new Observations(Map.of(), Map.of(), Map.of());

    /** Creates a monitor without starting it. */
    public SilenceMonitor(
            RouteInfoManager routes,
            WriteStops writeStops,
            RouteChangePublisher publisher,
            PeerContacts peers,
            DynamicConfig config,
            EventLog eventLog,
            PauseAwareClock clock) {
        this.routes = routes;
        this.writeStops = writeStops;
        this.publisher = publisher;
        this.peers = peers;
        this.config = config;
        this.eventLog = eventLog;
        this.clock = clock;
    }

    /** Starts the monitor. {@code linkStates} returns the state of a connection by its ID. */
    public void start(LongFunction<Optional<LinkState>> linkStates) {
        links = linkStates;
        scheduler.scheduleWithFixedDelay(TICK, "silence monitor", this::tick);
    }

    public Observations observations() {
        return observations;
    }

    /** Returns the groups whose writes are stopped. */
    public Set<String> stoppedGroups() {
        return writeStops.groups();
    }

    /** Polls the links and probes once. */
    public synchronized void tick() {
        PauseAwareClock.Reading reading = clock.read();
        long now = reading.millis();
        boolean probing = config.get(ConfigKeys.SILENT_BROKER_WRITE_STOP);
        boolean refresh = now >= nextRefresh;
        if (refresh) {
            nextRefresh = now + REFRESH_MILLIS;
            refresh(probing);
        }
        boolean advance = probing && (probesWaiting || now >= nextRound);
        if (advance) {
            advanceProbes(now);
        }
        if (advance || refresh) {
            report(now);
            stopWrites(policy.decide(masters(now), !reading.inGrace(), now));
        }
        if (refresh && watches.values().stream().anyMatch(watch -> isSuspect(watch, now))) {
            peers.pollSoon();
        }
        lastTick = now;
    }

    /** Reads the brokers, their heartbeats and their links. */
    private void refresh(boolean probing) {
        Map<BrokerIdentity, Watch> current = new HashMap<>();
        for (BrokerLiveInfo broker : routes.brokers()) {
            BrokerIdentity member = BrokerIdentity.of(broker.broker());
            Watch watch = watches.getOrDefault(member, new Watch(broker));

            boolean probed = probing && broker.broker().isMaster() && broker.hasRegisteredHere();
            if (!probed) {
                watch.stopProbing();
            }
            update(watch, broker, probed);
            current.put(member, watch);
        }
        watches.forEach((member, watch) -> {
            if (!current.containsKey(member)) {
                watch.stopProbing();
            }
        });
        watches = current;
    }

    private void update(Watch watch, BrokerLiveInfo broker, boolean probed) {
        BrokerLiveInfo previous = watch.broker;
        watch.broker = broker;
        BrokerProbe probe = watch.probe;
        boolean reconnected = !previous.connection().equals(broker.connection());
        if (probe != null) {
            probe.onHeartbeat(broker.lease().lastHeartbeatMillis());
        }
        Optional<LinkState> link = links.apply(broker.connection().value());
        // If the connection has closed, TCP no longer reports the state of the link. A link that was cut then counts as
        // cut until the next heartbeat arrives.
        watch.linkCut = link.map(LinkState::cut)
                .orElse(watch.linkCut
                        && previous.lease().lastHeartbeatMillis()
                                == broker.lease().lastHeartbeatMillis());
        if (probed && (probe == null || reconnected)) {
            link.flatMap(state -> BrokerProbe.addressOf(broker.brokerAddr(), state.remoteAddress()))
                    .ifPresent(watch::probeAt);
        }
    }

    /** All probes start together, so that a failure of this server's network shows in the same round for all masters. */
    private void advanceProbes(long now) {
        boolean round = now >= nextRound;
        if (round) {
            nextRound = now + ROUND_MILLIS;
        }
        probesWaiting = false;
        for (Watch watch : watches.values()) {
            BrokerProbe probe = watch.probe;
            if (probe == null) {
                continue;
            }
            if (now - lastTick > PAUSE_MILLIS) {
                probe.restartTimeout(lastTick, now);
            }
            probe.poll(now, scratch);
            if (round) {
                probe.start(now);
                probe.poll(now, scratch);
            }
            probesWaiting |= probe.isWaiting();
        }
    }

    private void report(long now) {
        Map<BrokerIdentity, Long> previous = observations.silent();
        Map<BrokerIdentity, Long> silent = new HashMap<>();
        Map<BrokerIdentity, Long> probed = new HashMap<>();
        Map<BrokerIdentity, InetSocketAddress> blocked = new HashMap<>();
        watches.forEach((member, watch) -> {
            if (watch.isSilent(now)) {
                silent.put(member, previous.getOrDefault(member, now));
                if (!previous.containsKey(member)) {
                    record(EventType.BROKER_SILENT, Phrase.of("does not respond"), watch.broker);
                }
            } else if (!previous.isEmpty() && previous.containsKey(member)) {
                record(EventType.BROKER_RECOVERED, Phrase.of("responds again"), watch.broker);
            }
            if (watch.probe != null && watch.probe.reaches()) {
                probed.put(member, watch.probe.lastResponse());
            } else if (watch.probe != null && watch.probe.isBlocked(now)) {
                blocked.put(member, watch.probe.address());
            }
        });
        observations = new Observations(silent, probed, blocked);
    }

    private void record(EventType type, Phrase text, BrokerLiveInfo broker) {
        eventLog.record(EventDetails.of(type, text).broker(broker).by("monitor"));
        log.atLevel(type.isFailure() ? Level.WARN : Level.INFO)
                .log(
                        "broker {} broker={} id={} address={}",
                        text,
                        UntrustedText.sanitizeForLog(broker.brokerName()),
                        broker.brokerId(),
                        UntrustedText.sanitizeForLog(broker.brokerAddr()));
    }

    /**
     * Returns the masters that probes reach. Returns an empty list in the normal case, in which no broker is silent and
     * no group has a write stop.
     */
    private List<Master> masters(long now) {
        List<Master> masters = new ArrayList<>();
        if (!observations.silent().isEmpty() || !writeStops.groups().isEmpty()) {
            watches.forEach((member, watch) -> {
                BrokerProbe probe = watch.probe;
                if (probe != null && probe.reaches()) {
                    long since = unresponsiveSince(watch, probe, now);
                    boolean silent = watch.isSilent(now) && !isHeardByPeer(watch.broker, since, now);
                    masters.add(new Master(member.brokerName(), silent, since, probe.lastResponse()));
                }
            });
        }
        return masters;
    }

    /** Returns the time since which a master has not responded, or {@code now} if it responds. */
    private long unresponsiveSince(Watch watch, BrokerProbe probe, long now) {
        long silentSince = observations.silent().getOrDefault(BrokerIdentity.of(watch.broker.broker()), now);
        return probe.isWaiting() ? Math.min(probe.waitingSince(), silentSince) : silentSince;
    }

    /** Returns whether a write stop may be near. A regular poll of the peers can be older than the silence. */
    private boolean isSuspect(Watch watch, long now) {
        BrokerProbe probe = watch.probe;
        if (probe == null || !probe.reaches()) {
            return false;
        }
        long millis = now - unresponsiveSince(watch, probe, now);
        return millis >= SUSPECT_FROM_MILLIS && millis < SUSPECT_UNTIL_MILLIS;
    }

    /** Returns whether a peer has heard from a master recently, or during its silence. Clients usually reach it too. */
    private boolean isHeardByPeer(BrokerLiveInfo master, long since, long now) {
        return peers.lastContact(master.broker()).stream()
                .anyMatch(contact ->
                        now - contact < PEER_CONTACT_MILLIS || contact - since >= WriteStopPolicy.LATER_ROUND_MILLIS);
    }

    private void stopWrites(Set<String> stopped) {
        Set<String> previous = writeStops.groups();
        renewVersionsAfterMarks(previous);
        if (stopped.equals(previous)) {
            return;
        }
        List<String> changed = Stream.concat(previous.stream(), stopped.stream())
                .filter(group -> previous.contains(group) != stopped.contains(group))
                .toList();
        // Set the write stops before the route version changes, so that no response has the new version with old data.
        writeStops.set(stopped);
        publisher.changed(routes.writeStopChanged(changed), "monitor");
        for (String group : changed) {
            if (routes.membersOfGroup(group).stream()
                    .noneMatch(member -> member.broker().isMaster())) {
                continue; // the master was removed, so no writes resume
            }
            EventDetails event = stopped.contains(group)
                    ? EventDetails.of(
                            EventType.WRITES_STOPPED, Phrase.of("write permission removed while the master is silent"))
                    : EventDetails.of(EventType.WRITES_RESUMED, Phrase.of("write stop ended"));
            eventLog.record(event.group(group).by("monitor"));
        }
    }

    /** A write stop depends on the topics that other masters lack, but these marks change no route version themselves. */
    private void renewVersionsAfterMarks(Set<String> stopped) {
        long previous = markChanges;
        markChanges = routes.markChanges();
        if (markChanges != previous && !stopped.isEmpty()) {
            publisher.changed(routes.writeStopChanged(List.copyOf(stopped)), "monitor");
        }
    }

    @Override
    public void close() {
        scheduler.submit("end of probes", () -> watches.values().forEach(Watch::stopProbing));
        scheduler.close();
    }
}
