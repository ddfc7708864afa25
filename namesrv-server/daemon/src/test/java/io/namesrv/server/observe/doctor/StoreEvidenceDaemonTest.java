package io.namesrv.server.observe.doctor;

import static io.namesrv.server.support.ProblemsFixture.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.route.TopicKinds;
import io.namesrv.core.testing.BrokerTable;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the findings about a master's store state only what the server has seen. */
class StoreEvidenceDaemonTest {

    private static final List<String> TOPICS =
            IntStream.range(10, 30).mapToObj(number -> "orders-" + number).toList();

    private final TestBroker master = store(400, TOPICS);
    private final TestBroker slave = master.id(1).addr("10.2.0.2:10911");
    private final TestBroker neighbour = broker(2, "refunds");

    @RegisterExtension
    final RestartableServer server = new RestartableServer();

    @RegisterExtension
    final RestartableServer peer = new RestartableServer();

    private static TestBroker store(long counter, List<String> topics) {
        return EarlierTopicsDaemonTest.store(counter, topics);
    }

    private List<String> firstSteps() throws Exception {
        return server.firstSteps("topic_unavailable");
    }

    @ParameterizedTest(name = "namesrv restarts: {0}")
    @ValueSource(booleans = {false, true})
    void master_with_a_restored_store_does_not_inherit_the_evidence_of_the_empty_one(boolean restart) throws Exception {
        server.register(master, slave);
        server.disconnect(master);
        server.settle(store(1, List.of()), slave);
        server.unregister(slave);
        server.unregister(master);
        if (restart) {
            server.restart();
        }

        server.settle(store(399, TOPICS.subList(0, 19)), slave);

        assertThat(firstSteps()).containsExactly("The master of b1 returned without 1 of its 20 topics.");
    }

    @ParameterizedTest(name = "{0} topics in parts of {1}")
    @CsvSource({"3000,800", "1000,800", "850,800", "700,500", "250,100"})
    void first_part_of_a_table_is_no_evidence(int topics, int partSize) throws Exception {
        BrokerTable table = new BrokerTable("c1", "b1");
        IntStream.range(0, topics).forEach(number -> table.topics().add("topic-" + number));
        registerInParts(table.parts(partSize), 400);
        server.disconnect(master);

        table.topics().remove("topic-7");
        registerInParts(table.parts(partSize), 500);

        assertThat(firstSteps()).containsExactly("The master of b1 returned without 1 of its " + topics + " topics.");
    }

