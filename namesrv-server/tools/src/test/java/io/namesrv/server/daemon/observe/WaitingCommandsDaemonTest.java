package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.ProblemsFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the commands print while a restarted server waits for its brokers. */
final class WaitingCommandsDaemonTest extends ProblemsFixture {
    private static final String WAITING =
            "WAITING This name server has just started, and waits up to 65 s for b1/0 to register.";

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
}
