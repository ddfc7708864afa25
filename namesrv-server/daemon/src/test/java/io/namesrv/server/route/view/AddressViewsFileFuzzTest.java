package io.namesrv.server.route.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.config.TestConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads random bytes as a file of address views. Each error and each warning must name the file. */
class AddressViewsFileFuzzTest {
    private static final Path FILE = Path.of("fuzzed.yml");
    private static final NamesrvConfig CONFIG = TestConfig.of();

    @FuzzTest
    void files(byte[] bytes) {
        assertThat(problems(bytes)).allMatch(problem -> problem.startsWith("addressViewsFile: fuzzed.yml: "));
    }

    private static List<String> problems(byte[] bytes) {
        try {
            return AddressViewsFile.warnings(FILE, AddressViewsFile.parse(FILE, bytes, CONFIG));
        } catch (IOException e) {
            return List.of(e.getMessage());
        }
    }
}
