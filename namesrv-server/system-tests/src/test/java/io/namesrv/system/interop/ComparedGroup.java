package io.namesrv.system.interop;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_TOPIC_IN_NAMESRV;

import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicKind;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * A simulated broker group whose members each have a {@link ComparedConnection} and their own topics. A slave copies the
 * master's topics only when it registers.
 */
final class ComparedGroup implements Closeable {
    static final int MASTER = 0;

    private record Member(String address, String haAddress, ComparedConnection connection, Map<String, Topic> topics) {}

    private final TestBroker template;
    private final String host;
    private final Callable<ComparedConnection> connector;
    private final NavigableMap<Integer, Member> members = new TreeMap<>();
    private final boolean mayLackTopics;

    /** The topics of the master, also while it is stopped. */
    private final Map<String, Topic> topics = new TreeMap<>();

    /** The latest settings of all topics that were not deleted, including those that the master has lost. */
    private final Map<String, Topic> createdTopics = new TreeMap<>();

    private int lastPort = 10_911;
    private long elections;
    private long topicChanges;

    /** Creates a group without members. All members will have the cluster, name and header fields of the template. */
    ComparedGroup(TestBroker template, String host, boolean createsTopics, Callable<ComparedConnection> connector) {
        this.template = template;
        this.host = host;
        this.connector = connector;
        // The permission of a topic that such a master lacks can differ ("Registration and removal").
        this.mayLackTopics =
                !(createsTopics && Boolean.parseBoolean(template.fields().get("enableActingMaster")));
        if (createsTopics) {
            putTopic(new Topic("TBW102").perm(7));
        }
        putTopic(new Topic("SELF_TEST_TOPIC").queues(1));
        putTopic(new Topic(template.name()).queues(1));
    }

    String name() {
        return template.name();
    }

    String cluster() {
        return template.cluster();
    }

    boolean hasMaster() {
        return members.containsKey(MASTER);
    }

    Request memberQuery() {
        return Request.of(GET_BROKER_MEMBER_GROUP)
                .with("clusterName", cluster())
                .with("brokerName", name());
    }

    void putTopic(Topic topic) {
        topics.put(topic.name(), topic);
        createdTopics.put(topic.name(), topic);
        topicChanges++;
    }

    void removeTopic(String topic) {
        topics.remove(topic);
        createdTopics.remove(topic);
        members.values().forEach(member -> member.topics().remove(topic));
        topicChanges++;
    }

    /** Gives the master the topics that it has lost. */
    void restoreTopics() {
        topics.putAll(createdTopics);
        topicChanges++;
    }

    /** Kills the master, and starts it with only its system topics. */
    void replaceStore() throws Exception {
        stop(MASTER, false);
        if (mayLackTopics) {
            topics.keySet().removeIf(topic -> TopicKind.of(topic, name()::equals) != TopicKind.SYSTEM);
            topicChanges++;
        }
        register(MASTER);
    }

    /** Registers a member with all topics. If the member is not running, it starts at a new address. */
    void register(int id) throws Exception {
        if (!members.containsKey(id)) {
            lastPort += 2;
            members.put(
                    id,
                    new Member(host + ":" + lastPort, host + ":" + (lastPort + 1), connector.call(), new TreeMap<>()));
        }
        member(id).topics().clear();
        member(id).topics().putAll(topics);
        member(id).connection().change(broker(id).register());
        if (id == MASTER && !topics.keySet().equals(createdTopics.keySet())) {
            // namesrv asks a new master for a second registration ("Registration and removal").
            member(id).connection().change(broker(id).register());
        }
    }

    /** Changes a topic, which the master then registers alone, as after {@code mqadmin updateTopic}. */
    void updateTopic(Topic topic) throws IOException {
        putTopic(topic);
        if (hasMaster()) {
            member(MASTER).connection().change(broker(MASTER).topics(topic).register());
        }
    }

    /** Like {@link #updateTopic}, for a master with {@code enableSingleTopicRegister}. */
    void updateSingleTopic(Topic topic) throws IOException {
        putTopic(topic);
        if (hasMaster()) {
            QueueData queues = new QueueData(name(), topic.read(), topic.write(), topic.perm(), topic.sysFlag());
            String route = RecordJson.toText(Map.of("queueDatas", List.of(queues)));
            Request request = Request.of(REGISTER_TOPIC_IN_NAMESRV).with("topic", topic.name());
            member(MASTER).connection().change(request.body(route));
        }
    }

    /** Stops a member if it is running, and waits until both servers have removed it. */
    void stop(int id, boolean unregister) throws Exception {
        if (!members.containsKey(id)) {
            return;
        }
        Member member = member(id);
        if (unregister) {
            member.connection().change(broker(id).unregister());
        } else {
            member.connection().close();
        }
        try (ComparedConnection client = connector.call()) {
            client.awaitBody(
                    memberQuery(), body -> !body.contains(member.address().replaceFirst("(?s).*:", ":") + '"'));
        }
        member.connection().close();
        members.remove(id);
    }

    /** Kills the master, and promotes a slave if there is one. The slave can lack the latest changes. */
    void failOver() throws Exception {
        stop(MASTER, false);
        if (!members.isEmpty()) {
            members.put(MASTER, members.pollLastEntry().getValue());
            elections++;
            if (mayLackTopics) {
                topics.clear();
                topics.putAll(member(MASTER).topics());
            }
            register(MASTER);
        }
    }

    void sendHeartbeats() throws IOException {
        for (int id : members.keySet()) {
            member(id).connection().compare(broker(id).heartbeat());
            member(id).connection().compare(broker(id).queryDataVersion());
        }
    }

    private Member member(int id) {
        return Objects.requireNonNull(members.get(id));
    }

    private TestBroker broker(int id) {
        return template.id(id)
                .addr(member(id).address())
                .with("haServerAddr", member(id).haAddress())
                .dataVersion(new DataVersion(elections, template.dataVersion().timestamp(), topicChanges))
                .topics(topics.values().toArray(Topic[]::new));
    }

    @Override
    public void close() throws IOException {
        for (Member member : members.values()) {
            member.connection().close();
        }
    }
}
