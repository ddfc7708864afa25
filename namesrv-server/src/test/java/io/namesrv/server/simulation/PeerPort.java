package io.namesrv.server.simulation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * The address at which one peer reaches a server. It forwards the bytes while the server runs and the link is not cut.
 * Otherwise it closes each
 * connection, so that the queries of peers fail without a timeout in real time. Thread-safe.
 */
final class PeerPort implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new ArrayList<>();
    private OptionalInt target = OptionalInt.empty();

    private boolean cut;
    private volatile CompletableFuture<Boolean> endOfDelay = CompletableFuture.completedFuture(true);

    PeerPort() throws IOException {
        runInBackground(this::acceptAll);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    synchronized void forwardTo(int port) {
        target = OptionalInt.of(port);
    }

    synchronized void block() throws IOException {
        target = OptionalInt.empty();
        closeConnections();
    }

    synchronized void cut() throws IOException {
        cut = true;
        closeConnections();
    }

    synchronized void repair() {
        cut = false;
    }

    synchronized boolean isOpen() {
        return target.isPresent() && !cut;
    }

    /** Delays the requests on new connections. */
    void delayUntil(CompletableFuture<Boolean> end) {
        endOfDelay = end;
    }

    private void closeConnections() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                forward(listener.accept());
            } catch (IOException ignored) {
                // the port is closed, or the peer has given up
            }
        }
    }

    private synchronized void forward(Socket peer) throws IOException {
        peer.setSoLinger(true, 0); // many seeds would otherwise leave all ports in TIME_WAIT
        if (!isOpen()) {
            peer.close();
            return;
        }
        sockets.add(peer);
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target.getAsInt());
        sockets.add(server);
        runInBackground(() -> {
            endOfDelay.join();
            copy(peer, server);
        });
        runInBackground(() -> copy(server, peer));
    }

    private static void copy(Socket source, Socket destination) {
        try (source;
                destination) {
            destination.setTcpNoDelay(true);
            source.getInputStream().transferTo(destination.getOutputStream());
        } catch (IOException ignored) {
            // one side has closed its connection
        }
    }

    private static void runInBackground(Runnable task) {
        Thread thread = new Thread(task, "peer-port");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        block();
    }
}
