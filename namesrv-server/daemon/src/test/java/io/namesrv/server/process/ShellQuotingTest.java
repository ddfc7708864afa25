package io.namesrv.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.NeedsPosix;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a shell reads quoted text unchanged. */
@Isolated("starts processes")
class ShellQuotingTest {
    @Test
    void plain_text_gets_no_quotes() {
        assertThat(ShellQuoting.quote("ns-1.example.com:9876")).isEqualTo("ns-1.example.com:9876");
    }

    @ParameterizedTest
    @NeedsPosix
    @ValueSource(strings = {"", "a|b", "a;b", "a b", "a'b", "a\"b", "$HOME", "~", "*", "#a", "a\\", "a\nb", "[::1]:1"})
    void shell_passes_the_text_as_one_argument(String text) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", "printf '<%s>' " + ShellQuoting.quote(text) + " end").start();

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("<" + text + "><end>");
    }
}
