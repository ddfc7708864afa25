package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess;
import io.namesrv.system.support.Scripts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the programs with which the scripts of operators find, monitor and stop the server. */
final class ProcessToolsIT {
    @TempDir
    private Path home;

    @Test
    void jdk_tools_find_read_and_stop_the_server() throws Exception {
        Scripts scripts = new Scripts(home);
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();
            // The servers of other tests must keep running.
            String find = "jps | awk '$2 == \"NamesrvStartup\" { print $1 }' | grep -x " + daemon.pid();

            assertThat(scripts.run("sh", "-c", find).out()).isEqualTo(daemon.pid() + "\n");
            assertThat(scripts.run("sh", "-c", "jstat -gcutil $(" + find + ")").out())
                    .containsPattern("YGC.*\n.*\\d");
            assertThat(scripts.run("sh", "-c", "kill $(" + find + ")").exitCode())
                    .isZero();
            assertThat(daemon.awaitExit().exitCode()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".:/opt/jdk/lib/dt.jar:/opt/jdk/lib/tools.jar"})
    void process_list_names_no_library(String classPath) throws Exception {
        Scripts scripts = new Scripts(home).with("CLASSPATH", classPath);
        if (!classPath.isEmpty()) {
            scripts.with("NAMESRV_WITHOUT_ARCHIVE", "yes"); // the archive needs the list of all jars
        }
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();
            String pid = Long.toString(daemon.pid());

            assertThat(scripts.run("ps", "-ww", "-o", "args=", "-p", pid).out())
                    .contains("/lib/namesrv-server-", classPath + " io.namesrv.server.NamesrvStartup")
                    .doesNotContain("prometheus", "/lib/netty-");
            assertThat(scripts.run("jcmd", pid, "VM.system_properties").out()).contains("/lib/netty-");
        }
    }

    @Test
    void busybox_shows_the_names_of_a_server_in_a_long_directory() throws Exception {
        Scripts scripts = new Scripts(home).useCopyAt(home.resolve("long name".repeat(10)));
        scripts.assumeCommandWorks("busybox", "ps");
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();

            assertThat(scripts.run("sh", "-c", "busybox ps | grep '^ *" + daemon.pid() + " '")
                            .out())
                    .contains("org.apache.rocketmq.namesrv.NamesrvStartup", "/mqnamesrv");
        }
    }
}
