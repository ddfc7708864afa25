package io.namesrv.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.support.Checkout;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code bin/mqnamesrv} rejects a Java that is too old, and no other. */
@NeedsPosix
final class JavaVersionIT {
    private static final String JAVA_8 = """
            [ "$1" != -fullversion ] || { echo 'openjdk full version "1.8.0_472-b08"' >&2 && exit; }
            echo 'Exception in thread "main" java.lang.UnsupportedClassVersionError' >&2
            exit 1
            """;

    @TempDir
    private Path home;

    private Path createScript(String name, String body) throws IOException {
        Path script = home.resolve(name);
        Files.createDirectories(script.getParent());
        Files.writeString(script, "#!/bin/sh\n" + body);
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    private Path linkOnPath(Path java) throws IOException {
        return Files.createSymbolicLink(
                Files.createDirectories(home.resolve("path")).resolve("java"), java);
    }

    private ExitResult printVersion(Path installation) throws Exception {
        Map<String, String> environment = Map.of(
                "PATH", home.resolve("path") + ":" + System.getenv("PATH"), "JAVA_OPT_EXT", "-Duser.home=" + home);
        try (DaemonProcess process =
                new DaemonProcess(home, installation, environment, List.of("sh", "bin/mqnamesrv", "-V"))) {
            return process.awaitExit();
        }
    }

    private static String rejection(Path java) {
        return "runserver.sh: Java 25 or later is needed, but " + java
                + " is 1.8.0_472. Set JAVA_HOME for namesrv alone, or use the archive that contains a Java runtime."
                + " Do not change the Java of 4.x brokers on this machine: they do not start on Java 25.\n";
    }

    @ParameterizedTest
    @CsvSource({"jdk/bin/java, true", "jdk/bin/java, false", "jdk/jre/bin/java, true", "jdk/jre/bin/java, false"})
    void java_8_is_rejected_with_a_message(String command, boolean hasReleaseFile) throws Exception {
        Path java = linkOnPath(createScript(command, JAVA_8));
        if (hasReleaseFile) {
            Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"1.8.0_472\"\n");
        }

        ExitResult result = printVersion(Checkout.root());

        // A source file that is newer than the build causes a warning before the message.
        assertThat(result.err()).endsWith(rejection(java));
        assertThat(result.exitCode()).isEqualTo(1);
    }

    @Test
    void java_8_is_rejected_before_the_first_build() throws Exception {
        Path java = linkOnPath(createScript("jdk/jre/bin/java", JAVA_8));
        createScript("path/mvn", "exit 1\n");
        Path clone = home.resolve("clone");
        Files.createDirectories(clone.resolve("bin"));
        Files.copy(Checkout.root().resolve("pom.xml"), clone.resolve("pom.xml"));
        try (Stream<Path> scripts = Files.list(Checkout.root().resolve("bin"))) {
            for (Path script : scripts.toList()) {
                Files.copy(script, clone.resolve("bin").resolve(script.getFileName()));
            }
        }

        assertThat(printVersion(clone)).isEqualTo(new ExitResult(1, "", rejection(java)));
    }

    @Test
    void current_java_without_a_release_file_is_accepted_and_starts_one_jvm() throws Exception {
        Path logs = Files.createDirectory(home.resolve("logs"));
        // Each JVM creates a log file of its own.
        linkOnPath(createScript("jdk/bin/java", """
                exec '%s/bin/java' -XX:+UnlockDiagnosticVMOptions -XX:+LogVMOutput '-XX:LogFile=%s/%%p.log' "$@"
                """.formatted(System.getProperty("java.home"), logs)));

        ExitResult result = printVersion(Checkout.root());

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).startsWith("namesrv ");
        try (Stream<Path> files = Files.list(logs)) {
            assertThat(files).hasSize(1);
        }
    }
}
