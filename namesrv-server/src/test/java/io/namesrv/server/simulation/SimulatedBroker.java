package io.namesrv.server.simulation;

import io.namesrv.core.data.DataVersion;
import io.namesrv.server.simulation.SimulatedGroup.Kind;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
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
final class SimulatedBroker {
    static final long MASTER_ID = 0;
    static final long NO_ROLE_ID = -1;
    private static final int ACTING_MASTER_TIMEOUT_MILLIS = 10_000;

    private final Kind kind;
    private final TestBroker identity;
    private final Map<SimulatedServer, BrokerLink> links = new LinkedHashMap<>();

    /** A hash map as in a real broker, so a new topic can be anywhere in a registration. */
    private final Map<String, Topic> topics = new HashMap<>();

    private DataVersion version;
    private long id;
    private boolean running;

    SimulatedBroker(Kind kind, String name, String address, List<SimulatedServer> servers) {
        this.kind = kind;
        TestBroker broker = TestBroker.master().name(name).addr(address);
        this.identity = switch (kind) {
            case VERSION_4 -> broker;
            case ACTING_MASTER ->
                broker.with("enableActingMaster", true).with("heartbeatTimeoutMillis", ACTING_MASTER_TIMEOUT_MILLIS);
            case DLEDGER, CONTROLLER -> broker.with("enableActingMaster", false);
        };
        this.version = identity.dataVersion();
        servers.forEach(server -> links.put(server, new BrokerLink(server)));
        topics.put("TBW102", new Topic("TBW102", 8, 8, 7, 0));
        topics.put(name, new Topic(name, 1, 1, 7, 0));
    }

    long id() {
        return id;
    }

    String address() {
        return identity.addr();
    }

    boolean isRunning() {
        return running;
    }

    Map<String, Topic> topics() {
        return Map.copyOf(topics);
    }

    DataVersion version() {
        return version;
    }

    BrokerLink linkTo(SimulatedServer server) {
        return Objects.requireNonNull(links.get(server));
    }

    /** Returns whether a server has the current role and the whole current table of this broker. */
    boolean isCurrentAt(SimulatedServer server) {
        return linkTo(server).isRegistered()
                && server.entryOf(identity)
                        .filter(row -> row.brokerId() == id && row.dataVersion().equals(version))
                        .isPresent()
                && server.daemon().routes().topicsOfBroker(identity.name()).containsAll(topics.keySet());
    }

    /** Starts the broker if necessary, and registers it with this ID. */
    void runAs(long newId) throws IOException {
        running = true;
        id = newId;
        register();
    }

    void stop(Stop how) throws IOException {
        for (BrokerLink link : links.values()) {
            if (how == Stop.SHUTDOWN) {
                link.send(describe(), describe().unregister());
            }
            link.disconnect(how == Stop.POWER_FAILURE);
        }
        running = false;
    }

    /** The ways in which a broker stops. */
    enum Stop {
        SHUTDOWN,
        KILL,
        POWER_FAILURE
    }

    void register() throws IOException {
        register(describe());
    }

    /** Sends a heartbeat. Only brokers that support acting masters do this. */
    void heartbeat() throws IOException {
        if (kind == Kind.ACTING_MASTER) {
            send(describe().heartbeat());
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
        send(kind == Kind.VERSION_4 ? content.register().version(Request.V4_9_7) : content.register());
    }

    private void send(Request request) throws IOException {
        for (BrokerLink link : links.values()) {
            link.send(identity, request);
        }
    }
}