    private void registerInParts(List<List<String>> parts, long firstCounter) throws IOException {
        long counter = firstCounter;
        for (int period = 0; period < 4; period++) {
            for (List<String> part : parts) {
                server.register(store(counter++, List.of())
                        .topics(part.stream().map(Topic::new).toArray(Topic[]::new)));
            }
            server.advance(30_000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart of namesrv", "reconnection"})
    void empty_master_whose_topics_are_created_again_keeps_its_evidence(String event) throws Exception {
        server.register(master, slave);
        server.disconnect(master);
        server.register(store(1, List.of()));
        server.settle(store(20, TOPICS.subList(0, 19)), slave);

        if (event.equals("reconnection")) {
            server.disconnect(master);
        } else {
            server.restart();
        }
        server.settle(store(20, TOPICS.subList(0, 19)), slave);

        assertThat(firstSteps())
                .singleElement()
                .asString()
                .startsWith("The master of b1 returned without 20 of its 20 topics. It still lacks 1 topic."
                        + " If its store is empty, stop this master now. Then stop its slave");
    }

    /** Stops the master and the server, and starts the server after the master has run for some time. */
    private void runWithoutServer(String evidence, TestBroker returned) throws Exception {
        server.register(master, neighbour);
        if (evidence.equals("shutdown of both")) {
            server.unregister(master);
        } else {
            server.disconnect(master);
            server.settle(neighbour);
        }
        server.stop();
        if (evidence.equals("peer")) {
            peer.register(returned, neighbour);
            server.daemon.with("bootstrapPeers", peer.daemon.address());
        } else if (evidence.equals("three days")) {
            server.passDays(3);
        }
        server.start();
        server.settle(returned, neighbour);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shutdown of both", "peer", "three days"})
    void deletion_at_a_master_that_ran_without_the_server_is_no_finding(String evidence) throws Exception {
        runWithoutServer(evidence, store(401, TOPICS.subList(1, 20)));

        assertThat(server.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shutdown of both", "peer", "three days"})
    void store_that_was_emptied_without_the_server_is_a_finding(String evidence) throws Exception {
        runWithoutServer(evidence, store(1, List.of()));

        assertThat(firstSteps())
                .singleElement()
                .asString()
                .startsWith("The master of b1 returned without 20 of its 20 topics.");
    }

    @Test
    void restart_during_the_outage_of_a_master_does_not_excuse_its_return_without_a_topic() throws Exception {
        runWithoutServer("none", store(401, TOPICS.subList(1, 20)));

        assertThat(firstSteps()).containsExactly("The master of b1 returned without 1 of its 20 topics.");
    }

    @Test
    void first_master_of_a_stopped_cluster_is_not_the_only_broker() throws Exception {
        server.register(master, neighbour);
        server.unregister(master);
        server.unregister(neighbour);
        server.passDays(2);

        server.settle(store(1, List.of()));

        assertThat(firstSteps())
                .singleElement()
                .asString()
                .startsWith("The master of b1 returned without 20 of its 20 topics.");
    }

    @Test
    void only_broker_starts_over_although_it_has_had_another_name() throws Exception {
        TestBroker renamed = neighbour.addr(master.addr());
        server.register(renamed);
        server.unregister(renamed);
        server.register(master);
        server.unregister(master);

        server.settle(store(1, List.of()));

        assertThat(server.problems()).isEmpty();
    }

    @Test
    void deletion_for_another_cluster_does_not_explain_a_missing_route() throws Exception {
        server.daemon.with("deleteTopicWithBrokerRegistration", true);
        server.restart();
        server.register(master);
        server.register(store(401, TOPICS.subList(1, 20)));
        Request deletion = Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV).with("topic", "orders-10");

        server.daemon.request(deletion.with("clusterName", "other"));

        assertThat(server.explain("orders-10").toString()).doesNotContain("operator", "deleted it");
        assertThat(server.daemon.internals().events(EventType.TOPIC_DELETED))
                .noneMatch(event -> event.text().contains("operator"));
        server.daemon.request(deletion.with("clusterName", "c1"));
        assertThat(server.explain("orders-10").toString()).contains("deleted it");
    }

    @ParameterizedTest(name = "the other master has it: {0}")
    @ValueSource(booleans = {false, true})
    void topic_of_the_proxies_is_lost_only_when_the_restored_masters_have_registered_without_it(boolean hasIt)
            throws Exception {
        TestBroker other = hasIt ? broker(2, TopicKinds.PROXY_TOPIC) : neighbour;
        server.register(store(400, List.of("orders", TopicKinds.PROXY_TOPIC)), other);
        server.disconnect(master);

        server.restart();

        assertThat(server.report()).containsEntry("unavailableTopics", 1);
        assertThat(server.explain(TopicKinds.PROXY_TOPIC).getFirst()).contains("gets a route when a master registers");
        server.settle(other);
        assertThat(server.report()).containsEntry("unavailableTopics", hasIt ? 1 : 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "peer"})
    void start_does_not_restore_the_topic_of_the_proxies(String source) throws Exception {
        TestBroker withProxies = store(400, List.of("orders", TopicKinds.PROXY_TOPIC));
        if (source.equals("peer")) {
            peer.register(withProxies);
            server.daemon.with("bootstrapPeers", peer.daemon.address());
        } else {
            server.register(withProxies);
        }

        server.restart();

        assertThat(server.daemon.routes().allTopicList()).contains("orders").doesNotContain(TopicKinds.PROXY_TOPIC);
        server.register(withProxies);
        assertThat(server.daemon.routes().allTopicList()).contains(TopicKinds.PROXY_TOPIC);
    }
}
