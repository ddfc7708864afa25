package io.namesrv.remoting.netty.internal;

import java.util.List;

/** Estimates the memory of a TLS connection. Both providers keep the client's certificates until it disconnects. */
public enum TlsCost {
    /** The cost covers the larger of the heap and the native memory, so each of them stays within the budget. */
    BORINGSSL(8 << 10, 1, 1),

    /** The JDK keeps parsed certificates. Connections share those of the authorities. */
    JDK(12 << 10, 8, 1);

    private final int baseBytes;
    private final int clientFactor;
    private final int authorityFactor;

    TlsCost(int baseBytes, int clientFactor, int authorityFactor) {
        this.baseBytes = baseBytes;
        this.clientFactor = clientFactor;
        this.authorityFactor = authorityFactor;
    }

    /** Returns the cost for the encoded sizes of the client's certificate and of its authorities, in this order. */
    public int bytes(List<Integer> chain) {
        int bytes = baseBytes;
        for (int i = 0; i < chain.size(); i++) {
            bytes += chain.get(i) * (i == 0 ? clientFactor : authorityFactor);
        }
        return bytes;
    }
}
