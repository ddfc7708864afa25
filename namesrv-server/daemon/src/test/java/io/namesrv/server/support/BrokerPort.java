package io.namesrv.server.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/** The client port of a fake broker. Like a real broker, it closes a connection when the caller ends its input. */
public final class BrokerPort implements AutoCloseable {
    private final ServerSocket server;
    private final AtomicInteger probes = new AtomicInteger();
    private final AtomicInteger bytes = new AtomicInteger();
    private boolean suspended;

    public BrokerPort() {
        try {
            server = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread thread = new Thread(this::serve, "fake-broker-port");
        thread.setDaemon(true);
        thread.start();
    }

    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Returns the number of connections that the port has closed. */
    public int probes() {
        return probes.get();
    }

    public int bytesReceived() {
        return bytes.get();
    }

    /** While the broker is suspended, only the kernel accepts connections. */
    public synchronized void setSuspended(boolean value) {
        suspended = value;
        notifyAll();
    }

    private synchronized void awaitRunning() throws InterruptedException {
        while (suspended) {
            wait();
        }
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                bytes.addAndGet(socket.getInputStream().readAllBytes().length);
                awaitRunning();
                probes.incrementAndGet();
            } catch (IOException _) {
                // the caller has given up, or the port is closed
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        setSuspended(false);
    }
}
