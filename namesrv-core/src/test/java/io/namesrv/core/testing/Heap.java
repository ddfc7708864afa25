package io.namesrv.core.testing;

/** Measures the heap of this JVM. A test that uses it needs {@code @Isolated}. */
public final class Heap {
    private Heap() {}

    /** Returns the bytes that are in use after a garbage collection. */
    public static long usedBytes() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
