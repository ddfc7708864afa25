package io.namesrv.embedded;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * A JUnit extension that starts a name server before the tests and closes it after the tests.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final NameServerExtension namesrv = new NameServerExtension();
 * }</pre>
 *
 * <p>With a static field, all tests of the class and its nested classes share a name server. With an instance field,
 * each test gets its own name server.
 */
public final class NameServerExtension
        implements ExecutionCondition, BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
    private final NameServer.Builder builder;
    private int users;
    private boolean startsOnDemand;
    private @Nullable NameServer server;

    /** Creates an extension for a name server on a free port. */
    public NameServerExtension() {
        this(NameServer.builder());
    }

    /** Creates an extension for a name server with another port or other settings. */
    public NameServerExtension(NameServer.Builder builder) {
        this.builder = builder;
    }

    /**
     * Returns the name server.
     *
     * @throws IllegalStateException if no test is running
     */
    public synchronized NameServer server() {
        if (server == null && startsOnDemand) {
            server = builder.start();
        }
        if (server == null) {
            throw new IllegalStateException("the name server is available only while tests are running");
        }
        return server;
    }

    /** Returns the address for clients and brokers, {@code 127.0.0.1:PORT}. */
    public String address() {
        return server().address();
    }

    /**
     * Never disables a test. With {@code @TestInstance(PER_CLASS)}, JUnit creates the instance before it calls
     * {@link #beforeAll}, and Spring then needs the address. This is the only earlier callback that all versions of JUnit
     * 5 have. It does not start the server, because another condition can still disable the class.
     */
    @Override
    public synchronized ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (users == 0 && context.getTestInstanceLifecycle().equals(Optional.of(Lifecycle.PER_CLASS))) {
            startsOnDemand = true;
            // JUnit does not call afterAll if the class is disabled or its instance cannot be created.
            context.getStore(Namespace.GLOBAL).put(this, (AutoCloseable) this::closeIfUnused);
        }
        return ConditionEvaluationResult.enabled("a name server has no conditions");
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        acquire();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        acquire();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        release();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        release();
    }

    /**
     * Starts the name server if it is not running. If the extension is in a static field, nested classes and single
     * tests use the name server that is already running.
     */
    private synchronized void acquire() {
        if (users++ == 0 && server == null) {
            server = builder.start();
        }
    }

    private synchronized void release() {
        users--;
        closeIfUnused();
    }

    private synchronized void closeIfUnused() {
        if (users > 0) {
            return;
        }
        startsOnDemand = false;
        if (server != null) {
            server.close();
            server = null;
        }
    }
}
