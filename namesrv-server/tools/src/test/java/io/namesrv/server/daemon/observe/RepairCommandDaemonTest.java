package io.namesrv.server.daemon.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.daemon.observe.SimulatedMaster.Reaction;
import io.namesrv.server.support.Checkout;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code mqnamesrv repair} with simulated masters. {@code RepairFieldTest} uses real ones. */
class RepairCommandDaemonTest extends ProblemsFixture {

    private static final String NEXT = "To complete the repair, run: mqnamesrv ";
    private static final Topic ORDERS = new Topic("orders");
    private static final Topic BILLS = new Topic("bills").attributes("message.type=DELAY", false);

    private final List<SimulatedMaster> masters = new ArrayList<>();

    private interface Step {
        void run() throws IOException;
    }

    @AfterEach
    void closeMasters() throws IOException {
        for (SimulatedMaster master : masters) {
            master.close();
        }
    }

    private SimulatedMaster master(Topic... topics) throws IOException {
        SimulatedMaster master = new SimulatedMaster(daemon, masters.size() + 1);
        masters.add(master);
        List.of(topics).forEach(topic -> master.store.put(topic.name(), topic));
        master.register();
        return master;
    }

    private CliInvocation cli() {
        return new CliInvocation(daemon.home())
                .with("adminPort", port)
                .property("java.io.tmpdir", daemon.home().toString());
    }

    private Result run(CliInvocation cli, String line) {
        return cli.run(line.split(" "));
    }

    private Result repair(String arguments) {
        return run(cli(), "repair --yes " + arguments);
    }

