package io.namesrv.system.script;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** A directory for {@code JAVA_HOME} whose {@code java} prints its arguments, one per line, and starts no JVM. */
final class FakeJdk {
    private FakeJdk() {}

    /** Creates the directory {@code jdk} in the given one and returns its path. */
    static String createIn(Path directory) throws IOException {
        Path jdk = directory.resolve("jdk");
        Path java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        return jdk.toString();
    }
}
