package io.namesrv.server.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.spi.ILoggingEvent;

/**
 * An asynchronous Logback appender that counts dropped events. While its queue is nearly full, it drops events below
 * WARN. {@code conf/logback.xml} refers to this class by name.
 */
public final class CountingAsyncAppender extends AsyncAppender {
    /** Called by Logback only when the queue is nearly full. Logback drops the event if this method returns true. */
    @Override
    protected boolean isDiscardable(ILoggingEvent event) {
        boolean discardable = super.isDiscardable(event);
        if (discardable) {
            DroppedLogEvents.increment();
        }
        return discardable;
    }
}
