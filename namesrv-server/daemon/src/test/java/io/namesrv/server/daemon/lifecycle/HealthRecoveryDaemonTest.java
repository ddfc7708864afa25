package io.namesrv.server.daemon.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.file.Quarantine;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.ManualJobs;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.Request;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that health checks recover when their cause has ended, without a restart and without a further change. */
final class HealthRecoveryDaemonTest extends ProblemsFixture {
    private List<String> failedChecks() throws Exception {
        return http.json("/healthz").getList("checks", JSONObject.class).stream()
                .filter(check -> !check.getBooleanValue("ok"))
                .map(check -> check.getString("name"))
                .toList();
    }

    private void writeSnapshotsFor(ManualJobs jobs, int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(1_000);
            jobs.run("route snapshot", Duration.ofSeconds(1));
        }
    }

    @Test
    void snapshot_checks_recover_after_the_directory_has_returned() throws Exception {
        Path directory = daemon.home().resolve("snapshots");
        Path moved = daemon.home().resolve("moved");
        try (ManualJobs jobs =
                new ManualJobs(daemon.with("routeSnapshotEnable", true).with("routeSnapshotDir", directory))) {
            daemon.register(broker(1, "orders"));
            writeSnapshotsFor(jobs, 2);
            Files.move(directory, moved);
            Files.createFile(directory);
            daemon.register(broker(2, "orders"));
            writeSnapshotsFor(jobs, 1);
            assertThat(failedChecks()).containsExactly("snapshot", "routeSnapshotDir");

            Files.delete(directory);
            Files.move(moved, directory);
            writeSnapshotsFor(jobs, 25);

            assertThat(failedChecks()).isEmpty();
        }
    }

    @Test
    void key_value_check_recovers_without_a_further_write() throws Exception {
        try (ManualJobs jobs = new ManualJobs(daemon)) {
            daemon.breakDisk();
            assertThat(daemon.request(Request.putKey("n", "k", "v")).code()).isNotZero();
            assertThat(failedChecks()).containsExactly("kvConfigPath");

            daemon.repairDisk();
            jobs.run("fallbacks", Duration.ofSeconds(30));

            assertThat(failedChecks()).isEmpty();
        }
    }

    @Test
    void check_of_damaged_files_recovers_when_they_are_deleted() throws Exception {
        Files.writeString(daemon.dataFile("kvConfig.json"), "{\"configTable\":");
        Files.writeString(daemon.dataFile("kvConfig.json.bak"), "{\"configTable\":{}}");
        try (ManualJobs jobs = new ManualJobs(daemon)) {
            jobs.run("fallbacks", Duration.ofSeconds(30));
            assertThat(failedChecks()).containsExactly("files");

            for (Path damaged : Quarantine.since(daemon.dataFile("kvConfig.json"), Instant.EPOCH)) {
                Files.delete(damaged);
            }
            jobs.run("fallbacks", Duration.ofSeconds(30));

            assertThat(failedChecks()).isEmpty();
        }
    }

    @Test
    void connection_check_fails_while_the_server_is_full_and_then_recovers() throws Exception {
        try (ManualJobs jobs = new ManualJobs(daemon.with("connectionsMax", 4))) {
            List<DaemonConnection> clients = new ArrayList<>();
            assertThatIOException().isThrownBy(() -> {
                for (int i = 0; i < 10; i++) {
                    clients.add(daemon.connect());
                    clients.get(i).request(Request.route("orders"));
                }
            });
            await().until(() -> failedChecks().contains("connections"));
            for (int i = 0; i < 29; i++) {
                jobs.run("throughput sampler", Duration.ofSeconds(1));
            }
            assertThat(failedChecks()).containsExactly("connections");

            for (DaemonConnection client : clients) {
                client.close();
            }

            await().untilAsserted(() -> assertThat(failedChecks()).isEmpty());
        }
    }
}
