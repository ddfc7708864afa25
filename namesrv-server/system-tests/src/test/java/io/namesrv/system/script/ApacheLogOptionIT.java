package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the option that names the Logback file of Apache's NameServer, which this server cannot use. */
final class ApacheLogOptionIT {
    private static final String OPTION = "-Drmq.logback.configurationFile=/opt/rocketmq/conf/rmq.namesrv.logback.xml";
    private static final String WARNING = "runserver.sh: -Drmq.logback.configurationFile has no effect:"
            + " set NAMESRV_LOG_DIR to move the log files, or edit conf/logback.xml\n";

    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void setUp() throws IOException {
        scripts = new Scripts(home).with("JAVA_HOME", FakeJdk.createIn(home));
    }

    @Test
    void server_warns_and_commands_do_not() throws Exception {
        scripts.with("JAVA_OPT_EXT", OPTION);

        assertThat(scripts.run("sh", "mqnamesrv").err()).isEqualTo(WARNING);
        assertThat(scripts.run("sh", "mqnamesrv", "status").err()).isEmpty();
    }

    /** This is how mqnamesrv of Apache's 5.x calls runserver.sh. */
    @Test
    void option_before_apaches_main_class_is_accepted() throws Exception {
        ExitResult result = scripts.run(
                "sh", "runserver.sh", OPTION, "org.apache.rocketmq.namesrv.NamesrvStartup", "-n", "localhost:9876");

        assertThat(result.err()).isEqualTo(WARNING);
        assertThat(result.out()).endsWith("\nio.namesrv.server.NamesrvStartup\n-n\nlocalhost:9876\n");
    }
}
