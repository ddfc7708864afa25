package io.namesrv.remoting.netty;

import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Limits the time for receiving a frame, without the time in which reading is paused. Confined to the I/O thread. */
final class FrameReadTimeout {
    /**
     * The maximum delay of the timer in normal operation. A longer delay means that the I/O thread or the process was
     * stalled.
     */
    static final long MAX_TIMER_DELAY_NANOS = Duration.ofMillis(500).toNanos();

    private final ChannelHandlerContext ctx;
    private final long limitNanos;
    private final Runnable onTimeout;
    private boolean inProgress;
    private long startNanos;
    private boolean paused;
    private long pausedNanos;
    private @Nullable ScheduledFuture<?> timeoutTask;

    FrameReadTimeout(ChannelHandlerContext ctx, Duration limit, Runnable onTimeout) {
        this.ctx = ctx;
        this.onTimeout = onTimeout;
        this.limitNanos = limit.toNanos();
    }

    /** Called when a frame is complete. Remaining bytes in the buffer belong to the next frame. */
    void onFrameComplete() {
        inProgress = false;
    }

    /** Called after each read that leaves an incomplete frame in the buffer. */
    void onFrameIncomplete() {
        if (!inProgress) {
            inProgress = true;
            startNanos = now();
            pausedNanos = startNanos;
            if (timeoutTask == null && limitNanos > 0) {
                schedule(limitNanos);
            }
        }
    }

    void setPaused(boolean pause) {
        if (pause && !paused) {
            pausedNanos = now();
        } else if (paused && !pause) {
            startNanos += now() - pausedNanos;
        }
        paused = pause;
    }

    void cancel() {
        if (timeoutTask != null) {
            timeoutTask.cancel(false);
            timeoutTask = null;
        }
    }

    private void schedule(long delayNanos) {
        long dueNanos = now() + delayNanos;
        timeoutTask = ctx.executor().schedule(() -> checkDeadline(dueNanos), delayNanos, TimeUnit.NANOSECONDS);
    }

    /**
     * Checks the age of the current frame, and reschedules itself for the time when that frame expires. One timer
     * therefore serves many frames.
     */
    private void checkDeadline(long dueNanos) {
        timeoutTask = null;
        if (!inProgress) {
            return;
        }
        long remainingNanos = limitNanos - ((paused ? pausedNanos : now()) - startNanos);
        if (paused || remainingNanos > 0) {
            schedule(Math.max(remainingNanos, paused ? MAX_TIMER_DELAY_NANOS : 0));
        } else if (now() - dueNanos < MAX_TIMER_DELAY_NANOS) {
            onTimeout.run();
        } else {
            // The process was stalled. The peer is not at fault, so the time limit starts again.
            startNanos = now();
            schedule(limitNanos);
        }
    }

    private long now() {
        return ctx.executor().ticker().nanoTime();
    }
}
