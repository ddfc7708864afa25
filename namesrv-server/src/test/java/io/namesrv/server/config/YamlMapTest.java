package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the errors for punctuation that only looks like that of YAML. */
class YamlMapTest {
    @ParameterizedTest
    @ValueSource(strings = {"list:\n  - a：1\n    b: 2\n", "a: x：y\nb： 2\n\nc: 3\n", "# note：“x”\na：1\nb：2\n"})
    void full_width_colon_is_reported_in_its_own_line(String text) {
        assertThatThrownBy(() -> YamlMap.parse(text))
                .hasMessage("line 2: full-width colon (expected: an ASCII colon and a blank)");
    }

    @Test
    void curly_closing_quote_is_reported_in_its_own_line() {
        assertThatThrownBy(() -> YamlMap.parse("a: \"x”\nb: 2\n"))
                .hasMessage("line 1: curly quote (expected: straight ASCII quotes)");
    }

    @Test
    void value_in_a_valid_file_can_contain_any_punctuation() throws Exception {
        assertThat(YamlMap.parse("secretKey: “a：b”").text("secretKey")).isEqualTo("“a：b”");
    }
}
