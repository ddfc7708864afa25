package io.namesrv.server.process;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The version and commit of this build. */
public final class BuildInfo {
    private static final Logger log = LoggerFactory.getLogger(BuildInfo.class);

    private static final Properties BUILD = read();

    public static final String VERSION = BUILD.getProperty("version", "unknown");
    public static final String COMMIT = BUILD.getProperty("commit", "unknown");
    public static final String JAVA_VERSION = System.getProperty("java.version");

    private BuildInfo() {}

    /** Returns the version, the commit and the Java version in one line. */
    public static String describe() {
        return "namesrv " + VERSION + " (commit " + COMMIT + ", java " + JAVA_VERSION + ")";
    }

    /** Returns the version and the commit, which identify the code. */
    public static String id() {
        return VERSION + " " + COMMIT;
    }

    private static Properties read() {
        Properties build = new Properties();
        try (InputStream in = BuildInfo.class.getResourceAsStream("build.properties")) {
            if (in != null) {
                build.load(in);
            }
        } catch (IOException e) {
            log.warn("cannot read build.properties", e);
        }
        return build;
    }
}
