package io.namesrv.server.process;

import io.namesrv.core.MonotonicClock;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The addresses of this machine's network interfaces. An instance caches them for callers that serve requests. Thread-safe. */
public final class LocalAddresses {
    private static final Logger log = LoggerFactory.getLogger(LocalAddresses.class);

    private static final long REFRESH_MILLIS = 10_000;

    private final MonotonicClock clock;
    private final Supplier<Set<InetAddress>> source;
    private Set<InetAddress> cached = Set.of();
    private long nextRefresh = Long.MIN_VALUE;

    public LocalAddresses(MonotonicClock clock) {
        this(clock, LocalAddresses::list);
    }

    LocalAddresses(MonotonicClock clock, Supplier<Set<InetAddress>> source) {
        this.clock = clock;
        this.source = source;
    }

    /** Asks the operating system, which is slow if the machine has many interfaces. Returns no address after an error. */
    public static Set<InetAddress> list() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .collect(Collectors.toUnmodifiableSet());
        } catch (SocketException e) {
            log.debug("cannot list network interfaces reason={}", e.getMessage());
            return Set.of();
        }
    }

    /** Returns the addresses that the machine had at most ten seconds ago. */
    public synchronized Set<InetAddress> recent() {
        long now = clock.millis();
        if (now >= nextRefresh) {
            cached = source.get();
            nextRefresh = now + REFRESH_MILLIS;
        }
        return cached;
    }
}
