package io.namesrv.server.route.snapshot;

import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.server.support.ManualJobs;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks when a server writes and loads its snapshot. {@link SnapshotTest} checks the content. */
final class SnapshotSettingsDaemonTest {
    private static final Clock START = Clock.fixed(Instant.parse("2026-05-01T10:00:00Z"), ZoneOffset.UTC);

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(clock).with(START).with("routeSnapshotEnable", true);

    private SnapshotDirectory directory() {
        return new SnapshotDirectory(daemon.home().resolve(".rocketmq_data/namesrv/routeinfo"));
    }

    private static void passSecond(ManualJobs jobs) {
        jobs.run("route snapshot", Duration.ofSeconds(1));
    }

    @Test
    void few_changes_are_saved_within_a_second_and_many_immediately() throws Exception {
        try (ManualJobs jobs = new ManualJobs(daemon.with("routeSnapshotChangeThreshold", 10))) {
            daemon.register(master());
            jobs.runSubmitted();
            assertThat(directory().inc(0)).doesNotExist();
            passSecond(jobs);
            assertThat(directory().inc(0)).content().contains(TestBroker.ADDR);

            daemon.register(numbered(2), numbered(3), numbered(4));
            jobs.runSubmitted();
            assertThat(directory().inc(0)).content().contains(numbered(4).addr());
        }
    }

    @Test
    void full_snapshot_is_written_after_the_configured_interval() throws Exception {
        try (ManualJobs jobs = new ManualJobs(daemon.with("routeSnapshotFullIntervalMinutes", 1))) {
            daemon.register(master());
            clock.advance(59_000);
            passSecond(jobs);
            assertThat(directory().fulls()).isEmpty();

            clock.advance(1_000);
            passSecond(jobs);
            assertThat(directory().fulls()).containsExactly(1L);
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 1", "21, 0"})
    void snapshot_is_loaded_up_to_the_configured_age(int minutesDown, int groups) throws Exception {
        daemon.register(master());

        daemon.with("routeSnapshotMaxAgeMinutes", 20)
                .with(Clock.offset(START, Duration.ofMinutes(minutesDown)))
                .restart();

        assertThat(daemon.brokerGroups()).hasSize(groups);
    }

    @Test
    void restored_broker_stays_for_the_configured_timeout() throws Exception {
        daemon.register(master());
        daemon.with("brokerExpiredTimeMillis", 90_000).restart();

        clock.advance(90_000);
        daemon.internals().scanNow();
        assertThat(daemon.brokerGroups()).containsExactly("b1");

        clock.advance(1);
        daemon.internals().scanNow();
        assertThat(daemon.brokerGroups()).isEmpty();
    }

    @Test
    void failed_start_does_not_renew_the_snapshot() throws Exception {
        try (ManualJobs jobs = new ManualJobs(daemon);
                ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            daemon.register(master());
            daemon.with("listenPort", occupied.getLocalPort()).with(Clock.offset(START, Duration.ofMinutes(59)));

            assertThatThrownBy(jobs::restart).hasMessageEndingWith("(change listenPort or stop the other process)");

            assertThat(directory().lastAlive()).hasValue(START.millis());
            assertThat(jobs.scheduled())
                    .as("jobs that run if the start is slow")
                    .doesNotContain("route snapshot");
        }
    }
}
