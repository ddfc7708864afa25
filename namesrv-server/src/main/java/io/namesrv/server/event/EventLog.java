package io.namesrv.server.event;

import io.namesrv.core.Listeners;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Keeps the latest events in a ring buffer. Readers format and write the events later, so that recording an event is
 * fast. A reader that is too slow misses events. Thread-safe.
 *
 * <p>The first sequence number is the start time of the server in milliseconds since 1970. After a restart, the numbers
 * are therefore higher than before. A reader that reconnects after a restart gets the events since the restart. The gap
 * in the numbers shows the reader that it may have missed earlier events.
 */
public final class EventLog {
    private final Clock clock;
    private final Event[] ring;
    private final long first;
    private final Map<EventType, Listeners<Consumer<Event>>> listeners = new ConcurrentHashMap<>();
    private long next;

    /**
     * Creates an empty log.
     *
     * @param capacity the maximum number of events in memory, at least 1
     */
    public EventLog(int capacity, Clock clock) {
        this.clock = clock;
        this.ring = new Event[capacity];
        this.first = clock.millis();
        this.next = first;
    }

    /** Records an event and calls the listeners. */
    public void record(EventDetails details) {
        Event event;
        synchronized (this) {
            event = new Event(next++, clock.instant(), details);
            ring[slot(event.seq())] = event;
            notifyAll();
        }
        Listeners<Consumer<Event>> interested = listeners.get(details.kind());
        if (interested != null) {
            interested.forEach(listener -> listener.accept(event));
        }
    }

    private int slot(long seq) {
        return (int) (seq % ring.length);
    }

    /**
     * Registers a listener for the events of a type. The listener runs on the thread that recorded the event, so it
     * must not block, and concurrent events can arrive out of order.
     */
    public void addListener(EventType type, Consumer<Event> listener) {
        listeners.computeIfAbsent(type, ignored -> new Listeners<>()).add(listener);
    }

    /** Returns the sequence number of the last event. If there are no events yet, returns {@link #first()} minus 1. */
    public synchronized long last() {
        return next - 1;
    }

    /** Returns the sequence number of the oldest event in memory. */
    public synchronized long oldest() {
        return Math.max(first, next - ring.length);
    }

    /**
     * Returns the sequence number of the first event since the start. This number is already fixed when the log is
     * created.
     */
    public long first() {
        return first;
    }

    /** Returns the number of events since the start. */
    public synchronized long count() {
        return next - first;
    }

    /**
     * Returns the events after the event with the given number, oldest first.
     *
     * @param seq the number of the last event that the caller has. If the next event is no longer in memory, the result
     *     starts with the oldest event in memory. The result also starts with the oldest event if {@code seq} is higher
     *     than all existing numbers. This can happen if the clock was set back before a restart.
     * @param max the maximum number of events to return
     */
    public synchronized List<Event> after(long seq, int max) {
        List<Event> events = new ArrayList<>();
        long start = seq < next ? Math.max(seq + 1, oldest()) : oldest();
        for (long current = start; current < next && events.size() < max; current++) {
            events.add(ring[slot(current)]);
        }
        return events;
    }

    /**
     * Waits until there is an event after {@code seq}, or until {@code cancelled} returns true. Call
     * {@link #wakeWaiting} to make a waiting thread check {@code cancelled} again.
     */
    synchronized void awaitAfter(long seq, BooleanSupplier cancelled) throws InterruptedException {
        while (next - 1 <= seq && !cancelled.getAsBoolean()) {
            wait();
        }
    }

    /** Wakes the threads in {@link #awaitAfter}, so that they check whether they were cancelled. */
    synchronized void wakeWaiting() {
        notifyAll();
    }
}
