package io.namesrv.server.wiring;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the started components in reverse order. If a component fails to stop, the remaining components are still
 * stopped. Thread-safe.
 */
public final class Lifecycle implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Lifecycle.class);

    private record Component(String name, AutoCloseable closeable) {}

    private final Deque<Component> components = new ConcurrentLinkedDeque<>();

    /**
     * Adds a component that {@link #close} stops, and returns it. Add it before starting it, because a start can fail
     * halfway.
     */
    public <T extends AutoCloseable> T add(String name, T component) {
        components.push(new Component(name, component));
        return component;
    }

    @Override
    public void close() {
        for (Component last = components.poll(); last != null; last = components.poll()) {
            try {
                last.closeable().close();
            } catch (Exception e) {
                log.error("cannot stop component=\"{}\"", last.name(), e);
            }
        }
    }
}
