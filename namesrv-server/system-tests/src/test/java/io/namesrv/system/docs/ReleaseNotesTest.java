package io.namesrv.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.system.peers.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code .ci/release-notes}, from which the release workflow takes its notes. */
@NeedsPosix
class ReleaseNotesTest {
    private static final String CHANGELOG = """
            # Changelog

            ## 1.10.0

            - Later.

            ## 1.1.0

            - [Page](install.md#sizing), [section](#100), [site](https://example.com/a).

            ### Upgrade to 1.1.0

            A step.

            ## 1.0.1

            ## 1.0.0

            - Earlier.
            """;

    @TempDir
    private Path directory;

    @Test
    void notes_are_the_section_of_the_version_with_absolute_links() throws Exception {
        assertThat(notes(CHANGELOG, "1.1.0", 0)).isEqualTo("""
                - [Page](https://example.com/docs/install.md#sizing), \
                [section](https://example.com/docs/changelog.md#100), [site](https://example.com/a).

                ### Upgrade to 1.1.0

                A step.
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.1", "1.0.1", "2.0.0"})
    void version_without_notes_fails(String version) throws Exception {
        assertThat(notes(CHANGELOG, version, 1)).isEqualTo("the changelog has no section \"## " + version + "\"\n");
    }

    @Test
    void changelog_has_notes_for_the_version_of_the_build() throws Exception {
        String changelog = Files.readString(DocsTest.ROOT.resolve("docs/changelog.md"));

        assertThat(notes(changelog, System.getProperty("namesrv.version"), 0)).startsWith("- ");
    }

    private String notes(String changelog, String version, int exitCode) throws IOException, InterruptedException {
        Files.writeString(directory.resolve("changelog.md"), changelog);
        Path script = DocsTest.ROOT.resolve(".ci/release-notes").toAbsolutePath();
        List<String> command =
                List.of("sh", "-c", "\"$0\" \"$1\" https://example.com/docs <changelog.md", script.toString(), version);
        Map<String, String> environment = Map.of("PATH", System.getenv("PATH"));
        try (ChildProcess process = ChildProcess.start("notes", directory, environment, command)) {
            assertThat(process.awaitExit(Duration.ofMinutes(1))).isEqualTo(exitCode);
            return process.output();
        }
    }
}
