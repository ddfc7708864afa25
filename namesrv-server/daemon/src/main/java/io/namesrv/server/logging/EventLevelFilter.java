package io.namesrv.server.logging;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Applies the server's log level to the events on standard output. Their logger cannot do this, because the event file
 * needs them at every level.
 */
public final class EventLevelFilter extends Filter<ILoggingEvent> {
    @Override
    public FilterReply decide(ILoggingEvent event) {
        boolean suppressed = event.getLoggerName().equals("io.namesrv.events")
                && getContext() instanceof LoggerContext loggers
                && !loggers.getLogger("io.namesrv").isEnabledFor(event.getLevel());
        return suppressed ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
