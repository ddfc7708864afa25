package io.namesrv.remoting.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.alibaba.fastjson2.JSON;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTest {
    private static final int DEPTH = 32;

    private static JsonReader reader(String text) {
        return new JsonReader(text.getBytes(StandardCharsets.UTF_8), DEPTH);
    }

    /** Reads any value as maps, lists, strings and the text of numbers. */
    private static @Nullable Object tree(JsonReader reader) {
        if (reader.atObject()) {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            reader.beginObject();
            while (reader.nextMember()) {
                String name = reader.name();
                members.put(name, tree(reader));
            }
            return members;
        }
        if (reader.atArray()) {
            List<@Nullable Object> elements = new ArrayList<>();
            reader.beginArray();
            while (reader.nextElement()) {
                elements.add(tree(reader));
            }
            return elements;
        }
        return reader.tryNull() ? null : reader.stringOrText();
    }

    private static @Nullable Object read(String text) {
        JsonReader reader = reader(text);
        Object value = tree(reader);
        reader.end();
        return value;
    }

    @Test
    void members_are_read_in_order() {
        JsonReader reader = reader(" { \"a\" : 1 , \"b\":\"x\",\"c\":true,\"d\":null,\"e\":[1,[2]],\"f\":-7 } ");

        reader.beginObject();
        assertThat(reader.nextMember()).isTrue();
        assertThat(reader.name()).isEqualTo("a");
        assertThat(reader.intValue()).isEqualTo(1);
        assertThat(reader.nextMember()).isTrue();
        assertThat(reader.string()).isEqualTo("x");
        assertThat(reader.nextMember()).isTrue();
        assertThat(reader.booleanValue()).isTrue();
        assertThat(reader.nextMember()).isTrue();
        assertThat(reader.tryNull()).isTrue();
        assertThat(reader.nextMember()).isTrue();
        reader.skip();
        assertThat(reader.nextMember()).isTrue();
        assertThat(reader.longValue()).isEqualTo(-7);
        assertThat(reader.nextMember()).isFalse();
        reader.end();
    }

    @Test
    void unquoted_integers_are_accepted_as_names() {
        assertThat(read("{0:\"a\",-12:{1:2}}")).isEqualTo(Map.of("0", "a", "-12", Map.of("1", "2")));
    }

    @Test
    void escapes_and_all_unicode_planes_are_read() {
        assertThat(read("\"\\u0041\\n\\\"\\\\\\/\\b\\f\\r\\té名😀\\ud83d\\ude00\""))
                .isEqualTo("A\n\"\\/\b\f\r\té名😀😀");
    }

    @Test
    void quoted_numbers_and_booleans_are_accepted() {
        assertThat(reader("\"42\"").longValue()).isEqualTo(42);
        assertThat(reader("\"TRUE\"").booleanValue()).isTrue();
        assertThat(reader("\"no\"").booleanValue()).isFalse();
    }

    @Test
    void numbers_and_booleans_are_read_as_text() {
        assertThat(reader("1.5e3").stringOrText()).isEqualTo("1.5e3");
        assertThat(reader("false").stringOrText()).isEqualTo("false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "{",
                "{\"a\"",
                "{\"a\":",
                "{\"a\":1",
                "{\"a\":1,",
                "{\"a\":1,}",
                "{,\"a\":1}",
                "{\"a\"::1}",
                "{\"a\":1 \"b\":2}",
                "{a:1}",
                "{'a':1}",
                "{null:1}",
                "{1.5:1}",
                "{-:1}",
                "[1,]",
                "[,1]",
                "[1 2]",
                "{\"a\":/*c*/1}",
                "{\"a\":NaN}",
                "{\"a\":Infinity}",
                "{\"a\":+1}",
                "{\"a\":1L}",
                "{\"a\":.5}",
                "{\"a\":1.}",
                "{\"a\":1e}",
                "{\"a\":1e9999}",
                "{\"a\":Set[1]}",
                "{\"a\":new Date(1)}",
                "{\"a\":tru}",
                "{\"a\":truex}",
                "{\"a\":\"\\x\"}",
                "{\"a\":\"\\u12g4\"}",
                "{\"a\":\"\\u12",
                "\"no end",
                "\"no end\\",
                "{}{}",
                "{} x",
                "nul"
            })
    void invalid_json_is_rejected(String text) {
        assertThatExceptionOfType(JsonFormatException.class).isThrownBy(() -> read(text));
    }

    @Test
    void integers_keep_all_digits() {
        for (long value : new long[] {
            0,
            -1,
            7,
            999_999_999_999_999_999L,
            -999_999_999_999_999_999L,
            1_000_000_000_000_000_000L,
            Long.MAX_VALUE,
            Long.MIN_VALUE
        }) {
            byte[] text = (" " + value + " ").getBytes(StandardCharsets.UTF_8);
            JsonReader reader = new JsonReader(text, DEPTH);

            assertThat(reader.longValue()).isEqualTo(value);
            reader.end();
        }
        assertThat(new JsonReader("007".getBytes(StandardCharsets.UTF_8), DEPTH).longValue())
                .isEqualTo(7);
        for (String invalid : List.of("\"1.5\"", "1e19", "9223372036854775808", "-", "")) {
            assertThatExceptionOfType(JsonFormatException.class)
                    .isThrownBy(() -> new JsonReader(invalid.getBytes(StandardCharsets.UTF_8), DEPTH).longValue());
        }
    }

    @Test
    void repeated_strings_are_interned_correctly() {
        StringInterner shared = new StringInterner();
        Random random = new Random(7);
        for (int i = 0; i < 20_000; i++) {
            String text = "x".repeat(random.nextInt(70)) + random.nextInt(900) + "y".repeat(random.nextInt(3));
            byte[] json = ('"' + text + '"').getBytes(StandardCharsets.UTF_8);

            assertThat(JsonReader.withInterner(shared, json, 0, json.length, DEPTH)
                            .sharedString())
                    .isEqualTo(text);
        }
        byte[] twice = "[\"broker-a\",\"broker-a\"]".getBytes(StandardCharsets.UTF_8);
        JsonReader reader = JsonReader.withInterner(shared, twice, 0, twice.length, DEPTH);
        reader.beginArray();
        reader.nextElement();
        String first = reader.sharedString();
        reader.nextElement();
        assertThat(reader.sharedString()).isSameAs(first);
    }

    @Test
    void number_length_is_limited() {
        assertThat(reader("1".repeat(64)).stringOrText()).hasSize(64);
        assertThatExceptionOfType(JsonFormatException.class)
                .isThrownBy(() -> reader("1".repeat(65)).stringOrText());
        assertThatExceptionOfType(JsonFormatException.class)
                .isThrownBy(() -> reader("0." + "0".repeat(64)).skip());
        assertThatExceptionOfType(JsonFormatException.class)
                .isThrownBy(() -> reader("9223372036854775808").longValue());
        assertThatExceptionOfType(JsonFormatException.class)
                .isThrownBy(() -> reader("2147483648").intValue());
        assertThatExceptionOfType(JsonFormatException.class)
                .isThrownBy(() -> reader("1e999").longValue());
        assertThat(reader("1700000000000.5").longValue()).isEqualTo(1_700_000_000_000L);
        assertThat(reader("1.7E12").longValue()).isEqualTo(1_700_000_000_000L);
    }

    @Test
    void nesting_depth_is_limited_everywhere() {
        String deepest = "[".repeat(DEPTH) + "]".repeat(DEPTH);
        reader(deepest).skip();
        assertThatExceptionOfType(JsonFormatException.class)
                .isThrownBy(() -> reader("[" + deepest + "]").skip());
        assertThatExceptionOfType(JsonFormatException.class)
                .isThrownBy(() -> reader("{\"a\":".repeat(1_000_000)).skip());
    }

    @Test
    void invalid_utf8_is_rejected() {
        int[][] sequences = {
            {0xFF}, {0xC0, 0x80}, {0xC1, 0xBF}, {0xED, 0xA0, 0x80}, {0xE0, 0x80, 0x80}, {0xF0, 0x80, 0x80, 0x80},
            {0xF4, 0x90, 0x80, 0x80}, {0xF5, 0x80, 0x80, 0x80}, {0x80}, {0xC3}, {0xE2, 0x82}, {0xC3, 0x28}
        };
        for (int[] sequence : sequences) {
            byte[] text = new byte[sequence.length + 2];
            text[0] = '"';
            for (int i = 0; i < sequence.length; i++) {
                text[i + 1] = (byte) sequence[i];
            }
            text[text.length - 1] = '"';
            assertThatExceptionOfType(JsonFormatException.class).isThrownBy(() -> new JsonReader(text, DEPTH).string());
        }
    }

    @Test
    void output_of_fastjson_is_read_back() {
        Random random = new Random(20260102);
        for (int round = 0; round < 2_000; round++) {
            Object value = randomValue(random, 4);

            Object back = read(JSON.toJSONString(value));

            assertThat(back).isEqualTo(value);
        }
    }

    private static Object randomValue(Random random, int depth) {
        int kind = random.nextInt(depth == 0 ? 1 : 3);
        if (kind == 0) {
            return randomString(random);
        }
        if (kind == 1) {
            List<Object> elements = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                elements.add(randomValue(random, depth - 1));
            }
            return elements;
        }
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            members.put(randomString(random), randomValue(random, depth - 1));
        }
        return members;
    }

    private static String randomString(Random random) {
        int[] alphabet = {'a', '"', '\\', '\n', 0, 0x1F, 0x7F, 0xE9, 0x540D, 0xFFFF, 0x1F600, '/', '{', ',', ' '};
        StringBuilder out = new StringBuilder();
        for (int i = random.nextInt(8); i > 0; i--) {
            out.appendCodePoint(alphabet[random.nextInt(alphabet.length)]);
        }
        return out.toString();
    }

    @Test
    void mutated_text_is_read_or_rejected() {
        byte[] good = "{\"a\":{0:\"é\\u0041\",\"b\":[1,2.5e3,true,null]},\"c\":-1}".getBytes(StandardCharsets.UTF_8);
        Random random = new Random(7);
        for (int round = 0; round < 20_000; round++) {
            byte[] invalid = good.clone();
            for (int i = random.nextInt(4); i >= 0; i--) {
                invalid[random.nextInt(invalid.length)] = (byte) random.nextInt(256);
            }
            try {
                JsonReader reader = new JsonReader(invalid, 0, random.nextInt(invalid.length + 1), DEPTH);
                reader.skip();
                reader.end();
            } catch (JsonFormatException e) {
                assertThat(e).hasMessageNotContaining("\n");
            }
        }
    }
}
