package io.namesrv.server.file;

import static io.namesrv.server.support.Directories.fileNames;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.file.AtomicFile.BadContentException;
import io.namesrv.server.file.AtomicFile.Loaded;
import io.namesrv.server.file.FaultyFileSystem.Operation;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes a file that cannot be replaced, like a file that is mounted into a container. */
class InPlaceWriterTest {
    @TempDir
    Path directory;

    private Path path;
    private AtomicFile mounted;
    private FaultyFileSystem.Fault disk = (operation, target) -> {};

    @BeforeEach
    void mount() throws IOException {
        path = Files.writeString(directory.resolve("name"), "good one");
        mounted = new AtomicFile(FaultyFileSystem.wrap(path, (operation, target) -> {
            if (operation == Operation.MOVE && target.equals(path)) {
                throw new FileSystemException(target.toString(), null, "Device or resource busy");
            }
            disk.before(operation, target);
        }));
    }

    @ParameterizedTest
    @ValueSource(strings = {"good 2", "good and longer"})
    void mounted_file_is_overwritten_and_its_previous_content_is_kept(String content) throws Exception {
        Object fileKey = fileKey();

        mounted.write(bytes(content));

        assertThat(path).hasContent(content);
        assertThat(fileKey()).isEqualTo(fileKey);
        assertThat(directory.resolve("name.prev")).hasContent("good one");
        assertThat(fileNames(directory)).containsExactly("name", "name.prev");
    }

    @Test
    void write_that_was_interrupted_is_completed() throws Exception {
        Files.writeString(path, "goodne");
        Files.writeString(directory.resolve("name.namesrv-new"), "good new");

        assertThat(mounted.readRaw()).contains(bytes("good new"));
        assertThat(read()).isEqualTo(new Loaded<>("good new", false));

        assertThat(path).hasContent("good new");
        assertThat(fileNames(directory)).containsExactly("name");
    }

    @Test
    void next_write_replaces_a_write_that_was_interrupted() throws Exception {
        Files.writeString(path, "goodne");
        Files.writeString(directory.resolve("name.namesrv-new"), "good new");

        mounted.write(bytes("good next"));

        assertThat(path).hasContent("good next");
        assertThat(directory.resolve("name.prev")).hasContent("good new");
        assertThat(fileNames(directory)).containsExactly("name", "name.prev");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name.new", "name.tmp", "name.prev.tmp"})
    void draft_of_an_operator_is_neither_read_nor_changed(String name) throws Exception {
        Path draft = Files.writeString(directory.resolve(name), "good draft");

        assertThat(mounted.readRaw()).contains(bytes("good one"));
        assertThat(read()).isEqualTo(new Loaded<>("good one", false));
        mounted.write(bytes("good two"));
        new AtomicFile(path).write(bytes("good three"));

        assertThat(draft).hasContent("good draft");
        assertThat(path).hasContent("good three");
        assertThat(directory.resolve("name.prev")).hasContent("good two");
    }

    @Test
    void damaged_mounted_file_is_restored_from_its_backup() throws Exception {
        mounted.write(bytes("good two"));
        Files.writeString(path, "bad");

        assertThat(read()).isEqualTo(new Loaded<>("good one", true));

        assertThat(path).hasContent("good one");
        assertThat(directory.resolve("name.prev")).hasContent("good one");
        assertThat(fileNames(directory)).hasSize(3);
        assertThat(directory.resolve(fileNames(directory).get(1))).hasContent("bad");
    }

    @Test
    void missing_file_is_not_created_in_place() {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> {
                    Files.delete(path);
                    mounted.write(bytes("good"));
                })
                .withMessage("cannot write " + path + ": Device or resource busy");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    @NeedsPosix
    void complete_copy_is_synced_before_the_mounted_file() throws Exception {
        DiskJournal journal = new DiskJournal();
        disk = journal;

        mounted.write(bytes("good two"));

        assertThat(journal.steps())
                .startsWith("SYNC name.namesrv-tmp")
                .containsSequence("MOVE name.namesrv-new", "SYNC_DIRECTORY " + directory.getFileName(), "SYNC name");
    }

    @Test
    void failed_write_restores_the_previous_content() throws Exception {
        AtomicBoolean full = new AtomicBoolean(true);
        disk = (operation, target) -> {
            if (operation == Operation.SYNC && target.equals(path) && full.getAndSet(false)) {
                throw new IOException("No space left on device");
            }
        };

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> mounted.write(bytes("good and longer")))
                .withMessage("cannot write " + path + ": No space left on device");
        assertThat(read()).isEqualTo(new Loaded<>("good one", false));
    }

    private Loaded<String> read() throws IOException {
        return mounted.read(content -> {
                    String text = new String(content, UTF_8);
                    if (!text.startsWith("good ")) {
                        throw new BadContentException("it is not good");
                    }
                    return text;
                })
                .orElseThrow();
    }

    private Object fileKey() throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
