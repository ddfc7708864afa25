package io.namesrv.server.logging;

import java.util.concurrent.atomic.LongAdder;

/** Counts dropped log events. The count is always 0 if {@link CountingAsyncAppender} is not configured. */
public final class DroppedLogEvents {
    private static final LongAdder dropped = new LongAdder();

    private DroppedLogEvents() {}

    static void increment() {
        dropped.increment();
    }

    /** Returns the number of events that all appenders of this process have dropped. */
    public static long count() {
        return dropped.sum();
    }
}
