package io.namesrv.server.support;

import io.namesrv.core.testing.FreePorts;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A broker's listening port, which receives the requests that the server sends to brokers. */
public final class BrokerListener implements AutoCloseable {
    private final ServerSocket serverSocket =
            new ServerSocket(FreePorts.forServer(), 10, InetAddress.getLoopbackAddress());
    private final BlockingQueue<Frame> receivedFrames = new LinkedBlockingQueue<>();

    public BrokerListener() throws IOException {
        Thread thread = new Thread(this::listen, "broker-listener-" + serverSocket.getLocalPort());
        thread.setDaemon(true);
        thread.start();
    }

    private void listen() {
        while (!serverSocket.isClosed()) {
            try (Socket socket = serverSocket.accept();
                    DataInputStream input = new DataInputStream(new BufferedInputStream(socket.getInputStream()))) {
                while (true) {
                    receivedFrames.add(Frame.read(input));
                }
            } catch (IOException _) {
                // The connection was closed. Accept the next one, unless the listener is closed too.
            }
        }
    }

    /** Returns the address that the broker registers. */
    public String address() {
        return "127.0.0.1:" + serverSocket.getLocalPort();
    }

    /** Waits up to 10 seconds for the next frame and returns it with the opaque set to 0. */
    public Frame nextFrame() throws InterruptedException {
        Frame frame = receivedFrames.poll(10, TimeUnit.SECONDS);
        if (frame == null) {
            throw new AssertionError("no frame received at " + address());
        }
        return frame.withoutOpaque();
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
    }
}
