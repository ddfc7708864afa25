package io.namesrv.system.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the content of the distribution archives, and that they do not depend on the machine that built them. */
final class DistributionIT {
    private static final long MAX_SIZE = 18_000_000;

    /** The owner, size and time of an entry in the output of {@code tar -t}. */
    private static final String OWNER_SIZE_TIME = " 0/0 +\\d+ 2026-01-01 00:00:00 ";

    private static final Pattern ENTRY = Pattern.compile("drwxr-xr-x" + OWNER_SIZE_TIME + ".*/"
            + "|-rwxr-xr-x" + OWNER_SIZE_TIME + "namesrv-[^/]+/bin/[^/]+"
            + "|-rw-r--r--" + OWNER_SIZE_TIME + "namesrv-[^/]+/(?!bin/).*[^/]");

    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void setUp() {
        scripts = new Scripts(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tar.gz", "zip"})
    void archives_are_small(String extension) throws IOException {
        assertThat(Files.size(Distribution.archive(extension))).isLessThan(MAX_SIZE);
    }

    @Test
    void distribution_contains_the_documented_files() {
        assertThat(List.of(
                        "bin/mqnamesrv",
                        "bin/mqshutdown",
                        "bin/mqadmin",
                        "bin/runserver.sh",
                        "bin/docker-entrypoint.sh",
                        "bin/mqnamesrv.cmd",
                        "bin/mqshutdown.cmd",
                        "conf/namesrv.properties",
                        "conf/logback.xml",
                        "share/grafana/namesrv.json",
                        "share/prometheus/alerts.yml",
                        "share/helm/namesrv/files/grafana/namesrv.json",
                        "share/helm/namesrv/files/prometheus/alerts.yml",
                        "docs/operate.md",
                        "README.md",
                        "LICENSE",
                        "NOTICE",
                        "sbom.cdx.json"))
                .allSatisfy(
                        file -> assertThat(Distribution.root().resolve(file)).isRegularFile());
    }

    /** Otherwise two builds of the same source would differ in owner, time or file mode. */
    @Test
    void archive_entries_have_fixed_owner_time_and_mode() throws Exception {
        assertThat(listing("--numeric-owner", "--utc", "--full-time"))
                .hasSizeGreaterThan(40)
                .allMatch(entry -> ENTRY.matcher(entry).matches());
        assertThat(listing()).noneMatch(entry -> entry.contains("namesrv.jsa"));
    }

    private List<String> listing(String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("tar"));
        command.addAll(List.of(options));
        command.addAll(List.of("-tvzf", Distribution.archive("tar.gz").toString()));
        return scripts.run(command.toArray(String[]::new)).out().lines().toList();
    }

    @Test
    void both_archives_have_the_same_content() throws Exception {
        Path parent = Distribution.root().resolveSibling("");
        int files = 0;
        try (ZipFile zip = new ZipFile(Distribution.archive("zip").toFile())) {
            for (Enumeration<? extends ZipEntry> entries = zip.entries(); entries.hasMoreElements(); ) {
                ZipEntry entry = entries.nextElement();
                if (!entry.isDirectory()) {
                    files++;
                    try (InputStream content = zip.getInputStream(entry)) {
                        assertThat(parent.resolve(entry.getName())).hasBinaryContent(content.readAllBytes());
                    }
                }
            }
        }

        assertThat(listing()).filteredOn(entry -> entry.startsWith("-")).hasSize(files);
    }

    @Test
    void scripts_of_the_checkout_equal_those_of_the_distribution() throws IOException {
        try (var files = Files.list(Distribution.checkout().resolve("bin"))) {
            assertThat(files)
                    .isNotEmpty()
                    .allSatisfy(script -> assertThat(script)
                            .hasSameBinaryContentAs(scripts.bin().resolve(script.getFileName())));
        }
    }

    @Test
    void scripts_of_the_checkout_run_the_built_jar() throws Exception {
        ExitResult fromDistribution = scripts.run("sh", "mqnamesrv", "-V");
        ExitResult fromCheckout =
                scripts.workingDirectory(Distribution.checkout().resolve("bin")).run("sh", "mqnamesrv", "-V");

        assertThat(fromCheckout).isEqualTo(fromDistribution);
        assertThat(fromCheckout.exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mqnamesrv.cmd", "mqshutdown.cmd"})
    void windows_scripts_have_crlf_line_endings(String script) throws IOException {
        String text = Files.readString(scripts.bin().resolve(script), UTF_8);

        assertThat(text).matches("(?s)([^\r\n]*\r\n)+");
    }
}
