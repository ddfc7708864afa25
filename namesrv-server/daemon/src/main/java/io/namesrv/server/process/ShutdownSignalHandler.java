package io.namesrv.server.process;

import io.namesrv.core.MonotonicClock;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the signals TERM and INT. The first signal starts an orderly stop. A second signal during the stop ends the
 * process immediately, with exit code 143 or 130. Without this handler, the JVM would ignore the second signal.
 *
 * <p>{@code sun.misc.Signal} is called by reflection, because the compiler warning for its direct use cannot be
 * disabled.
 */
public final class ShutdownSignalHandler {
    private static final Logger log = LoggerFactory.getLogger(ShutdownSignalHandler.class);

    private static final int EXIT_BASE = 128;
    private static final int INT = 2;
    private static final int TERM = 15;

    /** Supervisors such as {@code timeout} signal the process and then its group, so one signal can arrive twice. */
    private static final long DUPLICATE_MILLIS = 200;

    private record Signal(int number, long millis) {}

    private final AtomicReference<@Nullable Signal> firstSignal = new AtomicReference<>();
    private final MonotonicClock clock;
    private final IntConsumer stop;
    private final IntConsumer halt;

    /**
     * Creates a handler. Call {@link #listen} to install it.
     *
     * @param stop starts the orderly stop; its argument is the usual exit code for the signal
     * @param halt ends the process immediately with the given exit code
     */
    public ShutdownSignalHandler(MonotonicClock clock, IntConsumer stop, IntConsumer halt) {
        this.clock = clock;
        this.stop = stop;
        this.halt = halt;
    }

    /**
     * Installs the handler. If the process already ignores one of the signals, it continues to ignore this signal. For
     * example, background processes of a shell script ignore INT.
     */
    public void listen() {
        try {
            handle("TERM", TERM);
            handle("INT", INT);
        } catch (InvocationTargetException e) {
            log.debug("signal handling is disabled in this JVM", e.getCause()); // -Xrs
        } catch (ReflectiveOperationException e) {
            log.debug("this JVM does not support signal handlers", e);
        }
    }

    /** Called by the JVM for each signal, on a separate thread. */
    void onSignal(int number) {
        long now = clock.millis();
        Signal first = firstSignal.compareAndExchange(null, new Signal(number, now));
        if (first == null) {
            stop.accept(EXIT_BASE + number);
        } else if (number != first.number() || now - first.millis() > DUPLICATE_MILLIS) {
            halt.accept(EXIT_BASE + number);
        }
    }

    private void handle(String name, int number) throws ReflectiveOperationException {
        Class<?> signalClass = Class.forName("sun.misc.Signal");
        Class<?> handlerClass = Class.forName("sun.misc.SignalHandler");
        Object signal = signalClass.getConstructor(String.class).newInstance(name);
        Object handler = Proxy.newProxyInstance(
                ShutdownSignalHandler.class.getClassLoader(),
                new Class<?>[] {handlerClass},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("handle")) {
                        onSignal(number);
                    }
                    return null;
                });
        Object ignoreHandler = handlerClass.getField("SIG_IGN").get(null);
        var handle = signalClass.getMethod("handle", signalClass, handlerClass);
        Object previousHandler = handle.invoke(null, signal, handler);
        if (ignoreHandler.equals(previousHandler)) {
            handle.invoke(null, signal, ignoreHandler);
        }
    }
}
