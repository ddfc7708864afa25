package io.namesrv.remoting.netty;

import java.util.List;

/** Estimates the memory of a TLS connection. Both providers keep the client's certificates until it disconnects. */
public enum TlsCost {
    /**
     * Uses about 5 KiB of heap plus the encoded chain and its names, and 7 KiB of native memory. The cost covers the
     * larger part, so each of them stays within the budget.
     */
    BORINGSSL(8 << 10, 0, 1),

    /** Uses 8 KiB of heap, and 20 KiB with a parsed certificate of 1 KiB. Connections share the parsed authorities. */
    JDK(12 << 10, 4 << 10, 6);

    private final int baseBytes;
    private final int parsedBytes;
    private final int parsedFactor;

    /** The parsed parts of a client's certificate need {@code parsedBytes} plus {@code parsedFactor} times its size. */
    TlsCost(int baseBytes, int parsedBytes, int parsedFactor) {
        this.baseBytes = baseBytes;
        this.parsedBytes = parsedBytes;
        this.parsedFactor = parsedFactor;
    }

    /** Returns the cost for the encoded sizes of the client's certificate and of its authorities, in this order. */
    public int bytes(List<Integer> chain) {
        int parsed = chain.isEmpty() ? 0 : parsedBytes + parsedFactor * chain.getFirst();
        return baseBytes + parsed + chain.stream().mapToInt(Integer::intValue).sum();
    }
}
