package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the JVM options that the start script takes from environment variables, also options of old Java versions. */
final class ScriptJvmIT {
    /** The options that Apache's runserver.sh passes to Java 8. */
    private static final String JAVA_8_OPTIONS = "-server -Xms512m -Xmx512m -Xmn256m -XX:MetaspaceSize=128m"
            + " -XX:MaxMetaspaceSize=320m -XX:PermSize=128m -XX:MaxPermSize=320m"
            + " -XX:+UseConcMarkSweepGC -XX:+UseCMSCompactAtFullCollection -XX:CMSInitiatingOccupancyFraction=70"
            + " -XX:+CMSParallelRemarkEnabled -XX:SoftRefLRUPolicyMSPerMB=0 -XX:+CMSClassUnloadingEnabled"
            + " -XX:SurvivorRatio=8 -XX:-UseParNewGC -Xloggc:HOME/rmq_srv_gc_%p_%t.log -XX:+PrintGCDetails"
            + " -XX:+PrintGCDateStamps -XX:+UseGCLogFileRotation -XX:NumberOfGCLogFiles=5 -XX:GCLogFileSize=30m"
            + " -XX:-OmitStackTraceInFastThrow -XX:-UseLargePages -Djava.ext.dirs=/jre/lib/ext:/lib";

    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void setUp() throws URISyntaxException {
        scripts = new Scripts(home).with("CLASSPATH", testClasses());
    }

    private static String testClasses() throws URISyntaxException {
        return Path.of(JvmFlags.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
    }

    private JvmFlags readJvmFlags() throws IOException, InterruptedException {
        ExitResult result = runJvmFlags();
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return JvmFlags.read(result.out());
    }

    private ExitResult runJvmFlags() throws IOException, InterruptedException {
        return scripts.run("sh", "runserver.sh", JvmFlags.class.getName());
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_OPT,          -cp /opt/other.jar",
        "JAVA_OPT_EXT,      -classpath /opt/other.jar",
        "JAVA_OPT_EXT,      -Djava.class.path=/opt/other.jar",
        "JAVA_OPT_EXT,      @FILE",
        "JAVA_OPT_EXT,      -XX:VMOptionsFile=FILE",
        "JDK_JAVA_OPTIONS,  \"--class-path=/opt/other.jar\""
    })
    void class_path_in_the_options_does_not_hide_the_server(String variable, String options) throws Exception {
        Path file = Files.writeString(home.resolve("options"), "-Djava.class.path=/opt/other.jar\n");
        scripts.without("CLASSPATH").with(variable, options.replace("FILE", file.toString()));

        assertThat(scripts.run("sh", "mqnamesrv", "-V").out()).startsWith("namesrv ");
    }

    @Test
    void servers_that_the_benchmark_starts_inherit_no_class_path() throws Exception {
        String jdk = FakeJdk.createIn(home);
        Files.writeString(Path.of(jdk, "bin/java"), "#!/bin/sh\necho \"$CLASSPATH\"\n");

        scripts.without("CLASSPATH").with("JAVA_HOME", jdk);

        assertThat(scripts.run("sh", "mqnamesrv", "bench").out()).isEqualTo("\n");
    }

    @Test
    void runtime_of_the_distribution_has_priority_over_java_home() throws Exception {
        Path tree = scripts.useCopyAt(home.resolve("tree")).root();
        Files.move(Path.of(FakeJdk.createIn(home)), tree.resolve("runtime"));

        assertThat(scripts.run("sh", "mqnamesrv", "-V").out()).endsWith("\nio.namesrv.server.NamesrvStartup\n-V\n");
    }

    @Test
    void link_that_the_message_names_gives_the_server_and_the_commands_their_own_java() throws Exception {
        Path runtime = scripts.useCopyAt(home.resolve("tree")).root().resolve("runtime");
        Path oldJdk = createJdk17();
        scripts.without("CLASSPATH")
                .with("JAVA_HOME", oldJdk.toString())
                .with("PATH", oldJdk.resolve("bin") + ":" + System.getenv("PATH"))
                .with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(FreePorts.forServer()));
        assertThat(scripts.run("sh", "mqnamesrv", "status").err()).contains("Make " + runtime + " a symbolic link");

        Files.createSymbolicLink(runtime, Scripts.jdk());

        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();
            ExitResult health = scripts.run("sh", "mqnamesrv", "health", "--ready");

