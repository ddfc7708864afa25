package io.namesrv.server.daemon.cluster;

import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CommandResult;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.OlderPeer;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code mqnamesrv drain} with two servers. */
class DrainDaemonTest {
    @RegisterExtension
    final TestDaemon first = new TestDaemon();

    @RegisterExtension
    final TestDaemon second = new TestDaemon();

    private String bothAddresses() {
        return first.address() + ";" + second.address();
    }

    private static List<Integer> perms(TestDaemon daemon) {
        return daemon.routes().pickupTopicRouteData("t1", false).orElseThrow().queueDatas().stream()
                .map(QueueData::perm)
                .toList();
    }

    @Test
    void drain_wipes_the_write_permission_on_all_servers_and_undo_restores_it() throws Exception {
        first.register(master(), numbered(2));
        second.register(master(), numbered(2));

        CommandResult drainResult = CommandResult.run("drain", "b1", "--on", bothAddresses());

        assertThat(drainResult.exitCode()).isZero();
        assertThat(drainResult.lines())
                .startsWith(
                        first.address() + ": write permission removed, 2 topics",
                        second.address() + ": write permission removed, 2 topics")
                .anySatisfy(
                        line -> assertThat(line)
                                .matches(
                                        "All producers will have refreshed their routes at \\d\\d:\\d\\d:\\d\\d, in (60|59|58) s."))
                .anySatisfy(line -> assertThat(line).startsWith("Note: ").contains("can end the drain"))
                .hasSize(4);
        assertThat(perms(first)).containsExactly(4);
        assertThat(perms(second)).containsExactly(4);

        CommandResult undoResult = CommandResult.run("drain", "b1", "--undo", "--on", bothAddresses());

        assertThat(undoResult.exitCode()).isZero();
        assertThat(undoResult.lines())
                .contains(
                        first.address() + ": write permission restored, 2 topics",
                        second.address() + ": broker is writable in the routes of 2 topics: t1, t2");
        assertThat(perms(first)).containsExactly(6);
        assertThat(CommandResult.run("drain", "b1", "--undo", "--on", bothAddresses())
                        .lines())
                .startsWith(
                        first.address() + ": write permission unchanged, nothing to restore",
                        second.address() + ": write permission unchanged, nothing to restore");
    }

    @Test
    void server_with_two_names_is_reported_once() throws Exception {
        first.register(master());
        String alias = "localhost:" + first.port();
        String servers = first.address() + "\uFF1B" + alias;
        CommandResult.run("drain", "b1", "--on", servers);

        assertThat(CommandResult.run("drain", "b1", "--undo", "--on", servers).lines())
                .startsWith(
                        first.address() + ": write permission restored, 2 topics",
                        alias + " is the same name server as " + first.address());
    }

    @Test
    void named_topic_without_a_route_verifies_nothing() throws Exception {
        first.register(master());

        CommandResult result = CommandResult.run("drain", "b1", "--on", first.address(), "--topic", "t1,typo");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).doesNotContain("cannot calculate the impact");
        assertThat(result.lines()).contains(first.address() + ": not all routes could be checked: no route for typo");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repeated_drains_and_undos_keep_read_only_topics(boolean sticky) throws Exception {
        first.with("permWipeSticky", sticky).restart();
        TestBroker broker = master().topics(new Topic("t1", 4, 4, 4, 0), new Topic("t2"));
        first.register(broker);
        second.register(broker);
        // The drain does not reach the second server.
        CommandResult.run("drain", "b1", "--on", first.address());
        CommandResult.run("drain", "b1", "--on", first.address());

        for (int i = 0; i < 2; i++) {
            CommandResult undo = CommandResult.run("drain", "b1", "--undo", "--on", bothAddresses());

            assertThat(undo.exitCode()).isZero();
            assertThat(undo.lines())
                    .contains(
                            first.address() + ": broker is writable in the routes of 1 topic: t2",
                            second.address() + ": broker is writable in the routes of 1 topic: t2")
                    .hasSize(5);
        }
    }

    @Test
    void drain_in_a_script_shows_the_impact_and_continues() throws Exception {
        second.register(master(), numbered(2).topics(new Topic("t2"), new Topic("t3")));

        CommandResult result = CommandResult.run("drain", "b1", "--on", bothAddresses());

        assertThat(result.err()).startsWith("""
                If you stop b1 after the drain:
                  1 topic would have no writable queue
                    t1
                  1 topic would have no readable queue
                    t1
                warning: producers cannot send to 1 topic without b1
                """);
        assertThat(result.exitCode()).isZero();
        assertThat(perms(second)).containsExactly(4);
    }

