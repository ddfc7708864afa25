package io.namesrv.core.testing;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.PauseAwareClock;
import java.util.concurrent.atomic.AtomicLong;

/** A clock that only a test moves forward, as if the process were running or paused. Thread-safe. */
public final class FakeMonotonicClock implements MonotonicClock {
    /** The milliseconds between two ticks: less than the gap that the server takes for a pause of its process. */
    private static final long STEP = 4_000;

    private volatile Runnable tickTask = () -> {};
    private final AtomicLong millis;

    /** Starts below 0, as a monotonic clock can. */
    public FakeMonotonicClock() {
        this(-500);
    }

    public FakeMonotonicClock(long start) {
        millis = new AtomicLong(start);
    }

    @Override
    public long millis() {
        return millis.get();
    }

    /** Moves the clock forward while the server is running. */
    public void advance(long duration) {
        for (long remaining = duration; remaining > 0; remaining -= STEP) {
            millis.addAndGet(Math.min(remaining, STEP));
            tickTask.run();
        }
    }

    /** Moves the clock forward, and ticks a clock that is based on this one as often as the server does. */
    public void advance(long duration, PauseAwareClock dependent) {
        for (long remaining = duration; remaining > 0; remaining -= 500) {
            millis.addAndGet(Math.min(remaining, 500));
            dependent.tick();
        }
    }

    /** Moves the clock forward while the server is paused. */
    public void pause(long duration) {
        tickTask.run();
        millis.addAndGet(duration);
    }

    /** Sets the task that the running server repeats regularly. */
    public void setTickTask(Runnable task) {
        tickTask = task;
    }
}
