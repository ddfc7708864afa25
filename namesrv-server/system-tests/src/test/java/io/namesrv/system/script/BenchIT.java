package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Scripts;
import java.net.ConnectException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code mqnamesrv bench --start} with the server of the distribution. */
final class BenchIT {
    @Test
    void each_cold_round_has_a_new_process_without_the_variables_of_the_launcher(@TempDir Path home) throws Exception {
        int port = FreePorts.forServer();
        String server = "127.0.0.1:" + port;
        String start =
                "echo \"started$ROCKETMQ_HOME\" >>\"$HOME/starts\"; NAMESRV_CONF_LISTEN_PORT=" + port + " sh mqnamesrv";

        ExitResult result = new Scripts(home)
                .run(
                        "sh",
                        "mqnamesrv",
                        "bench",
                        server,
                        "--start=" + start,
                        "--workload=cold-start,cold-route",
                        "--rounds=2",
                        "--warmup=0",
                        "--json");

        assertThat(result.err()).isEmpty();
        assertThat(result.exitCode()).isZero();
        assertThat(result.out().lines().map(JSON::parseObject))
                .filteredOn(line -> server.equals(line.get("server")))
                .allSatisfy(line -> assertThat(line.getList("values", Double.class))
                        .hasSize(2)
                        .allMatch(value -> value > 0))
                .extracting("workload", "metric")
                .containsExactly(
                        tuple("cold-start", "startMillis"),
                        tuple("cold-start", "firstResponseMillis"),
                        tuple("cold-route", "p50Millis"),
                        tuple("cold-route", "p99Millis"));
        assertThat(home.resolve("starts")).hasContent("started\n".repeat(4));
        assertThatExceptionOfType(ConnectException.class).isThrownBy(() -> new DaemonConnection(port).close());
    }
}
