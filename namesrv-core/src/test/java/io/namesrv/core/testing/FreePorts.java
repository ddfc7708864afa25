package io.namesrv.core.testing;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** Chooses free ports for tests that must know a port before it is opened. */
public final class FreePorts {
    /** Below the range that operating systems use for outgoing connections. */
    private static final int LOWEST = 20_000;

    private static final int HIGHEST = 32_000;
    private static final int ATTEMPTS = 1_000;
    private static final Set<Integer> RESERVED = new HashSet<>();

    private FreePorts() {}

    /** Returns a free port. Never returns a port twice. */
    public static int forServer() {
        return forBroker();
    }

    /** Returns a port that is free together with {@code port - 2} and {@code port + 1}. Never returns a port twice. */
    public static synchronized int forBroker() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST) / 4 * 4;
            if (!RESERVED.contains(port) && isFree(port - 2) && isFree(port) && isFree(port + 1)) {
                RESERVED.add(port);
                return port;
            }
        }
        throw new IllegalStateException("no free ports between " + LOWEST + " and " + HIGHEST);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException ignored) {
            return false;
        }
    }
}
