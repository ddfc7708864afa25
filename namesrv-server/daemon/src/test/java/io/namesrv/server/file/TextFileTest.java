package io.namesrv.server.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest {
    private static final String CHINESE = "kvConfigPath=/数据/路由/kvConfig.json\n";

    @TempDir
    Path directory;

    @Test
    void decodes_each_character_set_that_editors_use() {
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE, Charset.forName("GB18030"))) {
            assertEquals(new TextFile(CHINESE, charset, false), TextFile.decode(CHINESE.getBytes(charset)));
        }
    }

    @Test
    void removes_byte_order_marks_and_writes_one_back() {
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            TextFile file = TextFile.decode(("\uFEFF" + CHINESE).getBytes(charset));

            assertEquals(new TextFile(CHINESE, charset, true), file);
            assertArrayEquals("\uFEFFa=1".getBytes(charset), file.encode("a=1"));
        }
    }

    @Test
    void decodes_european_text_as_iso_8859_1() {
        for (String text : List.of("/srv/Größe", "/srv/données/été", "/srv/año", "# \u00A9 2026 M\u00FCller")) {
            assertEquals(new TextFile(text, ISO_8859_1, false), TextFile.decode(text.getBytes(ISO_8859_1)));
        }
    }

    @Test
    void decodes_an_empty_file() {
        assertEquals(new TextFile("", UTF_8, false), TextFile.decode(new byte[0]));
    }

    @Test
    void names_file_and_cause_if_a_file_cannot_be_read() throws IOException {
        Path file = Files.writeString(directory.resolve("a.txt"), "12345");

        assertEquals("12345", TextFile.read(file, 5).text());
        assertEquals("cannot read " + file + ": larger than 4 bytes", messageOf(file, 4));
        assertEquals("cannot read " + directory + ": Is a directory", messageOf(directory, 4));
        Path missing = directory.resolve("b.txt");
        assertEquals("cannot read " + missing + ": no such file or directory", messageOf(missing, 4));
    }

    private static String messageOf(Path file, int maxBytes) {
        return String.valueOf(assertThrows(IOException.class, () -> TextFile.read(file, maxBytes))
                .getMessage());
    }
}
