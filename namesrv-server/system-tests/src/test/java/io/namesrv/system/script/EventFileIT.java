package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the file that records events across restarts. */
final class EventFileIT {
    @TempDir
    private Path home;

    private List<JSONObject> events() throws IOException {
        return Files.readAllLines(home.resolve("logs/rocketmqlogs/namesrv_events.log")).stream()
                .map(JSON::parseObject)
                .toList();
    }

    @Test
    void event_file_names_the_client_that_removed_a_broker_after_a_restart() throws Exception {
        String removingClient;
        try (DaemonProcess first = new Scripts(home).start("sh", "mqnamesrv")) {
            try (DaemonConnection broker = new DaemonConnection(first.awaitStarted())) {
                TestDaemon.register(broker, TestBroker.master());
                broker.request(TestBroker.master().unregister());
                removingClient = "127.0.0.1:" + broker.localPort();
            }
            first.terminate();
            assertThat(first.awaitExit().exitCode()).isZero();
        }
        long lastSequence = events().getLast().getLongValue("seq");
        try (DaemonProcess second = new Scripts(home).start("sh", "mqnamesrv")) {
            second.awaitStarted();
            second.terminate();
            assertThat(second.awaitExit().exitCode()).isZero();
        }

        assertThat(events())
                .extracting(event -> event.getString("kind"))
                .startsWith("daemon_started", "broker_registered", "topic_created", "topic_created")
                .containsSubsequence("broker_unregistered", "daemon_stopping", "daemon_started", "daemon_stopping");
        assertThat(events())
                .filteredOn(event -> event.getString("kind").equals("broker_unregistered"))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.getString("broker")).isEqualTo("b1");
                    assertThat(event.getString("peer")).isEqualTo(removingClient);
                });
        assertThat(events())
                .filteredOn(event -> event.getLongValue("seq") > lastSequence)
                .extracting(event -> event.getString("kind"))
                .contains("daemon_started");
    }

    @ParameterizedTest
    @CsvSource({"stdout, INFO, true", "json, INFO, true", "stdout, WARN, false"})
    void server_that_logs_to_standard_output_stores_events_with_its_data(String format, String level, boolean printed)
            throws Exception {
        Scripts scripts = new Scripts(home).with("NAMESRV_LOG_FORMAT", format).with("NAMESRV_CONF_LOG_LEVEL", level);
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            await().until(() -> daemon.out().contains("boot success"));
            daemon.terminate();
            daemon.awaitExit();

            assertThat(daemon.out().contains("daemon_started")).as(daemon.out()).isEqualTo(printed);
            assertThat(daemon.err()).isEmpty();
        }
        assertThat(home.resolve(".rocketmq_data/namesrv/namesrv_events.log"))
                .content()
                .contains("daemon_started", "daemon_stopping");
    }
}
