package io.namesrv.server.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;

import io.namesrv.server.process.JobScheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.mockito.MockedConstruction;
import org.mockito.Mockito;

/** Replaces the schedulers of a server, so that its background jobs run only when the test calls them. */
public final class ManualJobs implements AutoCloseable {
    private record Job(Duration interval, String name, Runnable work) {}

    private final TestDaemon daemon;
    private final List<Job> periodic = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> submitted = new ConcurrentLinkedQueue<>();
    private final MockedConstruction<JobScheduler> schedulers =
            Mockito.mockConstruction(JobScheduler.class, (scheduler, context) -> collectJobs(scheduler));

    /** Restarts the server, and runs the jobs that its start submits. */
    public ManualJobs(TestDaemon daemon) throws Exception {
        this.daemon = daemon;
        restart();
    }

    public void restart() throws Exception {
        periodic.clear();
        daemon.restart();
        runSubmitted();
    }

    /** Returns the names of the periodic jobs of the latest start. */
    public List<String> scheduled() {
        return periodic.stream().map(Job::name).toList();
    }

    private void collectJobs(JobScheduler scheduler) {
        Mockito.doAnswer(call -> periodic.add(new Job(call.getArgument(0), call.getArgument(1), call.getArgument(2))))
                .when(scheduler)
                .scheduleWithFixedDelay(any(), any(), any());
        Mockito.doAnswer(call -> submitted.add(call.getArgument(1)))
                .when(scheduler)
                .submit(any(), any());
    }

    /** Runs a periodic job once, and then the submitted jobs. Fails unless the job is due within the given time. */
    public void run(String name, Duration dueWithin) {
        assertThat(periodic)
                .filteredOn(job -> job.name().equals(name))
                .as("job %s", name)
                .singleElement()
                .satisfies(job -> {
                    assertThat(job.interval()).isLessThanOrEqualTo(dueWithin);
                    job.work().run();
                });
        runSubmitted();
    }

    public void runSubmitted() {
        for (Runnable job = submitted.poll(); job != null; job = submitted.poll()) {
            job.run();
        }
    }

    /** Stops the server. Must be called on the thread of the constructor. */
    @Override
    public void close() throws IOException {
        try (schedulers) {
            daemon.stop();
        }
    }
}
