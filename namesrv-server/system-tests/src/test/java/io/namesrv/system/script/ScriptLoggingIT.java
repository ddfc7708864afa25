package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.system.support.Scripts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the log of the distribution: its format, and a missing or broken Logback file. */
final class ScriptLoggingIT {
    @TempDir
    private Path home;

    private Scripts scripts;

    @BeforeEach
    void setUp() {
        scripts = new Scripts(home);
    }

    /** A volume that only contains the file for {@code -c} hides the directory {@code conf}. */
    @Test
    void missing_logback_file_is_replaced_by_the_built_in_one() throws Exception {
        Path conf = scripts.useCopyAt(home.resolve("tree")).root().resolve("conf");
        Files.move(conf, home.resolve("hidden"));
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            int port = daemon.awaitStarted();

            assertThat(daemon.out()).isEqualTo(scripts.startedMessages(port));
            assertThat(daemon.err()).isEmpty();
            assertThat(home.resolve("logs/rocketmqlogs/namesrv.log")).isNotEmptyFile();
            assertThat(scripts.run("sh", "mqnamesrv", "snapshot", "verify", home.toString())
                            .out())
                    .doesNotContain("DEBUG");
        }
    }

    @Test
    void broken_logback_file_is_reported_and_replaced_by_the_built_in_one() throws Exception {
        Path file = scripts.useCopyAt(home.resolve("tree")).root().resolve("conf/logback.xml");
        Files.writeString(file, Files.readString(file).replace("</configuration>", ""));
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();

            assertThat(daemon.err().lines())
                    .singleElement()
                    .asString()
                    .startsWith("error: cannot use the Logback file, using the built-in one file=" + file);
            assertThat(home.resolve("logs/rocketmqlogs/namesrv.log")).isNotEmptyFile();
        }
    }

    @Test
    void json_log_contains_no_plain_text() throws Exception {
        scripts.with("NAMESRV_LOG_FORMAT", "json").with("JAVA_HOME", "/no \"such\" directory");
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            await().until(() -> daemon.out().contains("boot success"));
            daemon.terminate();
            daemon.awaitExit();

            assertThat(daemon.out().lines())
                    .isNotEmpty()
                    .allSatisfy(line -> assertThat(JSON.parseObject(line))
                            .containsKeys("timestamp", "level", "loggerName", "formattedMessage"));
            assertThat(daemon.err().lines())
                    .singleElement()
                    .satisfies(line -> assertThat(JSON.parseObject(line).getString("formattedMessage"))
                            .startsWith("JAVA_HOME is /no \"such\" directory,"));
        }
    }
}
