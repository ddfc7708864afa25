package io.namesrv.core.testing;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Fails a test that starts a process while other test classes may run in the same JVM.
 *
 * <p>For some milliseconds, a new process has a copy of all sockets of its parent. A port that another test closes in
 * this time stays open, so that the restart of its server fails with "Address already in use".
 */
public final class ProcessStartGuard implements BeforeAllCallback, AfterAllCallback {
    private static final String MODE_OF_CLASSES = "junit.jupiter.execution.parallel.mode.classes.default";

    /** The JDK logs each start, on the thread that has caused it. The reference keeps the logger's settings. */
    private static final Logger STARTS = Logger.getLogger(ProcessBuilder.class.getName());

    private static final Set<Class<?>> CONCURRENT_CLASSES = ConcurrentHashMap.newKeySet();

    static {
        STARTS.setLevel(Level.FINE);
        STARTS.setFilter(ProcessStartGuard::checkStart);
    }

    /** Returns false, so that the record is not logged. */
    private static boolean checkStart(LogRecord start) {
        if (!CONCURRENT_CLASSES.isEmpty()) {
            throw new AssertionError("a test class that starts processes needs @Isolated: " + start.getMessage());
        }
        return false;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        if (context.getConfigurationParameter(MODE_OF_CLASSES, "concurrent"::equals)
                        .orElse(false)
                && !testClass.getNestHost().isAnnotationPresent(Isolated.class)) {
            CONCURRENT_CLASSES.add(testClass);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        CONCURRENT_CLASSES.remove(context.getRequiredTestClass());
    }
}
