package io.namesrv.remoting.netty;

import io.namesrv.remoting.CidrSet;
import io.namesrv.remoting.netty.Capacity.Bound;
import java.util.function.LongSupplier;

/**
 * The limits for the connections of a server.
 *
 * @param fixed the limit that does not depend on the heap
 * @param memory returns the bytes that connections can use at the moment; must not block
 * @param guaranteed the number of connections without TLS whose memory is available even if {@code memory} is less
 * @param perAddressMax the maximum number of connections from one address
 * @param perAddressGuaranteed the number of connections up to which an address need not leave places for others
 * @param operators the networks from which operators can connect to a full server, in addition to its own machine
 */
public record ConnectionPolicy(
        Capacity fixed,
        LongSupplier memory,
        int guaranteed,
        int perAddressMax,
        int perAddressGuaranteed,
        CidrSet operators) {

    /** The cost of a connection without TLS. With the usage records of 20 topics, it uses 3.4 KiB of heap. */
    public static final int PLAIN_BYTES = 3584;

    /** The fraction by which brokers, peers and operators can exceed a limit. */
    public static final double RESERVE = 0.05;

    /** The factor by which the connections can exceed their capacity before they use more than {@link #memory}. */
    public static final double MEMORY_MARGIN = 1 + 2 * RESERVE;

    /**
     * Returns the current capacity.
     *
     * @param bytesPerConnection the average cost of a connection
     * @param maxByOpenFiles the result of {@link FileDescriptorLimit#maxConnections()}
     */
    public Capacity capacity(long bytesPerConnection, int maxByOpenFiles) {
        return fixed.atMost(maxByOpenFiles, Bound.OPEN_FILES).atMost(maxByMemory(bytesPerConnection), Bound.HEAP);
    }

    private long maxByMemory(long bytesPerConnection) {
        long bytes = Math.max((long) guaranteed * PLAIN_BYTES, (long) (memory.getAsLong() / MEMORY_MARGIN));
        return Math.max(1, bytes / bytesPerConnection);
    }
}
