package io.namesrv.remoting.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UntrustedTextTest {
    @Test
    void harmless_text_is_unchanged() {
        String text = "%RETRY%group-a 名字 é \uD83D\uDE00 \\";

        assertThat(UntrustedText.sanitizeForRemark(text)).isEqualTo(text);
    }

    @Test
    void controls_separators_and_lone_surrogates_are_escaped() {
        String text = "a\nb\r\u0000\u001B[2J\u007F\u0085\u2028\uD800x\uDC00";

        assertThat(UntrustedText.sanitizeForRemark(text))
                .isEqualTo("a\\u000Ab\\u000D\\u0000\\u001B[2J\\u007F\\u0085\\u2028\\uD800x\\uDC00");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"061C", "200E", "200F", "202A", "202B", "202C", "202D", "202E", "2066", "2067", "2068", "2069"})
    void bidirectional_control_is_escaped(String hex) {
        String text = "a" + Character.toString(Integer.parseInt(hex, 16)) + "b";

        assertThat(UntrustedText.sanitizeForLog(text)).isEqualTo("a\\u" + hex + "b");
    }

    @Test
    void long_text_is_truncated_with_an_ellipsis() {
        assertThat(UntrustedText.sanitizeForRemark("x".repeat(512)))
                .hasSize(512)
                .doesNotContain(".");
        assertThat(UntrustedText.sanitizeForRemark("x".repeat(513)))
                .hasSize(512)
                .endsWith("xx...");
        assertThat(UntrustedText.sanitizeForRemark("x".repeat(1 << 20))).hasSize(512);
    }

    @Test
    void truncation_keeps_surrogate_pairs_and_escapes_intact() {
        assertThat(UntrustedText.sanitize("\uD83D\uDE00".repeat(10), 8)).isEqualTo("\uD83D\uDE00".repeat(2) + "...");
        assertThat(UntrustedText.sanitize("\n\n\n", 10)).isEqualTo("\\u000A...");
    }

    @Test
    void complete_remark_keeps_only_line_breaks() {
        assertThat(RemotingCommand.error(17, "No topic\nSee URL").remark()).contains("No topic\nSee URL");
        assertThat(RemotingCommand.error(1, "a\u0000b\nc\td").remark()).contains("a\\u0000b\nc\\u0009d");
    }

    @Test
    void complete_remark_is_truncated() {
        assertThat(RemotingCommand.error(1, "y".repeat(100_000)).remark().orElseThrow())
                .hasSize(768)
                .endsWith("...");
    }
}
