package io.namesrv.server.process;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The version and commit of this build. */
public final class BuildInfo {
    private static final Logger log = LoggerFactory.getLogger(BuildInfo.class);

    /**
     * The properties of this build by name, such as the version. They are read only once, because the status stream
     * requests them every second.
     */
    private static final Map<String, String> PROPERTIES = read();

    private BuildInfo() {}

    /** Returns the version, the commit and the Java version in one line. */
    public static String describe() {
        return "namesrv " + PROPERTIES.get("version") + " (commit " + PROPERTIES.get("commit") + ", java "
                + PROPERTIES.get("java") + ")";
    }

    /** Returns the version and the commit, which identify the code. */
    public static String id() {
        return PROPERTIES.get("version") + " " + PROPERTIES.get("commit");
    }

    /** Returns the values by name: {@code version}, {@code commit} and {@code java}. */
    public static Map<String, String> properties() {
        return PROPERTIES;
    }

    private static Map<String, String> read() {
        Properties build = new Properties();
        try (InputStream in = BuildInfo.class.getResourceAsStream("build.properties")) {
            if (in != null) {
                build.load(in);
            }
        } catch (IOException e) {
            log.warn("cannot read build.properties", e);
        }
        return Map.of(
                "version",
                build.getProperty("version", "unknown"),
                "commit",
                build.getProperty("commit", "unknown"),
                "java",
                System.getProperty("java.version"));
    }
}
