package io.namesrv.server.config.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the errors for punctuation that only looks like that of YAML. */
class YamlMapTest {
    @ParameterizedTest
    @ValueSource(strings = {"list:\n  - a：1\n    b: 2\n", "a: x：y\nb： 2\n\nc: 3\n", "# note：“x”\na：1\nb：2\n"})
    void full_width_colon_is_reported_in_its_own_line(String text) {
        assertThatThrownBy(() -> parse(text))
                .hasMessage("line 2: full-width colon (expected: an ASCII colon and a blank)");
    }

    @Test
    void curly_closing_quote_is_reported_in_its_own_line() {
        assertThatThrownBy(() -> parse("a: \"x”\nb: 2\n"))
                .hasMessage("line 1: curly quote (expected: straight ASCII quotes)");
    }

    @Test
    void value_in_a_valid_file_can_contain_any_punctuation() throws Exception {
        assertThat(parse("secretKey: “a：b”").text("secretKey")).isEqualTo("“a：b”");
    }

    private static YamlMap parse(String text) throws YamlMap.BadYamlException {
        return YamlMap.read(text, map -> map);
    }

    static Stream<Arguments> mistakes() {
        String indentation = "wrong indentation: entries of one list or map must start in the same column";
        String quotes = "a text with special characters needs quotes";
        String recursive = "this map includes itself with <<";
        return Stream.of(
                arguments("l:\n  - a: 1\n     b: 2\n    c: 3\n", 3, indentation),
                arguments("l:\n  - a: 1\n   b: 2\n", 3, indentation),
                arguments("l:\n  - a: 1\n    b: [x]\n     c: 2\n", 4, indentation),
                arguments("l:\n  - a: 1\n - b: 2\n", 3, indentation),
                arguments("m:\n    a: 1\n\n  # note\n  b: 2\n", 5, indentation),
                arguments("m:\n  a:host:1\n  b: host:2\n", 2, "the colon needs a blank after it"),
                arguments("m:\n  a: host:1\n  b:host:2\n", 3, "the colon needs a blank after it"),
                arguments("m:\n  a: 1\n  b:2\n  # note\n\n  c: 3\n", 3, "the colon needs a blank after it"),
                arguments("l:\n  - name:x\n    b: 2\n", 2, "the colon needs a blank after it"),
                arguments("l:\n  -name: x\n    b: 2\n", 2, "the dash needs a blank after it"),
                arguments("m:\n  a: 1\n  b = 2\n  c: 3\n", 3, "expected: KEY: VALUE, with a colon instead of ="),
                arguments("a: 1\n\tb: 2\n", 2, "tabs are not allowed at the start of a line: replace them by blanks"),
                arguments("a: [x, y\nb: 2\nc: 3\n", 1, "[ is not closed"),
                arguments("a: 1\nb: \"x\nc: 3\nd: 4\n", 2, "\" is not closed"),
                arguments("a: 1\nb: {broker}.example.com:1\n", 2, quotes),
                arguments("m:\n  b: *.example.com\n", 2, quotes),
                arguments("m:\n  b: @x\n", 2, quotes),
                arguments("```yaml\na: 1\n```\n", 1, "remove the Markdown fence ``` around the text"),
                arguments("m:\n  [2001:db8::7]:10911: a:1\n", 2, "an IPv6 address needs quotes"),
                arguments("l:\n  - a: 1\n    brokers\n      b: 2\n", 3, "the key needs a colon after it"),
                arguments("l:\n  – a: 1\n    b: 2\n", 2, "typographic dash or bullet: replace it by -"),
                arguments("m:\n  a: 1\n  // note\n  b: 2\n", 3, "a comment starts with #"),
                arguments("a: 1\nb: *common\n", 2, "unknown alias: define it with & first, or put the text in quotes"),
                arguments("a: 1\nb: a.example.com: 30911\n", 2, "remove the blank between host and port"),
                arguments("a: 1\nb: x: y\n", 2, quotes),
                arguments("l:\n  - &first\n    a: 1\n    <<: *first\n", 2, recursive),
                arguments("a: &a {x: 1}\nb: &b {<<: [*a, *b]}\n", 2, recursive),
                arguments("a: &a {x: 1}\nb: &b\n  <<: *b\n  c: {<<: *b}\n", 2, recursive),
                arguments("a: 1\nb: x\0\n", 2, "control character U+0000"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void syntax_error_names_the_mistake_and_its_line(String text, int line, String cause) {
        assertThatThrownBy(() -> parse(text)).hasMessage("line " + line + ": invalid YAML (" + cause + ")");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secretKey: \"\\UFFFFFFFF\"", "secretKey: !%20 x"})
    void invalid_escape_or_tag_is_rejected_without_quoting_it(String text) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(YamlMap.BadYamlException.class)
                .hasMessage("invalid YAML");
    }

    @Test
    void merged_map_can_itself_merge_another_map() throws Exception {
        YamlMap file = parse("a: &a {x: 1}\nb: &b {<<: *a, y: 2}\nc: {<<: *b, z: 3}\n");

        assertThat(file.map("c").keys()).containsExactlyInAnyOrder("x", "y", "z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "---\nm:\n  a: 1\n  b: 2\n---\n",
                "# note\n---\n---\nm:\n  a: 1\n  b: 2\n...\n",
                "m:\r  a: 1\r  b: 2\r",
                "m:\r\r\n  a: 1\r\r\n  b: 2\r\r\n\u001A",
                "m:\u2028  a: 1\u2028  b: 2",
                "m:\n\u00A0 a: 1\n\u00A0\u00A0b: 2\n",
                "m:\n  a: 1\n\u3000b: 2\n",
                "m:\n  a: 1\n  \u00A0b: 2\n",
                "m:\n  a: 1\n  \u00A0 b: 2\n",
                "m:\n  a:\u00A01\n  b\u200B: 2\n",
                "m:\n  a: 1\n\uFEFF  b: 2\n",
                "m: # \u0081\u0096\n  a: 1\n  b: 2\n"
            })
    void saved_or_pasted_text_is_read_like_a_clean_one(String text) throws Exception {
        String values = YamlMap.read(text, file -> {
            file.rejectUnknownKeys(Set.of("m"));
            return file.map("m").required("a") + file.map("m").required("b");
        });

        assertThat(values).isEqualTo("12");
    }

    @Test
    void unusual_blank_in_a_value_of_a_valid_file_stays() throws Exception {
        assertThat(parse("secretKey: a\u00A0b\n").text("secretKey")).isEqualTo("a\u00A0b");
    }

    @Test
    void second_document_is_rejected() {
        assertThatThrownBy(() -> parse("a: 1\n---\nb: 2\n"))
                .hasMessage("line 3: only one document is allowed (remove --- and merge both parts)");
    }

    @Test
    void aliases_are_limited() throws Exception {
        String anchor = "m: &m {a: 1}\nl:\n";

        assertThat(parse(anchor + "- *m\n".repeat(256)).mapList("l")).hasSize(256);
        assertThatThrownBy(() -> parse(anchor + "- *m\n".repeat(257)))
                .hasMessage("more than 256 aliases of lists and maps");
    }

    @ParameterizedTest
    @ValueSource(strings = {"!Secret4711", "&Secret4711"})
    void value_that_yaml_reads_as_a_marker_needs_quotes(String value) {
        assertThatThrownBy(() -> parse("key: " + value).required("key"))
                .hasMessage("line 1: key: a text that starts with ! or & needs quotes");
    }

    @Test
    void value_that_has_become_a_part_of_its_key_is_not_printed() {
        assertThatThrownBy(() -> parse("{secretKey:made-up-secret}").rejectUnknownKeys(Set.of("secretKey")))
                .hasMessage("line 1: secretKey: expected a colon and a blank after the key");
    }

    @Test
    void shortened_key_gets_a_suggestion() {
        assertThatThrownBy(() -> parse("trust: 1").rejectUnknownKeys(Set.of("accounts", "trusted")))
                .hasMessage("line 1: trust: unknown (did you mean trusted?)");
    }
}
