package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.netty.InboundScheduler.Ticket;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes the large frames of one connection wait for the {@link InboundScheduler}. While other frames wait, a frame that
 * may be read must arrive at an eighth of its size per second, or its connection is closed. Confined to the I/O thread.
 */
final class FrameThrottle {
    private static final long CHECK_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int MAX_CHECKS_PER_FRAME = 8;

    private final NettyConnection connection;
    private final InboundScheduler scheduler;
    private final Runnable onChange;
    private @Nullable Ticket ticket;
    private @Nullable Future<?> progressCheck;
    private boolean waiting;

    /** The size of the current frame; 0 if no large frame is incomplete. */
    private int frameBytes;

    private int receivedBytes;
    private long firstByteNanos;

    /** Creates a throttle that calls {@code onChange} when {@link #isWaiting} changes. */
    FrameThrottle(NettyConnection connection, InboundScheduler scheduler, Runnable onChange) {
        this.connection = connection;
        this.scheduler = scheduler;
        this.onChange = onChange;
    }

    /** Returns whether the connection must not be read. */
    boolean isWaiting() {
        return waiting;
    }

    /** Returns when the current frame began to arrive, given the time of the current read. */
    long firstByteNanos(long readNanos) {
        return frameBytes == 0 ? readNanos : firstByteNanos;
    }

    /** Called after each read that leaves a large frame incomplete. */
    void onProgress(int received, int size, long readNanos) {
        firstByteNanos = firstByteNanos(readNanos);
        frameBytes = size;
        receivedBytes = received;
        if (ticket != null) {
            scheduler.update(ticket, size - received);
        } else if (scheduler.isCongested()) {
            requestGrant();
        }
        if (!waiting && progressCheck == null) {
            scheduleCheck();
        }
    }

    private void requestGrant() {
        Ticket requested = new Ticket(
                connection.peerType() == PeerType.BROKER,
                receivedBytes,
                frameBytes - receivedBytes,
                () -> connection.writer.runLater(this::resume));
        ticket = requested;
        scheduler.add(requested);
        if (!requested.isGranted()) {
            cancelCheck();
            if (!connection.delay.isFrameWaiting()) {
                connection.delay.beginFrameWait(firstByteNanos);
            }
            setWaiting(true);
        }
    }

    private void resume() {
        if (waiting && ticket != null) {
            if (!ticket.isGranted()) {
                scheduler.remove(ticket);
                ticket = null;
            }
            scheduleCheck();
            setWaiting(false);
        }
    }

    /** Called when any frame is complete or discarded. */
    void onFrameEnd() {
        if (frameBytes == 0) {
            return;
        }
        frameBytes = 0;
        cancelCheck();
        if (connection.delay.isFrameWaiting()) {
            connection.delay.endFrameWait();
        }
        if (ticket == null) {
            scheduler.resumeWaiting();
        } else {
            scheduler.remove(ticket);
            ticket = null;
            setWaiting(false);
        }
    }

    private void setWaiting(boolean newWaiting) {
        waiting = newWaiting;
        onChange.run();
    }

    private void scheduleCheck() {
        EventLoop loop = connection.channel.eventLoop();
        int expectedBytes = receivedBytes + frameBytes / MAX_CHECKS_PER_FRAME;
        long dueNanos = loop.ticker().nanoTime() + CHECK_INTERVAL_NANOS;
        progressCheck =
                loop.schedule(() -> checkProgress(expectedBytes, dueNanos), CHECK_INTERVAL_NANOS, TimeUnit.NANOSECONDS);
    }

    private void checkProgress(int expectedBytes, long dueNanos) {
        long lateNanos = connection.channel.eventLoop().ticker().nanoTime() - dueNanos;
        if (receivedBytes < expectedBytes
                && scheduler.hasWaiting()
                && lateNanos < FrameReadTimeout.MAX_TIMER_DELAY_NANOS) {
            String detail = "frame of " + frameBytes + " bytes arrives too slowly while others wait ("
                    + scheduler.quota().limitSetting() + ")";
            connection.channel.pipeline().fireUserEventTriggered(new CloseConnectionEvent(CloseReason.LIMIT, detail));
        } else {
            scheduleCheck();
        }
    }

    private void cancelCheck() {
        if (progressCheck != null) {
            progressCheck.cancel(false);
            progressCheck = null;
        }
    }
}
