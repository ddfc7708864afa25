package io.namesrv.server.support;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * A port of this machine that does not respond to connection attempts, like the address of a host that is down. Its
 * accept queue is full, so the kernel drops further attempts. Skips the test if the kernel behaves differently.
 */
public final class UnresponsiveListener implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 64;
    private static final int CONNECT_TIMEOUT_MILLIS = 200;

    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final List<Socket> queued = new ArrayList<>();

    public UnresponsiveListener() throws IOException {
        while (queued.size() < MAX_CONNECTIONS) {
            Socket socket = new Socket();
            queued.add(socket);
            try {
                socket.connect(server.getLocalSocketAddress(), CONNECT_TIMEOUT_MILLIS);
            } catch (SocketTimeoutException _) {
                return;
            } catch (SocketException _) {
                break; // some systems reject the attempt instead
            }
        }
        close();
        abort("this system does not drop connection attempts when an accept queue is full");
    }

    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : queued) {
            socket.close();
        }
        server.close();
    }
}
