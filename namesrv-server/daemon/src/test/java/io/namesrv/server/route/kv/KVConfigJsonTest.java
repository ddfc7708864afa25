package io.namesrv.server.route.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.namesrv.server.file.AtomicFile.BadContentException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KVConfigJsonTest {
    private static final long SEED = 20_240_607L;

    /**
     * Parts of random texts: characters with a special meaning in JSON, and keys with a special meaning in fastjson2.
     */
    private static final List<String> PIECES = List.of(
            "a", "b", " ", "\"", "'", "\\", "\\\\", "/", "\n", "\r", "\t", "\b", "\0", "\u001F", "\u007F", "\u0085",
            "\u2028", "{", "}", "[", "]", ":", ",", "null", "$ref", "@type", "$", "..", "é", "名", "😀", "\uFEFF",
            "\\u0041", "1e999");

    @Test
    void random_tables_survive_encoding_and_parsing() throws Exception {
        Random random = new Random(SEED);
        for (int round = 0; round < 3000; round++) {
            Map<String, Map<String, String>> table = new TreeMap<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                Map<String, String> values = new TreeMap<>();
                for (int j = random.nextInt(4); j > 0; j--) {
                    values.put(text(random), text(random));
                }
                table.put(text(random), values);
            }

            byte[] json = KVConfigJson.encode(table);

            assertThat(parse(new String(json, StandardCharsets.US_ASCII)))
                    .as("seed %d round %d", SEED, round)
                    .isEqualTo(table);
            assertThat(new String(json, StandardCharsets.UTF_8)).doesNotContain("\n", "\r");
        }
    }

    @Test
    void nulls_are_omitted_and_numbers_become_text() throws Exception {
        String json =
                "{\"other\":[1,{\"a\":null}],\"configTable\":{\"A\":{\"n\":null,\"i\":12,\"d\":1.50,\"t\":true,\"s\":\"\"},"
                        + "\"B\":null,\"C\":{}}}";

        assertThat(parse(json))
                .isEqualTo(Map.of("A", Map.of("i", "12", "d", "1.50", "t", "true", "s", ""), "C", Map.of()));
    }

    @Test
    void long_number_without_a_fraction_after_the_point_is_rejected() {
        String json = "{\"configTable\":{\"A\":{\"k\":" + "1".repeat(68) + ".}}}";

        assertThatExceptionOfType(BadContentException.class).isThrownBy(() -> parse(json));
    }

    @Test
    void byte_order_mark_and_white_space_are_accepted() throws Exception {
        assertThat(parse("\uFEFF{ \"configTable\" :\n\t{ } }\r\n")).isEmpty();
    }

    /** The JSON parsers of Apache's NameServer read all these forms. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{configTable:{A:{k:\"v\"}}}",
                "{'configTable':{'A':{'k':'v'}}}",
                "{ configTable : { A : { k : 'v' } } }",
                "{/* orders */\"configTable\":{\"A\":{\"k\":\"v\"}}}",
                "{\"configTable\":{\"A\":{\"k\":\"v\",},},}",
            })
    void lenient_json_is_read(String json) throws Exception {
        assertThat(parse(json)).isEqualTo(Map.of("A", Map.of("k", "v")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[],{},[1,-2.5e3,true,null],\"]\"]",
                "{\"counter\":1,\"timestamp\":1700000000000}",
                "{counter:1,inner:{a:'}'}}",
                "{0:\"a\",1:\"b\"}",
            })
    void unknown_field_is_ignored(String value) throws Exception {
        assertThat(parse("{\"before\":" + value + ",\"configTable\":{\"A\":{\"k\":\"v\"}},\"after\":" + value + "}"))
                .isEqualTo(Map.of("A", Map.of("k", "v")));
    }

    @Test
    void utf_16_is_read() throws Exception {
        byte[] json = "\uFEFF{\"configTable\":{\"A\":{\"k\":\"消息\"}}}".getBytes(StandardCharsets.UTF_16LE);

        assertThat(KVConfigJson.parse(json, StandardCharsets.UTF_8)).isEqualTo(Map.of("A", Map.of("k", "消息")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "null",
                "{}",
                "[]",
                "1",
                "{\"configTable\":null}",
                "{\"configTable\":[]}",
                "{\"configTable\":\"x\"}",
                "{\"configTable\":{\"A\":\"x\"}}",
                "{\"configTable\":{\"A\":[]}}",
                "{\"configTable\":{\"A\":{\"k\":{}}}}",
                "{\"configTable\":{\"A\":{\"k\":[]}}}",
                "{\"configTable\":{\"A\":{\"k\":",
                "{\"configTable\":{\"A\":{\"k\"",
                "{\"configTable\":{\"A\":{\"k\":1e",
                "{\"configTable\":{\"A\":{\"k\":nul",
                "{\"other\":1e",
                "{\"other\":[1,",
                "{\"other\":{a:{},{f\"",
                "{\"configTable\":{\"A\":{,}}}",
                "{\"configTable\":{}} {}",
                "{\"configTable\":{}}x",
                "\0\0\0\0",
            })
    void invalid_content_is_rejected(String json) {
        assertThatExceptionOfType(BadContentException.class).isThrownBy(() -> parse(json));
    }

    @Test
    void very_deep_nesting_is_rejected() {
        assertThatExceptionOfType(BadContentException.class).isThrownBy(() -> parse("{\"a\":".repeat(100_000)));
    }

    @ParameterizedTest
    @CsvSource({
        "消息, GBK, GBK",
        "消息誠, GBK, US-ASCII", // ends in a backslash
        "消息, Big5, Big5",
        "café, ISO-8859-1, US-ASCII"
    })
    void file_of_apache_4_9_in_its_platform_charset_is_read(String word, Charset fileCharset, Charset platformCharset)
            throws Exception {
        byte[] json = ("{\"configTable\":{\"A\":{\"k\":\"" + word + "\"}}}").getBytes(fileCharset);

        assertThat(KVConfigJson.parse(json, platformCharset)).isEqualTo(Map.of("A", Map.of("k", word)));
    }

    private static Map<String, Map<String, String>> parse(String json) throws BadContentException {
        return KVConfigJson.parse(json.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(6); i > 0; i--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }
}
