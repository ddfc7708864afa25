package io.namesrv.remoting.netty;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server on a plain socket that runs a test's script for each connection. */
final class RawServer implements AutoCloseable {
    /** Handles a connection, which is closed afterwards. */
    @FunctionalInterface
    interface Script {
        void run(Socket socket, DataInputStream in) throws Exception;
    }

    private final ServerSocket serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Script script;

    RawServer(Script script) throws IOException {
        this.script = script;
        start(this::accept);
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "raw-server");
        thread.setDaemon(true);
        thread.start();
    }

    String address() {
        return "127.0.0.1:" + serverSocket.getLocalPort();
    }

    int connections() {
        return sockets.size();
    }

    /** Reads a complete request and returns its opaque. */
    static int request(DataInputStream in) throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        String header = new String(frame, StandardCharsets.UTF_8);
        return Integer.parseInt(header.replaceAll("(?s).*\"opaque\":(-?\\d+).*", "$1"));
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = serverSocket.accept();
                sockets.add(socket);
                start(() -> serve(socket));
            }
        } catch (IOException _) {
            // closed by the test
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            script.run(socket, new DataInputStream(socket.getInputStream()));
        } catch (IOException _) {
            // closed by the client or the test
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
