package io.namesrv.system.support;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the scripts of the unpacked distribution like a user: from the directory {@code bin} and with an environment
 * that inherits nothing from the tests except the path. The server uses the given home directory and a free port of the
 * loopback address.
 */
public final class Scripts {
    private final Path home;
    private Path root;
    private Path directory;
    private final Map<String, String> environment = new HashMap<>();

    public Scripts(Path home) {
        this.home = home;
        this.root = Distribution.root();
        this.directory = bin();
        environment.put("PATH", jdk().resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        environment.put("JAVA_HOME", jdk().toString());
        environment.put("HOME", home.toString());
        environment.put("LC_CTYPE", ""); // as under a service manager, the scripts must choose a locale
        // C1 alone starts faster. Peak performance does not matter here.
        environment.put("JAVA_OPT", "-XX:TieredStopAtLevel=1 -Duser.home=" + home);
        environment.put("NAMESRV_CONF_BIND_ADDRESS", "127.0.0.1");
        environment.put("NAMESRV_CONF_LISTEN_PORT", "0");
        environment.put("NAMESRV_CONF_ADMIN_PORT", "0");
        environment.put("NAMESRV_CONF_ADMIN_ALLOW_CIDRS", "127.0.0.1"); // avoids a warning at each start
    }

    public static Path jdk() {
        return Path.of(System.getProperty("java.home"));
    }

    /** Copies the distribution to this directory and runs the scripts of the copy from now on. */
    public Scripts useCopyAt(Path copy) throws IOException {
        try (var files = Files.walk(root)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Path copied = copy.resolve(root.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copied);
                } else {
                    Files.copy(file, copied);
                    Files.setPosixFilePermissions(copied, Files.getPosixFilePermissions(file));
                }
            }
        }
        root = copy.toRealPath();
        return workingDirectory(bin());
    }

    /** Sets the working directory of the scripts. */
    public Scripts workingDirectory(Path workingDirectory) {
        directory = workingDirectory;
        return this;
    }

    public Scripts with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Appends a blank and this text to an environment variable. */
    public Scripts withAppended(String variable, String text) {
        environment.merge(variable, text, (previous, appended) -> previous + " " + appended);
        return this;
    }

    public Scripts without(String variable) {
        environment.remove(variable);
        return this;
    }

    /** Removes the address and port from the environment, so that a settings file must define them. */
    public Scripts withoutConfigVariables() {
        return without("NAMESRV_CONF_BIND_ADDRESS").without("NAMESRV_CONF_LISTEN_PORT");
    }

    public Path root() {
        return root;
    }

    public Path bin() {
        return root.resolve("bin");
    }

    /** Returns the first line that {@code mqnamesrv} prints without {@code -c}: the loaded file of the distribution. */
    public String configLoadedMessage() {
        return "load config properties file OK, " + root.resolve("conf/namesrv.properties") + "\n";
    }

    /** Returns the last lines that {@code mqnamesrv} prints when the server has started. */
    public String startedMessages(int port) {
        return "log files: " + home.resolve("logs/rocketmqlogs") + "\n" + bootSuccessMessage(port);
    }

    public static String bootSuccessMessage(int port) {
        return "The Name Server boot success. serializeType=JSON, address 127.0.0.1:" + port + "\n";
    }

    /** Starts a command and does not wait for it. */
    public DaemonProcess start(String... command) throws IOException {
        return new DaemonProcess(home, directory, environment, List.of(command));
    }

    /** Skips the test if this command is missing or fails, for example because the kernel has no user namespaces. */
    public void assumeCommandWorks(String... command) throws InterruptedException {
        try {
            assumeTrue(run(command).exitCode() == 0, "command fails on this machine: " + String.join(" ", command));
        } catch (IOException _) {
            assumeTrue(false, "command not found: " + command[0]);
        }
    }

    /** Runs a command and waits for it. */
    public ExitResult run(String... command) throws IOException, InterruptedException {
        try (DaemonProcess process = start(command)) {
            return process.awaitExit();
        }
    }
}
