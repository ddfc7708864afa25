package io.namesrv.server.daemon.admin;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.server.support.EventReader;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the event stream of the admin server. */
class EventStreamDaemonTest {
    private final int port = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", port)
            .with("adminStreamsMax", 2)
            .with("adminConnectionsMax", 10)
            .with("eventsCapacity", 100);

    private final Http http = new Http(port);

    private void putValues(int number) throws IOException {
        for (int i = 0; i < number; i++) {
            daemon.request(Request.of(PUT_KV_CONFIG)
                    .with("namespace", "ns")
                    .with("key", "k" + i)
                    .with("value", "v"));
        }
    }

    @Test
    @MostlyWaits
    void new_client_receives_the_status_and_each_new_event() throws Exception {
        try (EventReader reader = new EventReader(port)) {
            assertThat(reader.responseHead())
                    .startsWith("HTTP/1.1 200 OK")
                    .contains("text/event-stream; charset=utf-8", "cache-control: no-store");
            assertThat(reader.next().name()).isEqualTo("retry");
            EventReader.ServerSentEvent status = reader.next();
            assertThat(status.name()).isEqualTo("status");
            assertThat(status.json()).containsKeys("brokers", "topics", "rates", "queues", "memory");

            daemon.register(master());

            EventReader.ServerSentEvent event = reader.next("event");
            assertThat(event.json().getString("kind")).isEqualTo("broker_registered");
            assertThat(event.id()).isEqualTo(event.json().getString("seq"));
            assertThat(reader.next("event", 2))
                    .extracting(sent -> sent.json().getString("kind"))
                    .containsOnly("topic_created");
            EventReader.ServerSentEvent later = reader.next("status");
            while (later.json().getIntValue("brokers") == 0) {
                later = reader.next("status");
            }
            assertThat(later.json().getIntValue("brokers")).isEqualTo(1);
        }
    }

    @Test
    void reconnected_client_continues_after_its_last_event() throws Exception {
        putValues(5);
        List<JSONObject> all = http.json("/api/v1/events").getJSONArray("items").toJavaList(JSONObject.class);
        String lastSeen = all.get(2).getString("seq");

        try (EventReader reader = new EventReader(port, "/api/v1/stream", Map.of("Last-Event-ID", lastSeen))) {
            assertThat(reader.next("event", all.size() - 3))
                    .extracting(EventReader.ServerSentEvent::json)
                    .isEqualTo(all.subList(3, all.size()));
        }
        try (EventReader reader = new EventReader(port, "/api/v1/stream?since=0", Map.of())) {
            assertThat(reader.next("event").json()).isEqualTo(all.get(0));
        }
    }

    @Test
    @MostlyWaits
    void client_can_request_the_latest_events_first() throws Exception {
        putValues(150);

        try (EventReader reader = new EventReader(port, "/api/v1/stream?last=3", Map.of())) {
            JSONObject newest = http.json("/api/v1/events?sort=-seq&limit=1")
                    .getJSONArray("items")
                    .getJSONObject(0);
            assertThat(reader.next("event", 3).get(2).json()).isEqualTo(newest);
        }
        try (EventReader reader = new EventReader(port, "/api/v1/stream?last=1000", Map.of())) {
            assertThat(reader.next("event", 100)).hasSize(100); // the whole buffer, without a gap event
        }
        assertThat(http.get("/api/v1/stream?last=1001").statusCode()).isEqualTo(400);
    }

    @Test
    @MostlyWaits
    void client_can_request_the_times_of_heartbeats() throws Exception {
        daemon.register(master(), numbered(2));

        try (EventReader reader = new EventReader(port, "/api/v1/stream?seen", Map.of())) {
            for (EventReader.ServerSentEvent first : reader.next("seen", 2)) { // on connecting, and with the first tick
                assertThat(names(first)).containsExactly("b1", "b2");
            }
            daemon.request(numbered(2).heartbeat());

            JSONArray seenBroker =
                    reader.next("seen").json().getJSONArray("brokers").getJSONArray(0);

            assertThat(seenBroker.subList(0, 3)).isEqualTo(List.of("c1", "b2", 0));
            assertThat(seenBroker.getIntValue(3)).isBetween(0, 5_000);
        }
    }

