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
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Interrupts writes at each operation, by a crash or by an I/O error. */
class AtomicFileFaultTest {
    /** Simulates a crash: being an error, it also skips the cleanup. */
    private static final class Crash extends Error {}

    @TempDir
    Path directory;

    @Test
    void file_has_old_or_new_content_after_a_crash_at_any_operation() throws Exception {
        Path path = directory.resolve("name");
        int operations = 0;
        new AtomicFile(path).write(bytes("good old"));

        while (writeCrashesAfter(operations++, path)) {
            assertThat(path).hasContent("good old");
            assertThat(read(path)).map(Loaded::fallback).contains(false);
            new AtomicFile(path).write(bytes("good next"));
            assertThat(path).hasContent("good next");
            assertThat(fileNames(directory)).containsExactly("name", "name.prev");
            new AtomicFile(path).write(bytes("good old"));
        }

        assertThat(operations).isGreaterThan(6);
        assertThat(path).hasContent("good new");
    }

    @Test
    void backup_is_usable_after_a_crash_at_any_operation() throws Exception {
        boolean crashed = true;
        for (int operations = 0; crashed; operations++) {
            Path path = directory.resolve(operations + "/name");
            new AtomicFile(path).write(bytes("good older"));
            new AtomicFile(path).write(bytes("good old"));

            crashed = writeCrashesAfter(operations, path);
            Files.delete(path);
            Files.writeString(path, "cut");

            assertThat(read(path).orElseThrow().value()).isIn("good older", "good old");
        }
    }

    @Test
    void crash_during_the_first_write_leaves_no_partial_file() throws Exception {
        boolean crashed = true;
        for (int operations = 0; crashed; operations++) {
            Path path = directory.resolve(operations + "/name");

            crashed = writeCrashesAfter(operations, path);

            assertThat(read(path).map(Loaded::value)).isEqualTo(crashed ? Optional.empty() : Optional.of("good new"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CREATE, name.namesrv-tmp",
        "WRITE, name.namesrv-tmp",
        "SYNC, name.namesrv-tmp",
        "LINK, name.prev.namesrv-tmp",
        "MOVE, name.prev",
        "MOVE, name"
    })
    void failed_write_keeps_old_content_and_removes_temporary_files(Operation failed, String name) throws Exception {
        Path path = directory.resolve("name");
        new AtomicFile(path).write(bytes("good older"));
        new AtomicFile(path).write(bytes("good old"));
        AtomicFile failing = new AtomicFile(FaultyFileSystem.wrap(path, (operation, target) -> {
            if (operation == failed && target.endsWith(name)) {
                throw new IOException("No space left on device");
            }
        }));

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> failing.write(bytes("good new")))
                .withMessage("cannot write " + path + ": No space left on device");

        assertThat(path).hasContent("good old");
        assertThat(fileNames(directory)).containsExactly("name", "name.prev");
    }

    @Test
    void backup_is_copied_if_the_file_system_has_no_hard_links() throws Exception {
        Path path = Files.writeString(directory.resolve("name"), "good old");
        Path withoutLinks = FaultyFileSystem.wrap(path, (operation, target) -> {
            if (operation == Operation.LINK) {
                throw new UnsupportedOperationException();
            }
        });

        new AtomicFile(withoutLinks).write(bytes("good new"));

        assertThat(path).hasContent("good new");
        assertThat(directory.resolve("name.prev")).hasContent("good old");
    }

    /** A socket stands for {@code /dev/null}, which root could replace by a file. */
    @Test
    @NeedsPosix
    void device_is_neither_renamed_nor_replaced() throws Exception {
        Path path = directory.resolve("name");
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(path));

            assertThat(read(path)).isEmpty();
            assertThatExceptionOfType(IOException.class)
                    .isThrownBy(() -> new AtomicFile(path).write(bytes("good")))
                    .withMessage("cannot write " + path + ": it is a device, a pipe or a socket");

            assertThat(new AtomicFile(path).isDevice()).isTrue();
            assertThat(fileNames(directory)).containsExactly("name");
        }
    }

    @Test
    @NeedsPosix
    void symbolic_link_in_place_of_the_temporary_file_is_not_followed(@TempDir Path elsewhere) throws Exception {
        Path path = directory.resolve("name");
        Path other = Files.writeString(elsewhere.resolve("other"), "other content");
        new AtomicFile(path).write(bytes("good old"));
        AtomicFile replaced = new AtomicFile(FaultyFileSystem.wrap(path, (operation, target) -> {
            if (operation == Operation.WRITE) {
                Files.delete(target);
                Files.createSymbolicLink(target, other);
            }
        }));

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> replaced.write(bytes("good new")))
                .withMessageStartingWith("cannot write " + path);
        assertThat(other).hasContent("other content");
        assertThat(path).hasContent("good old");
        assertThat(fileNames(directory)).containsExactly("name");
    }

    @Test
    @NeedsPosix
    void write_syncs_new_directories_then_the_content_and_then_the_rename() throws Exception {
        DiskJournal journal = new DiskJournal();

        new AtomicFile(FaultyFileSystem.wrap(directory.resolve("a/b/name"), journal)).write(bytes("good"));

        assertThat(journal.steps())
                .containsExactly(
                        "SYNC_DIRECTORY " + directory.getFileName(),
                        "SYNC_DIRECTORY a",
                        "SYNC name.namesrv-tmp",
                        "MOVE name",
                        "SYNC_DIRECTORY b");
    }

    @Test
    @NeedsPosix
    void file_that_is_restored_from_its_backup_is_synced() throws Exception {
        DiskJournal journal = new DiskJournal();
        Files.writeString(directory.resolve("name.prev"), "good old");

        read(FaultyFileSystem.wrap(Files.writeString(directory.resolve("name"), "cut"), journal));

        assertThat(journal.steps())
                .endsWith("SYNC name.namesrv-tmp", "MOVE name", "SYNC_DIRECTORY " + directory.getFileName());
    }

    @Test
    void content_that_the_disk_has_changed_does_not_replace_the_file() throws Exception {
        Path path = Files.writeString(directory.resolve("name"), "good old");
        AtomicFile file = new AtomicFile(FaultyFileSystem.wrap(path, (operation, target) -> {
            if (operation == Operation.SYNC) {
                Files.writeString(target, "cut");
            }
        }));

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> file.write(bytes("good new")))
                .withMessage("cannot write " + path + ": the file does not contain what was written");
        assertThat(path).hasContent("good old");
    }

    /** Writes new content, and returns false if the write needs no more than this number of operations. */
    private static boolean writeCrashesAfter(int operations, Path path) throws IOException {
        AtomicInteger remaining = new AtomicInteger(operations);
        Path crashing = FaultyFileSystem.wrap(path, (operation, target) -> {
            // A directory is synced after the new content has replaced the old one.
            if (operation != Operation.SYNC_DIRECTORY && remaining.decrementAndGet() < 0) {
                throw new Crash();
            }
        });
        try {
            new AtomicFile(crashing).write(bytes("good new"));
            return false;
        } catch (Crash _) {
            return true;
        }
    }

    private static Optional<Loaded<String>> read(Path path) throws IOException {
        return new AtomicFile(path).read(content -> {
            String text = new String(content, UTF_8);
            if (!text.startsWith("good ")) {
                throw new BadContentException("it is not good");
            }
            return text;
        });
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
