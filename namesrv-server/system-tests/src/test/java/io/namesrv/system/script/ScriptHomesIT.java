package io.namesrv.system.script;

import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.system.support.Scripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests home directories as in containers: those of Apache's image, read-only ones, and none. */
final class ScriptHomesIT {
    /** Runs a command with a uid that has no entry in the passwd file, and without root privileges. */
    private static final List<String> AS_UNKNOWN_USER =
            List.of("unshare", "--user", "--map-user=12345", "--map-group=12345");

    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void setUp() {
        scripts = new Scripts(home);
    }

    @Test
    void only_the_path_of_an_apache_home_is_used() throws Exception {
        Path apaches = home.resolve("rocketmq-5.3.3");
        for (String file : List.of(
                "lib/rocketmq-namesrv-5.3.3.jar", "lib/netty-all-4.1.65.Final.jar", "conf/rmq.namesrv.logback.xml")) {
            Files.createDirectories(apaches.resolve(file).getParent());
            Files.writeString(apaches.resolve(file), "not for us");
        }

        try (DaemonProcess daemon =
                scripts.with("ROCKETMQ_HOME", apaches.toString()).start("sh", "mqnamesrv")) {
            int port = daemon.awaitStarted();
            try (DaemonConnection peer = new DaemonConnection(port)) {
                assertThat(peer.request(Request.of(GET_NAMESRV_CONFIG)).body())
                        .contains("\nrocketmqHome=" + apaches + "\n");
            }
            daemon.terminate();

            assertThat(daemon.awaitExit())
                    .isEqualTo(
                            new ExitResult(
                                    0,
                                    scripts.configLoadedMessage() + scripts.startedMessages(port),
                                    "runserver.sh: " + apaches.resolve("conf/rmq.namesrv.logback.xml")
                                            + " has no effect: set NAMESRV_LOG_DIR to move the log files, or edit conf/logback.xml\n"));
        }
    }

    @Test
    void unknown_uid_stores_its_files_under_home() throws Exception {
        scripts.assumeCommandWorks(asUnknownUser("true"));
        scripts.with("JAVA_OPT", "-XX:TieredStopAtLevel=1");

        try (DaemonProcess daemon = scripts.start(asUnknownUser("sh", "mqnamesrv"))) {
            int port = daemon.awaitStarted();

            assertThat(home.resolve("namesrv/namesrv.pid")).hasContent(Long.toString(daemon.pid()));
            assertThat(scripts.run(asUnknownUser("sh", "mqshutdown", "namesrv")).exitCode())
                    .isZero();
            assertThat(daemon.awaitExit())
                    .isEqualTo(new ExitResult(
                            0,
                            scripts.configLoadedMessage() + scripts.startedMessages(port),
                            "runserver.sh: uid 12345 has no home; using " + home + " as user.home\n"));
            assertThat(home.resolve("logs/rocketmqlogs/namesrv.log")).isNotEmptyFile();
        }
    }