    private static Runnable once(Step step) {
        AtomicBoolean done = new AtomicBoolean();
        return () -> {
            try {
                if (!done.getAndSet(true)) {
                    step.run();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    private Result repairWhile(String check, Step duringWait) {
        return run(cli().duringPauses(once(duringWait)), "repair --yes " + check);
    }

    private Result complete(Result earlier) {
        assertThat(earlier.err()).containsOnlyOnce(NEXT);
        return run(cli(), earlier.err().split(NEXT, -1)[1].strip());
    }

    private static Topic halfAdded(Topic topic) {
        return new Topic(topic.name(), topic.read(), 0, 4, topic.sysFlag(), topic.attributes());
    }

    private void loseStore(SimulatedMaster master) throws IOException {
        master.stop();
        master.startEmpty();
        passTime();
    }

    private void passTime() throws IOException {
        for (int period = 0; period < 3; period++) {
            scanAfter(30_000);
            for (SimulatedMaster each : masters) {
                each.register();
            }
        }
        daemon.internals().scanNow();
    }

    @Test
    void new_group_gets_its_topics_in_two_steps_over_one_connection() throws Exception {
        SimulatedMaster old = master(ORDERS, BILLS);
        SimulatedMaster added = master();
        CliInvocation cli = cli().duringPauses(
                        () -> assertThat(added.store.values()).containsExactly(halfAdded(BILLS), halfAdded(ORDERS)));

        Result result = run(cli, "repair broker_without_topics --yes");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).isEqualTo("2 of 2 changes arrived in the routes\n");
        assertThat(stable(result.err())).startsWith("""
                        b2 (PEER): create 2 topics (bills, orders)
                        New queues open for reading first, and for writing after 120 seconds.
                        warning: More queues change the queue of a message key, so silence topics that need a strict order. Keep all consumers running until the queues are open for writing.
                        """).contains("120 s left\n", "\n10 s left\n");
        assertThat(cli.pauses().stream().reduce(Duration.ZERO, Duration::plus)).hasMinutes(2);
        assertThat(added.store).isEqualTo(old.store);
        assertThat(added.connections).hasValue(1);
        assertThat(problems()).isEmpty();
        assertThat(repair("broker_without_topics")).isEqualTo(new Result(0, "nothing was changed\n", ""));
    }

    @Test
    void lost_topics_get_all_their_settings_back_and_the_unavailable_ones_come_first() throws Exception {
        Topic shared = new Topic("a-shared").attributes("message.type=FIFO,queue.type=SimpleCQ", true);
        Topic single = new Topic("z-single", 8, 4, 6, 3).attributes("cleanup.policy=COMPACTION", false);
        SimulatedMaster lost = master(shared, single);
        master(shared);
        loseStore(lost);

        Result result = repair("master_lacks_topics topic_unavailable");

        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(result.err()).doesNotContain("mqadmin", "order flag");
        assertThat(lost.store.values()).containsExactly(shared, single);
        assertThat(lost.updates).map(fields -> fields.get("topic")).containsExactly("z-single", "a-shared", "a-shared");
        assertThat(lost.updates.getLast()).doesNotContainKey("attributes");
    }

    @Test
    void summary_says_that_only_the_copy_of_a_store_discards_messages() throws Exception {
        SimulatedMaster lost = master(ORDERS, BILLS);
        master(ORDERS, BILLS);
        loseStore(lost);

        assertThat(run(cli(), "repair master_lacks_topics").err())
                .contains("If its store is empty and you will copy another store to it, such as a backup, stop the"
                        + " writes to this master now, because that copy discards them."
                        + " Restoring only the topics discards no messages.\n");
    }

    @Test
    void summary_says_what_changes_in_each_topic() throws Exception {
        Topic audit = new Topic("audit");
        master(ORDERS.queues(8), BILLS.queues(8), audit.queues(16));
        master(ORDERS, BILLS, audit);

        assertThat(stable(run(cli(), "repair uneven_queues").err())).startsWith("""
                b2 (PEER): change 1 topic (audit): read queues from 4 to 16, write queues from 4 to 16
                b2 (PEER): change 2 topics (bills, orders): read queues from 4 to 8, write queues from 4 to 8
                """);
    }

    @Test
    void summary_names_the_attribute_that_a_topic_gets_back() throws Exception {
        SimulatedMaster lost = master(BILLS);
        master(BILLS);
        lost.stop();
        lost.startEmpty();
        lost.store.put("bills", new Topic("bills"));
        passTime();

        assertThat(stable(run(cli(), "repair master_lacks_topics").err()))
                .startsWith("b1 (PEER): change 1 topic (bills): set message.type=DELAY\n");
    }

    @Test
    void summary_counts_all_pages_of_a_plan() throws Exception {
        master(IntStream.range(0, 4100).mapToObj(i -> new Topic("t" + i)).toArray(Topic[]::new));
        master();

        Result result = run(cli(), "repair broker_without_topics");

        assertThat(result.err()).contains("create 4100 topics (t0, t1, t10, t100, t1000, ...)");
    }

    @Test
    void change_keeps_the_flags_and_the_filter_type_that_only_the_master_knows() throws Exception {
        master(ORDERS.queues(8));
        SimulatedMaster small = master(ORDERS);
        small.store.put("orders", ORDERS.sysFlag(2).attributes("", true));
        small.filterType = "MULTI_TAG";

        assertThat(repair("uneven_queues").exitCode()).isZero();

        assertThat(small.store.values())
                .containsExactly(ORDERS.queues(8).sysFlag(2).attributes("", true));
        assertThat(small.updates)
                .map(fields -> fields.get("topicFilterType"))
                .containsExactly("MULTI_TAG", "MULTI_TAG");
    }

    @Test
    void nothing_changes_without_consent() throws Exception {
        master(ORDERS);
        SimulatedMaster added = master();

        Result unattended = run(cli(), "repair broker_without_topics");
        Result declined = run(cli().typing("n\n"), "repair broker_without_topics");

        assertThat(List.of(unattended.exitCode(), declined.exitCode())).containsOnly(1);
        assertThat(unattended.err()).contains("create 1 topic (orders)").endsWith("the command needs --yes\n");
        assertThat(declined.err()).endsWith("Apply these changes? [y/N] cancelled, nothing was changed\n");
        assertThat(added.connections).hasValue(0);
    }

    @Test
    void topic_that_is_dismissed_while_the_operator_reads_the_summary_is_not_created() throws Exception {
        SimulatedMaster lost = master(ORDERS);
        master(BILLS);
        loseStore(lost);
        Runnable dismiss =
                once(() -> assertThat(run(cli(), "dismiss b1").exitCode()).isZero());
        InputStream operator = new InputStream() {
            private int position;

            @Override
            public int read(byte[] buffer, int offset, int length) {
                int next = read();
                buffer[offset] = (byte) next;
                return next < 0 ? -1 : 1;
            }

            @Override
            public int read() {
                dismiss.run();
                return position < 2 ? "y\n".charAt(position++) : -1;
            }
        };

        Result result = run(cli().typing(operator), "repair topic_unavailable");

        assertThat(result.exitCode()).as(result.toString()).isOne();
        assertThat(result.out()).startsWith("b1: skipped for 1 topic (orders), because the finding has changed");
        assertThat(lost.updates).isEmpty();
    }

    @Test
    void topic_narrows_the_plan_and_json_has_the_result_of_each_change() throws Exception {
        master(ORDERS, BILLS, new Topic("audit"));
        SimulatedMaster added = master();
        added.reaction = topic -> topic.name().equals("bills") ? Reaction.REJECT : Reaction.ACCEPT;

        Result result = repair("broker_without_topics --topic orders,bills --json");

        assertThat(result.exitCode()).as(result.toString()).isOne();
        assertThat(JSON.parseObject(result.out()).getList("changes", JSONObject.class))
                .map(change -> stable(change.get("topic") + " " + change.get("result") + " " + change.get("reason")))
                .containsExactly("bills failed PEER has rejected the change: code NO_PERMISSION", "orders done null");
        assertThat(added.store.values()).containsExactly(ORDERS);
    }

    @ParameterizedTest
    @CsvSource({"DISCONNECT, 0", "APPLY_AND_DISCONNECT, 0", "REJECT, 0", "DISCONNECT, 4", "APPLY_AND_DISCONNECT, 4"})
    void failing_master_stops_no_other_and_the_printed_command_completes_it(Reaction failure, int writeQueues)
            throws Exception {
        SimulatedMaster old = master(BILLS, ORDERS);
        SimulatedMaster failing = master();
        SimulatedMaster sound = master();
        failing.reaction =
                topic -> topic.name().equals("orders") && topic.write() == writeQueues ? failure : Reaction.ACCEPT;

        Result result = repair("broker_without_topics");

        assertThat(result.exitCode()).as(result.toString()).isOne();
        assertThat(result.out()).startsWith("b2: failed for ").contains("orders");
        assertThat(sound.store).isEqualTo(old.store);
        assertThat(failing.updates)
                .filteredOn(fields -> fields.get("topic").equals("orders"))
                .hasSize(writeQueues == 0 ? 1 : 2);

        failing.reaction = _ -> Reaction.ACCEPT;
        assertThat(complete(result).exitCode()).isZero();
        assertThat(failing.store).isEqualTo(old.store);
        assertThat(daemon.home()).isDirectoryNotContaining("glob:**.jsonl");
    }

    @Test
    void interrupted_repair_of_a_special_topic_is_completed_after_a_new_wait() throws Exception {
        Topic fifo = ORDERS.attributes("message.type=FIFO", false);
        SimulatedMaster lost = master(fifo);
        master(fifo);
        loseStore(lost);

        Result result = run(cli().maxPauses(3), "repair master_lacks_topics --yes");

        assertThat(result.exitCode()).as(result.toString()).isOne();
        assertThat(result.out())
                .isEqualTo("b1: interrupted for 1 topic (orders)\n0 of 1 change arrived in the routes\n");
        assertThat(lost.store.values()).containsExactly(halfAdded(fifo));
        assertThat(complete(result).err()).contains("120 s left");
        assertThat(lost.store.values()).containsExactly(fifo);
    }

    @Test
    void resumed_run_does_not_create_a_topic_that_was_deleted_at_its_master() throws Exception {
        master(ORDERS);
        SimulatedMaster added = master();
        Result interrupted = run(cli().maxPauses(0), "repair broker_without_topics --yes");
        added.delete("orders");

        assertThat(complete(interrupted).out()).contains("somebody has changed or deleted the topic");
        assertThat(added.store).isEmpty();
    }

    @Test
    void resumed_run_plans_again_what_it_has_not_begun() throws Exception {
        SimulatedMaster lost = master(BILLS, ORDERS.queues(8));
        master(BILLS);
        loseStore(lost);
        lost.reaction = topic -> topic.name().equals("orders") ? Reaction.REJECT : Reaction.ACCEPT;
        Result interrupted = run(cli().maxPauses(0), "repair topic_unavailable master_lacks_topics --yes");
        lost.reaction = _ -> Reaction.ACCEPT;
        lost.update(ORDERS); // a send creates the topic with fewer queues
        passTime();

        assertThat(complete(interrupted).exitCode()).isZero();
        assertThat(lost.store.values()).containsExactly(BILLS, ORDERS.queues(8));
    }

    @Test
    void printed_command_creates_no_queues_in_one_step_after_the_outage_has_ended() throws Exception {
        SimulatedMaster old = master(ORDERS);
        SimulatedMaster other = master(BILLS);
        old.stop();
        other.reaction = _ -> Reaction.REJECT;
        Result failed = repair("topic_unavailable");
        other.reaction = _ -> Reaction.ACCEPT;
        old.start();

        assertThat(complete(failed).out()).isEqualTo("nothing was changed\n");
    }

    @Test
    void change_of_the_group_that_a_repair_copies_or_matches_skips_the_second_step() throws Exception {
        SimulatedMaster small = master(ORDERS, BILLS);
        master(ORDERS, BILLS);
        SimulatedMaster large = master(ORDERS.queues(8), BILLS.queues(8));

        Result result = repairWhile("uneven_queues", () -> {
            large.update(new Topic("orders", 8, 4, 6, 0));
            large.update(BILLS.queues(8).attributes("message.type=FIFO", false));
        });

        assertThat(result.out()).endsWith("0 of 4 changes arrived in the routes\n");
        assertThat(small.store.values()).map(Topic::write).containsOnly(4);
    }

    @Test
    void drain_during_the_wait_stays_and_postpones_the_second_step() throws Exception {
        master(ORDERS);
        SimulatedMaster added = master();

        Result result = repairWhile("broker_without_topics", () -> drain("b2"));

        assertThat(result.exitCode()).as(result.toString()).isOne();
        assertThat(result.out())
                .startsWith("b2: skipped for 1 topic (orders), because the group is not in service (drained)");
        assertThat(added.updates).hasSize(1);
        daemon.routes().restoreWritePermOfBroker("b2", ConnectionId.NONE);
        assertThat(complete(result).exitCode()).isZero();
    }

    @Test
    void drain_between_two_changes_skips_the_later_one() throws Exception {
        master(BILLS, ORDERS);
        SimulatedMaster added = master();
        Runnable drain = once(() -> drain("b2"));
        added.reaction = _ -> {
            drain.run();
            return Reaction.ACCEPT;
        };

        assertThat(repair("broker_without_topics").out()).contains("(drained)");
        assertThat(added.updates).hasSize(1);
    }

    @Test
    void topics_that_somebody_changes_during_the_wait_are_skipped_for_good() throws Exception {
        List<String> names = List.of("deleted", "deleted-here", "resized", "retired", "retyped", "untouched");
        SimulatedMaster old = master(names.stream().map(Topic::new).toArray(Topic[]::new));
        SimulatedMaster added = master();

        Result result = repairWhile("broker_without_topics", () -> {
            old.delete("deleted");
            added.delete("deleted");
            daemon.request(Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV).with("topic", "deleted"));
            added.delete("deleted-here");
            added.update(halfAdded(new Topic("resized").queues(2)));
            old.update(new Topic("retired").perm(4));
            added.update(halfAdded(new Topic("retyped").attributes("message.type=FIFO", false)));
        });

        assertThat(result.exitCode()).as(result.toString()).isOne();
        assertThat(result.out()).isEqualTo("""
                b2: skipped for 5 topics (deleted, deleted-here, resized, retired, retyped), because somebody has changed or deleted the topic meanwhile
                1 of 6 changes arrived in the routes
                """);
        assertThat(result.err()).endsWith(NEXT + "repair broker_without_topics --yes\n");
        assertThat(added.store.values()).filteredOn(topic -> topic.write() > 0).containsExactly(new Topic("untouched"));
    }

    @Test
    void master_that_restarts_during_the_wait_needs_a_new_wait() throws Exception {
        master(ORDERS);
        SimulatedMaster added = master();

        Result result = repairWhile("broker_without_topics", () -> {
            added.stop();
            added.start();
        });

        assertThat(result.out()).contains("the master has restarted or reconnected during the wait");
        assertThat(added.store.values()).containsExactly(halfAdded(ORDERS));
    }

    @Test
    void failure_of_the_old_group_during_the_wait_does_not_stop_the_second_step() throws Exception {
        SimulatedMaster old = master(ORDERS);
        SimulatedMaster added = master();

        assertThat(repairWhile("topic_on_one_broker", old::stop).exitCode()).isZero();
        assertThat(added.store.values()).containsExactly(ORDERS);
    }

    @Test
    void first_step_that_the_routes_lack_gets_no_second_one() throws Exception {
        master(ORDERS);
        SimulatedMaster added = master();
        added.reaction = _ -> Reaction.APPLY_WITHOUT_REGISTRATION;

        Result result = repair("broker_without_topics");

        assertThat(result.exitCode()).as(result.toString()).isOne();
        assertThat(result.out()).contains("the master has accepted the change, but the routes lack it");
        assertThat(added.updates).hasSize(1);
    }

    @Test
    void slave_other_broker_and_closed_port_are_named() throws Exception {
        master(ORDERS);
        master().settings = "brokerName=b2\nbrokerRole=SLAVE\n";
        master().settings = "brokerName=other\n";
        master().close();
        master().permission = 4;

        assertThat(stable(repair("broker_without_topics").out())).isEqualTo("""
                b2: failed for 1 topic (orders), because PEER is a slave
                b3: failed for 1 topic (orders), because PEER is a broker of other, as seen from this machine
                b4: failed for 1 topic (orders), because PEER does not respond: Connection refused
                b5: failed for 1 topic (orders), because PEER is read-only (brokerPermission)
                0 of 4 changes arrived in the routes
                """);
        assertThat(masters).allMatch(master -> master.updates.isEmpty());
    }

    @Test
    void summary_of_a_resumed_run_has_its_changes_and_their_warning() throws Exception {
        master(BILLS, ORDERS);
        master(BILLS, ORDERS);
        SimulatedMaster added = master();
        added.reaction = topic -> topic.write() == 0 ? Reaction.ACCEPT : Reaction.REJECT;
        Result failed = repair("broker_without_topics");
        added.reaction = _ -> Reaction.ACCEPT;

        Result resumed = complete(failed);

        assertThat(resumed.exitCode()).as(resumed.toString()).isZero();
        assertThat(resumed.err())
                .contains("change 2 topics (bills, orders): write queues from 0 to 4, permission from 4 to 6\n")
                .containsOnlyOnce("Keep all consumers running")
                .doesNotContain("No change");
    }

    @Test
    void half_added_queues_open_only_if_that_repair_is_selected() throws Exception {
        master(BILLS, ORDERS);
        SimulatedMaster added = master(halfAdded(ORDERS));

        assertThat(repair("topic_on_one_broker").err()).contains("select --repair open_queues");
        assertThat(added.store).isEqualTo(Map.of("bills", BILLS, "orders", halfAdded(ORDERS)));

        assertThat(repair("topic_on_one_broker --repair open_queues").err()).contains("120 s left");
        assertThat(added.store).isEqualTo(Map.of("bills", BILLS, "orders", ORDERS));
    }

    /** The finding {@code broker_without_topics} ends with the first step if the cluster had only one group. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void command_of_the_manual_opens_the_queues_of_a_run_whose_file_is_lost(int earlierGroups) throws Exception {
        for (int i = 0; i < earlierGroups; i++) {
            master(BILLS, ORDERS);
        }
        SimulatedMaster added = master(halfAdded(BILLS), halfAdded(ORDERS));
        String arguments = "topic_on_one_broker broker_without_topics uneven_queues --repair open_queues";
        assertThat(Checkout.root().resolve("docs/commands.md"))
                .content(UTF_8)
                .contains("mqnamesrv repair " + arguments);

        Result result = repair(arguments);

        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(added.store).isEqualTo(Map.of("bills", BILLS, "orders", ORDERS));
    }

    @Test
    void finding_that_needs_another_command_names_it() throws Exception {
        master(ORDERS);
        drain("b1");

        Result result = repair("topic_unavailable");

        assertThat(result.exitCode()).as(result.toString()).isOne();
        assertThat(stable(result.err()))
                .contains("see mqnamesrv doctor --commands topic_unavailable\n    mqnamesrv drain b1 --undo\n");
        assertThat(daemon.routes().drainedTopicCount("b1")).isPositive();
    }

    @Test
    void finding_that_is_not_yet_confirmed_is_not_repaired() throws Exception {
        SimulatedMaster master = master();
        keepQuerying("invoices"); // its broker can still register at a server that has just started

        Result result = repair("topic_missing");

        assertThat(result.exitCode()).isOne();
        assertThat(result.err()).startsWith("not yet confirmed, and therefore not repaired: invoices.");
        assertThat(master.updates).isEmpty();
    }

    @Test
    void master_that_can_still_register_its_topics_is_no_success() throws Exception {
        SimulatedMaster lost = master(ORDERS);
        master(BILLS);
        lost.stop();
        lost.startEmpty();

        Result result = repair("topic_unavailable master_lacks_topics");

        assertThat(result.exitCode()).as(result.toString()).isOne();
        assertThat(result.err()).contains("waits for b1/0 to register earlier topics again");
        assertThat(lost.updates).isEmpty();
    }

    @Test
    void missing_topic_is_created_on_each_master() throws Exception {
        master();
        master();
        passTime();
        keepQuerying("invoices");

        Result result = repair("topic_missing");

        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(masters).map(master -> master.store.get("invoices")).containsOnly(new Topic("invoices").queues(8));
    }

    @Test
    void invalid_arguments_and_files_are_rejected() throws Exception {
        Path file = Files.writeString(daemon.home().resolve("other.json"), "{\"topic\":\"orders\"}\n");

        assertThat(repair("topic_unavailible").err())
                .isEqualTo("no check has the name topic_unavailible (did you mean topic_unavailable?)\n");
        assertThat(repair("uneven_queues --repair nothing").err()).contains("no repair has this name");
        assertThat(cli().run("repair").err()).startsWith("expected a CHECK, or only --resume FILE");
        assertThat(cli().run("repair", "--resume", file.toString()))
                .isEqualTo(new Result(
                        1, "", file + ": expected a file that mqnamesrv repair has saved, and not yet completed\n"));
    }
}
