package io.namesrv.server.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@EnabledOnOs(OS.LINUX)
@Isolated("starts processes")
final class ListeningJvmTest {
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    @TempDir
    private Path directory;

    private final int port = FreePorts.forServer();
    private final String address = "127.0.0.1:" + port;

    /** A program that only opens a port. */
    static final class Listener {
        private Listener() {}

        public static void main(String[] args) throws IOException {
            try (ServerSocket socket =
                    new ServerSocket(Integer.parseInt(args[0]), 1, InetAddress.getLoopbackAddress())) {
                Files.createFile(Path.of("listening"));
                socket.accept().close();
            }
        }
    }

    private DaemonProcess start(Path java, Map<String, String> environment, String... options) throws Exception {
        Path classes = Path.of(Listener.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<String> command = new ArrayList<>(List.of(java.toString(), "-cp", classes.toString()));
        command.addAll(List.of(options));
        command.addAll(List.of(Listener.class.getName(), Integer.toString(port)));
        DaemonProcess process = new DaemonProcess(directory, directory, environment, command);
        await().until(() -> Files.exists(directory.resolve("listening")));
        return process;
    }

    private ListeningJvm find() throws IOException {
        return ListeningJvm.listeningOn(address, ProcessHandle.allProcesses());
    }

    @Test
    void options_come_from_the_command_line_its_files_and_the_environment_in_the_order_of_the_jvm() throws Exception {
        Files.writeString(directory.resolve("arguments"), "# -Dcomment=1\n\"-Dquoted=a b\" -Dfile=1\n");
        Map<String, String> environment = Map.of(
                "JAVA_TOOL_OPTIONS", "-Dtool=1 -Dsecond=tool",
                "JDK_JAVA_OPTIONS", "-Dsecond=launcher -Dthird=launcher",
                "_JAVA_OPTIONS", "-Dlast=variable");
        String padding = "x".repeat(5_000);

        try (DaemonProcess process =
                start(JAVA, environment, "-Dlong=" + padding, "-Dthird=a=b", "@arguments", "-Dlast=1")) {
            ListeningJvm found = find();

            assertThat(found.handle().pid()).isEqualTo(process.pid());
            assertThat(found.directory()).isEqualTo(directory.toRealPath());
            assertThat(found.properties())
                    .isEqualTo(Map.of(
                            "tool",
                            "1",
                            "second",
                            "launcher",
                            "third",
                            "a=b",
                            "long",
                            padding,
                            "quoted",
                            "a b",
                            "file",
                            "1",
                            "last",
                            "variable"));
        }
    }

    @Test
    void missing_file_of_options_fails() throws Exception {
        Path file = Files.writeString(directory.toRealPath().resolve("arguments"), "-Dtls.enable=true");
        try (DaemonProcess process = start(JAVA, Map.of(), "@arguments")) {
            Files.delete(file);

            assertThatIOException()
                    .as(process.err())
                    .isThrownBy(this::find)
                    .withMessageStartingWith("cannot read " + file + ": ")
                    .withMessageEndingWith("; make this file of its JVM options readable");
        }
    }

    @Test
    void program_that_is_not_java_fails() throws Exception {
        try (DaemonProcess process =
                start(Files.createSymbolicLink(directory.resolve("docker-proxy"), JAVA), Map.of())) {
            assertThatIOException()
                    .isThrownBy(this::find)
                    .withMessage(
                            "process " + process.pid() + " listens on " + address
                                    + ", but it is not Java or runs in a container; for containers, see docs/migrate-containers.md");
        }
    }

    @Test
    void java_with_another_root_directory_fails() throws Exception {
        try (DaemonProcess process = start(JAVA, Map.of())) {
            assertThatIOException()
                    .isThrownBy(() -> ListeningJvm.listeningOn(address, ProcessHandle.allProcesses(), directory))
                    .withMessage(
                            "process " + process.pid() + " listens on " + address
                                    + ", but it is not Java or runs in a container; for containers, see docs/migrate-containers.md");
        }
    }

    @Test
    void link_to_java_with_a_version_in_its_name_is_found() throws Exception {
        try (DaemonProcess process = start(Files.createSymbolicLink(directory.resolve("java17"), JAVA), Map.of())) {
            assertThat(find().handle().pid()).isEqualTo(process.pid());
        }
    }

    @Test
    void process_that_is_not_visible_fails() throws Exception {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThatIOException()
                    .isThrownBy(() -> ListeningJvm.listeningOn(address, Stream.empty()))
                    .withMessage("the process that listens on 127.0.0.1:" + socket.getLocalPort()
                            + " is not visible; run this command as the server's user and group");
        }
    }

    @Test
    void file_is_the_newest_variant_of_its_name_in_any_locale() throws Exception {
        ListeningJvm process = new ListeningJvm(ProcessHandle.current(), directory, Map.of(), Map.of());
        long modified = 0;
        for (String name : List.of("%3F%3F", "%C5%E4%D6%C3", "%E9%85%8D%E7%BD%AE")) {
            Path file = Files.createFile(Path.of(URI.create(directory.toUri() + name)));
            Files.setLastModifiedTime(file, FileTime.fromMillis(modified += 10_000));

            assertThat(process.file("\u914d\u7f6e")).isEqualTo(file);
            assertThat(process.file(directory + "//\u914d\u7f6e")).isEqualTo(file);
        }
        assertThat(process.file("../a//kv.json")).isEqualTo(directory.resolveSibling("a/kv.json"));
    }
}
