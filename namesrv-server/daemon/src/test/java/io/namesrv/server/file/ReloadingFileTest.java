package io.namesrv.server.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReloadingFileTest {
    private static final String COMPLETE = "a: host:1\nb: host:2\nc: host:3\n";

    @TempDir
    private Path directory;

    private Path path;
    private long now;
    private ReloadingFile<String> file;

    @BeforeEach
    void open() throws IOException {
        path = Files.writeString(directory.resolve("file"), COMPLETE);
        file = new ReloadingFile<>(
                new ReloadingFile.Source("setting", "rules", path, 1000, true),
                content -> TextFile.decode(content).text(),
                () -> now);
    }

    private String afterTwoChecks() {
        file.reload();
        file.reload();
        return file.current();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: host:1\nb: host:2\n", "a: host:1\nb: ho", "a: other:1\nb: host:2\n", "a: other:1\nx"})
    void file_that_looks_truncated_takes_effect_only_after_ten_seconds(String part) throws IOException {
        Files.writeString(path, part);
        file.reload();

        now += 9_999;
        assertThat(afterTwoChecks()).isEqualTo(COMPLETE);
        now += 1;
        assertThat(afterTwoChecks()).isEqualTo(part);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: host:1\nc: host:3\n", "a: host:1\nb: host:2\nc: host:4\n", COMPLETE + "d: host:4\n"})
    void other_change_takes_effect_at_the_second_check(String changed) throws IOException {
        Files.writeString(path, changed);

        assertThat(afterTwoChecks()).isEqualTo(changed);
    }

    @Test
    void shorter_file_that_was_renamed_to_the_path_does_not_wait() throws IOException {
        Files.move(Files.writeString(directory.resolve("next"), "a: host:1"), path, StandardCopyOption.ATOMIC_MOVE);

        assertThat(afterTwoChecks()).isEqualTo("a: host:1");
    }
}
