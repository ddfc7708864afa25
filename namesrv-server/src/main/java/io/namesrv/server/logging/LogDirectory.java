package io.namesrv.server.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.spi.AppenderAttachable;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;

/** Finds the directory of the log files in the Logback configuration. */
public final class LogDirectory {
    private LogDirectory() {}

    /** Returns the directory of the server's own log; absent if no file of this log could be opened. */
    public static Optional<Path> directory() {
        return LoggingBackend.logbackContext().flatMap(LogDirectory::directory);
    }

    static Optional<Path> directory(Object backend) {
        return backend instanceof LoggerContext context
                ? file(context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders())
                        .map(Path::toAbsolutePath)
                        .map(Path::getParent)
                : Optional.empty();
    }

    private static Optional<Path> file(Iterator<Appender<ILoggingEvent>> appenders) {
        Optional<Path> logFile = Optional.empty();
        while (logFile.isEmpty() && appenders.hasNext()) {
            Appender<ILoggingEvent> appender = appenders.next();
            if (appender instanceof FileAppender<ILoggingEvent> file && file.isStarted()) {
                logFile = Optional.of(Path.of(file.getFile()));
            } else if (appender instanceof AppenderAttachable<?>) {
                @SuppressWarnings("unchecked") // an appender of logging events wraps only appenders of logging events
                AppenderAttachable<ILoggingEvent> wrapper = (AppenderAttachable<ILoggingEvent>) appender;
                logFile = file(wrapper.iteratorForAppenders());
            }
        }
        return logFile;
    }
}
