package io.namesrv.server.observe.doctor;

import static io.namesrv.server.observe.doctor.RestartableServer.DAY_MILLIS;
import static io.namesrv.server.support.ProblemsFixture.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.DataVersion;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.route.incident.LostBrokers.LostBroker;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the topics and queues that a master lacks stay reported until they are back. */
class LostStoreDaemonTest {
    private static final List<String> TOPICS =
            IntStream.range(0, 300).mapToObj(i -> "orders-" + i).toList();

    private static final String EVIDENCE = "The master of b1 returned without 300 of its 300 topics.";

    private final TestBroker master = withQueues(8, TOPICS).counter(400);
    private final TestBroker slave = master.id(1).addr("10.2.0.2:10911");

    @RegisterExtension
    final RestartableServer server = new RestartableServer();

    private static TestBroker withQueues(int queues, List<String> topics) {
        Stream<Topic> builtIn = Stream.of("c1", "b1", "SELF_TEST_TOPIC").map(Topic::new);
        return broker(1)
                .with("enableActingMaster", true)
                .topics(Stream.concat(builtIn, topics.stream().map(topic -> new Topic(topic).queues(queues)))
                        .toArray(Topic[]::new));
    }

    private static TestBroker newStore(long counter, int queues, List<String> topics) {
        return withQueues(queues, topics).dataVersion(new DataVersion(0, 1_800_000_000_000L + counter, counter));
    }

    private void registerForPeriods(int periods, TestBroker... brokers) throws IOException {
        for (int i = 0; i < periods; i++) {
            server.register(brokers);
            server.advance(30_000);
        }
    }

    private void returnEmptyToSlave() throws IOException {
        server.register(master, slave);
        server.disconnect(master);
        registerForPeriods(2, newStore(1, 8, List.of()), slave);
    }

    private List<String> commands() throws Exception {
        return server.commands("topic_unavailable", "master_lacks_topics");
    }

    /** Returns the commands for topics that were created again with four queues. */
    private static List<String> commandsForReduced(List<String> topics) {
        List<String> last = commandsFor(topics);
        return Stream.of(last.stream().map(line -> line.replace("-w 8", "-w 4")), Stream.of("sleep 120"), last.stream())
                .flatMap(lines -> lines)
                .toList();
    }

    private static List<String> commandsFor(List<String> topics) {
        return topics.stream()
                .map(topic -> "mqadmin updateTopic -t " + topic + " -r 8 -w 8 -p 6 -b 10.1.0.2:10911")
                .toList();
    }

    @Test
    void lacking_topics_and_their_commands_survive_restarts() throws Exception {
        returnEmptyToSlave();
        assertThat(commands()).containsExactlyInAnyOrderElementsOf(commandsFor(TOPICS));
        TestBroker emptySlave = newStore(1, 8, List.of()).id(1).addr(slave.addr());

        for (int start = 0; start < 2; start++) {
            server.crash();
            server.start();

            assertThat(commands()).containsExactlyInAnyOrderElementsOf(commandsFor(TOPICS));
            assertThat(server.report()).containsEntry("unavailableTopics", 300);
            assertThat(server.problems()).singleElement().asString().matches("warning .* not yet confirmed.*");
            assertThat(server.alertingSeries()).isEmpty();

            registerForPeriods(6, newStore(1, 8, List.of()), emptySlave);

            assertThat(server.daemon.routes().topic("orders-0")).isEmpty();
            assertThat(commands()).containsExactlyInAnyOrderElementsOf(commandsFor(TOPICS));
            assertThat(server.report()).containsEntry("unavailableTopics", 300);
            assertThat(server.problems()).singleElement().asString().startsWith("error topic_unavailable");
        }
        server.register(newStore(301, 8, TOPICS));
        assertThat(server.problems()).isEmpty();
    }

    @Test
    void topic_that_was_created_again_with_fewer_queues_is_reported_until_it_has_them() throws Exception {
        returnEmptyToSlave();

        server.register(newStore(301, 4, TOPICS));

        assertThat(server.problems())
                .singleElement()
                .asString()
                .startsWith(
                        "warning master_lacks_topics: The master of b1 has fewer read queues than before its return: orders-0");
        assertThat(commands()).containsExactlyInAnyOrderElementsOf(commandsForReduced(TOPICS));
        assertThat(server.explain("orders-7").get(0))
                .startsWith("Clients of orders-7 can fail, or miss messages. The master of b1 has fewer read queues");

        server.register(newStore(601, 8, TOPICS));
        assertThat(server.problems()).isEmpty();
        server.register(newStore(901, 4, TOPICS));
        assertThat(server.problems()).isEmpty();
    }

    @Test
    void no_other_command_undoes_the_repair_of_a_reduced_topic() throws Exception {
        returnEmptyToSlave();
        server.register(newStore(301, 4, TOPICS), broker(2).topics(new Topic("b2"), new Topic("orders-0").queues(6)));

        assertThat(server.commands("topic_on_one_broker", "uneven_queues")).isEmpty();

        server.register(newStore(601, 8, TOPICS));
        assertThat(server.commands("topic_on_one_broker", "uneven_queues"))
                .hasSize(602)
                .filteredOn(command -> command.contains(" -r 8 -w 8 -p 6 "))
                .hasSize(300);
    }

    @Test
    void operator_can_reduce_the_queues_of_a_healthy_master_also_while_the_server_is_down() throws Exception {
        server.register(master);
        server.register(withQueues(6, TOPICS).counter(700));
        assertThat(server.problems()).isEmpty();

        server.restart();
        registerForPeriods(3, withQueues(2, TOPICS).counter(1000));

        assertThat(server.problems()).isEmpty();
    }

