package io.namesrv.server.daemon.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the command {@code wait}. */
class WaitDaemonTest {
    private static final Result READY = new Result(0, "ready\n", "");
    private static final String RESTORED = "in the routes, but not registered at this server";

    /** Longer than the admin server reuses its list of brokers. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final int adminPort = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with(clock)
            .with("adminPort", adminPort)
            .with("routeSnapshotEnable", true)
            .with("scanNotActiveBrokerInterval", 100);

    private Result check(String... options) {
        pause();
        return new CliInvocation(daemon.home())
                .run(Stream.concat(Stream.of("wait", "--timeout", "0"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static void pause() {
        await().pollDelay(PAUSE).until(() -> true);
    }

    /** Advances the clock, and waits for a scan, because a server whose scan is late is not ready. */
    private void pass(long millis) {
        clock.advance(millis);
        await().until(() -> new Http(adminPort).get("/readyz").statusCode() == 200);
        daemon.internals().scanNow();
    }

    private static Result missing(String... items) {
        return new Result(1, "", "timed out after 0 s while waiting for:\n  " + String.join("\n  ", items) + "\n");
    }

    /** Returns an invocation that runs one step in each pause, and times out after the last step. */
    private CliInvocation withSteps(ThrowingCallable... steps) {
        Queue<ThrowingCallable> remaining = new ArrayDeque<>(List.of(steps));
        return new CliInvocation(daemon.home()).maxPauses(steps.length).duringPauses(() -> {
            if (!remaining.isEmpty()) {
                assertThatCode(remaining.remove()).doesNotThrowAnyException();
                pause();
            }
        });
    }

