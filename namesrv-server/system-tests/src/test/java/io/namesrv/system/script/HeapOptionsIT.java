package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which JVM options the start script takes from the environment, without starting a JVM. */
final class HeapOptionsIT {
    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void setUp() throws IOException {
        scripts = new Scripts(home).with("JAVA_HOME", FakeJdk.createIn(home)).with("JAVA_OPT", "-Duser.home=" + home);
    }

    private List<String> heapOptions(String... command) throws IOException, InterruptedException {
        ExitResult result = scripts.run(command);
        assertThat(result.err()).isEmpty();
        return result.out()
                .lines()
                .filter(option -> option.matches("-Xm[sx].*|.*RAMPercentage=.*"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_OPT", "JAVA_OPT_EXT", "HEAP_OPTS"})
    void heap_size_in_a_variable_replaces_the_default(String variable) throws Exception {
        scripts.withAppended(variable, "-Xms200m -Xmx200m");

        assertThat(heapOptions("sh", "mqnamesrv")).containsExactly("-Xms200m", "-Xmx200m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void heap_size_in_a_variable_of_the_jvm_is_not_overridden(String variable) throws Exception {
        scripts.with(variable, "-XX:MaxRAMPercentage=70");

        assertThat(heapOptions("sh", "mqnamesrv")).isEmpty();
    }

    @Test
    void commands_override_the_heap_size_of_the_server() throws Exception {
        scripts.withAppended("JAVA_OPT", "-Xms4g -Xmx4g");

        assertThat(heapOptions("sh", "mqnamesrv", "status")).endsWith("-Xms16m", "-Xmx256m");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "JAVA_OPT     | \"-Xmx1g\"                    | \"-Xmx1g\"",
                "JAVA_OPT_EXT | -Dname=\"a b\"                | b\"",
                "HEAP_OPTS    | 1g                            | 1g",
                "JAVA_OPT     | --add-opens=java.base/a=b c   | c"
            })
    void word_that_is_not_an_option_is_named(String variable, String options, String word) throws Exception {
        ExitResult result = scripts.with(variable, options).run("sh", "mqnamesrv");

        assertThat(result)
                .isEqualTo(new ExitResult(
                        1,
                        "",
                        "runserver.sh: " + variable + " contains " + word
                                + " (expected: JVM options, which begin with -, without quotes around them)\n"));
    }

    /** Text that is copied from a document often contains such a hyphen. */
    @Test
    void typographic_hyphen_is_reported() throws Exception {
        ExitResult result =
                scripts.run("sh", "-c", "export JAVA_OPT_EXT=$(printf '\\342\\200\\223Xmx1g'); exec sh mqnamesrv");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).startsWith("runserver.sh: JAVA_OPT_EXT contains \u2013Xmx1g (expected: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MAX_POSSIBLE_HEAP", "MAX_HEAP_SIZE"})
    void heap_variable_of_other_images_is_reported_by_the_server_only(String variable) throws Exception {
        scripts.with(variable, "200000000");

        assertThat(scripts.run("sh", "mqnamesrv").err())
                .isEqualTo("runserver.sh: " + variable + " has no effect: set JAVA_HEAP_SIZE, for example to 512m\n");
        assertThat(scripts.run("sh", "mqnamesrv", "status").err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_OPT", "JAVA_OPT_EXT"})
    void commands_omit_the_ports_agents_and_files_of_the_server(String variable) throws Exception {
        List<String> serverOnly = List.of(
                "-Dcom.sun.management.jmxremote.port=9010",
                "-agentlib:jdwp=transport=dt_socket,server=y,address=5005",
                "-javaagent:exporter.jar=9404:exporter.yml",
                "-Xlog:gc*:file=gc.log",
                "-XX:StartFlightRecording=filename=server.jfr",
                "-XX:+HeapDumpOnOutOfMemoryError",
                "-Dlogback.configurationFile=server.xml");
        scripts.withAppended(variable, "-Dtls.enable=true\n" + String.join(" ", serverOnly) + " -Dlast=-Xlog");

        assertThat(scripts.run("sh", "mqnamesrv").out().lines()).containsAll(serverOnly);
        for (String command : List.of("health", "check-config", "-p")) {
            assertThat(scripts.run("sh", "mqnamesrv", command).out().lines())
                    .doesNotContainAnyElementsOf(serverOnly)
                    .contains("-Dtls.enable=true", "-Dlast=-Xlog", "-Duser.home=" + home);
        }
    }

    @Test
    void heap_fits_the_memory_limit_of_a_service() throws Exception {
        scripts.assumeCommandWorks("unshare", "--user", "--map-root-user", "--mount", "true");
        String script = """
                mount -t tmpfs none /sys/fs/cgroup
                mkdir /sys/fs/cgroup/service
                echo 536870912 >/sys/fs/cgroup/service/memory.max
                mount -t tmpfs none /proc
                mkdir /proc/self
                echo 0::/service >/proc/self/cgroup
                exec sh mqnamesrv
                """;

        ExitResult result = scripts.run("unshare", "--user", "--map-root-user", "--mount", "sh", "-ec", script);

        assertThat(result.out().lines()).as(result.err()).contains("-XX:MaxRAMPercentage=50");
    }

    @Test
    void options_with_a_separate_value_are_passed_on() throws Exception {
        scripts.with("JAVA_OPT_EXT", "--add-opens java.base/java.lang=ALL-UNNAMED -Dshown=x");

        assertThat(scripts.run("sh", "mqnamesrv").out())
                .contains("\n--add-opens\njava.base/java.lang=ALL-UNNAMED\n-Dshown=x\n");
    }
}