    @Test
    void finding_lasts_while_both_brokers_are_stopped() throws Exception {
        returnEmptyToSlave();
        TestBroker recreated = newStore(2, 4, List.of("orders-0"));
        server.register(recreated);

        server.unregister(slave);
        server.unregister(recreated);
        server.advance(600_000);
        server.restart();
        assertThat(server.problems()).anyMatch(problem -> problem.contains("master_lacks_topics"));

        server.register(recreated);
        assertThat(commands())
                .hasSize(TOPICS.size() + 2)
                .containsAll(commandsFor(TOPICS))
                .endsWith(commandsForReduced(List.of("orders-0")).toArray(String[]::new));
    }

    @Test
    void advice_does_not_contradict_the_recipe_while_it_stops_the_brokers() throws Exception {
        String warning = EVIDENCE + " If its store is empty, start the brokers of this group only as described in";
        returnEmptyToSlave();

        server.unregister(slave);
        assertThat(server.report().toString()).contains(warning).doesNotContain("stop its slave");
        assertThat(server.daemon.internals().lostBrokers().list())
                .singleElement()
                .returns(false, LostBroker::outOfService);

        server.unregister(master);
        server.advance(61_000);

        assertThat(server.firstSteps("group_without_master"))
                .singleElement()
                .asString()
                .startsWith(warning);
        assertThat(server.explain("orders-7")).anyMatch(sentence -> sentence.startsWith(warning));
        assertThat(RestartableServer.textOf(server.report().getJSONObject("outage"), "advice"))
                .startsWith(warning);
    }

    @Test
    void first_step_is_to_stop_the_master_and_then_the_slave() throws Exception {
        returnEmptyToSlave();

        assertThat(server.firstSteps("topic_unavailable"))
                .containsExactly(EVIDENCE
                        + " If its store is empty, stop this master now. Then stop its slave before it copies the empty tables,"
                        + " and follow docs/operate.md#replace-the-store-of-a-master.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void master_without_a_slave_is_compared_with_the_topics_that_it_had(boolean restart) throws Exception {
        server.register(master);
        server.disconnect(master);
        if (restart) {
            server.restart();
        }

        registerForPeriods(2, newStore(1, 8, List.of()));

        assertThat(commands()).containsExactlyInAnyOrderElementsOf(commandsFor(TOPICS));
    }

    @Test
    void store_that_was_lost_while_the_server_was_down_is_reported() throws Exception {
        server.register(master, broker(2, "bills"));
        server.restart();

        registerForPeriods(2, newStore(1, 8, List.of()));

        assertThat(commands()).containsExactlyInAnyOrderElementsOf(commandsFor(TOPICS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void only_broker_of_a_server_can_start_over_after_a_shutdown(boolean hasNeighbour) throws Exception {
        TestBroker[] others = hasNeighbour ? new TestBroker[] {broker(2, "bills")} : new TestBroker[0];
        server.register(others);
        server.register(master);
        server.unregister(master);
        server.restart();

        for (int period = 0; period < 3; period++) {
            server.register(others);
            registerForPeriods(1, newStore(1, 8, List.of()));
        }

        assertThat(commands()).hasSize(hasNeighbour ? TOPICS.size() : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void group_is_forgotten_after_two_weeks_also_while_the_server_is_down(boolean lackedTopics) throws Exception {
        server.register(master);
        server.disconnect(master);
        if (lackedTopics) {
            registerForPeriods(2, newStore(1, 8, List.of()));
            server.disconnect(master);
        }
        server.stop();
        server.advance(14 * DAY_MILLIS + 1);
        server.start();
        registerForPeriods(3, newStore(2, 8, List.of()));

        assertThat(server.problems()).isEmpty();
    }

    @Test
    void parts_of_a_master_with_an_older_data_version_are_no_lack() throws Exception {
        server.register(master);
        server.disconnect(master);

        for (int part = 0; part < 3; part++) {
            server.register(newStore(1 + part, 8, TOPICS.subList(100 * part, 100 * part + 100)));
            server.advance(24_000);
            assertThat(server.problems()).isEmpty();
        }
    }

    @Test
    void deletion_in_the_cluster_of_the_master_ends_the_report_of_a_topic() throws Exception {
        returnEmptyToSlave();
        server.register(newStore(301, 4, TOPICS));
        Request deletion = Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV);

        server.daemon.request(deletion.with("topic", "orders-0").with("clusterName", "c1"));
        server.daemon.request(deletion.with("topic", "orders-1").with("clusterName", "other"));

        assertThat(commands()).containsExactlyInAnyOrderElementsOf(commandsForReduced(TOPICS.subList(1, 300)));
    }

    @Test
    void dismissal_accepts_a_new_store() throws Exception {
        server.register(master);
        server.disconnect(master);
        registerForPeriods(2, newStore(1, 8, List.of()));

        assertThat(server.daemon
                        .internals()
                        .dismissals()
                        .dismiss("b1", "operator")
                        .topics())
                .containsExactlyInAnyOrderElementsOf(TOPICS);

        assertThat(server.problems()).isEmpty();
        server.restart();
        assertThat(server.problems()).isEmpty();
    }

    @Test
    void lack_outlasts_the_report_of_the_lost_brokers_and_ends_after_two_weeks() throws Exception {
        returnEmptyToSlave();
        server.unregister(slave);
        server.unregister(master);
        assertThat(server.daemon.internals().removals().remembered().of("b1")).isPresent();

        server.advance(13 * DAY_MILLIS);
        assertThat(server.problems()).singleElement().asString().startsWith("warning master_lacks_topics");

        server.advance(DAY_MILLIS + 1);
        assertThat(server.problems()).isEmpty();
        assertThat(server.daemon.internals().removals().remembered().groups()).isEmpty();
    }
}
