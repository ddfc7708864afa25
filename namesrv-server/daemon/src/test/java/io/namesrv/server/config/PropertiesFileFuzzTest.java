package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.namesrv.core.testing.ResourceAssertions;
import io.namesrv.server.config.RawSettings.RawValue;
import io.namesrv.server.file.AtomicFile.BadContentException;
import java.nio.file.Path;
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
            assertCanBeChecked(file.get());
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
        } catch (BadContentException _) {
            return Optional.empty();
        }
    }

    /** Reads every entry as an address list, because random bytes rarely contain the key of one. */
    private static void assertCanBeChecked(PropertiesFile file) {
        ConfigKey<?> key = ConfigKeys.ADMIN_ALLOW_CIDRS;
        ConfigSource source = ConfigSource.file(Path.of("fuzzed.properties"));
        ConfigProblems problems = new ConfigProblems();
        assertThatNoException().isThrownBy(() -> {
            new EntryChecker(source, problems).check(file.entries());
            for (PropertiesEditor.Entry entry : file.entries()) {
                Restrictions.checkComments(key, new RawValue(Restrictions.valueOf(key, entry), source), problems);
            }
        });
    }

    private static void assertCanBeChanged(PropertiesFile file, Map<String, String> changes)
            throws BadContentException {
        Map<String, String> expected = new TreeMap<>(file.values());
        expected.putAll(changes);

        assertThat(PropertiesFile.parse(file.with(changes)).values()).isEqualTo(expected);
    }
}