            assertThat(health.exitCode()).as(health.toString()).isZero();
        } finally {
            Files.delete(runtime);
        }
    }

    @Test
    void link_to_an_old_java_gets_no_advice_to_set_java_home() throws Exception {
        Path runtime = scripts.useCopyAt(home.resolve("tree")).root().resolve("runtime");
        Files.createSymbolicLink(runtime, createJdk17());

        assertThat(scripts.run("sh", "mqnamesrv").err())
                .contains(" is 17.0.15. Replace " + runtime + " with a symbolic link to the directory of such a Java.")
                .doesNotContain("JAVA_HOME");
    }

    private Path createJdk17() throws IOException {
        Path jdk = Path.of(FakeJdk.createIn(home));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"17.0.15\"\n");
        return jdk;
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_OPT", "JAVA_OPT_EXT"})
    void daemon_starts_with_options_of_java_8(String variable) throws Exception {
        scripts.withAppended(variable, JAVA_8_OPTIONS.replace("HOME", home.toString()));

        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();
            daemon.terminate();

            assertThat(daemon.awaitExit().exitCode()).isZero();
            assertThat(daemon.err())
                    .contains("runserver.sh: dropped -Djava.ext.dirs=/jre/lib/ext:/lib: Java 9 and later reject it\n");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:+UseConcMarkSweepGC",
                "-XX:+UseParNewGC -XX:+UseConcMarkSweepGC",
                "-XX:+UseParallelGC -XX:+UseParallelOldGC",
                "-Djava.endorsed.dirs=/lib -Xbootclasspath/p:/lib/alpn-boot.jar",
                "-Xloggc:/no/such/folder/gc.log",
                "-Xlog:gc*:file=absent/gc.log",
                "-Xlog:gc:/no/such/folder/gc.log:time -Xlog:gc:file=\"absent/gc:1.log\":time",
                "-Djava.security.manager=allow",
                "-d64 -Xincgc -XX:+AggressiveOpts -XX:+UnlockExperimentalVMOptions -XX:+UseCGroupMemoryLimitForHeap",
                "-Xverify:none -verbose:gc -XX:+PrintGCApplicationStoppedTime -XX:+PrintAdaptiveSizePolicy",
                "-XX:+UseParallelGC -XX:InitialTenuringThreshold=5",
                "-Xmn2g",
                "-Xms2g",
                "-XX:+UnlockExperimentalVMOptions -XX:+UseEpsilonGC"
            })
    void jvm_starts_with_old_options(String options) throws Exception {
        scripts.with("JAVA_OPT_EXT", options);

        assertThat(readJvmFlags().maxHeap()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_OPT,     -Xms512m -Xmx512m -Xmn256m",
        "JAVA_OPT_EXT, -Xms128m -Xmx128m -Xmn128m -XX:+UseConcMarkSweepGC",
        "JAVA_OPT_EXT, -Xms128m -Xmx128m -Xmn128m -XX:-UseG1GC -XX:+UseSerialGC"
    })
    void server_is_healthy_with_a_large_young_generation_on_one_processor(String variable, String options)
            throws Exception {
        scripts.without("CLASSPATH")
                .withAppended(variable, options + " -XX:ActiveProcessorCount=1")
                .with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(FreePorts.forServer()));

        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();
            scripts.run("jcmd", Long.toString(daemon.pid()), "GC.run");
            ExitResult health = scripts.run("sh", "mqnamesrv", "health", "--ready");

            assertThat(health.exitCode()).as(health.toString()).isZero();
            assertThat(home.resolve("logs/rocketmqlogs/namesrv.log")).content().doesNotContain("memory is low");
        }
    }

    @Test
    void log_options_with_a_usable_output_are_kept() throws Exception {
        scripts.with(
                "JAVA_OPT_EXT", "-Xlog:gc:file=" + home + "/gc.log:time -Xlog:gc=off:stderr:time -Xlog:gc=off::time");

        assertThat(runJvmFlags().err()).isEmpty();
        assertThat(home.resolve("gc.log")).isNotEmptyFile();
    }

    @Test
    void commands_do_not_list_the_flags_that_the_server_prints() throws Exception {
        ExitResult plain = scripts.run("sh", "mqnamesrv", "status", "--help");
        scripts.with("JAVA_OPT_EXT", "-XX:+PrintFlagsFinal");

        assertThat(scripts.run("sh", "mqnamesrv", "status", "--help")).isEqualTo(plain);
    }

    @Test
    void collector_of_java_8_is_replaced_by_g1_on_one_processor() throws Exception {
        scripts.with("JAVA_OPT_EXT", "-XX:+UseConcMarkSweepGC -XX:ActiveProcessorCount=1");

        assertThat(readJvmFlags().collectors()).startsWith("G1 ");
    }

    @Test
    void java_opt_ext_overrides_java_opt() throws Exception {
        scripts.withAppended("JAVA_OPT", "-Dshown=first -Xmx300m").with("JAVA_OPT_EXT", "-Dshown=last");
        JvmFlags first = readJvmFlags();
        scripts.with("JAVA_OPT_EXT", "-Xmx320m -Dshown=*");
        JvmFlags second = readJvmFlags();

        assertThat(first.shown()).isEqualTo("last");
        assertThat(first.maxHeap()).isEqualTo(300);
        assertThat(second.shown()).isEqualTo("*");
        assertThat(second.maxHeap()).isEqualTo(320);
    }

    @Test
    void heap_opts_replaces_our_heap_size() throws Exception {
        scripts.with("HEAP_OPTS", "-Xmx320m -Djava.ext.dirs=/lib");

        assertThat(readJvmFlags().maxHeap()).isEqualTo(320);
    }

    @Test
    void java_heap_size_sets_our_heap_size() throws Exception {
        scripts.with("JAVA_HEAP_SIZE", "304m");

        assertThat(readJvmFlags().maxHeap()).isEqualTo(304);
    }

    @Test
    void last_of_several_collectors_is_used() throws Exception {
        scripts.withAppended("JAVA_OPT", "-XX:+UseG1GC")
                .with("HEAP_OPTS", "-XX:+UseSerialGC")
                .with("JAVA_OPT_EXT", "-XX:+UseParallelGC");
        ExitResult result = runJvmFlags();

        assertThat(result.err()).isEqualTo("""
                        runserver.sh: dropped -XX:+UseG1GC: the collector is -XX:+UseParallelGC
                        runserver.sh: dropped -XX:+UseSerialGC: the collector is -XX:+UseParallelGC
                        """);
        assertThat(JvmFlags.read(result.out()).collectors()).isEqualTo("PS MarkSweep,PS Scavenge");
    }

    @Test
    void collector_in_java_tool_options_overrides_others() throws Exception {
        scripts.with("JAVA_OPT_EXT", "-XX:+UseParallelGC").with("JAVA_TOOL_OPTIONS", "-XX:+UseSerialGC");

        assertThat(readJvmFlags().collectors()).isEqualTo("Copy,MarkSweepCompact");
    }

    @Test
    void class_path_of_the_environment_follows_our_jars() throws Exception {
        String[] classPath = readJvmFlags().classPath().split(":");

        assertThat(classPath[0]).startsWith(scripts.root() + "/lib/namesrv-");
        assertThat(classPath).endsWith(testClasses());
    }

    @Test
    void java_on_the_path_is_used_if_java_home_is_missing_or_wrong() throws Exception {
        ExitResult unset = scripts.without("JAVA_HOME").run("sh", "mqnamesrv", "-V");
        ExitResult wrong = scripts.with("JAVA_HOME", "/no/such").run("sh", "mqnamesrv", "-V");

        assertThat(unset).isEqualTo(new ExitResult(0, wrong.out(), ""));
        assertThat(wrong.err())
                .isEqualTo("runserver.sh: JAVA_HOME is /no/such, but there is no /no/such/bin/java;"
                        + " using the java on the PATH\n");
        assertThat(wrong.exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_392", "17.0.15", "24"})
    void old_java_is_rejected_with_a_message(String version) throws Exception {
        Path jdk = home.resolve("jdk");
        Path java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
        Files.copy(scripts.bin().resolve("mqnamesrv"), java);
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");

        ExitResult result = scripts.with("JAVA_HOME", jdk.toString()).run("sh", "mqnamesrv");

        assertThat(result)
                .isEqualTo(
                        new ExitResult(
                                1,
                                "",
                                "runserver.sh: Java 25 or later is needed, but " + java + " is " + version
                                        + ". Make " + scripts.root().resolve("runtime")
                                        + " a symbolic link to the directory of such a Java, set JAVA_HOME for namesrv alone,"
                                        + " or use the archive that contains a Java runtime."
                                        + " Do not change the Java of 4.x brokers on this machine: they do not start on Java 25.\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG=xx_XX.UTF-8", "LC_CTYPE=UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8"})
    void file_with_a_chinese_name_is_read_although_the_locale_is_not_installed(String variables) throws Exception {
        String script = """
                file=$HOME/$(printf '\\344\\270\\255').properties
                echo orderMessageEnable=true >"$file"
                %s sh mqnamesrv -c "$file" -p
                rm "$file"
                """.formatted(variables);

        assertThat(scripts.run("sh", "-c", script).out()).contains("orderMessageEnable=true");
    }
}
