package io.namesrv.server.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.json.Phrase;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("starts processes")
final class DataFileLockTest {
    @TempDir
    private Path home;

    @Test
    void second_lock_is_read_only_until_the_first_is_released() throws Exception {
        Path file = home.resolve("data/kvConfig.json");
        try (DataFileLock first =
                DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))) {
            assertThat(first.whyReadOnly()).isEmpty();
            try (DataFileLock second =
                    DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))) {
                assertThat(second.whyReadOnly())
                        .contains("process " + ProcessHandle.current().pid() + " also uses " + file
                                + ": nothing is written here; set kvConfigPath to another path, or stop the other"
                                + " name server and restart this one");
            }
        }

        try (DataFileLock third =
                DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))) {
            assertThat(third.whyReadOnly()).isEmpty();
        }
    }

    @Test
    @NeedsPosix
    void lock_file_contains_the_process_id_and_is_private() throws Exception {
        Path file = home.resolve("data/kvConfig.json");
        try (DataFileLock lock =
                DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))) {
            assertThat(lock.whyReadOnly()).isEmpty();
            Path lockFile = home.resolve("data/kvConfig.json.lock");
            assertThat(lockFile)
                    .hasContent(Long.toString(ProcessHandle.current().pid()));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(lockFile)))
                    .isEqualTo("rw-------");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(lockFile.getParent())))
                    .isEqualTo("rwx------");
        }
    }

    @Test
    @NeedsPosix
    void file_and_symbolic_link_share_the_lock() throws Exception {
        Path file = Files.createDirectory(home.resolve("data")).resolve("kvConfig.json");
        Path link = Files.createSymbolicLink(home.resolve("link.json"), file);
        try (DataFileLock first =
                        DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"));
                DataFileLock second =
                        DataFileLock.tryLock(link, "kvConfigPath", Phrase.literal("nothing is written here"))) {
            assertThat(first.whyReadOnly()).isEmpty();
            assertThat(second.whyReadOnly()).isPresent();
        }
    }

    @Test
    void lock_file_of_an_ended_process_is_ignored() throws Exception {
        Path file = home.resolve("kvConfig.json");
        Files.writeString(home.resolve("kvConfig.json.lock"), "12345678901\n");

        try (DataFileLock lock =
                DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))) {
            assertThat(lock.whyReadOnly()).isEmpty();
        }
    }

    @Test
    void missing_lock_file_does_not_make_the_file_read_only() throws Exception {
        Path regularFile = Files.writeString(home.resolve("data"), "not a directory");

        try (DataFileLock lock = DataFileLock.tryLock(
                regularFile.resolve("kvConfig.json"), "kvConfigPath", Phrase.literal("nothing is written here"))) {
            assertThat(lock.whyReadOnly()).isEmpty();
        }
    }

    /** Closing any channel of a file releases all locks of the process on Linux. Only another process notices this. */
    @Test
    void second_attempt_in_the_same_process_does_not_release_the_lock() throws Exception {
        Path file = home.resolve("kvConfig.json");
        try (DataFileLock first =
                DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))) {
            DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))
                    .close();

            assertThat(first.whyReadOnly()).isEmpty();
            assertThat(lockInOtherProcess(file)).isEqualTo("read-only");
        }
        assertThat(lockInOtherProcess(file)).isEqualTo("locked");
    }

    private static String lockInOtherProcess(Path file) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        OtherProcess.class.getName(),
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    /** Locks a file and prints the result. */
    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] args) {
            DataFileLock lock =
                    DataFileLock.tryLock(Path.of(args[0]), "kvConfigPath", Phrase.literal("nothing is written here"));
            System.out.println(lock.whyReadOnly().isPresent() ? "read-only" : "locked");
        }
    }

    @Test
    @NeedsPosix
    void lock_holds_if_the_process_id_cannot_be_written() throws Exception {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.isWritable(full), "requires /dev/full");
        Path file = home.resolve("kvConfig.json");
        Files.createSymbolicLink(home.resolve("kvConfig.json.lock"), full);

        try (DataFileLock first =
                        DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"));
                DataFileLock second =
                        DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))) {
            assertThat(first.whyReadOnly()).isEmpty();
            assertThat(second.whyReadOnly())
                    .contains("another name server also uses " + file + ": nothing is written here; set kvConfigPath"
                            + " to another path, or stop the other name server and restart this one");
        }
    }

    @Test
    void write_locks_the_file_again_if_the_lock_file_was_deleted() throws Exception {
        Path file = home.resolve("kvConfig.json");
        try (DataFileLock first =
                DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))) {
            Files.delete(home.resolve("kvConfig.json.lock"));
            first.requireWritable();
            assertThat(home.resolve("kvConfig.json.lock")).exists();

            Files.delete(home.resolve("kvConfig.json.lock"));
            try (DataFileLock second =
                    DataFileLock.tryLock(file, "kvConfigPath", Phrase.literal("nothing is written here"))) {
                assertThat(second.whyReadOnly()).isEmpty();
                assertThatExceptionOfType(IOException.class)
                        .isThrownBy(first::requireWritable)
                        .withMessageContaining("also uses " + file);
            }
        }
    }

    @Test
    @NeedsPosix
    void device_gets_no_lock_file() throws Exception {
        Path device = home.resolve("null");
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(device));
            try (DataFileLock first =
                            DataFileLock.tryLock(device, "kvConfigPath", Phrase.literal("nothing is written here"));
                    DataFileLock second =
                            DataFileLock.tryLock(device, "kvConfigPath", Phrase.literal("nothing is written here"))) {
                assertThat(first.whyReadOnly()).isEmpty();
                assertThat(second.whyReadOnly()).isEmpty();
            }
            assertThat(home).isDirectoryNotContaining("glob:**.lock");
        }
    }
}
