package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.observe.doctor.finding.GuardedCommands;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that every printed repair lets consumers find new queues before producers do. */
@Isolated("starts processes")
class TwoStepRepairsDaemonTest extends ProblemsFixture {
    private static final String WAIT = "sleep 120";
    private static final Topic ORDERS = new Topic("orders");
    private static final Topic HALF_ADDED = new Topic("orders", 4, 0, 4, 0);

    private CliInvocation cli() {
        return new CliInvocation(daemon.home()).with("adminPort", port);
    }

    private List<String> script(String check) {
        return PrintedScript.of(cli(), check).commands().stream()
                .map(this::stable)
                .toList();
    }

    private static TestBroker with(int number, Topic... topics) {
        TestBroker empty = broker(number);
        return empty.topics(
                Stream.concat(empty.topics().stream(), Stream.of(topics)).toArray(Topic[]::new));
    }

    private static String update(String topic, String options, int broker) {
        return "mqadmin updateTopic -t " + topic + " " + options + " -b "
                + broker(broker).addr();
    }

    private static List<String> adding(int broker, String... topics) {
        return Stream.of(
                        Stream.of(topics).map(topic -> update(topic, "-r 4 -w 0 -p 4", broker)),
                        Stream.of(WAIT),
                        Stream.of(topics).map(topic -> update(topic, "-r 4 -w 4 -p 6", broker)))
                .flatMap(lines -> lines)
                .toList();
    }

