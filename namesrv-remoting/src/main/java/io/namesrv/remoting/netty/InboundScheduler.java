package io.namesrv.remoting.netty;

import io.namesrv.remoting.GlobalInboundQuota;
import java.util.Comparator;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decides which connections may continue to send a large frame, so that a burst of large requests waits in the peers'
 * socket buffers and does not exceed the inbound quota. Thread-safe.
 *
 * <p>While at most half of the quota is in use, all connections are read. Above that, the quota is <em>congested</em>,
 * and a large frame needs a grant for all its missing bytes. A frame with a grant can always be completed, so half-read
 * frames never wait for each other. Grants leave an eighth of the quota to small frames, which never wait.
 *
 * <p>Only received bytes cause congestion, so a peer cannot block others by announcing frames. {@link FrameThrottle}
 * closes connections that hold bytes or a grant and do not continue.
 */
final class InboundScheduler {
    private final GlobalInboundQuota quota;
    private final long congestedBytes;
    private final long grantableBytes;

    /** The number of large requests that are complete and have not released their bytes yet. */
    private final AtomicInteger largeRequests = new AtomicInteger();

    /** Brokers come first. Then come the frames that hold the most bytes, because completing them releases the most. */
    private final NavigableSet<Ticket> waiting = new TreeSet<>(Comparator.comparing((Ticket ticket) -> !ticket.broker)
            .thenComparingInt(ticket -> -ticket.receivedBytes)
            .thenComparingLong(ticket -> ticket.number));

    private volatile boolean hasWaiting;
    private long lastNumber;
    private int grants;
    private long grantedBytes;

    /** A large frame that waits or has a grant. The mutable fields are guarded by the scheduler. */
    static final class Ticket {
        private final boolean broker;
        private final int receivedBytes;
        private final Runnable onResume;
        private long number;
        private int missingBytes;
        private volatile boolean granted;

        /**
         * Creates a ticket.
         *
         * @param onResume called once, when the frame gets a grant or the congestion ends; must not block
         */
        Ticket(boolean broker, int receivedBytes, int missingBytes, Runnable onResume) {
            this.broker = broker;
            this.receivedBytes = receivedBytes;
            this.missingBytes = missingBytes;
            this.onResume = onResume;
        }

        boolean isGranted() {
            return granted;
        }
    }

    InboundScheduler(GlobalInboundQuota quota) {
        this.quota = quota;
        this.congestedBytes = quota.limit() / 2;
        this.grantableBytes = quota.limit() - quota.limit() / 8;
    }

    GlobalInboundQuota quota() {
        return quota;
    }

    boolean isCongested() {
        return quota.receivedBytes() > congestedBytes;
    }

    boolean hasWaiting() {
        return hasWaiting;
    }

    /** Requests a grant. The ticket may be resumed within this call. */
    synchronized void add(Ticket ticket) {
        ticket.number = ++lastNumber;
        if (!tryGrant(ticket)) {
            waiting.add(ticket);
            hasWaiting = true;
            onBytesReleased(); // the congestion may have ended before hasWaiting was set
        }
    }

    /** Reduces a grant to the bytes that are still missing. */
    synchronized void update(Ticket ticket, int missingBytes) {
        if (ticket.granted) {
            grantedBytes -= ticket.missingBytes - missingBytes;
        }
        ticket.missingBytes = missingBytes;
    }

    /** Removes the ticket of a frame that is complete or discarded. */
    synchronized void remove(Ticket ticket) {
        if (ticket.granted) {
            grants--;
            grantedBytes -= ticket.missingBytes;
        }
        waiting.remove(ticket);
        resumeWaiting();
    }

    void onLargeRequestReceived() {
        largeRequests.incrementAndGet();
    }

    void onLargeRequestReleased() {
        largeRequests.decrementAndGet();
        resumeWaiting();
    }

    /** Resumes all frames if the congestion has ended. Needs no lock otherwise. */
    void onBytesReleased() {
        if (hasWaiting && !isCongested()) {
            resumeWaiting();
        }
    }

    /** Resumes all frames if the congestion has ended, and otherwise those whose missing bytes fit into the quota. */
    synchronized void resumeWaiting() {
        boolean congested = isCongested();
        for (Iterator<Ticket> tickets = waiting.iterator(); tickets.hasNext(); ) {
            Ticket ticket = tickets.next();
            if (!congested) {
                tickets.remove();
                ticket.onResume.run();
            } else if (tryGrant(ticket)) {
                tickets.remove();
            }
        }
        hasWaiting = !waiting.isEmpty();
    }

    /** Grants the missing bytes if they fit, or if no other large frame is going to release bytes. */
    private boolean tryGrant(Ticket ticket) {
        // Another thread may just have ended the congestion. Frames without a grant then fill the first half again.
        long usedBytes = Math.max(quota.receivedBytes(), congestedBytes);
        boolean fits = usedBytes + grantedBytes + ticket.missingBytes <= grantableBytes;
        if (!fits && (grants > 0 || largeRequests.get() > 0)) {
            return false;
        }
        grants++;
        grantedBytes += ticket.missingBytes;
        ticket.granted = true;
        ticket.onResume.run();
        return true;
    }
}
