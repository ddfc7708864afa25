package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code bin/mqnamesrv} of a checkout, before and after its build. */
final class CheckoutIT {
    private static final String JAR = "namesrv-server/target/namesrv/lib/namesrv-server-1.jar";
    private static final Instant BUILT = Instant.parse("2026-02-03T04:05:06Z");

    @TempDir
    private Path home;

    private Scripts scripts;
    private Path checkout;

    @BeforeEach
    void setUp() throws IOException {
        checkout = home.resolve("checkout");
        try (var files = Files.list(Distribution.root().resolve("bin"))) {
            for (Path script : files.toList()) {
                createFile(checkout.resolve("bin").resolve(script.getFileName()), Files.readString(script));
            }
        }
        createFile(checkout.resolve("pom.xml"), "");
        createFile(checkout.resolve("conf/logback.xml"), "");

        scripts = new Scripts(home).with("JAVA_HOME", FakeJdk.createIn(home)).workingDirectory(checkout);
    }

    private static Path createFile(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(Files.writeString(file, content), FileTime.from(BUILT));
    }

    private void markAsBuilt() throws IOException {
        createFile(checkout.resolve(JAR), "");
        Files.setLastModifiedTime(checkout.resolve("namesrv-server/target/namesrv"), FileTime.from(BUILT));
    }

    private ExitResult startWithMaven(String script) throws Exception {
        Path maven = createFile(home.resolve("maven/mvn"), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));
        return scripts.with("PATH", maven.getParent() + ":" + System.getenv("PATH"))
                .run("sh", "bin/mqnamesrv");
    }

    @Test
    void first_start_reports_each_module_and_starts_the_server() throws Exception {
        ExitResult result = startWithMaven("""
                echo '[INFO] Building namesrv-core 1.0-SNAPSHOT          [1/2]'
                echo '[INFO] Building jar: /a/namesrv-core.jar'
                echo '[INFO] Building namesrv-server 1.0-SNAPSHOT        [2/2]'
                mkdir -p namesrv-server/target/namesrv/lib && touch\s""" + JAR);

        assertThat(result.err().lines().skip(1))
                .containsExactly("mqnamesrv: building namesrv-core [1/2]", "mqnamesrv: building namesrv-server [2/2]");
        assertThat(result.out()).contains("io.namesrv.server.NamesrvStartup");
    }

    @Test
    void failed_build_prints_the_errors_and_starts_nothing() throws Exception {
        ExitResult result = startWithMaven("echo '[ERROR] Route.java:[3,1] illegal start'; exit 1");

        assertThat(result.err().lines().skip(1))
                .containsExactly(
                        "mqnamesrv: [ERROR] Route.java:[3,1] illegal start",
                        "mqnamesrv: the build failed; to see all messages, run: mvn package -DskipTests");
        assertThat(result.out()).isEmpty();
        assertThat(result.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "namesrv-core/src/main/java/Route.java",
                "namesrv-server/client/src/main/java/Client.java",
                "namesrv-server/tools/src/main/java/Cli.java",
                "namesrv-server/bench/pom.xml"
            })
    void source_file_that_is_newer_than_the_build_is_reported(String source) throws Exception {
        markAsBuilt();
        Files.setLastModifiedTime(createFile(checkout.resolve(source), ""), FileTime.from(BUILT.plusSeconds(1)));

        assertThat(scripts.run("sh", "bin/mqnamesrv").err())
                .startsWith("mqnamesrv: " + source + " is newer than the build; ");
    }

    @Test
    void unchanged_checkout_starts_without_a_message() throws Exception {
        markAsBuilt();

        assertThat(scripts.run("sh", "bin/mqnamesrv").err()).isEmpty();
    }
}
