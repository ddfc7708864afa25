package io.namesrv.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class JobSchedulerTest {
    @Test
    void job_runs_again_after_any_exception_or_error() {
        AtomicInteger runs = new AtomicInteger();
        try (JobScheduler jobScheduler = new JobScheduler("jobs-test")) {
            jobScheduler.scheduleWithFixedDelay(Duration.ofMillis(1), "broken", () -> {
                switch (runs.incrementAndGet() % 3) {
                    case 0 -> throw new IllegalStateException("an exception");
                    case 1 -> throw new StackOverflowError("an error");
                    default -> throw new OutOfMemoryError("made up, there is memory");
                }
            });

            await().until(() -> runs.get() >= 6 && jobScheduler.failures() >= 6);
        }
    }

    @Test
    void first_run_is_after_one_interval() {
        AtomicInteger runs = new AtomicInteger();
        long startNanos = System.nanoTime();
        try (JobScheduler jobScheduler = new JobScheduler("jobs-test")) {
            jobScheduler.scheduleWithFixedDelay(Duration.ofMillis(200), "late", runs::incrementAndGet);

            await().until(() -> runs.get() >= 1);

            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
            assertThat(jobScheduler.failures()).isZero();
        }
    }
}
