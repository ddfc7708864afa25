package io.namesrv.server.route.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.file.DataFileLock;
import io.namesrv.server.file.DiskJournal;
import io.namesrv.server.file.FaultyFileSystem;
import io.namesrv.server.file.Quarantine;
import io.namesrv.server.json.Phrase;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KVConfigFileTest {
    private static final Map<String, Map<String, String>> ORDERS =
            Map.of("ORDER_TOPIC_CONFIG", Map.of("T1", "broker-a:4;broker-b:4"));

    @TempDir
    Path directory;

    private Path path;

    @BeforeEach
    void name() {
        path = directory.resolve("namesrv/kvConfig.json");
    }

    @Test
    void file_is_one_line_like_that_of_apache() throws Exception {
        new KVConfigFile(path).save(ORDERS);

        assertThat(Files.readString(path))
                .isEqualTo("{\"configTable\":{\"ORDER_TOPIC_CONFIG\":{\"T1\":\"broker-a:4;broker-b:4\"}}}");
    }

    @Test
    void saved_settings_are_loaded() throws Exception {
        KVConfigFile file = new KVConfigFile(path);

        file.save(ORDERS);
        file.save(Map.of("ORDER_TOPIC_CONFIG", Map.of()));

        assertThat(new KVConfigFile(path).load()).isEqualTo(Map.of("ORDER_TOPIC_CONFIG", Map.of()));
        assertThat(names()).containsExactly("kvConfig.json", "kvConfig.json.crc", "kvConfig.json.prev");
    }

    @Test
    void missing_file_is_loaded_as_empty() throws Exception {
        assertThat(new KVConfigFile(path).load()).isEmpty();
    }

    @Test
    void truncated_file_is_renamed_and_its_backup_is_loaded() throws Exception {
        KVConfigFile file = new KVConfigFile(path);
        file.save(ORDERS);
        file.save(Map.of("NS", Map.of("k", "v")));
        byte[] whole = Files.readAllBytes(path);

        for (int length = 0; length < whole.length; length++) {
            Files.write(path, Arrays.copyOf(whole, length));

            assertThat(new KVConfigFile(path).load()).as("cut to %d", length).isEqualTo(ORDERS);
            assertThat(new KVConfigFile(path).load())
                    .as("cut to %d, second start", length)
                    .isEqualTo(ORDERS);
        }
        assertThat(names().stream().filter(name -> name.contains(".bad-"))).hasSize(Quarantine.RETAINED);
    }

    @Test
    void save_after_a_damaged_file_keeps_it_and_the_valid_backup() throws Exception {
        new KVConfigFile(path).save(ORDERS);
        Files.move(path, directory.resolve("namesrv/kvConfig.json.prev"));
        Files.writeString(path, "{\"configTable\":{\"OLD\"");
        KVConfigFile file = new KVConfigFile(path);

        file.load();
        file.save(Map.of("NEW", Map.of("k", "v")));

        assertThat(directory.resolve("namesrv/kvConfig.json.prev")).content().contains("ORDER_TOPIC_CONFIG");
        assertThat(names().stream().filter(name -> name.startsWith("kvConfig.json.bad-")))
                .singleElement()
                .satisfies(name ->
                        assertThat(directory.resolve("namesrv").resolve(name)).hasContent("{\"configTable\":{\"OLD\""));
    }

    @Test
    void backup_of_apache_is_tried_last() throws Exception {
        put("kvConfig.json", "");
        put("kvConfig.json.bak", "{\"configTable\":{\"A\":{\"k\":\"v\"}}}");

        assertThat(new KVConfigFile(path).load()).isEqualTo(Map.of("A", Map.of("k", "v")));
    }

    @Test
    void damaged_file_without_backup_is_kept_and_loaded_as_empty() throws Exception {
        put("kvConfig.json", "{");

        assertThat(new KVConfigFile(path).load()).isEmpty();
        assertThat(names()).singleElement().asString().startsWith("kvConfig.json.bad-");
    }

    @Test
    void loading_an_unreadable_file_fails() throws Exception {
        Files.createDirectories(path);

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> new KVConfigFile(path).load())
                .withMessageStartingWith("cannot read " + path);
    }

    @Test
    void failed_save_keeps_the_previous_settings() throws Exception {
        KVConfigFile file = new KVConfigFile(path);
        file.save(ORDERS);
        Files.createDirectories(directory.resolve("namesrv/kvConfig.json.namesrv-tmp/in/the/way"));

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> file.save(Map.of()))
                .withMessageStartingWith("cannot write " + path);

        assertThat(new KVConfigFile(path).load()).isEqualTo(ORDERS);
    }

    @Test
    void files_with_the_names_of_the_checksums_and_the_lock_keep_other_content() throws Exception {
        Files.createDirectories(path.getParent());
        Path checksums = Files.writeString(Path.of(path + ".crc"), "3015617425 6 kvConfig.json");
        Path lockFile = Files.writeString(Path.of(path + ".lock"), "do not edit this week");

        try (DataFileLock lock = DataFileLock.tryLock(path, "kvConfigPath", Phrase.literal("nothing is written"))) {
            new KVConfigFile(path, lock).save(ORDERS);
        }

        assertThat(new KVConfigFile(path).load()).isEqualTo(ORDERS);
        assertThat(checksums).hasContent("3015617425 6 kvConfig.json");
        assertThat(lockFile).hasContent("do not edit this week");
    }

    @Test
    void checksum_file_contains_the_current_and_the_previous_checksum() throws Exception {
        KVConfigFile file = new KVConfigFile(path);

        file.save(ORDERS);
        String first = crc();
        file.save(Map.of());
        String second = crc();

        assertThat(first).matches("crc32c:[0-9a-f]{8}\n\n");
        assertThat(second).matches("crc32c:[0-9a-f]{8}\n" + first.strip() + "\n");
    }

    @Test
    void file_changed_by_another_program_is_loaded() throws Exception {
        new KVConfigFile(path).save(ORDERS);
        put("kvConfig.json", "{\n  \"configTable\" : {\"A\" : {\"k\" : \"by hand\"}}\n}\n");

        assertThat(new KVConfigFile(path).load()).isEqualTo(Map.of("A", Map.of("k", "by hand")));
        assertThat(path).exists();
    }

    @Test
    @NeedsPosix
    void files_are_written_next_to_the_target_of_a_symbolic_link() throws Exception {
        Path link = Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("read-only")).resolve("kvConfig.json"), path);

        new KVConfigFile(link).save(ORDERS);

        assertThat(names()).containsExactly("kvConfig.json", "kvConfig.json.crc");
        assertThat(directory.resolve("read-only")).isDirectoryNotContaining("glob:**.crc");
    }

    @Test
    @NeedsPosix
    void device_gets_no_checksum_file() throws Exception {
        Path device = directory.resolve("null");
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(device));

            assertThat(new KVConfigFile(device).load()).isEmpty();
            assertThatExceptionOfType(IOException.class).isThrownBy(() -> new KVConfigFile(device).save(ORDERS));
            assertThat(directory).isDirectoryNotContaining("glob:**.crc");
        }
    }

    @Test
    void server_without_the_lock_writes_nothing() throws Exception {
        put("kvConfig.json", "{");
        try (DataFileLock first =
                        DataFileLock.tryLock(path, "kvConfigPath", Phrase.literal("nothing is written here"));
                DataFileLock second =
                        DataFileLock.tryLock(path, "kvConfigPath", Phrase.literal("nothing is written here"))) {
            KVConfigFile file = new KVConfigFile(path, second);

            assertThat(file.load()).isEmpty();
            assertThatExceptionOfType(IOException.class)
                    .isThrownBy(() -> file.save(ORDERS))
                    .withMessageContaining(" also uses " + path);
            assertThat(names()).containsExactly("kvConfig.json", "kvConfig.json.lock");

            new KVConfigFile(path, first).save(ORDERS);
            assertThat(new KVConfigFile(path).load()).isEqualTo(ORDERS);
        }
    }

    @Test
    @NeedsPosix
    void saved_settings_are_synced() throws Exception {
        DiskJournal journal = new DiskJournal();

        new KVConfigFile(FaultyFileSystem.wrap(path, journal)).save(ORDERS);

        assertThat(journal.steps())
                .endsWith("SYNC kvConfig.json.namesrv-tmp", "MOVE kvConfig.json", "SYNC_DIRECTORY namesrv");
    }

    private String crc() throws IOException {
        return Files.readString(directory.resolve("namesrv/kvConfig.json.crc"), StandardCharsets.UTF_8);
    }

    private void put(String name, String content) throws IOException {
        Files.createDirectories(path.getParent());
        Files.writeString(path.resolveSibling(name), content);
    }

    private List<String> names() throws IOException {
        try (var files = Files.list(path.getParent())) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
