package io.namesrv.server.route.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Topic;
import io.namesrv.remoting.json.JsonFormatException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the payload of a full snapshot is read in parts, within a memory limit. */
final class SnapshotBuilderTest {
    private static final int MAX_BYTES = 1 << 20;

    private static RouteSnapshot read(String payload) throws IOException {
        SnapshotBuilder builder = new SnapshotBuilder(topics -> {}, MAX_BYTES);
        builder.readPayload(new ByteArrayInputStream(payload.getBytes(UTF_8)));
        return builder.build();
    }

    private static String array(int length, IntFunction<String> element) {
        return IntStream.range(0, length).mapToObj(element).collect(Collectors.joining(",", "[", "]"));
    }

    private static String payload(int topics, int brokers) {
        String queues = array(
                brokers, i -> "{\"brokerName\":\"b" + i + "\",\"read\":8,\"write\":8,\"perm\":6,\"declaredPerm\":6}");
        return "{\"topics\":" + array(topics, i -> "{\"topic\":\"t" + i + "\",\"queues\":" + queues + "}") + "}";
    }

    @Test
    void payload_can_be_larger_than_the_memory_limit_and_a_row_larger_than_the_buffer() throws Exception {
        String payload = payload(20, 1200);
        assertThat(payload.length()).isGreaterThan(MAX_BYTES).isGreaterThan(20 * JsonStream.INITIAL_BUFFER_BYTES);

        assertThat(read(payload).topics())
                .hasSize(20)
                .allSatisfy(topic -> assertThat(topic.queues()).hasSize(1200));
    }

    @Test
    void buffer_can_end_at_any_byte() throws Exception {
        String payload = """
                {"later": 123.5e10, "topics": [
                  {"topic": "中\\n\\u00e4", "queues": [{"brokerName": "b", "read": 16, "wiped": false}]},
                  {"topic": "t", "later": null, "queues": [{"brokerName": "b", "read": 16, "wiped": false}]}],
                 "groups": [], "mappings": [{"topic": "t", "bname": "b", "currIdMap": {10: 11}}]}
                """;
        RouteSnapshot expected = read(payload);
        assertThat(expected.topics()).extracting(Topic::topic).containsExactly("中\nä", "t");

        for (int bytes = 0; bytes <= payload.getBytes(UTF_8).length; bytes++) {
            assertThat(read(" ".repeat(JsonStream.INITIAL_BUFFER_BYTES - bytes) + payload))
                    .isEqualTo(expected);
        }
    }

    @Test
    void attributes_beyond_the_memory_limit_become_unknown() throws Exception {
        IntFunction<String> queues = topic -> array(
                10, i -> "{\"brokerName\":\"b" + i + "\",\"attributes\":\"reserve.time=" + (10_000 + topic) + "\"}");

        RouteSnapshot snapshot = read("{\"topics\":"
                + array(1000, i -> "{\"topic\":\"t" + i + "\",\"queues\":" + queues.apply(i) + "}") + "}");

        assertThat(snapshot.topics().stream().flatMap(topic -> topic.queues().stream()))
                .hasSize(10_000)
                .filteredOn(queue -> queue.attributes().known())
                .hasSize(MAX_BYTES / 8 / 252);
    }

    @Test
    void rows_beyond_the_memory_limit_are_rejected() {
        assertThatIOException()
                .isThrownBy(() -> read(payload(6000, 1)))
                .withMessage("the routes are too large for this heap: they need more than 1048576 bytes");
        assertThatIOException()
                .isThrownBy(() -> read(payload(1, 3000)))
                .withMessage("the value at byte 11 is invalid or too large for this heap (unterminated string)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"topics":[{}{}]} | 13: expected ','
            {"topics":[{},]}  | 14: invalid value (expected '{')
            {"topics":[{"to   | 11: invalid value (unterminated string)
            {}{}              | 2: expected the end of the text
            """)
    void malformed_payload_is_rejected(String payload, String problem) {
        assertThatExceptionOfType(JsonFormatException.class)
                .isThrownBy(() -> read(payload))
                .withMessage("malformed JSON at byte " + problem);
    }
}
