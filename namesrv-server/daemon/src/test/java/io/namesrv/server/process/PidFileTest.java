package io.namesrv.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PidFileTest {
    @TempDir
    Path directory;

    @Test
    void file_contains_the_process_id_until_it_is_closed() throws IOException {
        Path path = directory.resolve("made/namesrv.pid");

        PidFile pidFile = PidFile.write(path);

        assertThat(path).hasContent(Long.toString(ProcessHandle.current().pid()));
        pidFile.close();
        assertThat(path).doesNotExist();
    }

    @Test
    void file_of_another_running_server_is_neither_overwritten_nor_deleted() throws IOException {
        Path path = directory.resolve("namesrv.pid");
        PidFile first = PidFile.write(path);
        Files.writeString(path, "1\n");

        PidFile.write(directory.resolve("../" + directory.getFileName() + "/namesrv.pid"))
                .close();

        assertThat(path).hasContent("1");
        first.close();
        assertThat(path).doesNotExist();
    }

    @Test
    void file_of_a_killed_server_is_overwritten() throws IOException {
        Path path = Files.writeString(directory.resolve("namesrv.pid"), "1234567890\n");

        PidFile pidFile = PidFile.write(path);

        assertThat(path).hasContent(Long.toString(ProcessHandle.current().pid()));
        pidFile.close();
    }

    @Test
    void failed_write_is_ignored() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "not a directory");

        PidFile pidFile = PidFile.write(file.resolve("namesrv.pid"));

        assertThat(file).hasContent("not a directory");
        pidFile.close();
    }
}
