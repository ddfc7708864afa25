package io.namesrv.system.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The distribution archive of this build, unpacked once for all tests of a JVM. */
public final class Distribution {
    private static final Path UNPACKED = unpack();

    private Distribution() {}

    /** Returns the root directory of the project. */
    public static Path checkout() {
        String checkout = System.getProperty("namesrv.home");
        if (checkout == null) {
            throw new IllegalStateException(
                    "no system property namesrv.home; run this test with mvn verify -Dit.test=NAME");
        }
        return Path.of(checkout);
    }

    /** Returns the archive with this file name extension, {@code tar.gz} or {@code zip}. */
    public static Path archive(String extension) {
        return target().resolve("namesrv-" + System.getProperty("namesrv.version") + "." + extension);
    }

    private static Path target() {
        return checkout().resolve("namesrv-server/target");
    }

    /** Returns the top-level directory of the unpacked archive. */
    public static Path root() {
        return UNPACKED;
    }

    private static Path unpack() {
        Path folder = checkout()
                .resolve("namesrv-server/system-tests/target/unpacked")
                .resolve(System.getProperty("test.fork", "fork-1"));
        try {
            deleteAll(folder);
            Files.createDirectories(folder);
            run("tar", "xzf", archive("tar.gz").toString(), "-C", folder.toString());
            Path root;
            try (Stream<Path> files = Files.list(folder)) {
                List<Path> top = files.toList();
                if (top.size() != 1) {
                    throw new IllegalStateException("the archive contains " + top + ", expected a single directory");
                }
                root = top.get(0).toRealPath();
            }
            if (!Boolean.getBoolean("skipArchive")) {
                run(
                        "sh",
                        root.resolve("bin/mqnamesrv").toString(),
                        "class-archive"); // makes each start in the tests faster
            }
            return root;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static void deleteAll(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", Scripts.jdk().toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(String.join(" ", command) + ": " + output);
        }
    }
}