    @Test
    void drain_on_a_terminal_asks_only_before_a_topic_becomes_unwritable() throws Exception {
        first.register(master(), numbered(2).topics(new Topic("t1"), new Topic("t2")));

        assertThat(drainTyping("", "b2").err())
                .startsWith(
                        "If you stop b2 after the drain:\n  every topic would keep at least half of its queues\nDraining.");
        for (String input : List.of("", "\n", "no\n")) {
            CliInvocation.Result cancelled = drainTyping(input, "b1");
            assertThat(cancelled.exitCode()).isEqualTo(1);
            assertThat(cancelled.err()).endsWith("Drain b1 anyway? [y/N] cancelled, nothing was changed\n");
        }
        assertThat(perms(first)).containsExactly(6, 4);

        drainTyping("y\n", "b1");
        assertThat(perms(first)).containsExactly(4, 4);
        drainTyping("", "b1", "--undo");
        assertThat(perms(first)).containsExactly(6, 4);
        drainTyping("", "b1", "--yes");
        assertThat(perms(first)).containsExactly(4, 4);
    }

    @Test
    void group_that_is_late_wherever_it_is_listed_is_no_replacement() throws Exception {
        FakeMonotonicClock clock = new FakeMonotonicClock();
        second.with(clock).restart();
        TestBroker other = numbered(2).topics(new Topic("t1"), new Topic("t2"));
        second.register(master(), other);
        clock.advance(71_000);
        second.register(master());

        assertThat(drainTyping("n\n", "b1", "--on", second.address())).isEqualTo(new CliInvocation.Result(1, "", """
                If you stop b1 after the drain:
                  2 topics would have no writable queue
                    t1
                    t2
                  2 topics would have no readable queue
                    t1
                    t2
                not counted as a replacement (provisional, late, silent or rejected): b2/0
                warning: producers cannot send to 2 topics without b1
                Drain b1 anyway? [y/N] cancelled, nothing was changed
                """));

        first.register(master(), other);
        assertThat(drainTyping("", "b1", "--on", second.address()).err())
                .startsWith(
                        "If you stop b1 after the drain:\n  every topic would keep at least half of its queues\nDraining.");
        assertThat(perms(second)).containsExactly(4, 6);
    }

    @Test
    void restored_group_is_a_replacement_only_after_it_has_registered() throws Exception {
        first.with("routeSnapshotEnable", true).restart();
        TestBroker other = numbered(2).topics(new Topic("t1"), new Topic("t2"));
        first.register(master(), other);
        first.restart();

        assertThat(drainTyping("n\n", "b1").err())
                .contains("rejected): b2/0\nwarning: producers cannot send to at most 2 topics");
        first.register(master(), other);
        assertThat(drainTyping("", "b1").exitCode()).isZero();
    }

    @Test
    void drain_after_a_start_succeeds_only_if_it_outlasts_the_registration() throws Exception {
        first.with("routeSnapshotEnable", true).restart();
        first.register(master());
        first.restart();
        CliInvocation cli = new CliInvocation(first.home()).maxPauses(2);

        CliInvocation.Result early = cli.run("drain", "b1", "-n", first.address());
        assertThat(early.exitCode()).isOne();
        assertThat(early.out()).contains("its registration will end the drain. Repeat the command in a minute.\n");

        cli.duringPauses(() -> assertThatNoException().isThrownBy(() -> first.register(master())));
        assertThat(cli.run("drain", "b1", "-n", first.address()).exitCode()).isZero();
        first.register(master());
        assertThat(perms(first)).containsExactly(4);
    }

    @Test
    void impact_is_shown_if_the_states_of_the_brokers_cannot_be_read() throws Exception {
        first.with("connectionsMax", 1).restart();
        first.register(master());
        // Local operators have ten places above the limit. The last one remains for the route queries.
        for (int i = 0; i < 9; i++) {
            first.connect().request(Request.of(RequestCode.GET_BROKER_CLUSTER_INFO));
        }

        assertThat(drainTyping("n\n", "b1").err())
                .contains(
                        "warning: cannot read the states of the brokers at " + first.address() + ": no response: ",
                        "warning: producers cannot send to 2 topics without b1");
    }

