package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what the commands print while a restarted server waits for its brokers. */
final class WaitingCommandsDaemonTest extends ProblemsFixture {
    private static final String WAITING =
            "WAITING This name server has just started, and waits up to 65 s for b1/0 to register.";

    @RegisterExtension
    final TestDaemon peer = new TestDaemon();

    @BeforeEach
    void restartAndHearOneOfTwoBrokers() throws Exception {
        daemon.with("routeSnapshotEnable", true).restart();
        daemon.register(broker(1, "orders"), broker(2, "orders"));
        daemon.restart();
        daemon.register(broker(2, "orders"));
    }

    private String outputOf(String... command) {
        Result result = new CliInvocation(daemon.home()).run(command);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.out().replaceAll("\\s+", " ");
    }

    @Test
    void status_and_doctor_name_the_broker_until_it_registers() throws Exception {
        assertThat(outputOf("status")).contains("problems none so far", WAITING);
        assertThat(outputOf("doctor")).contains("checks passed so far", WAITING);

        daemon.register(broker(1, "orders"));

        assertThat(outputOf("status")).contains("problems none").doesNotContain("so far", "WAITING");
        assertThat(outputOf("doctor")).contains("checks passed").doesNotContain("so far", "WAITING");
    }

    @Test
    void status_fits_a_small_terminal_and_prints_no_repair_for_brokers_that_are_still_starting() throws Exception {
        for (int number = 3; number < 8; number++) {
            daemon.register(broker(number, "bills-" + number)
                    .addr("127.0.0.1:" + FreePorts.forServer())
                    .with("haServerAddr", "127.0.0.1:10912"));
        }
        daemon.restart();
        daemon.register(broker(1, "orders"), broker(2, "orders"));

        String status =
                new CliInvocation(daemon.home()).terminal(80).run("status").out();

        assertThat(status).contains("broker_lost: b3/0", "WAITING", "--full");
        assertThat(status.lines()).hasSizeLessThanOrEqualTo(24);
        assertThat(new CliInvocation(daemon.home()).run("doctor").out())
                .contains("INFO topic_unavailable")
                .doesNotContain("-t bills");
    }

    @Test
    void explain_and_impact_state_that_they_rest_on_restored_routes() {
        assertThat(outputOf("explain", "orders")).contains("This result rests on restored routes");
        assertThat(new CliInvocation(daemon.home()).run("impact", "b2").out())
                .contains("This result rests on restored routes", "Not yet registered: b1/0");
    }

    private Result impact(String... arguments) {
        return new CliInvocation(daemon.home())
                .run(Stream.concat(Stream.of("impact"), Stream.of(arguments)).toArray(String[]::new));
    }

    @Test
    void impact_is_an_upper_bound_until_the_other_group_registers() throws Exception {
        Result result = impact("b2");

        assertThat(result.exitCode()).isOne();
        assertThat(result.out()).contains("  at most 1 topic would have no writable queue\n    orders\n");
        assertThat(JSON.parseObject(impact("b2", "--json").out()))
                .containsEntry("loss", true)
                .containsEntry("doubt", "at_most");
        assertThat(impact("b1", "b2").out()).contains("\n  1 topic could have no writable queue\n");

        daemon.register(broker(1, "orders"));

        await().until(() -> impact("b2").exitCode() == 0);
        assertThat(JSON.parseObject(impact("b2", "--json").out()).get("doubt")).isNull();
    }

    @Test
    void impact_of_a_restored_master_is_undecided_because_it_can_have_further_topics() throws Exception {
        assertThat(impact("b1").exitCode()).isOne();
        assertThat(impact("b1").out()).contains("cannot tell yet").doesNotContain("every topic");

        daemon.register(broker(1, "orders"));
        await().until(() -> impact("b1").exitCode() == 0);
    }

    @Test
    void impact_after_a_start_without_a_snapshot_allows_for_unknown_brokers() throws Exception {
        daemon.with("routeSnapshotEnable", false).restart();
        daemon.register(broker(1, "orders", "bills"), broker(2, "orders"));

        assertThat(impact("b1").out().replaceAll("\\s+", " "))
                .contains("at most 1 topic would have no writable queue", "has restored no brokers at its start");
        assertThat(impact("b2").exitCode()).isZero();
        for (String member : List.of("b2/0", broker(2).addr())) {
            assertThat(impact(member).exitCode()).as("b2 can have a slave").isOne();
            assertThat(impact(member).out()).contains("cannot tell yet");
        }

        daemon.register(broker(3).id(1).addr("10.3.0.1:10911"));
        assertThat(impact("b3").exitCode())
                .as("the master of b3 can have topics")
                .isOne();

        scanAfter(65_000);
        daemon.register(broker(1, "orders", "bills"), broker(2, "orders"));
        assertThat(impact("b2/0").exitCode()).isZero();
        assertThat(impact("b1").out()).contains("\n  1 topic would have").doesNotContain("has restored");
    }

    @Test
    void impact_allows_for_unknown_brokers_although_a_peer_has_provided_some() throws Exception {
        peer.register(broker(1, "orders"));
        daemon.with("routeSnapshotEnable", false)
                .with("bootstrapPeers", peer.address())
                .restart();
        daemon.register(broker(1, "orders"));

        assertThat(impact("b1").out()).contains("at most 1 topic would have no writable queue");
    }

    @Test
    void wait_accepts_a_configuration_file_beside_the_addresses() throws Exception {
        Path file = Files.writeString(daemon.home().resolve("other.properties"), "adminPort=0\n");

        assertThat(outputOf("wait", "-n", daemon.address(), "-c", file.toString(), "--broker", "b2"))
                .isEqualTo("ready ");
    }

    @Test
    void preview_of_a_drain_is_an_upper_bound_while_the_other_master_is_awaited() {
        Result result = new CliInvocation(daemon.home()).run("drain", "b2", "-n", daemon.address());

        assertThat(result.err())
                .contains(
                        "  at most 1 topic would have no writable queue\n",
                        "warning: producers cannot send to at most 1 topic without b2\n");
    }

    @Test
    void impact_of_a_member_is_undecided_until_the_others_of_its_group_register() throws Exception {
        TestBroker[] group = {
            broker(3, "bills"),
            broker(3, "bills").id(1).addr("10.3.0.1:10911"),
            broker(3, "bills").id(2).addr("10.3.0.2:10911")
        };
        daemon.register(group);
        daemon.restart();

        Result result = impact("b3/2");

        assertThat(result.exitCode()).isOne();
        assertThat(result.out())
                .contains("  cannot tell yet: the result depends on brokers that have not registered since the start\n")
                .doesNotContain("every topic");
        assertThat(JSON.parseObject(impact("b3/2", "--json").out()))
                .containsEntry("loss", true)
                .containsEntry("doubt", "undecided");

        daemon.register(group);

        await().until(() -> impact("b3/2").exitCode() == 0);
        assertThat(impact("b3/2").out()).contains("every topic would keep");
    }
}
