package io.namesrv.server.logging;

import java.util.Optional;

/** Finds the SLF4J backend. The daemon uses Logback; an application that embeds the server may use another or none. */
public final class LoggingBackend {
    /** The class name of the application's SLF4J. Joined at run time, because the embedded jar relocates constants. */
    public static final String FACTORY_CLASS = String.join(".", "org", "slf4j", "LoggerFactory");

    private LoggingBackend() {}

    public static boolean isLogback() {
        return logbackContext().isPresent();
    }

    /** Returns Logback's {@code LoggerContext}. The signature does not name this class, because it can be missing. */
    static Optional<Object> logbackContext() {
        try {
            Object backend =
                    Class.forName(FACTORY_CLASS).getMethod("getILoggerFactory").invoke(null);
            boolean logback = backend.getClass().getName().equals("ch.qos.logback.classic.LoggerContext");
            return logback ? Optional.of(backend) : Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }
}
