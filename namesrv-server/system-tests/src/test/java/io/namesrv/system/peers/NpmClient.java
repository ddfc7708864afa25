package io.namesrv.system.peers;

import static org.junit.jupiter.api.Assumptions.abort;

import io.namesrv.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** The JavaScript client {@code ali-ons} from npm, which shares no code with Apache's clients. */
public final class NpmClient {
    private static final Duration INSTALL_LIMIT = Duration.ofMinutes(3);
    private static final Duration CLIENT_LIMIT = Duration.ofSeconds(90);
    private static final List<String> FILES = List.of("package.json", "package-lock.json", "client.js");

    /** The errors that npm prints if it cannot reach its registry. */
    private static final Pattern NO_NETWORK =
            Pattern.compile("ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|ENOTCACHED");

    private NpmClient() {}

    /**
     * Sends and receives {@code count} messages and returns the client's output. Skips the test if npm cannot install
     * the client.
     */
    public static String sendAndReceive(Path directory, String namesrv, String topic, int count)
            throws IOException, InterruptedException {
        Path client = installed().resolve("client.js");
        try (ChildProcess node =
                start("node", directory, "node", client.toString(), namesrv, topic, Integer.toString(count))) {
            if (node.awaitExit(CLIENT_LIMIT) != 0) {
                throw node.failure("failed: client.js");
            }
            return node.output();
        }
    }

    /** Installs the client and its packages. The directory is reused by later runs. */
    private static synchronized Path installed() throws IOException, InterruptedException {
        if (!Programs.isOnPath("node") || !Programs.isOnPath("npm")) {
            return abort("no node and npm on the PATH");
        }
        Path directory = Files.createDirectories(BuildPaths.peerCache().resolve("javascript"));
        for (String file : FILES) {
            Files.copy(
                    BuildPaths.peerSources().resolve("javascript").resolve(file),
                    directory.resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        try (ChildProcess npm = start(
                "npm", directory, "npm", "ci", "--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund")) {
            if (npm.awaitExit(INSTALL_LIMIT) == 0) {
                return directory;
            }
            if (NO_NETWORK.matcher(npm.output()).find()) {
                return abort("npm cannot reach its registry");
            }
            throw npm.failure("could not install the packages of " + directory);
        }
    }

    /** Runs a program with the environment of this process, which can contain the address of the registry. */
    private static ChildProcess start(String name, Path directory, String... command) {
        return ChildProcess.start(name, directory, System.getenv(), List.of(command));
    }
}
