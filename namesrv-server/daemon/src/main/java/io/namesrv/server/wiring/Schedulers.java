package io.namesrv.server.wiring;

import io.namesrv.server.process.JobScheduler;
import java.util.Map;

/**
 * The schedulers of the background jobs, with one thread each.
 *
 * @param timers the scheduler for short jobs that must run on time
 * @param files the scheduler for jobs that can block on the disk
 * @param snapshots the scheduler for writing route snapshots
 * @param checks the scheduler for the standing checks and impact analyses
 */
public record Schedulers(JobScheduler timers, JobScheduler files, JobScheduler snapshots, JobScheduler checks) {
    Schedulers() {
        this(
                new JobScheduler("namesrv-tick"),
                new JobScheduler("namesrv-watch"),
                new JobScheduler("namesrv-snapshot"),
                new JobScheduler("namesrv-checks"));
    }

    /** Returns the number of failed runs for each scheduler. */
    Map<String, Long> failures() {
        return Map.of(
                "ticks",
                timers.failures(),
                "files",
                files.failures(),
                "snapshots",
                snapshots.failures(),
                "checks",
                checks.failures());
    }
}
