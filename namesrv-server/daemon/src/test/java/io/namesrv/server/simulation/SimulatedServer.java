package io.namesrv.server.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.MonotonicClock;
import io.namesrv.server.simulation.ClusterSettings.Feature;
import io.namesrv.server.simulation.SimulatedGroup.Kind;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TcpRelay;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** One name server of the cluster: a model of Apache NameServer and, unless the server is Apache's, the real server. */
final class SimulatedServer implements AutoCloseable {
    /** A longer suspension is a pause. */
    static final long STALL_MAX_MILLIS = 5_000;

    /** For this time after a pause, a server rejects the changes of operators. */
    private static final long BUSY_MILLIS = 5_000;

    private enum State {
        RUNNING,
        SUSPENDED,
        STOPPED
    }

    private record Pause(long start, long end) {}

    private final int number;
    private final ClusterSettings settings;
    private final MonotonicClock time;
    private final ApacheModel model = new ApacheModel();
    private final Instant epoch = Instant.now();

    /** The port at which each other server reaches this one, by the number of that server. */
    private final List<TcpRelay> peerPorts = List.of(new TcpRelay(), new TcpRelay(), new TcpRelay());

    private final Map<String, BrokerTrace> traces = new HashMap<>();
    private final Map<SimulatedBroker, Borrowing> borrowings = new HashMap<>();
    private final List<Pause> pauses = new ArrayList<>();
    private final List<Request> abandonedRequests = new ArrayList<>();
    private final ClusterCheck check;

    private Optional<Daemon> daemon = Optional.empty();
    private Optional<ApachePeer> apache = Optional.empty();
    private Optional<DaemonConnection> client = Optional.empty();
    private volatile State state = State.STOPPED;
    private volatile long suspendedAt;
    private volatile long clockOffsetMillis;
    private long resumesAt;
    private long startedAt;
    private long scannedAt;

    SimulatedServer(int number, ClusterSettings settings, MonotonicClock time, ClusterCheck check) {
        this.number = number;
        this.settings = settings;
        this.time = time;
        this.check = check;
    }

    void startAsNamesrv(String peers) throws Exception {
        // The threads of a suspended server keep running, but they must not see the time pass.
        MonotonicClock monotonic = () -> state == State.SUSPENDED ? suspendedAt : time.millis();
        InstantSource wall = () -> epoch.plusMillis(monotonic.millis() + clockOffsetMillis);
        daemon = Optional.of(new Daemon(settings, peers, monotonic, wall.withZone(ZoneOffset.UTC)));
        onStarted();
    }

    void startAsApache(Supplier<Optional<String>> orderConfiguration) throws IOException {
        apache = Optional.of(new ApachePeer(model, orderConfiguration));
        onStarted();
    }

    void restart(boolean withDisk) throws Exception {
        if (daemon.isPresent()) {
            daemon.get().start(withDisk);
        }
        onStarted();
    }

    private void onStarted() throws IOException {
        startedAt = time.millis();
        scannedAt = startedAt;
        if (daemon.isPresent()) {
            client = Optional.of(new DaemonConnection(daemon.get().port()));
        }
        run();
    }

    private void run() {
        state = State.RUNNING;
        daemon.ifPresent(Daemon::tick);
        int port = daemon.map(Daemon::port).orElseGet(() -> apache.orElseThrow().port());
        peerPorts.forEach(peerPort -> peerPort.forwardTo(port));
    }

    private void blockPeers() {
        peerPorts.forEach(TcpRelay::removeTarget);
    }

    void setClock(long offsetMillis) {
        clockOffsetMillis = offsetMillis;
    }

    void stop(boolean crash) throws IOException {
        state = State.STOPPED;
        blockPeers();
        if (client.isPresent()) {
            client.get().close();
            daemon.orElseThrow().stop(crash);
        }
        model.restart();
        traces.clear();
        borrowings.clear();
        pauses.clear();
    }

    /** Suspends the process. It reads no connection and runs no job. */
    void suspend(long until) {
        daemon.ifPresent(Daemon::tick);
        suspendedAt = time.millis();
        resumesAt = until;
        state = State.SUSPENDED;
        blockPeers();
    }

    void resumeIfDue() throws IOException {
        if (state == State.SUSPENDED && time.millis() >= resumesAt) {
            if (time.millis() - suspendedAt > STALL_MAX_MILLIS) {
                pauses.add(new Pause(suspendedAt, time.millis()));
            } else {
                daemon.ifPresent(Daemon::stall);
            }
            run();
            for (Request request : abandonedRequests) {
                // On the connection that also sends group queries, a rejection would count as a broker's heartbeat.
                try (DaemonConnection operator =
                        new DaemonConnection(daemon.orElseThrow().port())) {
                    operator.request(request);
                }
            }
            abandonedRequests.clear();
        }
    }

