package io.namesrv.system.peers;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;

import com.alibaba.fastjson2.JSON;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request to a name server, built without the classes under test. */
public record RawQuery(String header) {
    private static final Pattern CODE = Pattern.compile("\"code\":(\\d+)");

    /** A response: its code, its header as received, and its body as text, which can be empty. */
    public record Response(int code, String header, String body) {}

    public static RawQuery route(String topic) {
        return of(GET_ROUTEINFO_BY_TOPIC, Map.of("topic", topic));
    }

    public static RawQuery clusters() {
        return of(GET_BROKER_CLUSTER_INFO, Map.of());
    }

    public static RawQuery keyValue(String namespace, String key) {
        return of(GET_KV_CONFIG, Map.of("namespace", namespace, "key", key));
    }

    public static RawQuery of(int code, Map<String, String> fields) {
        return new RawQuery(JSON.toJSONString(
                Map.of("code", code, "extFields", fields, "flag", 0, "language", "JAVA", "opaque", 1, "version", 479)));
    }

    /** Sends the request over a new connection. */
    public Response send(NamesrvAddress namesrv) throws IOException {
        try (Socket socket = namesrv.connect()) {
            return send(socket);
        }
    }

    /** Sends the request over an open connection. */
    public Response send(Socket socket) throws IOException {
        write(socket, "");
        return readResponse(socket);
    }

    /** Sends the request with a body, without waiting for the response. */
    public void write(Socket socket, String body) throws IOException {
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        byte[] bytes = header.getBytes(StandardCharsets.UTF_8);
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeInt(4 + bytes.length + content.length);
        out.writeInt(bytes.length);
        out.write(bytes);
        out.write(content);
        out.flush();
    }

    public static Response readResponse(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        int headerLength = in.readInt() & 0xFFFFFF;
        String header = new String(in.readNBytes(headerLength), StandardCharsets.UTF_8);
        String body = new String(in.readNBytes(length - 4 - headerLength), StandardCharsets.UTF_8);
        Matcher code = CODE.matcher(header);
        if (!code.find()) {
            throw new IOException("no code in " + header);
        }
        return new Response(Integer.parseInt(code.group(1)), header, body);
    }
}
