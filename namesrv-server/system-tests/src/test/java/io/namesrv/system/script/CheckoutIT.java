package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code bin/mqnamesrv} of a checkout that was built before. */
final class CheckoutIT {
    private static final Instant BUILT = Instant.parse("2026-02-03T04:05:06Z");

    @TempDir
    private Path home;

    private Scripts scripts;
    private Path source;

    @BeforeEach
    void setUp() throws IOException {
        Path checkout = home.resolve("checkout");
        for (String script : new String[] {"mqnamesrv", "runserver.sh", "places.sh"}) {
            createFile(
                    checkout.resolve("bin").resolve(script),
                    Files.readString(Distribution.root().resolve("bin").resolve(script)));
        }
        createFile(checkout.resolve("pom.xml"), "");
        createFile(checkout.resolve("conf/logback.xml"), "");
        createFile(checkout.resolve("namesrv-server/target/namesrv/lib/namesrv-server-1.jar"), "");
        createFile(checkout.resolve("namesrv-server/target/namesrv-1.tar.gz"), "");
        source = createFile(checkout.resolve("namesrv-core/src/main/java/Route.java"), "");
        scripts = new Scripts(home).with("JAVA_HOME", FakeJdk.createIn(home)).workingDirectory(checkout);
    }

    private static Path createFile(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(Files.writeString(file, content), FileTime.from(BUILT));
    }

    @Test
    void source_file_that_is_newer_than_the_build_is_reported() throws Exception {
        Files.setLastModifiedTime(source, FileTime.from(BUILT.plusSeconds(1)));

        assertThat(scripts.run("sh", "bin/mqnamesrv").err())
                .startsWith("mqnamesrv: namesrv-core/src/main/java/Route.java is newer than the build; ");
    }

    @Test
    void unchanged_checkout_starts_without_a_message() throws Exception {
        assertThat(scripts.run("sh", "bin/mqnamesrv").err()).isEmpty();
    }
}
