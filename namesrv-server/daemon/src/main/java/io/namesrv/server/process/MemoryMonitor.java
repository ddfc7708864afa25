package io.namesrv.server.process;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import javax.management.JMException;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects low memory. The JVM notifies the monitor after each garbage collection. Memory is low if more than 85 % of
 * the old generation is in use after a full collection. Memory has recovered when less than 75 % is in use after any
 * collection.
 *
 * <p>A JVM that needs no memory does not collect the old generation, so the monitor may not detect the recovery. {@link
 * #run} therefore ends the low-memory state if there are no more collections. The monitor never requests a collection,
 * because it could pause the server.
 */
public final class MemoryMonitor implements Runnable, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MemoryMonitor.class);

    private static final double LOW_THRESHOLD = 0.85;
    private static final double RECOVERY_THRESHOLD = 0.75;

    /** The JVM's names for full collections. The other collections of G1 can leave the old generation full of garbage. */
    private static final Set<String> FULL_COLLECTIONS = Set.of("end of major GC", "end of GC cycle");

    private final Consumer<Boolean> onChange;
    private final NotificationListener listener =
            (collection, pool) -> onCollection((CompositeData) collection.getUserData(), (MemoryPoolMXBean) pool);
    private final List<NotificationEmitter> emitters = new ArrayList<>();
    private volatile List<GarbageCollectorMXBean> collectors = List.of();
    private boolean closed;
    private boolean low;
    private boolean collected;
    private long lastUsed = -1;

    /**
     * Creates a monitor that is not started yet.
     *
     * @param onChange called with true when memory becomes low and with false when it has recovered, on a thread of the
     *     JVM
     */
    public MemoryMonitor(Consumer<Boolean> onChange) {
        this.onChange = onChange;
    }

    /**
     * Returns the memory pool of the old generation. Returns an empty result if the pool has no maximum size, or if the
     * JVM does not report its usage after garbage collections. The result is also empty if {@code -Xmn} leaves the pool
     * only a small part of the heap. Such a pool is always full, and old objects stay in the young generation.
     */
    static Optional<MemoryPoolMXBean> findOldGeneration(List<MemoryPoolMXBean> pools) {
        long minimumSize = Runtime.getRuntime().maxMemory() / 10;
        return pools.stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isCollectionUsageThresholdSupported())
                .filter(pool ->
                        !pool.getName().contains("Eden") && !pool.getName().contains("Survivor"))
                .filter(pool -> pool.getUsage() != null && pool.getUsage().getMax() > minimumSize)
                .max((first, second) -> Long.compare(
                        first.getUsage().getMax(), second.getUsage().getMax()));
    }

    /** Starts the monitor, unless it is closed. This is slow, because the JVM creates its management beans first. */
    public synchronized void start() {
        if (closed) {
            return;
        }
        collectors = ManagementFactory.getGarbageCollectorMXBeans();
        Optional<MemoryPoolMXBean> oldGeneration = findOldGeneration(ManagementFactory.getMemoryPoolMXBeans());
        if (oldGeneration.isEmpty()) {
            log.warn(
                    "low memory cannot be detected: the old generation is too small (remove -Xmn), or the JVM does not report its usage");
            return;
        }
        for (GarbageCollectorMXBean collector : collectors) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener(listener, null, oldGeneration.get());
                emitters.add(emitter);
            }
        }
    }

    /** Returns the sum of a figure over all garbage collectors. The result is empty before {@link #start}. */
    public Optional<Long> sum(ToLongFunction<GarbageCollectorMXBean> figure) {
        return collectors.stream().map(figure::applyAsLong).reduce(Long::sum);
    }

    private void onCollection(CompositeData collection, MemoryPoolMXBean pool) {
        MemoryUsage after = pool.getCollectionUsage();
        if (after != null) {
            collected(after.getUsed(), after.getMax(), FULL_COLLECTIONS.contains((String) collection.get("gcAction")));
        }
    }

    /**
     * Checks after a garbage collection whether memory is low.
     *
     * @param used the used part of the old generation in bytes
     * @param max the maximum size of the old generation in bytes; 0 or less if unknown
     * @param full whether the collection has removed all garbage
     */
    synchronized void collected(long used, long max, boolean full) {
        if (max <= 0 || used == lastUsed) {
            return; // this collection did not include the old generation
        } else if (!full && !low) {
            return;
        }
        collected = true;
        lastUsed = used;
        double share = (double) used / max;
        boolean nowLow = low ? share >= RECOVERY_THRESHOLD : share > LOW_THRESHOLD;
        if (nowLow == low) {
            return;
        }
        low = nowLow;
        if (nowLow) {
            log.warn("memory is low, rejecting lists and requests of operators used={} max={}", used, max);
        } else {
            log.info("memory has recovered used={} max={}", used, max);
        }
        onChange.accept(nowLow);
    }

    /**
     * Ends the low-memory state if the old generation was not collected since the last call. Must be called regularly.
     */
    @Override
    public synchronized void run() {
        if (low && !collected) {
            low = false;
            log.info("memory is sufficient, no recent collection of the old generation lastUsed={}", lastUsed);
            onChange.accept(false);
        }
        collected = false;
    }

    @Override
    public synchronized void close() throws JMException {
        closed = true;
        for (NotificationEmitter emitter : emitters) {
            emitter.removeNotificationListener(listener);
        }
    }
}
