package io.namesrv.server.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.namesrv.server.config.ConfigLoader;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Isolated("sets system properties")
class LogbackFileTest {
    private static final String VALID = """
            <configuration scan="true" scanPeriod="50 milliseconds">
              <appender name="file" class="ch.qos.logback.core.FileAppender">
                <file>%s</file>
                <encoder><pattern>%%-5level %%msg%%n</pattern></encoder>
              </appender>
              <logger name="io.namesrv" level="INFO"/>
              <root level="INFO"><appender-ref ref="file"/></root>
            </configuration>
            """;

    @TempDir
    Path home;

    private final LoggerContext context = new LoggerContext();

    @BeforeEach
    void setUp() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        System.setProperty("NAMESRV_LOG_DIR", home.resolve("logs").toString());
    }

    @AfterEach
    void stop() {
        context.stop();
        System.clearProperty("NAMESRV_LOG_DIR");
    }

    @ParameterizedTest
    @ValueSource(strings = {"</root>", "core.FileAppender", "\"file\"/>", "%%msg", "<file>", "<?xml"})
    void broken_change_is_logged_and_the_previous_configuration_stays(String text) throws IOException {
        Path log = home.resolve("test.log");
        String valid = VALID.formatted(log);
        Path file = Files.writeString(home.resolve("logback.xml"), valid);
        assertThat(load(file)).isEmpty();

        change(file, valid.contains(text) ? valid.replace(text, "\"x\"/>") : text + valid);

        await().untilAsserted(() -> assertThat(log).content().contains("ERROR cannot use the changed Logback file"));
        context.getLogger("io.namesrv.A").info("still logged");
        assertThat(log).content().contains("INFO  still logged");

        change(file, valid.replace("%msg", "repaired %msg"));
        await().untilAsserted(() -> {
            context.getLogger("io.namesrv.A").info("again");
            assertThat(log).content().contains("INFO  repaired again");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "<configuration", "<configuration><root><appender-ref ref=\"none\"/></root></configuration>"
            })
    void built_in_file_replaces_a_broken_file(String broken) throws IOException {
        Path file = Files.writeString(home.resolve("logback.xml"), broken);

        assertThat(load(file)).isPresent();

        assertThat(LogDirectory.directory(context)).contains(home.resolve("logs"));
    }

    /** An error would also make the server reject each later change of the file. */
    @Test
    void file_for_standard_output_is_valid_without_a_writable_home() throws IOException {
        String shipped = Files.readString(Checkout.root().resolve("conf/logback-stdout.xml"));
        Path noDirectory = Files.createFile(home.resolve("file"));
        Path file =
                Files.writeString(home.resolve("stdout.xml"), shipped.replace("${user.home}", noDirectory.toString()));

        assertThat(load(file)).isEmpty();
    }

    @Test
    void setting_log_level_survives_a_change_of_the_file() throws Exception {
        Path log = home.resolve("test.log");
        String valid = VALID.formatted(log);
        Path file = Files.writeString(home.resolve("logback.xml"), valid);
        load(file);
        ConfigLoader loader = new ConfigLoader(
                Map.of("rocketmq.home.dir", home.toString(), "user.home", home.toString(), "namesrv.logLevel", "ERROR"),
                Map.of());
        LogLevelUpdater.subscribe(new DynamicConfig(loader.load()));
        try {
            change(file, valid.replace("%msg", "changed %msg"));

            await().untilAsserted(() -> {
                context.getLogger("io.namesrv.A").error("once");
                assertThat(log).content().contains("ERROR changed once");
                assertThat(context.getLogger("io.namesrv").getLevel()).isEqualTo(Level.ERROR);
            });
        } finally {
            LogLevelUpdater.apply(Optional.empty());
            ((LoggerContext) LoggerFactory.getILoggerFactory())
                    .getLogger("io.namesrv")
                    .setLevel(null);
        }
    }

    /** Replaces the file. Logback notices only a new modification time, which two quick writes can share. */
    private void change(Path file, String content) throws IOException {
        Path next = Files.writeString(home.resolve("next.xml"), content);
        Files.setLastModifiedTime(
                next, FileTime.fromMillis(Files.getLastModifiedTime(file).toMillis() + 2000));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private Optional<String> load(Path file) throws IOException {
        return new LogbackFile(context, file.toUri().toURL(), LogFormat.FILE).load();
    }
}
