package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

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
        long lastSequence = events().get(events().size() - 1).getLongValue("seq");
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
}