    @Test
    void drain_on_a_terminal_asks_if_the_impact_is_unknown() throws Exception {
        first.with("enableAllTopicList", false).restart();
        first.register(master());

        assertThat(drainTyping("n\n", "b1")).isEqualTo(new CliInvocation.Result(1, "", """
                warning: cannot calculate the impact: no server returned its topic list
                Drain b1 anyway? [y/N] cancelled, nothing was changed
                """));
    }

    private CliInvocation.Result drainTyping(String input, String... arguments) {
        Stream<String> all = Stream.concat(Stream.of("drain", "--on", first.address()), Stream.of(arguments));
        return new CliInvocation(first.home()).typing(input).run(all.toArray(String[]::new));
    }

    @Test
    void drain_is_partial_if_a_server_is_unreachable() throws Exception {
        first.register(master());
        String down = "127.0.0.1:" + FreePorts.forServer();

        CommandResult drainResult = CommandResult.run("drain", "b1", "--on", first.address() + ";" + down);

        assertThat(drainResult.exitCode()).isEqualTo(1);
        assertThat(drainResult.lines())
                .anySatisfy(line -> assertThat(line).startsWith(down + ": no response: "))
                .anySatisfy(line -> assertThat(line)
                        .isEqualTo("PARTIAL: 1 of 2 name servers; clients of the others continue to write to b1."
                                + " Repeat the command."));
        CommandResult unanswered = CommandResult.run("drain", "b1", "--on", down);
        assertThat(unanswered.exitCode()).isEqualTo(69);
        assertThat(unanswered.lines()).endsWith("No name server responds. Check the addresses.");
    }

    @Test
    void last_group_is_not_suggested_in_place_of_a_missing_one() throws Exception {
        first.register(master());

        assertThat(CommandResult.run("drain", "b2", "--on", first.address()).lines())
                .containsExactly("No name server knows a broker b2 (broker groups: b1).");
    }

