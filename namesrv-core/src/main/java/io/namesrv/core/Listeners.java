package io.namesrv.core;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Calls listeners in the order in which they were added. A listener that throws affects neither the caller nor the
 * listeners after it: the exception goes to the handler for uncaught exceptions of the current thread. Thread-safe.
 */
public final class Listeners<T> {
    private final List<T> listeners;

    /** Creates an empty list of listeners. */
    public Listeners() {
        this(List.of());
    }

    public Listeners(List<T> listeners) {
        this.listeners = new CopyOnWriteArrayList<>(listeners);
    }

    public void add(T listener) {
        listeners.add(listener);
    }

    /** Calls all listeners. */
    public void forEach(Consumer<T> call) {
        listeners.forEach(listener -> call(() -> call.accept(listener)));
    }

    /** Calls a single listener. */
    public static void call(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException | Error e) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
    }
}
