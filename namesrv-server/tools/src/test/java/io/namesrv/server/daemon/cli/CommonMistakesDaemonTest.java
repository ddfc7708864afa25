package io.namesrv.server.daemon.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.ProblemsFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a likely mistake gets its cause and one next step. */
class CommonMistakesDaemonTest extends ProblemsFixture {
    private Result run(String line) {
        return new CliInvocation(daemon.home()).with("adminPort", port).run(line.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stop           | 1 | unknown command stop (to stop the name server, run: mqshutdown namesrv)
            doctor orders  | 1 | Unmatched argument at index 1: 'orders' (for one topic, use mqnamesrv explain)
            route -t t1    | 1 | Unknown option: '-t' (type the topic without -t)
            clients orders | 0 | for the clients of a topic, use --topic
            impact brokera | 1 | broker "brokera" matches no registered broker (did you mean broker-a?)
            compare        | 1 | the name server on this machine has no list of all name servers: name them as arguments, or set comparePeers
            """)
    void mistake_gets_a_hint(String line, int exitCode, String message) throws Exception {
        daemon.register(broker(1, "orders").name("broker-a"));

        Result result = run(line);

        assertThat(result.err().lines()).contains(message);
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void metrics_port_is_named() throws Exception {
        int metricsPort = FreePorts.forServer();
        daemon.with("metricsPort", metricsPort).restart();

        assertThat(run("status --admin 127.0.0.1:" + metricsPort).err())
                .startsWith("not found (this is the metrics port; ");
        assertThat(http.get("/none").body()).doesNotContain("metrics port");
    }
}
