package io.namesrv.server.startup;

import io.namesrv.server.logging.LogFormat;
import io.namesrv.server.logging.WarningForwarder;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prints the startup messages to the terminal. Until {@link #close}, also prints logged warnings, unless the log itself
 * goes to the terminal. If the log is written as JSON, all messages are log entries.
 */
public final class StartupConsole implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StartupConsole.class);

    private final LogFormat format;
    private final Runnable stopForwarding;

    public StartupConsole(LogFormat format) {
        this.format = format;
        this.stopForwarding = format == LogFormat.FILE ? WarningForwarder.forwardTo(System.err::println) : () -> {};
    }

    public void print(String message) {
        if (format != LogFormat.STDOUT) {
            log.info("{}", message); // Apache's quick start looks for the last message in namesrv.log
        }
        if (format != LogFormat.JSON) {
            System.out.println(message);
        }
    }

    /** Prints the reasons why the server cannot start. */
    public void printErrors(Collection<String> errors) {
        if (format == LogFormat.JSON) {
            errors.forEach(error -> log.error("{}", error));
        } else {
            errors.forEach(System.err::println);
        }
    }

    @Override
    public void close() {
        stopForwarding.run();
    }
}
