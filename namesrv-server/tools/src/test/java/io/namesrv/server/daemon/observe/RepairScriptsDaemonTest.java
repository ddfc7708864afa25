package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that a script has its warnings, and a command or a comment for everything that it must repair. */
@Isolated("starts processes")
class RepairScriptsDaemonTest extends ProblemsFixture {
    private static final int TOPICS_PER_CLIENT = 30;

    private CliInvocation cli() {
        return new CliInvocation(daemon.home()).with("adminPort", port);
    }

    private PrintedScript script(String arguments) {
        return PrintedScript.of(cli(), arguments);
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "new" + (1000 + i)).toList();
    }

    private void keepQueryingAll(List<String> topics, int perClient) throws IOException {
        List<DaemonConnection> clients = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            clock.advance(3_000);
            for (int i = 0; i < topics.size(); i++) {
                if (i / perClient == clients.size()) {
                    clients.add(daemon.connect());
                }
                clients.get(i / perClient).request(Request.route(topics.get(i)));
            }
        }
    }

    /** Lets a master register the same table until the server is sure that the other topics are missing. */
    private void returnWith(TestBroker master, TestBroker... others) throws IOException {
        for (int round = 0; round < 3; round++) {
            daemon.register(master.counter(2));
            daemon.register(others);
            scanAfter(30_000);
        }
    }

    @Test
    void each_missing_topic_gets_a_command_unless_it_is_a_likely_typing_error() throws Exception {
        daemon.register(broker(1, "payments"));
        List<String> queried = new ArrayList<>(names(300));
        queried.add("paymnets");
        keepQueryingAll(queried, TOPICS_PER_CLIENT);

        PrintedScript script = script("topic_missing");

        assertThat(script.commands())
                .map(this::stable)
                .isEqualTo(names(300).stream()
                        .map(topic -> "mqadmin updateTopic -t " + topic + " -r 8 -w 8 -p 6 -c c1")
                        .toList());
        assertThat(script.comments())
                .contains(
                        "If the name is right, create the topic.",
                        "No command for paymnets. Clients get no route for paymnets: no broker has registered this topic. Did you mean payments?");
        assertThat(script.errors()).isEqualTo("the script is incomplete: its comments name 1 omission\n");
    }

    @Test
    void typing_error_of_a_removed_topic_that_clients_still_query_gets_no_command() throws Exception {
        daemon.register(broker(1, "payments", "orders"));
        daemon.register(broker(1).counter(2));
        for (String topic : List.of("payments", "orders")) {
            daemon.request(Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV).with("topic", topic));
        }
        keepQueryingAll(List.of("payments", "paymnets", "orders-v2"), TOPICS_PER_CLIENT);

        PrintedScript script = script("topic_missing");

        assertThat(script.commands())
                .map(this::stable)
                .containsExactly(
                        "mqadmin updateTopic -t orders-v2 -r 8 -w 8 -p 6 -c c1",
                        "mqadmin updateTopic -t payments -r 4 -w 4 -p 6 -b 10.1.0.2:10911");
        assertThat(script.comments()).contains("No command for paymnets.", "Did you mean payments?");
        assertThat(http.json("/api/v1/explain?topic=paymnets").toString()).contains("Did you mean payments?");
    }

    @Test
    void script_notices_a_similar_topic_that_was_created_after_the_last_report() throws Exception {
        daemon.register(broker(1));
        keepQuerying("paymnets");
        assertThat(problems()).contains("mqadmin updateTopic -t paymnets -r 8 -w 8 -p 6 -c c1");

        daemon.register(broker(1, "payments").counter(2));

        assertThat(script("topic_missing").commands()).isEmpty();
    }

    @Test
    void script_says_that_a_client_misses_more_topics_than_are_recorded() throws Exception {
        daemon.register(broker(1));
        List<String> topics = names(40);
        DaemonConnection client = daemon.connect();
        for (List<String> round : List.of(topics.subList(0, 32), topics)) {
            clock.advance(3_000);
            client.requestAll(round.stream().map(Request::route).toList());
        }

        PrintedScript script = script("topic_missing");

        assertThat(script.commands()).hasSize(32);
        assertThat(script.comments()).contains("Repeat the repair until the check passes.");
        assertThat(script.errors()).startsWith("the script is incomplete");
    }

    @Test
    @NeedsPosix
    void name_from_a_client_stays_text_even_in_a_shell_without_comments() throws Exception {
        daemon.register(broker(1));
        keepQueryingAll(List.of("a\nmqadmin one", "$(mqadmin two)", "'; mqadmin three; '", "fine"), TOPICS_PER_CLIENT);

        PrintedScript script = script("topic_missing");
        String pastedIntoZsh = script.text().replaceAll("(?m)^#", ":");

        assertThat(script.comments())
                .contains("No command for 'a\\u000Amqadmin one'.", "No command for '$(mqadmin two)'.");
        assertThat(script.run(daemon.home())).map(words -> words.get(4)).containsExactly("fine");
        assertThat(pastedIntoZsh.replaceAll("'[^']*'|\\\\'", "").lines().filter(line -> line.startsWith(":")))
                .isNotEmpty()
                .noneMatch(line -> line.contains("mqadmin"));
    }

    @Test
    void script_for_a_lost_store_starts_with_its_warnings() throws Exception {
        daemon.register(broker(1, "orders"), broker(2, "orders"));
        returnWith(broker(1), broker(2, "orders"));

        PrintedScript script = script("topic_unavailable");

        assertThat(script.comments())
                .contains(
                        "docs/operate.md#replace-the-store-of-a-master",
                        "Consumers can skip the first messages of new queues");
        assertThat(script.commands())
                .map(this::stable)
                .containsExactly("mqadmin updateTopic -t orders -r 4 -w 4 -p 6 -b "
                        + broker(1).addr());
        assertThat(script.errors()).isEmpty();
    }

    @Test
    void script_for_topics_that_were_seen_only_as_read_only_warns_of_their_permission() throws Exception {
        TestBroker master = broker(1).with("enableActingMaster", true);
        Topic[] readOnly = broker(1, "orders").topics().stream()
                .map(topic -> topic.perm(4))
                .toArray(Topic[]::new);
        daemon.register(master.id(1).addr(TestBroker.SLAVE_ADDR).topics(readOnly));
        returnWith(master, broker(2, "orders"));

        PrintedScript script = script("master_lacks_topics");

        assertThat(script.comments()).contains("does not know their declared permission, so check -p.");
        assertThat(script.commands()).singleElement().asString().contains(" -t orders -r 4 -w 4 -p 4 ");
    }

    @Test
    void each_topic_that_a_drained_master_lacks_is_named() throws Exception {
        daemon.register(broker(1, names(300).toArray(String[]::new)));
        drain("b1");
        returnWith(broker(1));

        PrintedScript script = script("master_lacks_topics");

        assertThat(script.commands()).isEmpty();
        assertThat(names(300))
                .allMatch(topic ->
                        script.text().contains("# No command for " + topic + " on b1: the group is not in service.\n"));
        assertThat(cli().run("doctor").out())
                .contains(
                        "  Note:   No command for new1000 on b1",
                        "# incomplete, see mqnamesrv doctor --commands master_lacks_topics --repair restore_topics_by_hand\n");
    }

    @Test
    void script_for_one_repair_has_no_commands_of_another() throws Exception {
        daemon.register(broker(1, names(101).toArray(String[]::new)), broker(2, "audit"));
        drain("b2");
        returnWith(broker(1), broker(2, "audit"));
        String selection = cli().run("doctor")
                .out()
                .replaceFirst("(?s).*?# incomplete, see mqnamesrv doctor --commands ([^\n]*).*", "$1");

        PrintedScript script = script(selection);

        assertThat(script.commands()).hasSize(101).allMatch(command -> command.startsWith("mqadmin updateTopic "));
        assertThat(script.comments()).endsWith("Other findings of this check need the repair end_drain.");
        assertThat(script("topic_unavailable --repair end_drain").commands())
                .map(this::stable)
                .containsExactly("mqnamesrv drain b2 --undo");
        assertThat(script("topic_unavailable").comments())
                .contains("This script combines several repairs.", "Repair end_drain, for audit: End the drain");
    }

    @Test
    void unknown_repair_is_rejected() {
        assertThat(cli().run("doctor", "--commands", "topic_missing", "--repair", "nothing")
                        .err())
                .contains("no repair has this name");
        assertThat(cli().run("doctor", "--repair", "usual").err()).contains("--repair needs --commands");
    }

    @Test
    @NeedsPosix
    void order_configuration_of_a_group_with_a_blank_is_quoted() throws Exception {
        daemon.register(TestBroker.numbered(1).name("b 1").topics(new Topic("c1"), new Topic("orders")));
        daemon.request(Request.of(RequestCode.PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "orders")
                .with("value", "gone:4"));

        assertThat(script("order_conf_broken").run(daemon.home()))
                .containsExactly(List.of("updateOrderConf", "-n", "all", "-t", "orders", "-m", "put", "-v", "b 1:4"));
    }

    @Test
    void verdict_has_only_the_repair_of_the_problem_in_its_first_sentence() throws Exception {
        daemon.register(
                TestBroker.numbered(1).topics(new Topic("c1"), new Topic("orders").perm(2)), broker(2, "other"));

        assertThat(verdict("orders"))
                .containsExactly(
                        "Consumers cannot read orders: its brokers declare it write-only.",
                        "orders is only on b1, although cluster c1 has more broker groups.");
    }
}
