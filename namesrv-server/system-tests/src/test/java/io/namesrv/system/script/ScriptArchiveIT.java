package io.namesrv.system.script;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the class archives that {@code mqnamesrv class-archive} creates in the distribution. */
@DisabledIfSystemProperty(named = "skipArchive", matches = "true")
final class ScriptArchiveIT {
    private static final String FROM_ARCHIVE = "source: shared objects file";
    private static final String LABEL = "class archive: ";
    private static final String REMEDY = "; to create it, run: mqnamesrv class-archive";

    /** Has a copy of the distribution with its own archives, and a backup of that copy. */
    @TempDir
    private static Path shared;

    @TempDir
    private Path home;

    private Scripts scripts;

    /** Runs the slow command only once: with a strict umask, and with the settings of an installed server. */
    @BeforeAll
    static void createCopy() throws Exception {
        Scripts copy = new Scripts(shared).useCopyAt(shared.resolve("copy"));
        Path conf = copy.root().resolve("conf");
        try (ServerSocket usedPort = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            configureServer(copy, Files.createDirectory(shared.resolve("data")), usedPort.getLocalPort());

            assertThat(copy.run("sh", "-c", "umask 077 && sh mqnamesrv class-archive"))
                    .isEqualTo(new ExitResult(0, copy.root().resolve("lib/namesrv.jsa") + "\n", ""));
        }
        for (String file : List.of("namesrv.properties", "logback.xml")) {
            Files.copy(Distribution.root().resolve("conf").resolve(file), conf.resolve(file), REPLACE_EXISTING);
        }
        assertThat(copy.run("cp", "-pR", "..", "../../backup").exitCode()).isZero();
    }

    /** Sets a port, and lets all files of the server be in the directory {@code data}. */
    private static void configureServer(Scripts server, Path data, int port) throws IOException {
        Path conf = server.root().resolve("conf");
        Files.writeString(conf.resolve("namesrv.properties"), """
                routeSnapshotDir=%1$s/routes
                kvConfigPath=%1$s/kvConfig.json
                metricsPort=%2$d
                """.formatted(data, port));
        Files.writeString(conf.resolve("logback.xml"), """
                <configuration>
                  <appender name="file" class="ch.qos.logback.core.FileAppender">
                    <file>%s/namesrv.log</file>
                    <encoder><pattern>%%m%%n</pattern></encoder>
                  </appender>
                  <root><appender-ref ref="file"/></root>
                </configuration>
                """.formatted(data));
        server.with("NAMESRV_CONF_PID_FILE", data + "/pid")
                .with("NAMESRV_LOG_DIR", data + "/logs")
                .with("JAVA_OPT", "-Duser.home=" + data)
                .with("JAVA_OPT_EXT", "-Xlog:gc:file=" + data + "/gc.log");
    }

    @BeforeEach
    void setUp() {
        scripts = new Scripts(home);
    }

    @Test
    void daemon_loads_its_classes_from_the_archive() throws Exception {
        assertThat(countArchivedClasses()).isGreaterThan(300);
    }