    private static String[] names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "t" + (1000 + i)).toArray(String[]::new);
    }

    private List<String> commandsIn(String output) {
        return output.lines()
                .map(line -> line.strip().replaceAll("( \\| grep ' success')?( &&)?$", ""))
                .filter(line -> line.startsWith("mqadmin ") || line.equals(WAIT))
                .map(this::stable)
                .toList();
    }

    @Test
    void each_output_has_both_steps_and_one_wait() throws Exception {
        daemon.register(broker(1, "bills", "orders", "shared"), broker(2, "shared"));

        assertThat(script("topic_on_one_broker")).isEqualTo(adding(2, "bills", "orders"));
        assertThat(commandsIn(cli().run("doctor").out())).isEqualTo(adding(2, "bills", "orders"));
        assertThat(commandsIn(cli().run("status").out())).isEqualTo(adding(2, "bills", "orders"));
        assertThat(commandsIn(cli().run("explain", "orders").out())).isEqualTo(adding(2, "orders"));
        assertThat(problems()).endsWith(adding(2, "orders").toArray(String[]::new));
    }

    @Test
    void shortened_lists_have_the_second_step_of_each_first_one() throws Exception {
        daemon.with("metricsPerBroker", true).restart();
        String[] topics = names(60);
        daemon.register(broker(1, topics), broker(2, topics), broker(3));

        assertThat(commandsIn(cli().run("doctor").out())).isEqualTo(adding(3, names(49)));
        assertThat(commandsIn(cli().terminal(200).run("doctor").out())).isEqualTo(adding(3, names(1)));
        assertThat(stable(http.get("/metrics").body()))
                .contains("command=\""
                        + String.join(" && ", adding(3, names(2))).replaceAll("-b \\S+", "$0 | grep ' success'")
                        + "\"");
        assertThat(script("broker_without_topics")).isEqualTo(adding(3, topics));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 7})
    void each_page_of_a_script_is_complete(int limit) throws Exception {
        String[] topics = names(6);
        daemon.register(broker(1, topics), broker(2, topics), broker(3));
        int perPage = Math.max(1, (limit - 1) / 2);

        List<List<String>> pages = new ArrayList<>();
        for (String cursor = "0:"; cursor != null && pages.size() <= topics.length; ) {
            JSONObject page = http.json("/api/v1/checks/broker_without_topics/commands?limit=" + limit + "&cursor="
                    + URLEncoder.encode(cursor, StandardCharsets.UTF_8));
            pages.add(page.getList("items", String.class).stream()
                    .map(this::stable)
                    .toList());
            cursor = page.getString("next");
        }

        assertThat(pages)
                .isEqualTo(Stream.of(topics)
                        .gather(Gatherers.windowFixed(perPage))
                        .map(part -> adding(3, part.toArray(String[]::new)))
                        .toList());
    }

    @Test
    void topic_stays_reported_until_its_second_step_has_run() throws Exception {
        daemon.register(with(1, ORDERS), with(2, HALF_ADDED));

        assertThat(problems())
                .containsExactly(
                        "topic_on_one_broker: orders is only on b1, although cluster c1 has more broker groups. Some queues on b2 are open only for reading.",
                        "# " + update("orders", "-r 4 -w 4 -p 6", 2));

        daemon.register(with(2, ORDERS).counter(2));
        assertThat(problems()).isEmpty();
    }

    @Test
    void read_only_queues_of_a_move_are_no_finding() throws Exception {
        daemon.register(with(1, ORDERS), with(2, ORDERS.perm(4)));

        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @NeedsPosix
    @CsvSource({"-t bills -r 4 -w 0, 1", "sleep, 2", "-t bills -r 4 -w 4, 4"})
    void script_opens_no_queues_after_a_failure_and_does_not_end_its_shell(String failing, int successful)
            throws Exception {
        daemon.register(broker(1, "bills", "orders"), broker(2));
        PrintedScript script = PrintedScript.of(cli(), "topic_on_one_broker");

        PrintedScript.Run run = script.run(daemon.home(), failing, "sh");
        PrintedScript.Run pasted =
                new PrintedScript(script.text() + "echo still open\n", "").run(daemon.home(), failing, "sh");

        assertThat(run.exitCode()).isOne();
        assertThat(run.commands()).hasSize(successful);
        assertThat(pasted.output()).endsWith("run all commands again.\nstill open\n");
    }

    @Test
    @NeedsPosix
    void script_can_run_again_although_a_topic_with_a_fixed_attribute_exists_already() throws Exception {
        String commands = String.join(
                "\n", GuardedCommands.script(List.of("mqadmin single", "mqadmin first", WAIT, "mqadmin second")));
        PrintedScript script = new PrintedScript("""
                mqadmin() {
                    if [ "$1" = second ]; then record second; echo 'create topic to a master success.'
                    else printf 'command failed\\nDESC: attempt to update an unchangeable attribute. key: queue.type\\n'; fi
                }
                """ + commands + "\n", "");

        PrintedScript.Run run = script.run(daemon.home(), "", "sh");

        assertThat(run.commands()).containsExactly(List.of("sleep", "120"), List.of("second"));
        assertThat(run.exitCode()).as("the change with one step has failed").isOne();
    }

    @Test
    void alert_has_no_comment_before_its_commands() {
        assertThat(GuardedCommands.oneLine(List.of("# one", "two", "three", WAIT, "four"), 5))
                .isEqualTo("two; three | grep ' success' && sleep 120 && four | grep ' success'");
    }

    @Test
    @NeedsPosix
    void block_of_a_report_opens_no_queues_after_a_failure() throws Exception {
        daemon.register(broker(1, "orders", "shared"), broker(2, "shared"));
        String block = cli().run("doctor").out().replaceFirst("(?s).*?\n(    mqadmin .*?)\n\n.*", "$1\n");

        assertThat(new PrintedScript(block, "").run(daemon.home(), "-w 0", "sh").exitCode())
                .isOne();
    }

    @Test
    void long_repair_names_the_command_repair_first() throws Exception {
        daemon.register(broker(1, "bills", "orders", "shared"), broker(2, "shared"));
        String hint = "# faster: mqnamesrv repair topic_on_one_broker";

        assertThat(PrintedScript.of(cli(), "topic_on_one_broker").text()).startsWith(hint + "\n");
        assertThat(cli().run("status", "--admin", "127.0.0.1:" + port).out())
                .contains(hint + " --admin 127.0.0.1:" + port + "\n    mqadmin ");
    }

    @Test
    void group_with_fewer_queues_keeps_its_writes_during_the_wait() throws Exception {
        daemon.register(with(1, ORDERS), with(2, ORDERS.queues(8)));

        assertThat(script("uneven_queues"))
                .containsExactly(update("orders", "-r 8 -w 4 -p 6", 1), WAIT, update("orders", "-r 8 -w 8 -p 6", 1));
    }

    @Test
    void topic_whose_sends_already_fail_gets_one_step_and_a_warning() throws Exception {
        daemon.register(broker(1, "orders"), broker(2));
        drain("b1");

        assertThat(script("topic_on_one_broker")).containsExactly(update("orders", "-r 4 -w 4 -p 6", 2));
        assertThat(PrintedScript.of(cli(), "topic_on_one_broker").comments())
                .contains("Consumers can skip the first messages");
    }

    @Test
    void topic_that_no_broker_has_gets_one_step_and_a_warning() throws Exception {
        daemon.register(broker(1));
        keepQuerying("invoices");

        assertThat(script("topic_missing")).containsExactly("mqadmin updateTopic -t invoices -r 8 -w 8 -p 6 -c c1");
        assertThat(PrintedScript.of(cli(), "topic_missing").comments())
                .contains("Consumers can skip the first messages");
    }

    @Test
    @NeedsPosix
    void no_pasted_script_shows_consumers_queues_that_have_messages() throws Exception {
        daemon.register(with(1, new Topic("orders", 4, 8, 6, 0)), with(2, ORDERS.queues(8)));

        PrintedScript unread = PrintedScript.of(cli(), "write_queues_exceed_read");
        PrintedScript uneven = PrintedScript.of(cli(), "uneven_queues");

        assertThat(unread.run(daemon.home())).isEmpty();
        assertThat(stable(unread.text()))
                .contains("CONSUME_FROM_FIRST_OFFSET")
                .endsWith("\n# " + update("orders", "-r 8 -w 8 -p 6", 1) + "\n");
        assertThat(uneven.run(daemon.home())).isEmpty();
        assertThat(uneven.comments())
                .contains("No command for orders: it has more write queues than read queues on b1.");
    }

    @Test
    void copy_of_a_topic_has_no_write_queue_that_consumers_cannot_read() throws Exception {
        daemon.register(with(1, new Topic("orders", 2, 4, 6, 0)), broker(2));
        daemon.request(broker(1).unregister());
        daemon.awaitGroupRemoved("b1");

        assertThat(script("topic_unavailable")).containsExactly(update("orders", "-r 4 -w 4 -p 6", 2));
    }
}