    @Test
    void unknown_broker_name_is_reported() throws Exception {
        first.register(master());
        second.register(master());

        CommandResult drainResult = CommandResult.run("drain", "b\u001b9", "--on", bothAddresses());

        assertThat(drainResult.exitCode()).isEqualTo(1);
        assertThat(drainResult.lines()).containsExactly("No name server knows a broker b\\u001B9 (broker groups: b1).");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"b-2 | did you mean b2?", "b1/1 | did you mean b1?", "b3 | broker groups: b1, b2"})
    void mistyped_name_gets_one_line_that_suggests_only_an_unambiguous_group(String typed, String hint)
            throws Exception {
        first.register(master(), numbered(2));
        var expected = new CommandResult(1, "No name server knows a broker " + typed + " (" + hint + ").\n", "");

        assertThat(CommandResult.run("drain", typed, "--on", bothAddresses())).isEqualTo(expected);
        assertThat(CommandResult.run("drain", typed, "--undo", "--on", bothAddresses()))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void undo_succeeds_for_a_lost_broker_but_not_for_a_mistyped_name(boolean sticky) throws Exception {
        first.with("permWipeSticky", sticky).restart();
        first.register(master());
        assertThat(CommandResult.run("drain", "b1", "--on", first.address()).exitCode())
                .isZero();
        first.request(master().unregister());
        await().until(() -> first.internals().lostBrokers().list().size() == 1);

        assertThat(CommandResult.run("drain", "b1", "--undo", "--on", first.address())
                        .exitCode())
                .isZero();
        assertThat(CommandResult.run("drain", "b2", "--undo", "--on", first.address())
                        .exitCode())
                .isOne();
    }

    @Test
    void output_says_how_to_remove_a_stored_name() throws Exception {
        first.with("permWipeSticky", true).restart();
        first.register(master());
        second.register(master());

        CommandResult drainResult = CommandResult.run("drain", "a|b", "--on", bothAddresses());

        assertThat(drainResult.lines())
                .contains("The name a|b is stored (permWipeSticky): if a broker with this name registers, producers"
                        + " cannot use it. To remove the name, run: mqnamesrv drain 'a|b' --undo --on "
                        + first.address());
        CommandResult undo = CommandResult.run("drain", "a|b", "--undo", "--on", first.address());
        assertThat(undo.exitCode()).isZero();
        assertThat(undo.out()).doesNotContain("knows a broker", "is writable");
        assertThat(first.controller().kvConfig().getKVListByNamespace("WRITE_PERM_WIPED"))
                .isEmpty();
    }

    @Test
    void note_about_registrations_is_omitted_only_if_all_servers_store_the_drain() throws Exception {
        first.with("permWipeSticky", true).restart();
        first.register(master());
        second.register(master());

        assertThat(CommandResult.run("drain", "b1", "--on", first.address()).lines())
                .last()
                .asString()
                .startsWith("All producers will have refreshed");
        assertThat(CommandResult.run("drain", "b1", "--on", bothAddresses()).out())
                .contains("without permWipeSticky");
        String withUnreachable = first.address() + ";127.0.0.1:" + FreePorts.forServer();
        assertThat(CommandResult.run("drain", "b1", "--on", withUnreachable).out())
                .contains("PARTIAL: 1 of 2")
                .doesNotContain("without permWipeSticky");
    }

    @Test
    void undo_after_a_bootstrap_from_an_earlier_release_explains_that_the_broker_must_register() throws Exception {
        first.with("permWipeSticky", true).restart();
        first.register(master());
        CommandResult.run("drain", "b1", "--on", first.address());
        try (FakeNamesrv older = OlderPeer.EARLIER_RELEASE.relaying(first)) {
            second.with("bootstrapPeers", older.address()).restart();
        }

        assertThat(CommandResult.run("drain", "b1", "--undo", "--on", second.address())
                        .lines())
                .contains(second.address() + ": broker is not writable yet: its master must first register at this name"
                        + " server with writable topics");

        second.register(master());
        assertThat(perms(second)).containsExactly(6);
    }

    @Test
    void json_output_contains_all_results() throws Exception {
        first.register(master());
        second.register(master());

        JSONObject json = JSON.parseObject(CommandResult.run("drain", "b1", "--json", "--on", bothAddresses())
                .out());

        assertThat(json.getString("broker")).isEqualTo("b1");
        assertThat(json.getBooleanValue("well")).isTrue();
        assertThat(json.getString("noticedAt")).matches("\\d{4}-.*Z");
        JSONObject server = json.getJSONArray("servers").getJSONObject(1);
        assertThat(server.getString("server")).isEqualTo(second.address());
        assertThat(server.getIntValue("topics")).isEqualTo(2);
        assertThat(server.getIntValue("writable")).isZero();
    }

    @Test
    void drain_without_servers_is_rejected() {
        assertThat(CommandResult.run("drain", "b1", "--on", ";"))
                .isEqualTo(new CommandResult(1, "", "name servers: 0 (expected: 1..16)\n"));
    }

    @Test
    void drain_that_ends_during_the_wait_is_a_failure() throws Exception {
        first.register(master());

        CliInvocation.Result result =
                drainAndWait(() -> first.routes().restoreWritePermOfBroker("b1", ConnectionId.NONE));

        assertThat(result.exitCode()).isOne();
        assertThat(result.err())
                .endsWith(first.address() + ": the drain has ended early for 2 topics: t1, t2. Repeat the command.\n");
    }

    @Test
    void server_that_stops_during_the_wait_is_a_failure() throws Exception {
        first.register(master());
        String address = first.address();

        CliInvocation.Result result = drainAndWait(first.controller()::close);

        assertThat(result.exitCode()).isOne();
        assertThat(result.err()).contains(address + ": cannot check that the drain has lasted: ");
    }

    private CliInvocation.Result drainAndWait(Runnable duringTheWait) {
        return new CliInvocation(first.home())
                .maxPauses(0)
                .duringPauses(duringTheWait)
                .run("drain", "b1", "-n", first.address(), "--no-impact", "--wait");
    }

    @Test
    void servers_that_hear_a_master_decide_on_its_zone() throws Exception {
        TestBroker staying = TestBroker.numbered(2).with("__ZONE_NAME", "east");
        first.with("routeSnapshotEnable", true).restart();
        first.register(master().with("__ZONE_NAME", "east"), staying);
        second.register(master().addr("10.2.0.1:10911").with("__ZONE_NAME", "west"), staying);
        String warning = "warning: the name servers disagree on the zone of b1 (east at %s, west at %s); --zone east ";

        assertThat(drainEast().err())
                .startsWith(warning.formatted(first.address(), second.address()) + "includes it\n");

        first.restart();
        first.register(staying);
        assertThat(drainEast().err())
                .startsWith(warning.formatted(first.address(), second.address()) + "omits it\n")
                .contains("mqnamesrv drain b2 --undo");
    }

    private CommandResult drainEast() {
        return CommandResult.run("drain", "--zone", "east", "-n", first.address() + ";" + second.address());
    }
}
