package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests variables and files that are left from Apache's NameServer. Each of them takes effect or is reported. */
final class ApacheHabitsIT {
    @TempDir
    private Path home;

    private Scripts scripts;
    private Path conf;
    private Path apacheHome;

    @BeforeEach
    void setUp() throws IOException {
        scripts = new Scripts(home).useCopyAt(home.resolve("tree")).without("NAMESRV_CONF_ADMIN_ALLOW_CIDRS");
        conf = scripts.root().resolve("conf");
        apacheHome = home.resolve("rocketmq");
        Files.createDirectories(apacheHome.resolve("conf"));
    }

    @Test
    void own_settings_and_accounts_apply_if_rocketmq_home_has_none() throws Exception {
        Files.writeString(conf.resolve("namesrv.properties"), "adminAllowCidrs=10.0.0.0/28\naclEnable=true\n");
        Files.createFile(conf.resolve("namesrv_acl.yml"));

        ExitResult result = scripts.with("ROCKETMQ_HOME", apacheHome.toString()).run("sh", "mqnamesrv", "-p");

        assertThat(result.out())
                .contains("\nadminAllowCidrs=10.0.0.0/28\n", "\naclFile=" + conf.resolve("namesrv_acl.yml") + "\n");
    }

    @Test
    void own_files_that_rocketmq_home_hides_are_named() throws Exception {
        List<String> names = List.of("namesrv.properties", "namesrv_acl.yml", "tools.yml");
        for (String name : names) {
            String content = name.endsWith(".yml") ? "" : "aclEnable=true\n";
            Files.writeString(conf.resolve(name), content);
            Files.writeString(apacheHome.resolve("conf").resolve(name), content);
        }

        ExitResult result = scripts.with("ROCKETMQ_HOME", apacheHome.toString()).run("sh", "mqnamesrv", "check-config");

        assertThat(names)
                .allSatisfy(name -> assertThat(result.out() + result.err())
                        .contains("warning: " + conf.resolve(name) + " is ignored, because rocketmqHome is "
                                + apacheHome));
    }

    @Test
    void unchanged_settings_file_is_not_reported() throws Exception {
        Files.writeString(apacheHome.resolve("conf/namesrv.properties"), "orderMessageEnable=true\n");

        ExitResult result = scripts.with("ROCKETMQ_HOME", apacheHome.toString()).run("sh", "mqnamesrv", "check-config");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out() + result.err()).doesNotContain("is ignored");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HOME/moved", "${ROCKETMQ_HOME}/../moved"})
    void replacing_user_home_in_the_logback_file_moves_the_log(String directory) throws Exception {
        replaceUserHome(directory.replace("HOME/", home + "/"));
        Path log = home.resolve("moved/logs/rocketmqlogs/namesrv.log");

        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            int port = daemon.awaitStarted();

            await().untilAsserted(() -> assertThat(log).content().contains(Scripts.bootSuccessMessage(port)));
        }
    }

    @Test
    void log_directory_that_the_variable_overrides_is_named() throws Exception {
        replaceUserHome("/data");
        scripts.with("JAVA_HOME", FakeJdk.createIn(home)).with("NAMESRV_LOG_DIR", home.toString());

        assertThat(scripts.run("sh", "mqnamesrv").err())
                .isEqualTo("runserver.sh: the directory /data/logs/rocketmqlogs in logback.xml has no effect,"
                        + " because NAMESRV_LOG_DIR is " + home + "\n");
    }

    private void replaceUserHome(String directory) throws IOException {
        Path file = conf.resolve("logback.xml");
        Files.writeString(file, Files.readString(file).replace("${user.home}", directory));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rmq.namesrv.logback.xml", "logback_namesrv.xml"})
    void logback_file_of_apache_is_named(String name) throws Exception {
        Path file = Files.createFile(conf.resolve(name));
        scripts.with("JAVA_HOME", FakeJdk.createIn(home));

        assertThat(scripts.run("sh", "mqnamesrv").err())
                .isEqualTo("runserver.sh: " + file
                        + " has no effect: set NAMESRV_LOG_DIR to move the log files, or edit conf/logback.xml\n");
        assertThat(scripts.run("sh", "mqnamesrv", "status").err()).isEmpty();
    }

    @Test
    void replaced_runserver_script_is_named_and_its_copy_is_used() throws Exception {
        Path script = scripts.bin().resolve("runserver.sh");
        Path copy = Files.move(script, home.resolve("runserver-original.sh"));
        Files.writeString(script, "java -XX:+UseConcMarkSweepGC \"$@\"\n");
        scripts.with("JAVA_HOME", FakeJdk.createIn(home));

        ExitResult withoutCopy = scripts.run("sh", "mqnamesrv");
        Files.move(copy, scripts.bin().resolve(copy.getFileName()));
        ExitResult withCopy = scripts.run("sh", "mqnamesrv");

        assertThat(withoutCopy.exitCode()).isEqualTo(1);
        assertThat(withoutCopy.err()).startsWith("mqnamesrv: " + script + " is not the script of namesrv;");
        assertThat(withCopy.out()).endsWith("\nio.namesrv.server.NamesrvStartup\n");
        assertThat(withCopy.err()).startsWith("mqnamesrv: " + script + " is ignored,");
    }

    /** The two scripts would otherwise call each other forever. */
    @Test
    void replaced_mqnamesrv_script_is_named() throws Exception {
        Path script = Files.writeString(
                scripts.bin().resolve("mqnamesrv"),
                "exec sh runserver.sh org.apache.rocketmq.namesrv.NamesrvStartup\n");

        ExitResult result = scripts.run("sh", "mqnamesrv");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).startsWith("runserver.sh: " + script + " is not the script of namesrv;");
    }

    @Test
    void main_class_of_apache_starts_a_server_that_logs_and_that_mqshutdown_stops() throws Exception {
        String command = "exec java $JAVA_OPT -cp \"$ROCKETMQ_HOME/lib/*\" org.apache.rocketmq.namesrv.NamesrvStartup";

        try (DaemonProcess daemon =
                scripts.with("ROCKETMQ_HOME", scripts.root().toString()).start("sh", "-c", command)) {
            int port = daemon.awaitStarted();

            assertThat(scripts.run("sh", "mqshutdown", "namesrv").exitCode()).isZero();
            assertThat(daemon.awaitExit().out())
                    .isEqualTo(scripts.configLoadedMessage() + scripts.startedMessages(port));
            assertThat(home.resolve("logs/rocketmqlogs/namesrv.log"))
                    .content()
                    .contains(Scripts.bootSuccessMessage(port));
        }
    }

    @Test
    void main_class_of_apache_is_in_no_jar_that_applications_depend_on() throws Exception {
        List<String> jarsWithClass = new ArrayList<>();
        try (DirectoryStream<Path> jars =
                Files.newDirectoryStream(scripts.root().resolve("lib"), "*.jar")) {
            for (Path jar : jars) {
                try (ZipFile content = new ZipFile(jar.toFile())) {
                    if (content.getEntry("org/apache/rocketmq/namesrv/NamesrvStartup.class") != null) {
                        jarsWithClass.add(jar.getFileName().toString());
                    }
                }
            }
        }

        assertThat(jarsWithClass).singleElement().asString().startsWith("apache-main-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"&", ">/dev/null", "2>&1"})
    void shell_operator_as_the_first_argument_is_not_a_command(String operator) throws Exception {
        scripts.with("JAVA_HOME", FakeJdk.createIn(home));

        assertThat(scripts.run("sh", "mqnamesrv", operator).out())
                .endsWith("\nio.namesrv.server.NamesrvStartup\n" + operator + "\n");
    }
}
