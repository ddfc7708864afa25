package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the instructions of the Dockerfile without a container engine, in a separate mount namespace with an empty
 * {@code /home}. This machine takes the place of the base image.
 */
final class DockerfileIT {
    private static final String SEPARATE_MOUNTS = """
            set -eu
            cp /etc/passwd /etc/group .
            mount -t tmpfs none /home
            mount --bind passwd /etc/passwd
            mount --bind group /etc/group
            context=$PWD
            """;

    @TempDir
    private Path home;

    private Scripts scripts;
    private String bin;

    @BeforeEach
    void setUp() throws Exception {
        scripts = new Scripts(home).workingDirectory(home);
        scripts.assumeCommandWorks("unshare", "--mount", "sh", "-c", "mount -t tmpfs none /home && java -version");
        // On some machines only root can write to /dev/null.
        scripts.assumeCommandWorks(
                "setpriv", "--reuid=3000", "--regid=3000", "--clear-groups", "sh", "-c", "true >/dev/null");
        Path archive = Distribution.archive("tar.gz");
        Files.copy(archive, home.resolve(archive.getFileName()));
        bin = "/home/rocketmq/rocketmq-" + version() + "/bin";
    }

    private static String version() {
        return System.getProperty("namesrv.version");
    }

    @Test
    void image_starts_is_healthy_and_stops() throws Exception {
        int metricsPort = FreePorts.forServer();
        Path steps = Files.writeString(
                home.resolve("steps"),
                SEPARATE_MOUNTS
                        + steps(Files.readString(scripts.root().resolve("share/docker/Dockerfile")), metricsPort));

        try (DaemonProcess container =
                scripts.without("JAVA_OPT").start("unshare", "--mount", "sh", steps.toString())) {
            int port = container.awaitStarted();
            ExitResult health = scripts.with("NAMESRV_CONF_METRICS_PORT", Integer.toString(metricsPort))
                    .with("NAMESRV_CONF_ADMIN_PORT", "0")
                    .run(commandInside(container, "./mqnamesrv", "health", "--ready"));
            ExitResult createdFiles = scripts.run(commandInside(
                    container, "ls", "../lib/namesrv.jsa", "/home/rocketmq/logs/rocketmqlogs/namesrv.log"));
            ExitResult mountPoints = scripts.run(commandInside(
                    container, "sh", "-c", "cd /home/rocketmq && stat -c '%u:%g %a' namesrv logs .rocketmq_data"));
            String path = Stream.of(Files.readString(Path.of("/proc/" + container.pid() + "/environ"))
                            .split("\0"))
                    .filter(variable -> variable.startsWith("PATH="))
                    .findFirst()
                    .orElseThrow();
            ExitResult byName = scripts.run(commandInside(container, "env", path, "mqnamesrv", "--version"));
            container.terminate();

            assertThat(byName.out()).contains(version());
            assertThat(mountPoints.out()).isEqualTo("3000:0 775\n".repeat(3));
            assertThat(health).isEqualTo(new ExitResult(0, "", ""));
            assertThat(createdFiles.exitCode()).as(createdFiles.toString()).isZero();
            assertThat(container.awaitExit().exitCode()).isZero();
            assertThat(container.out()).endsWith(Scripts.bootSuccessMessage(port));
            assertThat(container.err()).isEmpty();
        }
    }

    private String[] commandInside(DaemonProcess container, String... command) {
        List<String> arguments = new ArrayList<>(List.of(
                "nsenter",
                "--mount",
                "--target=" + container.pid(),
                "setpriv",
                "--reuid=3000",
                "--regid=3000",
                "--clear-groups",
                "sh",
                "-c",
                "cd " + bin + " && exec \"$@\"",
                "sh"));
        arguments.addAll(List.of(command));
        return arguments.toArray(String[]::new);
    }

    /**
     * Translates the instructions to a shell script. Its last line starts the program of the image, with the settings
     * of this test.
     */
    private static String steps(String dockerfile, int metricsPort) throws IOException {
        StringBuilder steps = new StringBuilder();
        String user = "";
        String entryPoint = "";
        for (String line : dockerfile
                .replaceAll("(?m)^#.*\n", "")
                .replace("\\\n", " ")
                .lines()
                .toList()) {
            String[] parts = line.split(" ", 2);
            String argument = parts.length < 2 ? "" : parts[1];
            switch (parts[0]) {
                case "", "EXPOSE", "HEALTHCHECK" -> {}
                case "FROM" -> steps.append("unset VERSION; cd /\n");
                case "ARG" -> steps.append(argument.equals("VERSION") ? "VERSION=" + version() + "\n" : "");
                case "ADD" -> {
                    String[] paths = argument.split(" ", 2);
                    steps.append("mkdir -p %2$s; tar xzf $context/%1$s -C %2$s\n".formatted(paths[0], paths[1]));
                }
                case "COPY" ->
                    assertThat(argument).matches("--from=build (\\S+) \\1"); // both stages share one file system here
                case "WORKDIR" -> steps.append("cd ").append(argument).append('\n');
                case "RUN" -> steps.append("(").append(argument).append(")\n");
                case "ENV" -> steps.append("export ").append(argument).append('\n');
                case "USER" -> user = argument;
                case "ENTRYPOINT" -> entryPoint = listElements(argument);
                case "CMD" ->
                    steps.append("export NAMESRV_CONF_METRICS_PORT=")
                            .append(metricsPort)
                            .append(" NAMESRV_CONF_METRICS_BIND_ADDRESS=127.0.0.1\n")
                            .append("exec setpriv --reuid=%s --regid=%s --clear-groups "
                                    .formatted((Object[]) user.split(":")))
                            .append(entryPoint)
                            .append(' ')
                            .append(listElements(argument));
                default -> throw new IOException("unsupported instruction: " + line);
            }
        }
        return steps.append('\n').toString();
    }

    /** Returns the elements of a JSON list, separated by blanks. */
    private static String listElements(String list) {
        return list.replaceAll("[\\[\\],]", " ");
    }
}
