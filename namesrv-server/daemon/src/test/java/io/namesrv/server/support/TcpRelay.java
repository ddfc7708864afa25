package io.namesrv.server.support;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Forwards TCP connections from a free loopback port to another one, and can simulate network failures. While it has no
 * target or is disconnected, it closes each connection, so that requests fail without a timeout. Thread-safe.
 */
public final class TcpRelay implements AfterEachCallback, AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket listener;
    private final String header;
    private final InetAddress localAddress;
    private final List<Socket> sockets = new ArrayList<>();
    private OptionalInt target;
    private boolean disconnected;
    private volatile boolean discarding;
    private volatile CompletableFuture<Void> release = CompletableFuture.completedFuture(null);

    /** Creates a relay without a target. */
    public TcpRelay() {
        this(OptionalInt.empty(), "", LOOPBACK);
    }

    public TcpRelay(int targetPort) {
        this(OptionalInt.of(targetPort), "", LOOPBACK);
    }

    private TcpRelay(OptionalInt target, String header, InetAddress localAddress) {
        this.target = target;
        this.header = header;
        this.localAddress = localAddress;
        try {
            listener = new ServerSocket(0, 128, LOOPBACK);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        runInBackground(this::acceptAll);
    }

    /** Creates a relay that connects from {@code localAddress}, and names an IPv4 client address in a PROXY header. */
    public static TcpRelay withProxyHeader(String clientAddress, int targetPort, InetAddress localAddress) {
        return new TcpRelay(
                OptionalInt.of(targetPort), "PROXY TCP4 " + clientAddress + " 10.0.0.1 40122 9876\r\n", localAddress);
    }

    public int port() {
        return listener.getLocalPort();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    public synchronized void forwardTo(int port) {
        target = OptionalInt.of(port);
    }

    public synchronized void removeTarget() {
        target = OptionalInt.empty();
        closeConnections();
    }

    /** Closes all connections, and new ones as soon as they are accepted. */
    public synchronized void disconnect() {
        disconnected = true;
        closeConnections();
    }

    /** Keeps the connections open but discards all data. */
    public synchronized void discardData() {
        discarding = true;
    }

    /** Ends {@link #disconnect} and {@link #discardData}. Closes the connections that may have lost data. */
    public synchronized void restore() {
        if (discarding) {
            closeConnections();
        }
        disconnected = false;
        discarding = false;
    }

    public synchronized boolean isOpen() {
        return target.isPresent() && !disconnected;
    }

    /** Holds back all data and the end of each connection, as a link does that loses its packets. */
    public void hold() {
        release = new CompletableFuture<>();
    }

    /** Delivers what was held back. */
    public void release() {
        release.complete(null);
    }

    private void closeConnections() {
        sockets.forEach(TcpRelay::closeQuietly);
        sockets.clear();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                forward(listener.accept());
            } catch (IOException _) {
                // the relay is closed
            }
        }
    }

    private synchronized void forward(Socket client) {
        try {
            if (!isOpen()) {
                client.setSoLinger(true, 0); // frequent retries would otherwise leave all ports in TIME_WAIT
                client.close();
                return;
            }
            Socket server = new Socket(LOOPBACK, target.getAsInt(), localAddress, 0);
            sockets.addAll(List.of(client, server));
            server.getOutputStream().write(header.getBytes(US_ASCII));
            runInBackground(() -> copy(client, server));
            runInBackground(() -> copy(server, client));
        } catch (IOException e) {
            closeQuietly(client); // the server is restarting
        }
    }

    private void copy(Socket source, Socket destination) {
        try (source;
                destination) {
            destination.setTcpNoDelay(true);
            InputStream in = source.getInputStream();
            byte[] buffer = new byte[1 << 16];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                release.join();
                if (!discarding) {
                    destination.getOutputStream().write(buffer, 0, length);
                }
            }
            release.join();
        } catch (IOException _) {
            // one side has closed its connection
        }
    }

    private static void runInBackground(Runnable task) {
        Thread thread = new Thread(task, "tcp-relay");
        thread.setDaemon(true);
        thread.start();
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // nothing left to release
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close();
    }

    @Override
    public void close() {
        release();
        closeQuietly(listener);
        removeTarget();
    }
}
