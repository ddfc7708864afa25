package io.namesrv.server.route.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.namesrv.core.testing.ResourceAssertions;
import io.namesrv.server.file.AtomicFile.BadContentException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** Reads random bytes as {@code kvConfig.json}. If they are valid, the settings must survive writing and reading. */
class KVConfigFuzzTest {
    @FuzzTest
    void files(byte[] bytes) {
        ResourceAssertions.assertCheap(bytes.length, () -> read(bytes));

        read(bytes)
                .filter(table -> StandardCharsets.UTF_8.newEncoder().canEncode(table.toString()))
                .ifPresent(table -> assertThat(read(KVConfigJson.encode(table))).contains(table));
    }

    private static Optional<Map<String, Map<String, String>>> read(byte[] bytes) {
        try {
            return Optional.of(KVConfigJson.parse(bytes, StandardCharsets.ISO_8859_1));
        } catch (BadContentException _) {
            return Optional.empty();
        }
    }
}