    @Test
    void daemon_without_a_home_on_a_read_only_disk_runs_and_reports_what_is_missing() throws Exception {
        scripts.assumeCommandWorks(asUnknownUser("true"));
        Path tree = scripts.useCopyAt(home.resolve("tree")).root();
        Path settings = Files.writeString(tree.resolve("conf/namesrv.p"), "orderMessageEnable=false\n");
        for (Path directory : List.of(tree, settings.getParent())) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("r-xr-xr-x"));
        }
        scripts.with("JAVA_OPT", "-XX:TieredStopAtLevel=1")
                .with("HOME", "/")
                .with("NAMESRV_CONF_ROUTE_SNAPSHOT_ENABLE", "false");

        try (DaemonProcess daemon = scripts.start(asUnknownUser("sh", "mqnamesrv", "-c", "../conf/namesrv.p"))) {
            int port = daemon.awaitStarted();
            try (DaemonConnection peer = new DaemonConnection(port)) {
                assertThat(peer.request(Request.of(UPDATE_NAMESRV_CONFIG).body("orderMessageEnable=true")))
                        .isEqualTo(Reply.error(
                                1,
                                "the settings could not be saved, nothing was changed: cannot write ../conf/namesrv.p:"
                                        + " permission denied"));
                assertThat(peer.request(Request.of(GET_NAMESRV_CONFIG)).body())
                        .contains("\norderMessageEnable=false\n");
            }
            daemon.terminate();

            assertThat(daemon.awaitExit())
                    .isEqualTo(new ExitResult(
                            0,
                            "load config properties file OK, ../conf/namesrv.p\n" + Scripts.bootSuccessMessage(port),
                            """
                            runserver.sh: uid 12345 has no home; using %1$s/data as user.home
                            runserver.sh: cannot write to %1$s/data/logs/rocketmqlogs: no log files \
                            (set NAMESRV_LOG_DIR, or NAMESRV_LOG_FORMAT=stdout)
                            warning: cannot create lock file, other name servers with the same files are not detected \
                            file=%1$s/data/namesrv/kvConfig.json reason=permission denied
                            warning: cannot write pid file file=%1$s/data/namesrv/namesrv.pid reason=permission denied
                            """.formatted(tree)));
            assertThat(tree.resolve("data")).doesNotExist();
        } finally {
            Files.setPosixFilePermissions(tree, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.setPosixFilePermissions(settings.getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @Test
    void read_only_installation_gets_no_class_archive() throws Exception {
        scripts.assumeCommandWorks(asUnknownUser("true"));
        Path lib = scripts.useCopyAt(home.resolve("tree")).root().resolve("lib");
        Files.setPosixFilePermissions(lib, PosixFilePermissions.fromString("r-xr-xr-x"));
        try {
            ExitResult result = scripts.run(asUnknownUser("sh", "mqnamesrv", "class-archive"));

            assertThat(result)
                    .isEqualTo(new ExitResult(1, "", "cannot create the class archive: cannot write to " + lib + "\n"));
        } finally {
            Files.setPosixFilePermissions(lib, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    /** For example, a volume that was created for the uid of another image. */
    @Test
    void unwritable_mounts_only_prevent_writing_to_them() throws Exception {
        scripts.assumeCommandWorks(asUnknownUser("true"));
        List<Path> mounts = List.of(home.resolve("logs"), home.resolve("namesrv"));
        for (Path mount : mounts) {
            Files.setPosixFilePermissions(Files.createDirectory(mount), PosixFilePermissions.fromString("r-xr-xr-x"));
        }
        try (DaemonProcess daemon = scripts.start(asUnknownUser("sh", "mqnamesrv"))) {
            int port = daemon.awaitStarted();
            daemon.terminate();

            assertThat(daemon.awaitExit())
                    .isEqualTo(new ExitResult(
                            0,
                            scripts.configLoadedMessage() + Scripts.bootSuccessMessage(port),
                            "runserver.sh: cannot write to " + home.resolve("logs/rocketmqlogs")
                                    + ": no log files (set NAMESRV_LOG_DIR, or NAMESRV_LOG_FORMAT=stdout)\n"
                                    + "warning: cannot create lock file, other name servers with the same files are"
                                    + " not detected file=" + home.resolve("namesrv/kvConfig.json")
                                    + " reason=permission denied\nwarning: cannot write pid file file="
                                    + home.resolve("namesrv/namesrv.pid") + " reason=permission denied\n"));
        } finally {
            for (Path mount : mounts) {
                Files.setPosixFilePermissions(mount, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
    }

    @Test
    void home_is_used_without_a_warning_on_a_system_without_getent() throws Exception {
        scripts.assumeCommandWorks(asUnknownUser("true"));
        String script = """
                mkdir ~/tools
                for tool in sh cat dirname readlink grep id sed tr wc; do ln -s "$(command -v $tool)" ~/tools; done
                PATH=~/tools sh mqnamesrv status
                """;

        ExitResult result = scripts.without("JAVA_OPT")
                .with("JAVA_HOME", FakeJdk.createIn(home))
                .run(asUnknownUser("sh", "-ec", script));

        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines()).contains("-Duser.home=" + home);
    }

    private static String[] asUnknownUser(String... command) {
        List<String> arguments = new ArrayList<>(AS_UNKNOWN_USER);
        arguments.addAll(Arrays.asList(command));
        return arguments.toArray(String[]::new);
    }
}
