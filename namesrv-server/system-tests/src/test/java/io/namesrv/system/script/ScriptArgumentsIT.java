package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Scripts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the start script passes on the arguments, the output and the exit code of the program unchanged. */
final class ScriptArgumentsIT {
    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void setUp() {
        scripts = new Scripts(home);
    }

    @Test
    void help_creates_no_files() throws Exception {
        ExitResult result = scripts.run("sh", "mqnamesrv", "-h");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).startsWith("usage: mqnamesrv [-c FILE] [-n ADDR] [-p] [-h] [-V]\n");
        assertThat(result.err()).isEmpty();
        assertNoFilesCreated();
    }

    @Test
    void version_creates_no_files() throws Exception {
        ExitResult result = scripts.run("sh", "mqnamesrv", "-V");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).matches("namesrv \\S+ \\(commit \\S+, java \\S+\\)\n");
        assertThat(result.err()).isEmpty();
        assertNoFilesCreated();
    }

    @Test
    void print_config_creates_no_files() throws Exception {
        Path file = Files.writeString(home.resolve("a file"), "scanNotActiveBrokerInterval=4321\n");

        ExitResult result = scripts.run("sh", "mqnamesrv", "-p", "-n", "localhost:9876", "-c", file.toString());

        assertThat(result.exitCode()).isZero();
        assertThat(result.out())
                .contains(
                        "\nscanNotActiveBrokerInterval=4321\n",
                        "\nconfigStorePath=" + file + "\n",
                        "\nrocketmqHome=" + scripts.root() + "\n",
                        "\nlistenPort=0\n");
        assertThat(result.err()).isEmpty();
        assertNoFilesCreated();
    }

    private void assertNoFilesCreated() {
        assertThat(home.resolve("logs")).doesNotExist();
        assertThat(home.resolve("namesrv")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "statuses of all", "--no such"})
    void unknown_command_or_option_exits_with_1_and_arguments_are_not_expanded(String argument) throws Exception {
        ExitResult result = scripts.run("sh", "mqnamesrv", argument, "-x");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .startsWith("unknown " + (argument.startsWith("-") ? "option " : "command ") + argument
                        + "\nsee mqnamesrv --help");
        assertThat(home.resolve("namesrv")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void command_omits_the_server_options_in_a_variable_of_the_jvm(String variable) throws Exception {
        scripts.with(variable, "'-javaagent:no such.jar' -Dkept=\"a b\" -XX:OnError=\"echo a b\" -agentlib:missing");

        ExitResult result = scripts.run("sh", "mqnamesrv", "-V");

        assertThat(result.err()).endsWith("Picked up " + variable + ": -Dkept=\"a b\"\n");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void output_of_the_jvm_does_not_mix_with_that_of_a_command() throws Exception {
        String plain = scripts.run("sh", "mqnamesrv", "status", "--help").out();

        ExitResult result = scripts.with("JAVA_OPT_EXT", "-XX:+PrintCommandLineFlags -XX:+PrintFlagsFinal")
                .run("sh", "mqnamesrv", "status", "--help");

        assertThat(result.out()).isEqualTo(plain).contains("--json");
        assertThat(result.err()).contains("MaxHeapSize");
    }

    @ParameterizedTest
    @ValueSource(strings = {"512", "512Mi", "1GB", "1.5g", "-Xmx1g"})
    void invalid_heap_size_is_named(String size) throws Exception {
        assertThat(scripts.with("JAVA_HEAP_SIZE", size).run("sh", "mqnamesrv"))
                .isEqualTo(new ExitResult(
                        1, "", "runserver.sh: JAVA_HEAP_SIZE is " + size + " (expected: a size such as 512m or 2g)\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "start, argument start is ignored (mqnamesrv needs no command to start)",
        "ns1:9876, argument ns1:9876 is ignored (the settings bindAddress and listenPort select the address)",
        "adminToken=secret, argument adminToken=... is ignored (settings belong in the file for -c)"
    })
    void argument_that_apache_ignores_starts_the_server_with_a_warning(String argument, String warning)
            throws Exception {
        try (DaemonProcess server = scripts.start("sh", "mqnamesrv", argument)) {
            server.awaitStarted();

            assertThat(server.out() + server.err()).contains(warning).doesNotContain("secret");
        }
    }

    @Test
    void port_in_use_prints_one_line_and_exits_with_255() throws Exception {
        try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = occupied.getLocalPort();

            ExitResult result = scripts.with("NAMESRV_CONF_LISTEN_PORT", Integer.toString(port))
                    .run("sh", "mqnamesrv");

            assertThat(result)
                    .isEqualTo(new ExitResult(
                            255,
                            scripts.configLoadedMessage(),
                            "cannot listen on 127.0.0.1:" + port
                                    + ": address already in use (change listenPort or stop the other process)\n"));
        }
    }

    @Test
    void invalid_value_prints_one_line_and_exits_with_255() throws Exception {
        Path file = Files.writeString(home.resolve("settings"), "scanNotActiveBrokerInterval=soon\n");

        ExitResult result = scripts.run("sh", "mqnamesrv", "-c", file.toString());

        assertThat(result.exitCode()).isEqualTo(255);
        assertThat(result.out()).isEmpty();
        assertThat(result.err().lines())
                .singleElement()
                .asString()
                .startsWith("scanNotActiveBrokerInterval: soon (expected: ")
                .contains(file.toString());
    }
}
