package io.namesrv.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.TestDaemon;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the arguments, output and exit codes of {@code bench}. */
@Isolated("starts processes")
final class BenchCommandTest {
    private static final String SHORT_RUN = "-w route-16x32 --rounds 2 --seconds 0.02 --warmup 0.01";

    @RegisterExtension
    private final TestDaemon daemon = new TestDaemon();

    private static Result bench(int port, String options) {
        return new CliInvocation(Path.of("none")).run(("bench 127.0.0.1:" + port + " " + options).split(" ", -1));
    }

    @Test
    void table_has_medians_ranges_and_ratios() {
        Result result = bench(daemon.port(), SHORT_RUN);

        assertThat(result.err()).isEmpty();
        assertThat(result.exitCode()).isZero();
        assertThat(result.out().replaceAll(" +[\\d,.]+(?= )", " N").replaceAll(" +", " "))
                .matches("(?s)route-16x32\nMETRIC SERVER MEDIAN MIN MAX RATIO TO BASELINE\nqueries/s 127.0.0.1:"
                        + daemon.port() + " N N N 1.00x \\S+x\nqueries/s echo N N N \\S+x 1.00x\n.*");
    }

    @Test
    void json_has_the_value_of_each_round() {
        Result result = bench(daemon.port(), SHORT_RUN + " --json");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out().replaceAll("\\d+\\.[\\dE-]+(?=[,\\]])", "N")).startsWith("""
                {"workload":"route-16x32","server":"127.0.0.1:%s","metric":"queriesPerSecond","median":N,"values":[N,N]}
                {"workload":"route-16x32","server":"echo","metric":"queriesPerSecond","median":N,"values":[N,N]}
                """.formatted(daemon.port()));
    }

    @Test
    void invalid_arguments_are_rejected() {
        String ranges = "expected: --rounds 1..100; --seconds 0.01..60; --warmup 0..60";
        Map.of(
                        "--rounds 0",
                        ranges,
                        "--seconds NaN",
                        ranges,
                        "--warmup 61",
                        ranges,
                        "-w rout",
                        "unknown workload rout (--help lists the workloads)",
                        "-w route,cold-route",
                        "cold-route needs newly started servers and must run first",
                        "-w storm\uFF0C\u00A0heap-topics",
                        "heap-topics needs newly started servers and must run first",
                        "-w heap-topics,heap-connections",
                        "heap-connections needs newly started servers and must run first",
                        "-w cold",
                        "cold-start needs --start",
                        "--start true --start true",
                        "number of --start options: 2 (expected: 1, one for each server)",
                        "127.0.0.1:x",
                        "invalid address: 127.0.0.1:x (expected: HOST:PORT or [IPV6]:PORT, with a port of 1..65535)")
                .forEach((options, message) ->
                        assertThat(bench(daemon.port(), options)).isEqualTo(new Result(1, "", message + "\n")));
    }

    @Test
    @NeedsPosix
    void start_command_that_resembles_an_escape_stays_unchanged() throws Exception {
        Path file = daemon.home().resolve("started");
        String command = "printf %s '\\u00E9' > '" + file + "'";

        new CliInvocation(daemon.home())
                .run("bench", "127.0.0.1:" + FreePorts.forServer(), "-w", "cold-start", "--start", command);

        assertThat(file).hasContent("\\u00E9");
    }

    @Test
    void production_cannot_follow_another_workload_in_the_same_process() {
        assertThat(bench(daemon.port(), "-w storm,production"))
                .isEqualTo(new Result(1, "", "production needs newly started servers and must run first\n"));
    }

    @Test
    void unreachable_server_exits_with_69() throws Exception {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            int port = notListening.getLocalPort();

            assertThat(bench(port, "--json"))
                    .isEqualTo(new Result(69, "", "127.0.0.1:" + port + ": Connection refused\n"));
        }
    }
}
