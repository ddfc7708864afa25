package io.namesrv.system.peers;

import io.namesrv.core.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The name server that a test runs with: ours, or Apache's for comparison.
 *
 * @param apacheVersion the release of Apache's name server, or an empty string for ours
 */
public record NamesrvUnderTest(String apacheVersion) {
    public static final NamesrvUnderTest OURS = new NamesrvUnderTest("");

    /** Returns our name server, and Apache's of this release if the build runs with {@code -DbesideApaches=true}. */
    public static Stream<NamesrvUnderTest> oursAndApache(String version) {
        return Stream.of(OURS, new NamesrvUnderTest(version))
                .filter(server -> server.isOurs() || Boolean.getBoolean("field.besideApaches"));
    }

    public boolean isOurs() {
        return apacheVersion.isEmpty();
    }

    /** Starts the name server on a port that stays reserved for a restart. */
    public NamesrvProcess start(Path directory, Map<String, String> settings) throws IOException, InterruptedException {
        return start(directory, FreePorts.forServer(), settings);
    }

    public NamesrvProcess start(Path directory, int port, Map<String, String> settings)
            throws IOException, InterruptedException {
        return isOurs()
                ? NamesrvProcess.start(directory, port, settings)
                : NamesrvProcess.startApache(apacheVersion, directory, port, settings);
    }

    /** Stops the name server. Ours must exit without errors. The output of Apache's is not checked. */
    public void stop(NamesrvProcess running) throws InterruptedException {
        if (isOurs()) {
            running.stopCleanly();
        } else {
            running.stop();
        }
    }

    @Override
    public String toString() {
        return isOurs() ? "ours" : "Apache " + apacheVersion;
    }
}