    @Test
    void daemon_uses_the_profiles_of_route_queries() throws Exception {
        scripts.with("JAVA_OPT", "-Duser.home=" + home)
                .with("JAVA_OPT_EXT", "-XX:+UnlockDiagnosticVMOptions -XX:+AOTPrintTrainingInfo");
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();

            assertThat(scripts.run("jcmd", Long.toString(daemon.pid()), "VM.flags", "-all")
                            .out())
                    .containsPattern("AOTReplayTraining += true");
            assertThat(daemon.out().lines().anyMatch(line -> line.contains("/RouteProcessor[L].findCached(")))
                    .isTrue();
        }
    }

    @Test
    void command_loads_its_classes_and_those_of_picocli_from_its_archive() throws Exception {
        scripts.with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(FreePorts.forServer()));
        Path classes = home.resolve("classes");
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();
            ExitResult status = scripts.with("NAMESRV_ONE_SHOT", "yes")
                    .run(
                            "sh",
                            "runserver.sh",
                            "-Xlog:class+load:file=" + classes,
                            "io.namesrv.server.cli.NamesrvCli",
                            "status");

            assertThat(status.out()).contains("health ");
        }

        assertThat(Files.readAllLines(classes))
                .filteredOn(line -> line.contains(FROM_ARCHIVE))
                .anyMatch(line -> line.contains(" picocli.CommandLine "))
                .anyMatch(line -> line.contains(" io.namesrv.server.cli.command.StatusCommand "))
                .noneMatch(line -> line.contains(" io.namesrv.server.NamesrvController "));
    }

    @Test
    void other_users_can_read_the_archives_despite_a_strict_umask() throws Exception {
        try (var files = Files.list(useRestoredCopy().getParent())) {
            assertThat(files.filter(file -> file.getFileName().toString().startsWith("namesrv.")))
                    .hasSize(5)
                    .allSatisfy(file ->
                            assertThat(Files.getPosixFilePermissions(file)).contains(PosixFilePermission.OTHERS_READ));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Dcom.sun.management.jmxremote",
                "-XX:StartFlightRecording",
                "-XX:+UseZGC",
                "-XX:+UseSerialGC -Xms4m",
                "-XX:+UseSerialGC -XX:InitialHeapSize=4m",
                "-XX:DumpLoadedClassList=/dev/null",
                "-XX:AOTMode=auto",
                "-Xshare:auto"
            })
    void archive_is_ignored_with_unsuitable_options(String option) throws Exception {
        scripts.withAppended("JAVA_OPT", option);

        assertOnlyTheJdkArchiveIsUsed();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--add-opens=java.base/java.lang=ALL-UNNAMED", "-Xmx32g"})
    void daemon_starts_and_check_config_reports_it_if_the_jvm_rejects_the_archive(String option) throws Exception {
        scripts.withAppended("JAVA_OPT", option);

        assertThat(checkConfig())
                .isEqualTo(
                        "not used, because Java rejects it; repeat this command with NAMESRV_DEBUG=yes to see Java's messages");
        assertThat(countArchivedClasses()).isZero();
    }

    @Test
    void check_config_reports_that_the_archive_is_used() throws Exception {
        assertThat(checkConfig()).isEqualTo("used");
        assertThat(JSON.parseObject(
                        scripts.run("sh", "mqnamesrv", "check-config", "--json").out()))
                .containsEntry("classArchive", "used");
    }

    /** The command itself runs without these options. */
    @ParameterizedTest
    @CsvSource({
        "JAVA_OPT_EXT,      -javaagent:agent.jar=secret,             -javaagent:agent.jar",
        "JAVA_TOOL_OPTIONS, -Dcom.sun.management.jmxremote.port=1,   -Dcom.sun.management.jmxremote.port",
        "JAVA_OPT_EXT,      -XX:StartFlightRecording,                -XX:StartFlightRecording"
    })
    void check_config_names_an_unsuitable_option_of_the_server_without_its_value(
            String variable, String option, String name) throws Exception {
        scripts.with(variable, option);

        assertThat(checkConfig()).isEqualTo("not used, because of the JVM option " + name);
    }

    @Test
    void check_config_reports_a_copied_and_a_missing_archive() throws Exception {
        Path lib = scripts.useCopyAt(home.resolve("copy")).root().resolve("lib");
        assertThat(checkConfig())
                .isEqualTo("not used, because it or the jars in " + lib + " were copied, moved or changed" + REMEDY);

        Files.delete(lib.resolve("namesrv.jsa"));
        assertThat(checkConfig()).isEqualTo("not used, because it is missing or unreadable in " + lib + REMEDY);
    }

    /** The JVM compares these seconds, and tools that build images round them in different ways. */
    @Test
    void class_path_of_the_commands_has_a_modification_time_in_whole_seconds() throws Exception {
        Path classes = useRestoredCopy().resolveSibling("namesrv.commands.zip");

        assertThat(Files.getLastModifiedTime(classes).toMillis() % 1000).isZero();
    }

    @Test
    void archive_of_another_jdk_is_ignored() throws Exception {
        Path length = Path.of(useRestoredCopy() + ".length");
        String lines = Files.readString(length);

        for (String otherJdk : List.of(lines.replaceFirst("\\S+", "25.0.0.1"), lines.replaceFirst(" \\d+", " 1"))) {
            Files.writeString(length, otherJdk);

            assertThat(checkConfig()).startsWith("not used, because it was made for another Java than ");
            assertOnlyTheJdkArchiveIsUsed();
        }
    }

    /** An archive contains the paths of the jars, so it does not fit a distribution that was moved. */
    @Test
    void archive_of_other_jars_is_ignored_without_a_message() throws Exception {
        scripts.useCopyAt(home.resolve("copy"));

        assertOnlyTheJdkArchiveIsUsed();
    }

    /** Otherwise, the server would run its previous code after an upgrade in the same directory. */
    @Test
    void archive_is_ignored_after_a_jar_has_changed() throws Exception {
        Path jar = useRestoredCopy().resolveSibling("namesrv-server-" + System.getProperty("namesrv.version") + ".jar");
        FileTime packaged = Files.getLastModifiedTime(jar);
        assertThat(countArchivedClasses()).isPositive();

        Files.setLastModifiedTime(jar, FileTime.from(Instant.now().plusSeconds(2)));
        assertThat(countArchivedClasses())
                .as("after a new build of the same size")
                .isZero();

        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.writeString(content.getPath("added"), "content");
        }
        Files.setLastModifiedTime(jar, packaged);
        assertThat(countArchivedClasses())
                .as("after unpacking a release, whose files are old")
                .isZero();
    }

    @Test
    void command_uses_no_settings_files_or_ports_of_the_installed_server() {
        assertThat(shared.resolve("data")).isEmptyDirectory();
    }

    @Test
    void failure_leaves_the_previous_archive_in_use() throws Exception {
        Path script = useRestoredCopy().resolveSibling("../bin/mqnamesrv");
        String original = Files.readString(script);
        Files.writeString(script, "[ $# -gt 0 ] || { echo no server >&2; exit 3; }\n" + original);

        assertThat(scripts.run("sh", "mqnamesrv", "class-archive"))
                .isEqualTo(new ExitResult(
                        1, "", "cannot create the class archive: the server exited with code 3: no server\n"));

        Files.writeString(script, original);
        assertThat(countArchivedClasses()).isPositive();
    }

    /** A truncated archive can crash the JVM. */
    @Test
    void truncated_or_invalid_archive_is_ignored_without_a_message() throws Exception {
        Path archive = useRestoredCopy();
        byte[] content = Files.readAllBytes(archive);

        for (byte[] damaged : List.of(Arrays.copyOf(content, 1_000_000), new byte[content.length])) {
            Files.delete(archive);
            Files.write(archive, damaged);

            assertOnlyTheJdkArchiveIsUsed();
        }
    }

    /** The script cannot notice a fault of the disk, because the size and the time of the file stay the same. */
    @Test
    void archive_with_a_wrong_checksum_is_ignored() throws Exception {
        Path archive = useRestoredCopy();
        FileTime created = Files.getLastModifiedTime(archive);
        byte[] content = Files.readAllBytes(archive);
        Arrays.fill(content, 1_000_000, 20_000_000, (byte) 1);
        Files.write(archive, content);
        Files.setLastModifiedTime(archive, created);

        assertThat(countArchivedClasses()).isZero();
    }

    /** Returns what {@code check-config} prints about the class archive. */
    private String checkConfig() throws IOException, InterruptedException {
        ExitResult result = scripts.run("sh", "mqnamesrv", "check-config");
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.out()
                .lines()
                .filter(line -> line.startsWith(LABEL))
                .map(line -> line.substring(LABEL.length()))
                .collect(Collectors.joining("\n"));
    }

    /** Runs the scripts of the shared copy from now on, and returns the server's archive in it. */
    private Path useRestoredCopy() throws IOException, InterruptedException {
        assertThat(scripts.run("sh", "-c", "cd \"$0\" && rm -r copy && cp -pR backup copy", shared.toString())
                        .exitCode())
                .isZero();
        Path root = shared.resolve("copy").toRealPath();
        scripts.workingDirectory(root.resolve("bin"));
        return root.resolve("lib/namesrv.jsa");
    }

    /** A JVM that rejects our archive also runs without that of the JDK, and so starts more slowly than without ours. */
    private void assertOnlyTheJdkArchiveIsUsed() throws IOException, InterruptedException {
        List<String> archived = archivedClasses();

        assertThat(archived).noneMatch(line -> line.contains(" io.namesrv."));
        if (archived.isEmpty()) { // the JDK has no archive for some options
            scripts.with("NAMESRV_WITHOUT_ARCHIVE", "yes");
            assertThat(archivedClasses()).isEmpty();
            scripts.without("NAMESRV_WITHOUT_ARCHIVE");
        }
    }

    private long countArchivedClasses() throws IOException, InterruptedException {
        return archivedClasses().stream()
                .filter(line -> line.contains(" io.namesrv."))
                .count();
    }

    /** Starts the daemon, which must print no error, and returns a line for each class that it loaded from an archive. */
    private List<String> archivedClasses() throws IOException, InterruptedException {
        Path classes = home.resolve("classes");
        scripts.with("JAVA_OPT_EXT", "-Xlog:class+load:file=" + classes);
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();
            daemon.terminate();

            assertThat(daemon.awaitExit().err()).isEmpty();
        }
        return Files.readAllLines(classes).stream()
                .filter(line -> line.contains(FROM_ARCHIVE))
                .toList();
    }
}