    private static List<String> names(EventReader.ServerSentEvent event) {
        return event.json().getJSONArray("brokers").toJavaList(JSONArray.class).stream()
                .map(broker -> broker.getString(1))
                .toList();
    }

    @Test
    void client_of_another_server_gets_a_gap_event_and_all_events() throws Exception {
        putValues(2);
        JSONArray all = http.json("/api/v1/events").getJSONArray("items");

        for (String other : List.of("1", Long.toString(Long.MAX_VALUE))) {
            try (EventReader reader = new EventReader(port, "/api/v1/stream?since=" + other, Map.of())) {
                assertThat(reader.next("gap").json().getIntValue("missed")).isZero();
                assertThat(reader.next("event", all.size()).get(0).json()).isEqualTo(all.get(0));
            }
        }
    }

    @Test
    @MostlyWaits
    void client_gets_the_number_of_events_that_were_dropped_meanwhile() throws Exception {
        long first = http.json("/api/v1/events")
                .getJSONArray("items")
                .getJSONObject(0)
                .getLongValue("seq");
        putValues(150);

        try (EventReader reader =
                new EventReader(port, "/api/v1/stream", Map.of("Last-Event-ID", Long.toString(first)))) {
            assertThat(reader.next("gap").json().getIntValue("missed")).isEqualTo(50);
            assertThat(reader.next("event", 100)).hasSize(100);
        }
    }

    @Test
    void client_from_before_a_restart_gets_a_gap_event() throws Exception {
        try (EventReader reader = new EventReader(port, "/api/v1/stream", Map.of("Last-Event-ID", "1000"))) {
            assertThat(reader.next("gap").data()).contains("missed");
            assertThat(reader.next("event").json().getString("kind")).isEqualTo("daemon_started");
        }
    }

    @Test
    void client_above_the_limit_is_rejected_until_another_disconnects() throws Exception {
        try (EventReader first = new EventReader(port)) {
            try (EventReader second = new EventReader(port);
                    EventReader third = new EventReader(port)) {
                assertThat(first.responseHead()).startsWith("HTTP/1.1 200 ");
                assertThat(second.responseHead()).startsWith("HTTP/1.1 200 ");
                assertThat(third.responseHead()).startsWith("HTTP/1.1 503 ");
            }
            await().untilAsserted(() -> {
                try (EventReader reader = new EventReader(port)) {
                    assertThat(reader.responseHead()).startsWith("HTTP/1.1 200 ");
                }
            });
        }
    }

    @Test
    void request_on_an_open_stream_closes_the_connection() throws Exception {
        try (EventReader reader = new EventReader(port)) {
            reader.send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n");

            assertThatThrownBy(() -> IntStream.range(0, 100).forEach(i -> next(reader)))
                    .hasRootCauseInstanceOf(IOException.class);
        }
        assertThat(http.get("/livez").statusCode()).isEqualTo(200);
    }

    private static void next(EventReader reader) {
        try {
            reader.next();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void HTTP_1_0_client_gets_an_unchunked_stream() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream()
                    .write("GET /api/v1/stream HTTP/1.0\r\nHost: localhost\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            StringBuilder text = new StringBuilder();
            while (text.indexOf("event: status") < 0) {
                text.append((char) socket.getInputStream().read());
            }

            assertThat(text.toString())
                    .doesNotContainIgnoringCase("transfer-encoding")
                    .containsIgnoringCase("connection: close")
                    .contains("\r\n\r\nretry: 2000\n\nevent: status");
        }
    }

    @Test
    void HEAD_request_gets_no_stream_and_invalid_event_id_is_rejected() throws Exception {
        assertThat(http.send("HEAD", "/api/v1/stream").statusCode()).isEqualTo(200);
        Http.assertError(
                http.get("/api/v1/stream", "Last-Event-ID", "x"),
                400,
                "Last-Event-ID: expected the number of an event");
    }
}
