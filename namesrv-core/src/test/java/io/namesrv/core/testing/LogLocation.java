package io.namesrv.core.testing;

import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Adds the file to which Maven redirects the output of a test to the stack trace of its failure. */
public final class LogLocation implements AfterEachCallback, AfterAllCallback {
    @Override
    public void afterEach(ExtensionContext context) {
        addToFailure(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        addToFailure(context);
    }

    private static void addToFailure(ExtensionContext context) {
        String reports = System.getProperty("test.reports");
        if (reports == null) {
            return; // an IDE shows the output itself
        }
        context.getExecutionException().ifPresent(failure -> {
            Path log = Path.of(
                    reports, context.getRequiredTestClass().getNestHost().getName() + "-output.txt");
            Exception note = new Exception("the log of this test, if it wrote one, is in " + log);
            note.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(note);
        });
    }
}
