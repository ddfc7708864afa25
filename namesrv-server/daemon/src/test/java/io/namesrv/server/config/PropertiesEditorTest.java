package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.namesrv.server.file.AtomicFile.BadContentException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PropertiesEditorTest {
    private static final long SEED = 20_240_607L;

    /** Parts of random texts, including all characters with a special meaning in properties files. */
    private static final List<String> PIECES = List.of(
            "a",
            "b",
            " ",
            "  ",
            "\t",
            "\f",
            "=",
            ":",
            "#",
            "!",
            "\\",
            "\\\\",
            "\n",
            "\r",
            "\r\n",
            "\\n",
            "\0",
            "\u001B",
            "\u0085",
            "\u2028",
            "é",
            "名",
            "😀",
            "\uFEFF",
            "${user.home}",
            "\\u0041",
            "k");

    @Test
    void line_escapes_special_characters() {
        assertThat(PropertiesEditor.line("a b", " c:d=e ")).isEqualTo("a\\ b=\\ c:d=e \n");
        assertThat(PropertiesEditor.line("k:=", "C:\\x\n")).isEqualTo("k\\:\\==C:\\\\x\\n\n");
        assertThat(PropertiesEditor.line("名", "é")).isEqualTo("\\u540D=\\u00E9\n");
    }

    @Test
    void random_values_survive_writing_and_reading_also_in_latin_1() throws Exception {
        Random random = new Random(SEED);
        for (int round = 0; round < 2000; round++) {
            Map<String, String> values = randomValues(random);

            String text = PropertiesEditor.lines(values);

            assertThat(PropertiesEditor.parse(text))
                    .as("seed %d round %d", SEED, round)
                    .isEqualTo(values);
            assertThat(readAsLatin1(text)).as("seed %d round %d", SEED, round).isEqualTo(values);
        }
    }

    @Test
    void edit_of_random_text_changes_only_the_given_keys() throws Exception {
        Random random = new Random(SEED);
        int edited = 0;
        for (int round = 0; round < 4000; round++) {
            String text = randomText(random, 20);
            Map<String, String> previous;
            try {
                previous = PropertiesEditor.parse(text);
            } catch (BadContentException _) {
                continue;
            }
            Map<String, String> changes = randomValues(random);
            Map<String, String> expected = new HashMap<>(previous);
            expected.putAll(changes);

            String result = PropertiesEditor.edit(text, changes);

            assertThat(PropertiesEditor.parse(result))
                    .as("seed %d round %d text %s changes %s", SEED, round, PropertiesEditor.line("", text), changes)
                    .isEqualTo(expected);
            edited++;
        }
        assertThat(edited).isGreaterThan(2000);
    }

    @Test
    void edit_replaces_a_line_in_place_and_keeps_the_others() throws Exception {
        String text = "# the port\nlistenPort = 9876\n\n! kept\nother=1\\\n  2\nlistenPort=1\n";

        String edited = PropertiesEditor.edit(text, Map.of("listenPort", "7", "new", "x"));

        assertThat(edited).isEqualTo("# the port\nlistenPort=7\n\n! kept\nother=1\\\n  2\nnew=x\n");
    }

    @Test
    void edit_adds_a_missing_line_end_before_appending() throws Exception {
        assertThat(PropertiesEditor.edit("a=1", Map.of("b", "2"))).isEqualTo("a=1\nb=2\n");
        assertThat(PropertiesEditor.edit("a=1", Map.of("a", "2"))).isEqualTo("a=2\n");
        assertThat(PropertiesEditor.edit("a=1", Map.of())).isEqualTo("a=1");
        assertThat(PropertiesEditor.edit("", Map.of("b", "2"))).isEqualTo("b=2\n");
    }

    @Test
    void malformed_escape_is_rejected() {
        assertThatExceptionOfType(BadContentException.class).isThrownBy(() -> PropertiesEditor.parse("a=\\u12\n"));
    }

    private static Map<String, String> readAsLatin1(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        Map<String, String> values = new HashMap<>();
        properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key, "")));
        return values;
    }

    private static Map<String, String> randomValues(Random random) {
        Map<String, String> values = new HashMap<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            values.put(randomText(random, 4), randomText(random, 8));
        }
        return values;
    }

    private static String randomText(Random random, int maxPieces) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(maxPieces + 1); i > 0; i--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }
}
