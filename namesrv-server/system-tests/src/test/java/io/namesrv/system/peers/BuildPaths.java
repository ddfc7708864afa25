package io.namesrv.system.peers;

import java.nio.file.Path;

/** Paths that the build passes as system properties. */
public final class BuildPaths {
    private BuildPaths() {}

    /** Returns the root directory of the checkout. */
    public static Path home() {
        return property("namesrv.home");
    }

    static Path peerSources() {
        return home().resolve("namesrv-server/system-tests/src/test/peers");
    }

    /** Returns the directory that keeps class paths and clients for Apache's programs between test runs. */
    static Path peerCache() {
        return home().resolve("namesrv-server/system-tests/target/peers");
    }

    static Path maven() {
        return property("maven.home").resolve("bin/mvn");
    }

    static Path mavenRepository() {
        return property("maven.repo.local");
    }

    /** Returns the JDK of this JVM, which child processes use too. */
    public static Path jdk() {
        return property("java.home");
    }

    static Path java() {
        return jdk().resolve("bin/java");
    }

    private static Path property(String name) {
        String value = System.getProperty(name);
        if (value == null) {
            throw new IllegalStateException(
                    "no system property " + name + "; run this test with mvn verify -Dit.test=NAME");
        }
        return Path.of(value);
    }
}
