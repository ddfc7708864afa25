package io.namesrv.server.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.server.json.RecordJson.Inline;
import io.namesrv.server.json.RecordJson.Name;
import io.namesrv.server.json.RecordJson.Omit;
import io.namesrv.server.json.RecordJson.ShapeException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordJsonTest {
    private record Item(String zone, Optional<Long> id, Optional<Instant> at, OptionalLong total) {}

    private record Size(int count, double share) {}

    private record Report(
            @Name("default") boolean standard,
            @Inline Size size,
            List<Item> items,
            Map<String, Long> totals,
            Size nested) {}

    private record Extended(
            String name, @Omit String hidden, @Inline Optional<Size> size) {}

    private static final Item ITEM = new Item("\n", Optional.of(1L), Optional.of(Instant.EPOCH), OptionalLong.of(2));

    private static Report read(String json) {
        return RecordJson.read(RecordJson.parse(json).orElseThrow(), Report.class);
    }

    @Test
    void text_that_would_overflow_the_stack_is_rejected() {
        for (String text : List.of("{\"a\":" + "Set[".repeat(100_000), "{\"a\":1}" + "/**/".repeat(100_000))) {
            assertThat(RecordJson.parse(text)).isEmpty();
            assertThatThrownBy(() -> RecordJson.decode(text.getBytes(StandardCharsets.UTF_8)))
                    .isInstanceOf(JsonFormatException.class);
        }
    }

    @Test
    void constant_is_read_from_its_text_and_an_unknown_one_is_rejected() {
        record Period(Optional<ChronoUnit> unit) {}

        assertThat(RecordJson.read(Map.of("unit", "Days"), Period.class).unit()).contains(ChronoUnit.DAYS);
        assertThatThrownBy(() -> RecordJson.read(Map.of("unit", "DAYS"), Period.class))
                .hasMessage("unit is not a known value");
    }

    @Test
    void many_shallow_values_are_accepted() {
        assertThat(RecordJson.parse("{\"a\":[" + "{},".repeat(1_000) + "{}]}")).isPresent();
    }

    @Test
    void absent_values_are_written_as_null_in_the_order_of_their_declaration() {
        assertThat(RecordJson.toText(new Item("z", Optional.empty(), Optional.empty(), OptionalLong.empty())))
                .isEqualTo("{\"zone\":\"z\",\"id\":null,\"at\":null,\"total\":null}");
    }

    @Test
    void nested_records_are_converted_and_numeric_keys_are_quoted() {
        assertThat(new String(RecordJson.encode(Map.of(0L, List.of(ITEM))), StandardCharsets.UTF_8))
                .isEqualTo("{\"0\":[{\"zone\":\"\\n\",\"id\":1,\"at\":\"1970-01-01T00:00:00.000Z\",\"total\":2}]}");
    }

    @Test
    void optional_inline_record_adds_members_only_if_present() {
        assertThat(RecordJson.toText(new Extended("a", "b", Optional.empty()))).isEqualTo("{\"name\":\"a\"}");
        assertThat(RecordJson.toText(new Extended("a", "b", Optional.of(new Size(1, 2)))))
                .isEqualTo("{\"name\":\"a\",\"count\":1,\"share\":2.0}");
    }

    @Test
    void written_record_is_read_back() {
        Report report = new Report(true, new Size(3, 0.5), List.of(ITEM), Map.of("a", 1L << 40), new Size(4, 1));

        assertThat(RecordJson.toText(report)).startsWith("{\"default\":true,\"count\":3,\"share\":0.5,\"items\":[");
        assertThat(read(RecordJson.toText(report))).isEqualTo(report);
    }

    @Test
    void missing_members_are_empty_and_unknown_members_are_ignored() {
        Item item = new Item("", Optional.of(7L), Optional.empty(), OptionalLong.empty());

        assertThat(read("{\"items\":[{\"id\":7,\"later\":[{}]}],\"totals\":null,\"later\":1}"))
                .isEqualTo(new Report(false, new Size(0, 0), List.of(item), Map.of(), new Size(0, 0)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"other\":1} | the object is not of the type Report",
                "{\"items\":{}} | items is not an array",
                "{\"items\":[1]} | items is not an object",
                "{\"items\":[{\"zone\":1}]} | zone is not a text",
                "{\"items\":[{\"at\":\"noon\"}]} | at is not a time",
                "{\"default\":\"yes\"} | default is not true or false",
                "{\"totals\":{\"a\":\"1\"}} | totals is not a number"
            })
    void value_of_the_wrong_shape_is_rejected(String json, String message) {
        assertThatThrownBy(() -> read(json)).isInstanceOf(ShapeException.class).hasMessage(message);
    }
}
