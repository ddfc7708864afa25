package io.namesrv.server.startup;

import ch.qos.logback.classic.LoggerContext;
import io.namesrv.server.logging.LogFormat;
import io.namesrv.server.process.JobScheduler;
import io.namesrv.server.process.SystemdNotifier;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the process of the name server. Flushes the logs first, and exits even if a component hangs. */
public final class ProcessExit {
    private static final Logger log = LoggerFactory.getLogger(ProcessExit.class);

    private static final int FATAL_ERROR = 70;

    /** The time that a shutdown can exceed its limit before the process exits without it. */
    private static final Duration STOP_GRACE = Duration.ofMillis(500);

    /** The time for flushing the logs before the process exits after a fatal error. */
    private static final Duration FATAL_ERROR_DEADLINE = Duration.ofSeconds(2);

    private ProcessExit() {}

    /**
     * Stops the server when the JVM shuts down. The process then exits with code 0. Without this shutdown hook, the
     * exit code after a SIGTERM would be 143.
     *
     * @param limit the time within which {@code stopServer} should return
     */
    public static void stop(Runnable stopServer, Duration limit, SystemdNotifier systemdNotifier) {
        haltAfter(limit.plus(STOP_GRACE), 0);
        log.info("stopping");
        systemdNotifier.stopping(limit.plus(STOP_GRACE));
        stopServer.run();
        log.info("stopped");
        flushLogs();
        Runtime.getRuntime().halt(0);
    }

    /** Writes the queued log lines, which would otherwise be lost when the process exits. */
    public static void flushLogs() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            logging.stop();
        }
    }

    /**
     * Exits with code 70 because a critical component has terminated. The server would otherwise appear healthy but
     * serve wrong routes.
     */
    public static void halt(String component) {
        haltAfter(FATAL_ERROR_DEADLINE, FATAL_ERROR);
        log.error("critical component terminated, exiting component=\"{}\"", component);
        if (LogFormat.of(System.getenv()) == LogFormat.FILE) { // the other formats write the log to the terminal
            System.err.println("critical component terminated, exiting component=\"" + component + "\"");
        }
        flushLogs();
        Runtime.getRuntime().halt(FATAL_ERROR);
    }

    /** Exits after the given time, even if the shutdown hangs. */
    static void haltAfter(Duration limit, int exitCode) {
        new JobScheduler("namesrv-deadline")
                .scheduleWithFixedDelay(
                        limit, "exit", () -> Runtime.getRuntime().halt(exitCode));
    }
}
