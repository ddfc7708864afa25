package io.namesrv.server.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A client connection on a plain socket that writes and reads frames without the product's codec.
 *
 * <p>Each received frame must be the response to a request sent before. Reads fail after 10 seconds. Not thread-safe.
 */
public final class DaemonConnection implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int RESPONSE_FLAG = 1;

    private final Socket socket;
    private final DataInputStream input;
    private final Map<Integer, Request> unanswered = new HashMap<>();
    private final BrokerHistory brokers;
    private int lastOpaque = 1000;

    public DaemonConnection(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Uses a connected socket, which this object closes. */
    public DaemonConnection(Socket connected) throws IOException {
        this(connected, new BrokerHistory());
    }

    /** Creates a connection that shares the history of its brokers with other connections. */
    DaemonConnection(Socket connected, BrokerHistory brokers) throws IOException {
        this.brokers = brokers;
        socket = connected;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Returns the client's port. */
    public int localPort() {
        return socket.getLocalPort();
    }

    /** Sends a request and returns its response, which must be the next frame received. */
    public Reply request(Request request) throws IOException {
        int opaque = send(request);
        return receive(Map.of(opaque, 0)).get(0);
    }

    /** Like {@link #request}, but does not parse the body, which can take longer than the server's work. */
    public int requestCode(Request request) throws IOException {
        int opaque = send(request);
        Frame response = Frame.read(input);
        assertThat(response.opaque()).isEqualTo(opaque);
        unanswered.remove(opaque);
        return response.code();
    }

    /**
     * Sends requests in one write and returns the responses in the order of the requests. They may arrive in any order.
     */
    public List<Reply> requestAll(List<Request> requests) throws IOException {
        Map<Integer, Integer> indexes = new HashMap<>();
        List<Request> numberedRequests = new ArrayList<>();
        for (Request request : requests) {
            numberedRequests.add(request.opaque(++lastOpaque));
            indexes.put(lastOpaque, indexes.size());
        }
        write(numberedRequests);
        return receive(indexes);
    }

    /** Sends a request with a new opaque and returns the opaque. */
    public int send(Request request) throws IOException {
        write(List.of(request.opaque(++lastOpaque)));
        return lastOpaque;
    }

    /** Sends a request without changing its opaque. */
    public void sendUnmodified(Request request) throws IOException {
        write(List.of(request));
    }

    /** Sends requests in one write, each with a new opaque. */
    public void sendAll(List<Request> requests) throws IOException {
        write(requests.stream().map(request -> request.opaque(++lastOpaque)).toList());
    }

    private void write(List<Request> requests) throws IOException {
        requests.forEach(request -> request.broker().ifPresent(brokers::recordRegistration));
        requests.forEach(request -> unanswered.put(request.opaque(), request));
        writeBytes(Request.bytes(out -> {
            for (Request request : requests) {
                out.write(request.frame());
            }
        }));
    }

    /** Registers a request that the test sends with {@link #writeBytes}, so that its response is accepted. */
    public void expectResponse(Request request) {
        unanswered.put(request.opaque(), request);
    }

    public void writeBytes(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    private List<Reply> receive(Map<Integer, Integer> indexes) throws IOException {
        Reply[] replies = new Reply[indexes.size()];
        for (int remaining = indexes.size(); remaining > 0; remaining--) {
            Frame response = Frame.read(input);
            Request request = unanswered.remove(response.opaque());
            assertThat(indexes).containsKey(response.opaque());
            assertThat(request).isNotNull();
            replies[indexes.get(response.opaque())] = Reply.of(verified(response, request));
        }
        return List.of(replies);
    }

    /** Returns the next response, whichever request it belongs to. */
    public Reply nextReply() throws IOException {
        return Reply.of(nextResponse());
    }

    /** Like {@link #nextReply}, but does not parse the body. */
    public Frame nextResponse() throws IOException {
        Frame response = Frame.read(input);
        Request request = unanswered.remove(response.opaque());
        assertThat(request).as(() -> "the request of " + response).isNotNull();
        return verified(response, request);
    }

    /** Returns all responses until the connection is closed. */
    public List<Reply> remainingReplies() throws IOException {
        List<Reply> replies = new ArrayList<>();
        while (true) {
            try {
                replies.add(nextReply());
            } catch (EOFException | SocketException _) {
                return replies;
            }
        }
    }

    /**
     * Checks the header fields that every response has: format and opaque of the request, language, version and flag.
     */
    private static Frame verified(Frame response, Request request) {
        Frame expected = new Frame(
                request.serializeType(),
                response.code(),
                "JAVA",
                Request.V5_3_3,
                request.opaque(),
                RESPONSE_FLAG,
                response.remark(),
                response.fields(),
                response.body());
        assertThat(response).isEqualTo(expected);
        return response;
    }

    /** Waits for the next byte and returns whether the server closed the connection instead. */
    public boolean isClosedByServer() throws IOException {
        try {
            return input.read() < 0;
        } catch (SocketException _) {
            return true;
        }
    }

    /** Closes the connection, and waits until the server has closed its end too. */
    public void closeAndAwaitServer() throws IOException {
        try (socket) {
            socket.shutdownOutput();
            remainingReplies();
        }
    }

    /** Closes the connection with a TCP reset, like a process that is killed while data is in transit. */
    public void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
