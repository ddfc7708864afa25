package io.namesrv.remoting.tls;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The addresses whose next handshakes use the JDK, because a client may have a key that BoringSSL does not support.
 * Thread-safe.
 *
 * <p>An address returns to BoringSSL when a client shows a supported key. Behind a load balancer, that client may not be
 * the one that has failed. After each further failure, more such clients are therefore needed, until the failing client
 * gets its turn. An address that has shown an unsupported key keeps the JDK.
 */
final class JdkClients {

    private static final int ADDRESSES_MAX = 10_000;
    private static final int GROWTH = 8;
    private static final int HANDSHAKES_MAX = 512;

    /** The numbers of handshakes that use the JDK: from now on, and after the next failure. */
    private static final class Handshakes {
        long remaining;
        int afterFailure = 1;
    }

    /** Ordered by the last use. */
    private final Map<InetAddress, Handshakes> byAddress = new LinkedHashMap<>(16, 0.75f, true);

    synchronized boolean contains(InetAddress client) {
        Handshakes handshakes = byAddress.get(client);
        return handshakes != null && handshakes.remaining > 0;
    }

    /** Records a failed handshake with BoringSSL, and returns whether it has moved the address to the JDK. */
    synchronized boolean recordFailure(InetAddress client) {
        if (contains(client)) {
            return false;
        }
        Handshakes handshakes = byAddress.computeIfAbsent(client, address -> new Handshakes());
        handshakes.remaining = handshakes.afterFailure;
        handshakes.afterFailure = Math.min(HANDSHAKES_MAX, GROWTH * handshakes.afterFailure);
        if (byAddress.size() > ADDRESSES_MAX) {
            byAddress.remove(byAddress.keySet().iterator().next());
        }
        return true;
    }

    /** Records a successful handshake with the JDK. */
    synchronized void recordSuccess(InetAddress client, boolean keyNeedsJdk) {
        Handshakes handshakes = byAddress.get(client);
        if (handshakes != null) {
            handshakes.remaining = keyNeedsJdk ? Long.MAX_VALUE : handshakes.remaining - 1;
        }
    }
}
