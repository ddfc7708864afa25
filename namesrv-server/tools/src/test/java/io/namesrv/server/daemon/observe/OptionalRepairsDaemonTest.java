package io.namesrv.server.daemon.observe;

import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the repairs which only spread a topic change ordinary topics, and no others. */
class OptionalRepairsDaemonTest extends ProblemsFixture {

    private static final Topic ORDERS = new Topic("orders");
    private static final String RECIPE = ". See docs/operate.md#add-queues-to-a-topic.";

    private PrintedScript script(String arguments) {
        return PrintedScript.of(new CliInvocation(daemon.home()).with("adminPort", port), arguments);
    }

    private static TestBroker with(int number, Topic... topics) {
        return numbered(number)
                .topics(Stream.concat(broker(number).topics().stream(), Stream.of(topics))
                        .toArray(Topic[]::new));
    }

    private void register4x(TestBroker broker) throws IOException {
        assertThat(daemon.connect().requestCode(broker.register().version(Request.V4_9_7)))
                .isZero();
    }

    private JSONObject finding(String check) throws Exception {
        return http.json("/api/v1/checks/" + check).getJSONArray("items").getJSONObject(0);
    }

    /** Returns the number of topics that the script opens on each address. */
    private Map<String, Long> newTopicsByMaster() {
        return script("topic_on_one_broker").commands().stream()
                .filter(line -> line.contains(" -p 6 "))
                .collect(Collectors.groupingBy(
                        line -> line.substring(line.lastIndexOf(' ') + 1), Collectors.counting()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            message.type=FIFO                      | false | it has message.type=FIFO on b1
            message.type=LITE                      | false | it has message.type=LITE on b1
            message.type=MIXED                     | false | it has message.type=MIXED on b1
            cleanup.policy=DELETE                  | false | it has cleanup.policy=DELETE on b1
            message.type=DELAY,queue.type=SimpleCQ | false | it has message.type=DELAY,queue.type=SimpleCQ on b1
            ''                                     | true  | it has the order flag on b1
            """)
    void special_topic_keeps_its_findings_without_a_command(String attributes, boolean order, String reason)
            throws Exception {
        Topic single = new Topic("single").attributes(attributes, order);
        Topic uneven = new Topic("uneven").attributes(attributes, order);
        daemon.register(with(1, single, uneven), with(2, uneven.queues(8)), with(3));

        for (String check : List.of("topic_on_one_broker", "uneven_queues", "broker_without_topics")) {
            String topic = check.equals("topic_on_one_broker") ? "single" : "uneven";
            assertThat(script(check).commands()).isEmpty();
            assertThat(finding(check).getList("omissions", JSONObject.class))
                    .map(omission -> omission.get("text"))
                    .contains("No command for " + topic + ": " + reason + RECIPE);
            assertThat(finding(check).getString("advice")).doesNotContain("onsumers");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"NORMAL", "DELAY", "TRANSACTION"})
    void typed_topic_goes_only_to_a_master_of_5x(String type) throws Exception {
        daemon.register(with(1, ORDERS.attributes("message.type=" + type, false)));
        register4x(with(2));

        assertThat(script("topic_on_one_broker").commands()).isEmpty();
        assertThat(script("broker_without_topics").comments())
                .contains("it has a message type, and the master of b2 is older than 5.x" + RECIPE);

        daemon.register(with(3));
        assertThat(newTopicsByMaster()).isEqualTo(Map.of(broker(3).addr(), 1L));
        assertThat(script("topic_on_one_broker").text()).contains("message.type=" + type);
    }

    @ParameterizedTest
    @CsvSource({"topic_on_one_broker, 0, 4", "topic_on_one_broker, 0, 6", "uneven_queues, 4, 6"})
    void queues_that_are_open_only_for_reading_open_only_if_that_repair_is_selected(String check, int write, int perm)
            throws Exception {
        daemon.register(with(1, ORDERS.queues(8)), with(2, new Topic("orders", 8, write, perm, 0)));
        String open =
                "mqadmin updateTopic -t orders -r 8 -w 8 -p 6 -b " + broker(2).addr();

        assertThat(script(check).commands()).isEmpty();
        // The buttons of the console and the hints of a report select the repair that the finding names.
        assertThat(script(check + " --repair half_open_queues").commands()).isEmpty();
        assertThat(stable(script(check).text())).endsWith("\n# " + open + "\n");
        assertThat(finding(check))
                .containsEntry("affected", List.of("b2"))
                .containsEntry("repair", "half_open_queues")
                .containsEntry("changesTopics", false);
        assertThat(finding(check).getString("advice")).contains("If a repair is running, let it finish.");
        assertThat(script(check + " --repair open_queues").commands())
                .map(this::stable)
                .containsExactly(
                        "# already open for reading: orders at " + broker(2).addr(), "sleep 120", open);
    }

    @Test
    void group_with_new_and_half_added_topics_has_one_repair_for_each_kind() throws Exception {
        Topic bills = new Topic("bills");
        daemon.register(with(1, ORDERS, bills), with(2, ORDERS, bills), with(3, new Topic("orders", 4, 0, 4, 0)));

        assertThat(script("broker_without_topics").commands())
                .filteredOn(line -> line.startsWith("mqadmin "))
                .hasSize(2)
                .allMatch(line -> line.contains(" -t bills "));
        assertThat(script("broker_without_topics").comments())
                .contains("If a repair is running, let it finish.", "select --repair open_queues");
        assertThat(script("broker_without_topics --repair open_queues").commands())
                .filteredOn(line -> line.startsWith("mqadmin "))
                .singleElement()
                .asString()
                .contains(" -t orders -r 4 -w 4 ");
    }

    @Test
    void topic_that_is_being_retired_on_one_group_is_changed_on_no_other() throws Exception {
        daemon.register(with(1, ORDERS), with(2, ORDERS.queues(8)), with(3, ORDERS.perm(4)));

        assertThat(script("uneven_queues").commands()).isEmpty();
        assertThat(script("uneven_queues").comments()).contains("it is not both readable and writable on b3");
    }

    @Test
    void first_step_on_one_group_names_that_group_and_claims_no_uneven_sends() throws Exception {
        daemon.register(with(1, new Topic("orders", 8, 4, 6, 0)), with(2, ORDERS));

        assertThat(finding("uneven_queues")).containsEntry("affected", List.of("b1"));
        assertThat(http.json("/api/v1/checks/uneven_queues").getString("meaning"))
                .doesNotContain("more messages");
    }

    @Test
    void each_topic_gets_one_further_group_in_another_zone_and_the_groups_get_equal_shares() throws Exception {
        Topic[] topics = new Random(1)
                .ints(150)
                .mapToObj(number -> new Topic("t" + Integer.toHexString(number)))
                .toArray(Topic[]::new);
        daemon.register(with(1, topics).with("__ZONE_NAME", "east"), with(2).with("__ZONE_NAME", "east"));
        for (int number = 3; number <= 5; number++) {
            daemon.register(with(number).with("__ZONE_NAME", "west"));
        }

        assertThat(newTopicsByMaster())
                .isEqualTo(Map.of(
                        broker(3).addr(), 50L, broker(4).addr(), 50L, broker(5).addr(), 50L));
        List<String> commands = script("topic_on_one_broker").commands().stream()
                .map(this::stable)
                .toList();
        assertThat(commands)
                .containsAll(problems().stream()
                        .takeWhile(line -> !line.startsWith("broker_without_topics"))
                        .filter(line -> line.startsWith("mqadmin "))
                        .toList());
        for (String topic : Stream.of(topics).map(Topic::name).sorted().limit(6).toList()) {
            assertThat(commands).contains(verdict(topic).getLast());
        }
    }

    @Test
    void advice_has_only_the_warnings_of_its_commands() throws Exception {
        daemon.register(with(1, ORDERS), with(2));
        assertThat(finding("broker_without_topics").getString("advice"))
                .isEqualTo(
                        "Create the topics on the broker. Keep all consumers running until the queues are open for writing.");

        drain("b1");
        assertThat(finding("broker_without_topics").getString("advice"))
                .isEqualTo(
                        "Create the topics on the broker. Consumers can skip the first messages of new queues, so first read docs/operate.md#add-queues-to-a-topic.");
    }

    @Test
    void topic_that_had_no_queues_left_is_dismissed_instead_of_restored() throws Exception {
        daemon.register(with(1, ORDERS), with(2, new Topic("orders", 0, 0, 4, 0)));
        for (int round = 0; round < 3; round++) {
            daemon.register(with(1, ORDERS), with(2).counter(2));
            scanAfter(30_000);
        }

        assertThat(finding("master_lacks_topics"))
                .containsEntry("repair", "dismiss_topics")
                .containsEntry("commands", List.of());
    }

    @Test
    void outage_does_not_open_the_retired_queues_of_another_group() throws Exception {
        daemon.register(with(1, ORDERS), with(2, new Topic("orders", 4, 0, 4, 0)));
        daemon.request(broker(1).unregister());
        daemon.awaitGroupRemoved("b1");

        assertThat(finding("topic_unavailable")).containsEntry("commands", List.of());
    }

    @Test
    void types_are_compared_only_where_a_running_master_has_stated_them() throws Exception {
        Topic delayed = ORDERS.attributes("message.type=DELAY", false);
        daemon.register(with(1, delayed));
        register4x(with(2, ORDERS));
        register4x(with(2, ORDERS).id(1).addr(TestBroker.SLAVE_ADDR));
        // A master with brokerPermission=4 registers its topics without attributes.
        daemon.register(numbered(3).topics(new Topic("c1").perm(4), ORDERS.perm(4)));
        assertThat(problems()).noneMatch(line -> line.startsWith("message_types_differ"));

        daemon.request(broker(2).unregister());
        assertThat(problems()).noneMatch(line -> line.startsWith("message_types_differ"));

        daemon.restart();
        assertThat(problems()).noneMatch(line -> line.startsWith("message_types_differ"));

        daemon.register(with(1, delayed), with(4, ORDERS));
        assertThat(problems())
                .contains("message_types_differ: orders has different message types: DELAY on b1 and NORMAL on b4.");
    }
}
