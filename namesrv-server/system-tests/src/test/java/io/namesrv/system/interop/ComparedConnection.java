package io.namesrv.system.interop;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS;
import static io.namesrv.remoting.protocol.RequestCode.GET_TOPICS_BY_CLUSTER;
import static io.namesrv.remoting.protocol.RequestCode.GET_UNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_BROKER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.Frame;
import io.namesrv.server.support.Json;
import io.namesrv.server.support.Request;
import io.namesrv.system.peers.NamesrvProcess;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Sends each request to namesrv and to Apache NameServer, and fails if their responses differ. It allows only the
 * differences in the section "Responses" of {@code docs/deviations.md}.
 */
final class ComparedConnection implements Closeable {
    /** The requests whose response bodies consist of sets and maps. All other bodies must have the same bytes. */
    private static final Set<Integer> UNORDERED = Set.of(
            REGISTER_BROKER,
            GET_KVLIST_BY_NAMESPACE,
            GET_BROKER_CLUSTER_INFO,
            GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
            GET_TOPICS_BY_CLUSTER,
            GET_SYSTEM_TOPIC_LIST_FROM_NS,
            GET_UNIT_TOPIC_LIST,
            GET_HAS_UNIT_SUB_TOPIC_LIST,
            GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST);

    private static final Pattern NON_ASCII_ESCAPE = Pattern.compile("\\\\u(?!00[0-7])(\\p{XDigit}{4})");

    /** The parts of a response that must be equal. */
    private record Response(
            int code,
            String language,
            int flag,
            String remark,
            Map<String, String> fields,
            int bodyLength,
            String body) {
        static Response of(Request request, Frame frame) {
            boolean sort = UNORDERED.contains(request.code()) && !frame.body().isEmpty();
            String body = decodeEscapes(frame.body());
            return new Response(
                    frame.code(),
                    frame.language(),
                    frame.flag(),
                    request.code() == GET_BROKER_MEMBER_GROUP
                            ? ""
                            : frame.remark().replace("/faq/", "/bestPractice/06FAQ"),
                    frame.fields(),
                    body.length(),
                    sort ? Json.sorted(body) : body);
        }

        private static String decodeEscapes(String json) {
            return NON_ASCII_ESCAPE
                    .matcher(json)
                    .replaceAll(escape -> Character.toString(HexFormat.fromHexDigits(escape.group(1))));
        }
    }

    private final Socket ours;
    private final Socket apache;

    ComparedConnection(NamesrvProcess ours, NamesrvProcess apache) throws IOException {
        this.ours = ours.endpoint().connect();
        this.apache = apache.endpoint().connect();
    }

    /** Returns the response code of both servers. */
    int compare(Request request) throws IOException {
        Response expected = exchange(apache, request);
        assertThat(exchange(ours, request)).as("response to %s", request).isEqualTo(expected);
        return expected.code();
    }

    /** Sends a change, which both servers must accept. */
    void change(Request request) throws IOException {
        assertThat(compare(request)).as("response code of %s", request).isZero();
    }

    /** Repeats a query until the response body of each server meets a condition. */
    void awaitBody(Request query, Predicate<String> condition) {
        for (Socket socket : List.of(ours, apache)) {
            await().pollInterval(Duration.ofMillis(5))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> exchange(socket, query).body(), condition);
        }
    }

    private Response exchange(Socket socket, Request request) throws IOException {
        socket.getOutputStream().write(request.frame());
        Frame frame = Frame.read(new DataInputStream(socket.getInputStream()));
        assertThat(frame.serializeType()).isEqualTo(socket.equals(ours) ? request.serializeType() : SerializeType.JSON);
        return Response.of(request, frame);
    }

    @Override
    public void close() throws IOException {
        try (apache) {
            ours.close();
        }
    }
}
