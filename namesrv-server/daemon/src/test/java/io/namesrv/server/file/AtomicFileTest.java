package io.namesrv.server.file;

import static io.namesrv.server.support.Directories.fileNames;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.file.AtomicFile.BadContentException;
import io.namesrv.server.file.AtomicFile.Loaded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2024-05-06T07:08:09Z"), ZoneOffset.UTC);

    @TempDir
    Path directory;

    private Path path;
    private AtomicFile file;

    @BeforeEach
    void name() {
        path = directory.resolve("name");
        file = new AtomicFile(path, CLOCK);
    }

    @Test
    void write_keeps_the_previous_content_as_backup() throws Exception {
        file.write(bytes("one"));
        file.write(bytes("two"));
        file.write(bytes("three"));

        assertThat(file.readRaw()).contains(bytes("three"));
        assertThat(fileNames(directory)).containsExactly("name", "name.prev");
        assertThat(directory.resolve("name.prev")).hasContent("two");
    }

    @Test
    @NeedsPosix
    void endless_content_of_an_interrupted_write_is_rejected() throws Exception {
        file.write(bytes("one"));
        Files.createSymbolicLink(directory.resolve("name.namesrv-new"), Path.of("/dev/zero"));

        assertThatThrownBy(file::completePendingWrite).hasMessage("it is a device, a pipe or a socket");
        assertThat(path).hasContent("one");
    }

    @Test
    void file_without_backup_leaves_no_other_files() throws Exception {
        AtomicFile plain = AtomicFile.withoutBackup(path);

        plain.write(bytes("one"));
        plain.write(bytes("two"));

        assertThat(path).hasContent("two");
        assertThat(fileNames(directory)).containsExactly("name");
    }

    @Test
    @NeedsPosix
    void new_files_and_directories_are_accessible_only_by_the_owner() throws Exception {
        Path deep = directory.resolve("a/b/name");

        new AtomicFile(deep).write(bytes("x"));

        assertThat(mode(deep)).isEqualTo("rw-------");
        assertThat(mode(directory.resolve("a"))).isEqualTo("rwx------");
        assertThat(mode(directory.resolve("a/b"))).isEqualTo("rwx------");
    }

    @Test
    @NeedsPosix
    void existing_file_keeps_its_mode() throws Exception {
        Files.writeString(path, "one");
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw-r--"));

        file.write(bytes("two"));

        assertThat(mode(path)).isEqualTo("rw-rw-r--");
        assertThat(mode(directory.resolve("name.prev"))).isEqualTo("rw-rw-r--");
    }

    @Test
    @NeedsPosix
    void target_of_a_symbolic_link_is_replaced() throws Exception {
        Path target = Files.createDirectory(directory.resolve("real")).resolve("file");
        Files.createSymbolicLink(directory.resolve("between"), Path.of("real", "file"));
        Files.createSymbolicLink(path, directory.resolve("between"));

        file.write(bytes("one"));
        file.write(bytes("two"));

        assertThat(path).isSymbolicLink().hasContent("two");
        assertThat(target).isRegularFile().hasContent("two");
        assertThat(target.resolveSibling("file.prev")).hasContent("one");
        assertThat(file.readRaw()).contains(bytes("two"));
    }

    @Test
    @NeedsPosix
    void circular_symbolic_links_are_an_error() throws Exception {
        Files.createSymbolicLink(path, directory.resolve("other"));
        Files.createSymbolicLink(directory.resolve("other"), path);

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> file.write(bytes("x")))
                .withMessageContaining("too many symbolic links");
    }

    @Test
    void files_of_an_interrupted_write_are_replaced() throws Exception {
        Files.writeString(directory.resolve("name.namesrv-tmp"), "half");
        Files.writeString(directory.resolve("name.prev.namesrv-tmp"), "half");
        Files.writeString(path, "one");

        file.write(bytes("two"));

        assertThat(fileNames(directory)).containsExactly("name", "name.prev");
        assertThat(path).hasContent("two");
    }

    @Test
    void write_below_a_regular_file_fails_with_path_and_reason() throws Exception {
        Path regular = Files.writeString(directory.resolve("regular"), "x");
        Path below = regular.resolve("name");

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> new AtomicFile(below).write(bytes("y")))
                .withMessage("cannot write " + below + ": " + regular + " already exists");
        assertThat(regular).hasContent("x");
    }

    @Test
    void directory_in_place_of_the_file_is_not_replaced() throws Exception {
        Files.createDirectory(path);

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> file.write(bytes("y")))
                .withMessageStartingWith("cannot write " + path);

        assertThat(path).isDirectory();
        assertThat(fileNames(directory)).containsExactly("name");
    }

    @Test
    void missing_file_is_read_as_absent() throws Exception {
        assertThat(file.readRaw()).isEmpty();
        assertThat(file.read(AtomicFileTest::parseValid)).isEmpty();
        assertThat(fileNames(directory)).isEmpty();
    }

    @Test
    void valid_file_is_read_regardless_of_its_backups() throws Exception {
        put("name", "good 1");
        put("name.prev", "bad");
        put("name.bak", "good 3");

        assertThat(file.read(AtomicFileTest::parseValid)).contains(new Loaded<>("good 1", false));
        assertThat(fileNames(directory)).containsExactly("name", "name.bak", "name.prev");
    }

    @Test
    void damaged_file_is_renamed_and_its_backup_is_read() throws Exception {
        put("name", "bad");
        put("name.prev", "good 2");
        put("name.bak", "good 3");

        assertThat(file.read(AtomicFileTest::parseValid)).contains(new Loaded<>("good 2", true));
        assertThat(fileNames(directory)).containsExactly("name", "name.bad-20240506-070809", "name.bak", "name.prev");
        assertThat(path).hasContent("good 2");
        assertThat(directory.resolve("name.bad-20240506-070809")).hasContent("bad");
    }

    @Test
    void backup_of_apache_is_read_after_two_damaged_files() throws Exception {
        put("name", "");
        put("name.prev", "bad");
        put("name.bak", "good 3");

        assertThat(file.read(AtomicFileTest::parseValid)).contains(new Loaded<>("good 3", true));
        assertThat(fileNames(directory))
                .containsExactly("name", "name.bad-20240506-070809", "name.bak", "name.prev.bad-20240506-070809");
        assertThat(path).hasContent("good 3");
    }

    @Test
    void deleted_file_is_not_restored_from_its_backups() throws Exception {
        put("name.prev", "good 2");
        put("name.bak", "good 3");

        assertThat(file.read(AtomicFileTest::parseValid)).isEmpty();
        assertThat(fileNames(directory)).containsExactly("name.bak", "name.prev");
    }

    @Test
    void empty_file_without_backups_is_read_as_absent() throws Exception {
        put("name", "");

        assertThat(file.read(AtomicFileTest::parseValid)).isEmpty();
        assertThat(fileNames(directory)).containsExactly("name");
    }

    @Test
    void invalid_backup_of_another_program_stays_where_it_is() throws Exception {
        put("name", "bad");
        put("name.bak", "notes of an operator");

        assertThat(file.read(AtomicFileTest::parseValid)).isEmpty();
        assertThat(fileNames(directory)).containsExactly("name.bad-20240506-070809", "name.bak");
    }

    @Test
    void inspect_returns_the_backup_and_changes_no_file() throws Exception {
        put("name", "bad");
        put("name.prev", "bad");
        put("name.bak", "good 3");

        assertThat(file.inspect(AtomicFileTest::parseValid)).contains(new Loaded<>("good 3", true));
        assertThat(fileNames(directory)).containsExactly("name", "name.bak", "name.prev");
        assertThat(path).hasContent("bad");
    }

    @Test
    void all_damaged_files_are_kept_if_no_copy_is_valid() throws Exception {
        put("name", "bad 1");
        put("name.prev", "bad 2");

        assertThat(file.read(AtomicFileTest::parseValid)).isEmpty();
        assertThat(directory.resolve("name.bad-20240506-070809")).hasContent("bad 1");
        assertThat(directory.resolve("name.prev.bad-20240506-070809")).hasContent("bad 2");
    }

    @Test
    void damaged_files_of_the_same_second_get_different_names() throws Exception {
        for (String content : List.of("bad 1", "bad 2", "bad 3")) {
            put("name", content);
            file.read(AtomicFileTest::parseValid);
        }

        assertThat(fileNames(directory))
                .containsExactly(
                        "name.bad-20240506-070809", "name.bad-20240506-070809-2", "name.bad-20240506-070809-3");
    }

    @Test
    void only_the_newest_damaged_files_are_retained() throws Exception {
        for (int i = 1; i <= 12; i++) {
            put("name", "bad " + i);
            file.read(AtomicFileTest::parseValid);
        }
        put("other.bad-20230506-070809", "not ours");

        assertThat(fileNames(directory))
                .containsExactly(
                        "name.bad-20240506-070809-10",
                        "name.bad-20240506-070809-11",
                        "name.bad-20240506-070809-12",
                        "name.bad-20240506-070809-8",
                        "name.bad-20240506-070809-9",
                        "other.bad-20230506-070809");
    }

    @Test
    void unreadable_file_is_an_error() throws Exception {
        Files.createDirectory(path);
        put("name.prev", "good 2");

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> file.read(AtomicFileTest::parseValid))
                .withMessageStartingWith("cannot read " + path + ": ");
    }

    private void put(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name), content);
    }

    private static String parseValid(byte[] content) throws BadContentException {
        return Optional.of(new String(content, UTF_8))
                .filter(text -> text.startsWith("good"))
                .orElseThrow(() -> new BadContentException("it is not good"));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
