package io.namesrv.server.support;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A client for the server-sent events of the admin server. Not thread-safe. */
public final class EventReader implements AutoCloseable {
    /**
     * An event, a comment or a retry interval from the stream.
     *
     * @param name the event type, {@code comment} or {@code retry}
     * @param id the event id; empty if the event has none
     */
    public record ServerSentEvent(String name, String id, String data) {
        public JSONObject json() {
            return JSON.parseObject(data);
        }
    }

    private final Socket socket;
    private final BufferedReader lines;
    private final String responseHead;

    /** Opens a stream and reads the response headers. */
    public EventReader(int port, String path, Map<String, String> headers) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n");
        headers.forEach(
                (name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
        socket.getOutputStream().write(request.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
        BufferedReader response =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        StringBuilder text = new StringBuilder();
        for (String line = response.readLine(); line != null && !line.isEmpty(); line = response.readLine()) {
            text.append(line).append('\n');
        }
        responseHead = text.toString();
        lines = response;
    }

    public EventReader(int port) throws IOException {
        this(port, "/api/v1/stream", Map.of());
    }

    /** Returns the status line and the headers of the response. */
    public String responseHead() {
        return responseHead;
    }

    /** Returns the next event, comment or retry interval. Waits up to 20 seconds for it. */
    public ServerSentEvent next() throws IOException {
        String name = "";
        String id = "";
        String data = "";
        while (true) {
            String line = lines.readLine();
            if (line == null) {
                throw new IOException("the stream has ended");
            }
            if (line.startsWith(":")) {
                name = "comment";
            } else if (line.startsWith("event: ")) {
                name = line.substring(7);
            } else if (line.startsWith("id: ")) {
                id = line.substring(4);
            } else if (line.startsWith("data: ")) {
                data = new String(line.substring(6).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
            } else if (line.startsWith("retry: ")) {
                name = "retry";
            } else if (line.isEmpty() && !name.isEmpty()) {
                return new ServerSentEvent(name, id, data);
            }
        }
    }

    /** Skips everything before the next event with this name and returns that event. */
    public ServerSentEvent next(String name) throws IOException {
        ServerSentEvent event = next();
        while (!event.name().equals(name)) {
            event = next();
        }
        return event;
    }

    /** Returns the next events with this name, as many as requested. */
    public List<ServerSentEvent> next(String name, int number) throws IOException {
        List<ServerSentEvent> events = new ArrayList<>();
        while (events.size() < number) {
            events.add(next(name));
        }
        return events;
    }

    /** Sends more text over the connection of the stream. */
    public void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
