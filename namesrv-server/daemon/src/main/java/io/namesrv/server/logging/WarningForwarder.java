package io.namesrv.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Forwards the warnings and errors of the server's own log, so that they also appear on the terminal. */
public final class WarningForwarder extends AppenderBase<ILoggingEvent> {
    private final Consumer<String> listener;

    private WarningForwarder(Consumer<String> listener) {
        this.listener = listener;
    }

    /** Starts forwarding to the listener. Returns a callback that stops the forwarding. */
    public static Runnable forwardTo(Consumer<String> listener) {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            return () -> {};
        }
        Logger logger = context.getLogger("io.namesrv");
        WarningForwarder forwarder = new WarningForwarder(listener);
        forwarder.setContext(context);
        forwarder.start();
        logger.addAppender(forwarder);
        return () -> logger.detachAppender(forwarder);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
            listener.accept((event.getLevel() == Level.WARN ? "warning: " : "error: ") + event.getFormattedMessage());
        }
    }
}