    void scan() {
        scannedAt = time.millis();
        model.scan(scannedAt);
        daemon.ifPresent(Daemon::scan);
    }

    /** Passes a request of a broker to the model. */
    void received(Message message, long connection) {
        String address = message.sender().addr();
        BrokerTrace trace = traceOf(address);
        long now = time.millis();
        switch (message.type()) {
            case REGISTRATION -> {
                boolean accepted = model.register(message.group(), message.sender(), connection, now);
                trace.isMaster = message.sender().id() == SimulatedBroker.MASTER_ID;
                if (accepted && trace.isMaster && isInterrupted(trace, message.group(), connection)) {
                    check.masterReturned(this, message.group());
                }
                // The real server accepts a single topic if it has kept the broker that the model has lost.
                trace.connection = accepted ? connection : BrokerTrace.NEVER;
                trace.registered = true;
                trace.endedAt = BrokerTrace.NEVER;
                trace.heardAt = now;
            }
            case HEARTBEAT -> {
                model.heartbeat(address, now);
                trace.heardAt = now;
            }
            case UNREGISTRATION -> {
                model.unregister(address);
                end(trace, false);
            }
        }
    }

    private boolean isInterrupted(BrokerTrace trace, Kind group, long connection) {
        boolean hasExpired = scannedAt > postpone(trace.heardAt, group.timeoutMillis);
        return !trace.registered || trace.hasEnded() || (hasExpired && trace.connection != connection);
    }

    /** Passes the end of a broker's connection to the model. */
    void connectionClosed(long connection, boolean hasWaited) {
        model.connectionClosed(connection);
        boolean afterPause = pauses.stream().anyMatch(pause -> time.millis() - pause.end() <= Grace.MILLIS);
        traces.values().stream()
                .filter(trace -> trace.connection == connection)
                .forEach(trace -> end(trace, hasWaited || afterPause));
    }

    private void end(BrokerTrace trace, boolean mayHaveGivenUp) {
        trace.connection = BrokerTrace.NEVER;
        trace.endedAt = time.millis();
        trace.mayHaveGivenUp = mayHaveGivenUp;
    }

    boolean acceptsChanges() {
        return isRunning() && pauses.stream().allMatch(pause -> time.millis() - pause.end() >= BUSY_MILLIS);
    }

    /** If the server is paused, sends the request of an operator who stops waiting before the server resumes. */
    void abandonIfPaused(Request request) {
        if (!isApache() && state == State.SUSPENDED && resumesAt - suspendedAt > STALL_MAX_MILLIS) {
            abandonedRequests.add(request);
        }
    }

    /** Sends the request of an operator, which must succeed. */
    void execute(Request request) throws IOException {
        if (client.isPresent()) {
            assertThat(client.get().request(request).code()).as("%s", request).isZero();
        }
    }

    /** Returns the end of a period, with the delays that pauses and {@code evictionBrake} may add. The grace after a pause counts once. */
    long postpone(long start, long millis) {
        long end = start + millis + (settings.has(Feature.BRAKE) ? Grace.MILLIS + SimulatedCluster.POLL_MILLIS : 0);
        long grace = Grace.MILLIS;
        for (Pause pause : pauses) {
            if (pause.start() <= end + SimulatedCluster.POLL_MILLIS && start <= pause.end() + Grace.MILLIS) {
                end += pause.end() - pause.start() + grace;
                grace = 0;
            }
        }
        return end;
    }

    BrokerTrace traceOf(SimulatedBroker broker) {
        return traceOf(broker.address());
    }

    private BrokerTrace traceOf(String address) {
        return traces.computeIfAbsent(address, key -> new BrokerTrace());
    }

    Borrowing borrowingOf(SimulatedBroker broker) {
        return borrowings.computeIfAbsent(broker, key -> new Borrowing(this, broker));
    }

    boolean isRunning() {
        return state == State.RUNNING;
    }

    boolean isStopped() {
        return state == State.STOPPED;
    }

    boolean isApache() {
        return apache.isPresent();
    }

    long startedAt() {
        return startedAt;
    }

    long scannedAt() {
        return scannedAt;
    }

    TcpRelay portFor(SimulatedServer peer) {
        return peerPorts.get(peer.number);
    }

    ClusterSettings settings() {
        return settings;
    }

    ApacheModel model() {
        return model;
    }

    Optional<Daemon> daemon() {
        return daemon;
    }

    DaemonConnection client() {
        return client.orElseThrow();
    }

    @Override
    public void close() throws IOException {
        for (TcpRelay peerPort : peerPorts) {
            peerPort.close();
        }
        apache.ifPresent(ApachePeer::close);
        if (client.isPresent()) {
            client.get().close();
        }
        if (daemon.isPresent()) {
            daemon.get().close();
        }
    }

    @Override
    public String toString() {
        return "server " + number;
    }
}
