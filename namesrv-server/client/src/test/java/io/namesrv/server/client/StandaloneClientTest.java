package io.namesrv.server.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Uses the client with only the dependencies of this module. The tests against a server are in namesrv-server. */
final class StandaloneClientTest {
    @Test
    void query_needs_no_library_of_the_server() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                NamesrvClient client = new NamesrvClient("127.0.0.1:" + server.getLocalPort())) {
            server.setSoTimeout(30_000);
            CompletableFuture<List<String>> topics = client.topicList();
            try (Socket connection = server.accept()) {
                respond(connection, "{\"topicList\":[\"orders\"]}");

                assertThat(topics.join()).containsExactly("orders");
            }
        }
    }

    private static void respond(Socket connection, String body) throws IOException {
        DataInputStream in = new DataInputStream(connection.getInputStream());
        String request = new String(in.readNBytes(in.readInt()), UTF_8);
        String opaque = request.replaceAll("(?s).*\"opaque\":(-?\\d+).*", "$1");
        String header = "{\"code\":0,\"flag\":1,\"opaque\":" + opaque + "}";
        DataOutputStream out = new DataOutputStream(connection.getOutputStream());
        out.writeInt(Integer.BYTES + header.length() + body.length());
        out.writeInt(header.length());
        out.write((header + body).getBytes(UTF_8));
    }
}
