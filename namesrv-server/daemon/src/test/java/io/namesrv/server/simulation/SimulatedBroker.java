package io.namesrv.server.simulation;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.DataVersion;
import io.namesrv.server.simulation.SimulatedGroup.Kind;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A broker that behaves like a real one. It registers at all name servers when it starts, when its role changes and
 * every 30 seconds, always with its whole topic table. A changed topic is also sent on its own. The table and its data
 * version survive a restart, and no response changes them.
 */
final class SimulatedBroker implements AutoCloseable {
    static final String CLUSTER = "c1";
    static final long MASTER_ID = 0;
    static final long NO_ROLE_ID = -1;
    static final int PERIOD_SECONDS = 30;
    private static final int HEARTBEAT_SECONDS = 3;

    /** The ways in which a broker stops. */
    enum Stop {
        SHUTDOWN,
        KILL,
        POWER_FAILURE
    }

    private enum State {
        RUNNING,
        FROZEN,
        STOPPED
    }

    private final Step.Broker name;
    private final TestBroker identity;
    private final Map<SimulatedServer, BrokerLink> links = new LinkedHashMap<>();

    /** The port for clients, which the servers probe. */
    private final ServerSocketChannel port = ServerSocketChannel.open();

    /** A hash map as in a real broker, so a new topic can be anywhere in a registration. */
    private final Map<String, Topic> topics = new HashMap<>();

    /** The second of each period in which the broker registers. No two brokers have the same. */
    private final int phase;

    private DataVersion version;
    private long id;
    private State state = State.STOPPED;

    SimulatedBroker(Step.Broker name, int number, List<SimulatedServer> servers, MonotonicClock time)
            throws IOException {
        this.name = name;
        this.phase = number * 7 % PERIOD_SECONDS;
        port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
        TestBroker broker = TestBroker.master()
                .cluster(CLUSTER)
                .name(group().name())
                .addr("127.0.0.1:" + port.socket().getLocalPort());
        this.identity = switch (group()) {
            case VERSION_4 -> broker;
            case ACTING_MASTER ->
                broker.with("enableActingMaster", true).with("heartbeatTimeoutMillis", group().timeoutMillis);
            case DLEDGER, CONTROLLER -> broker.with("enableActingMaster", false);
        };
        this.version = identity.dataVersion();
        servers.forEach(server -> links.put(server, new BrokerLink(server, time)));
        topics.put("TBW102", new Topic("TBW102", 8, 8, 7, 0));
        topics.put(group().name(), new Topic(group().name(), 1, 1, 7, 0));
    }

    Kind group() {
        return name.group();
    }

    long id() {
        return id;
    }

    String address() {
        return identity.addr();
    }

    /** Returns whether the broker runs and is not frozen. */
    boolean isLive() {
        return state == State.RUNNING;
    }

    boolean isFrozen() {
        return state == State.FROZEN;
    }

    Map<String, Topic> topics() {
        return Collections.unmodifiableMap(topics);
    }

    DataVersion version() {
        return version;
    }

    BrokerLink linkTo(SimulatedServer server) {
        return Objects.requireNonNull(links.get(server));
    }

    Collection<BrokerLink> links() {
        return links.values();
    }

    /** Starts or thaws the broker if necessary, and registers it with this ID. */
    void runAs(long newId) throws IOException {
        state = State.RUNNING;
        id = newId;
        register(describe());
    }

    /** Stops the process and leaves its connections open, as SIGSTOP does. */
    void freeze() {
        state = State.FROZEN;
    }

    void thaw() {
        state = State.RUNNING;
    }

    void stop(Stop how) throws IOException {
        if (how == Stop.SHUTDOWN && isLive()) {
            send(Message.Type.UNREGISTRATION, describe(), describe().unregister());
        }
        for (BrokerLink link : links.values()) {
            link.disconnect(how == Stop.POWER_FAILURE);
        }
        state = State.STOPPED;
    }

    /** Does the periodic work of one second. Only brokers that support acting masters send heartbeats. */
    void work(long second) throws IOException {
        for (BrokerLink link : links.values()) {
            link.checkTimeout();
        }
        if (second % PERIOD_SECONDS == phase) {
            register(describe());
        } else if (group() == Kind.ACTING_MASTER && (second + name.index()) % HEARTBEAT_SECONDS == 0) {
            TestBroker self = describe();
            // compatibleWithOldNameSrv selects the request.
            send(Message.Type.HEARTBEAT, self, name.index() == 1 ? self.heartbeat() : self.queryDataVersion());
        }
    }

    void respondToProbes() throws IOException {
        for (SocketChannel probe = port.accept(); probe != null; probe = port.accept()) {
            probe.setOption(StandardSocketOptions.SO_LINGER, 0).close(); // leaves no port in TIME_WAIT
        }
    }

    void updateTopic(Topic topic) throws IOException {
        topics.put(topic.name(), topic);
        nextVersion(version.stateVersion());
        register(describe().topics(topic));
    }

    /** Deletes a topic. A real broker does not register afterwards, because mqadmin informs the name servers. */
    void deleteTopic(String topic) {
        if (topics.remove(topic) != null) {
            nextVersion(version.stateVersion());
        }
    }

    void nextVersion(long stateVersion) {
        version = new DataVersion(stateVersion, version.timestamp() + 1, version.counter() + 1);
    }

    /** Copies the topics and the data version of the master, as a slave does every few seconds. */
    void replicate(SimulatedBroker master) {
        topics.clear();
        topics.putAll(master.topics);
        version = master.version;
    }

    private TestBroker describe() {
        return identity.id(id).dataVersion(version).topics(topics.values().toArray(Topic[]::new));
    }

    private void register(TestBroker content) throws IOException {
        Request request = content.register();
        send(Message.Type.REGISTRATION, content, group() == Kind.VERSION_4 ? request.version(Request.V4_9_7) : request);
    }

    private void send(Message.Type type, TestBroker content, Request request) throws IOException {
        for (BrokerLink link : links.values()) {
            link.send(new Message(type, group(), content, request));
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
        for (BrokerLink link : links.values()) {
            link.reset();
        }
    }

    @Override
    public String toString() {
        return name + " at " + address();
    }
}
