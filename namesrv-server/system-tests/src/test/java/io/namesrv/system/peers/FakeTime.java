package io.namesrv.system.peers;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A system time that a test can set for its programs, simulated with libfaketime. Monotonic clocks stay unchanged. */
public final class FakeTime {
    private final Path library;
    private final Path offsetFile;

    /** Creates a time that differs from the real one by this offset. Skips the test if libfaketime is missing. */
    public FakeTime(Path directory, Duration offset) throws IOException {
        try (Stream<Path> libraries = Files.find(
                Path.of("/usr/lib"), 3, (path, attributes) -> path.endsWith("faketime/libfaketimeMT.so.1"))) {
            Optional<Path> found = libraries.findFirst();
            assumeTrue(found.isPresent(), "libfaketime is not installed (Debian package: faketime)");
            library = found.orElseThrow();
        }
        offsetFile = directory.resolve("offset");
        setOffset(offset);
    }

    /** Sets the time. Running programs notice the change within a second. */
    public void setOffset(Duration offset) throws IOException {
        Path next = offsetFile.resolveSibling("offset.new");
        Files.writeString(next, (offset.isNegative() ? "" : "+") + offset.toSeconds());
        Files.move(next, offsetFile, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the variables with which a program uses this time. */
    public Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD", library.toString(),
                "FAKETIME_TIMESTAMP_FILE", offsetFile.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                // With this workaround of libfaketime, the timed waits of a JVM would return immediately.
                "FAKETIME_FORCE_MONOTONIC_FIX", "0");
    }

    /** Returns the words to put before a command so that it uses this time. */
    List<String> launcher() {
        return Stream.concat(Stream.of("env"), environment().entrySet().stream().map(Object::toString))
                .toList();
    }
}