    @Test
    void command_outlasts_the_start_of_the_server_and_shows_each_new_state_at_a_terminal() throws Exception {
        daemon.stop();

        Result result = withSteps(() -> {}, daemon::restart, () -> {}, () -> daemon.register(TestBroker.master()))
                .terminal(80)
                .run("wait");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).isEqualTo("ready\n");
        assertThat(result.err().lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("waiting for the name server: cannot reach"),
                        line -> assertThat(line).isEqualTo("waiting for 1 master: 0 registered"));
    }

    @Test
    void redirected_output_has_no_progress() {
        assertThat(withSteps(() -> daemon.register(TestBroker.master())).run("wait"))
                .isEqualTo(READY);
    }

    @Test
    void restored_brokers_count_only_after_their_registration() throws Exception {
        daemon.register(TestBroker.master(), TestBroker.slave());
        daemon.restart();

        assertThat(check())
                .isEqualTo(missing(
                        "b1/0 at 10.0.0.1:10911: " + RESTORED,
                        "b1/1 at 10.0.0.2:10911: " + RESTORED,
                        "1 master: 0 registered"));
        assertThat(check("--masters", "1", "--broker", "b1", "--topic", "t1"))
                .isEqualTo(missing(
                        "1 master: 0 registered",
                        "b1: " + RESTORED,
                        "topic t1: no group with a writable queue has a registered master"));
        assertThat(check("--masters", "0")).isEqualTo(READY);

        daemon.register(TestBroker.master());
        assertThat(check()).isEqualTo(missing("b1/1 at 10.0.0.2:10911: " + RESTORED));
        assertThat(check("--masters", "1", "--broker", "b1", "--topic", "t1")).isEqualTo(READY);

        daemon.register(TestBroker.slave());
        assertThat(check()).isEqualTo(READY);
    }

    @Test
    void restored_broker_that_expires_stays_missing() throws Exception {
        daemon.register(TestBroker.numbered(1), TestBroker.numbered(2));
        daemon.restart();

        Result result = withSteps(() -> {
                    while (daemon.brokerGroups().contains("b2")) {
                        pass(20_000);
                        daemon.register(TestBroker.numbered(1));
                    }
                })
                .run("wait");

        assertThat(result).isEqualTo(new Result(1, "", """
                        timed out after 120 s while waiting for:
                          b2/0 at 10.1.0.3:10911: removed before it registered
                        """));
    }

    @Test
    void stopped_broker_of_this_machine_is_missing_until_the_waiting_time_ends() throws Exception {
        TestBroker stopped = TestBroker.numbered(2)
                .addr("127.0.0.1:" + FreePorts.forServer())
                .with("haServerAddr", "127.0.0.1:10912");
        daemon.register(TestBroker.master(), stopped);
        daemon.restart();
        daemon.register(TestBroker.master());

        assertThat(check()).isEqualTo(missing("b2/0: not registered since the start"));

        pass(65_000);
        daemon.register(TestBroker.master());
        assertThat(check()).isEqualTo(READY);
    }

    @Test
    void restored_broker_that_returns_at_another_address_is_not_missing() throws Exception {
        daemon.register(TestBroker.master());
        daemon.restart();

        assertThat(withSteps(() -> daemon.register(TestBroker.master().addr("10.0.0.9:10911")))
                        .run("wait"))
                .isEqualTo(READY);
    }

    @Test
    void named_group_needs_its_master_and_a_named_member_only_itself() throws Exception {
        daemon.register(
                TestBroker.master(), TestBroker.slave(), TestBroker.numbered(2).name("b2,east"));
        daemon.request(TestBroker.master().unregister());

        assertThat(check("--broker", "b1,b1/1,b1/2", "--broker", "b2,east", "--masters", "2"))
                .isEqualTo(missing("2 masters: 1 registered", "b1: has no master", "b1/2: not registered"));
    }

    @Test
    void topic_needs_a_writable_queue() throws Exception {
        daemon.register(TestBroker.master()
                .topics(new Topic("orders"), new Topic("archive").perm(4), new Topic("closed", 4, 0, 6, 0)));

        assertThat(check("--topic", "odrers,orders,archive", "--topic", "closed"))
                .isEqualTo(missing(
                        "topic odrers: no route for this topic (similar names: orders)",
                        "topic archive: no writable queue",
                        "topic closed: no writable queue"));

        daemon.request(Request.of(RequestCode.WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        assertThat(check("--topic", "orders")).isEqualTo(missing("topic orders: no writable queue"));
    }

    @Test
    void server_that_rejects_route_queries_is_missing() throws Exception {
        daemon.with("needWaitForService", true).restart();
        daemon.register(TestBroker.master());

        Result result = check();

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("\n  the name server: ", "needWaitForService");
    }

    @Test
    void timeout_without_a_server_exits_with_69() {
        Result result = new CliInvocation(daemon.home())
                .maxPauses(Integer.MAX_VALUE)
                .duringPauses(WaitDaemonTest::pause)
                .run("wait", "--timeout", "1", "--admin", "127.0.0.1:" + FreePorts.forServer());

        assertThat(result.exitCode()).isEqualTo(69);
        assertThat(result.err())
                .startsWith("timed out after 1 s while waiting for:\n  the name server: cannot reach the admin server");
    }

    @Test
    void denied_access_ends_the_wait_immediately() throws Exception {
        daemon.with("adminToken", "token-of-the-server").restart();
        CliInvocation invocation = new CliInvocation(daemon.home());

        Result result = invocation.run("wait", "--admin", "127.0.0.1:" + adminPort);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("NAMESRV_ADMIN_TOKEN");
        assertThat(invocation.pauses()).isEmpty();
        assertThat(check("--masters", "0")).isEqualTo(READY);
    }

    @ParameterizedTest
    @CsvSource({
        "--timeout, -1, --timeout: -1 (expected: 0..86400)",
        "--masters, -1, --masters: -1 (expected: 0 or more)",
        "--broker, '', --broker: the name is empty",
        "--topic, ',', --topic: the name is empty"
    })
    void invalid_value_is_rejected(String option, String value, String message) {
        assertThat(new CliInvocation(daemon.home()).run("wait", option, value))
                .isEqualTo(new Result(1, "", message + "\n"));
    }
}
