package io.namesrv.system.peers;

import io.namesrv.core.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/**
 * A port and a home directory that Apache's name server and ours use in turn. Each finds the files that the other has
 * written.
 */
public record NamesrvHome(Path directory, int port) {
    private static final String NAME = "namesrv";

    /** Creates the directory with a settings file that both servers are started with. */
    public static NamesrvHome create(Path directory, Map<String, String> settings) throws IOException {
        NamesrvHome home = new NamesrvHome(directory, FreePorts.forServer());
        Files.createDirectories(home.path());
        ApachePeers.writeProperties(home.settings(), NamesrvProcess.properties(home.port(), settings));
        return home;
    }

    /** Changes a setting for the next start. */
    public void changeSetting(String key, String value) throws IOException {
        Properties all = new Properties();
        try (InputStream in = Files.newInputStream(settings())) {
            all.load(in);
        }
        all.setProperty(key, value);
        ApachePeers.writeProperties(settings(), all);
    }

    public Path path() {
        return directory.resolve(NAME);
    }

    /** Returns the settings file, to be passed with {@code -c}. */
    public Path settings() {
        return path().resolve("namesrv.properties");
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    public NamesrvProcess start(NamesrvUnderTest server, String... jvmOptions)
            throws IOException, InterruptedException {
        return server.isOurs()
                ? NamesrvProcess.startWithFile(path(), settings())
                : NamesrvProcess.startApacheWithFile(
                        ApachePeers.allPrograms(server.apacheVersion(), directory, "")
                                .withJvmOptions(jvmOptions),
                        NAME,
                        settings(),
                        port);
    }
}
