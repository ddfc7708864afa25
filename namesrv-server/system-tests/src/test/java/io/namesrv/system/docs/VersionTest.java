package io.namesrv.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the files that Maven does not fill in name the version of the build. */
class VersionTest {
    private static final String VERSION = System.getProperty("namesrv.version");

    /** A version in the name of an archive or image, in the chart, in a Maven dependency, or in the README's sentence. */
    private static final Pattern MENTION = Pattern.compile("(?m)(?:namesrv[-:]|VERSION=|^(?:version|appVersion): "
            + "|namesrv-[a-z-]+</artifactId>\\s*<version>|This is version |\u5F53\u524D\u7248\u672C\u4E3A )"
            + "(\\d+\\.\\d+\\.\\d+(?:-SNAPSHOT)?)");

    private static List<String> versionsIn(Path file) throws IOException {
        return MENTION.matcher(Files.readString(file))
                .results()
                .map(mention -> mention.group(1))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "README.md",
                "docs/install.md",
                "docs/java.md",
                "docs/zh-CN/README.md",
                "namesrv-server/distribution/docker/Dockerfile",
                "namesrv-server/distribution/docker/source.Dockerfile",
                "namesrv-server/distribution/helm/namesrv/Chart.yaml",
                "namesrv-server/distribution/k8s/namesrv.yaml",
                "namesrv-server/embedded/src/it/logging/pom.xml",
                "namesrv-server/embedded/src/it/orders/pom.xml"
            })
    void file_names_the_version_of_the_build(String file) throws IOException {
        assertThat(versionsIn(DocsTest.ROOT.resolve(file))).containsOnly(VERSION);
    }

    /** The changelog also names earlier versions. */
    @Test
    void manual_names_no_other_version() throws IOException {
        List<String> others = new ArrayList<>();
        for (Path page : DocsTest.pages()) {
            versionsIn(page).stream()
                    .filter(version -> !version.equals(VERSION) && !page.endsWith("changelog.md"))
                    .forEach(version -> others.add(page + ": " + version));
        }

        assertThat(others).isEmpty();
    }
}
