package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.namesrv.core.testing.ResourceAssertions;
import io.namesrv.server.file.AtomicFile.BadContentException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads random bytes as a properties file. If they are valid, a change must keep all other values. */
class PropertiesFileFuzzTest {
    @FuzzTest
    void files(byte[] bytes) throws BadContentException {
        ResourceAssertions.assertCheap(bytes.length, () -> read(bytes));
        Optional<PropertiesFile> file = read(bytes);
        if (file.isPresent()) {
            assertCanBeChanged(file.get(), Map.of("listenPort", " 9876\u00e9\n"));
            for (String key : file.get().values().keySet()) {
                Map<String, String> changes = new TreeMap<>(Map.of("added", ""));
                changes.put(key, "changed"); // the key can also be "added"
                assertCanBeChanged(file.get(), changes);
            }
        }
    }

    private static Optional<PropertiesFile> read(byte[] bytes) {
        try {
            return Optional.of(PropertiesFile.parse(bytes));
        } catch (BadContentException ignored) {
            return Optional.empty();
        }
    }

    private static void assertCanBeChanged(PropertiesFile file, Map<String, String> changes)
            throws BadContentException {
        Map<String, String> expected = new TreeMap<>(file.values());
        expected.putAll(changes);

        assertThat(PropertiesFile.parse(file.with(changes)).values()).isEqualTo(expected);
    }
}
