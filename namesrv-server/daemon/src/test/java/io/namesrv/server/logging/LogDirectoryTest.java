package io.namesrv.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLoggerFactory;

class LogDirectoryTest {
    private final LoggerContext logging = new LoggerContext();

    @TempDir
    Path home;

    @Test
    void file_behind_an_async_appender_is_found() {
        FileAppender<ILoggingEvent> file = new FileAppender<>();
        file.setFile(home.resolve("namesrv.log").toString());
        file.setContext(logging);
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(logging);
        encoder.setPattern("%msg%n");
        encoder.start();
        file.setEncoder(encoder);
        file.start();
        AsyncAppender asyncAppender = new AsyncAppender();
        asyncAppender.addAppender(file);
        logging.getLogger("ROOT").addAppender(new ConsoleAppender<>());
        logging.getLogger("ROOT").addAppender(asyncAppender);

        assertThat(LogDirectory.directory(logging)).contains(home);
        file.stop();
        assertThat(LogDirectory.directory(logging)).isEmpty();
    }

    @Test
    void console_log_has_no_directory() {
        logging.getLogger("ROOT").addAppender(new ConsoleAppender<>());

        assertThat(LogDirectory.directory(logging)).isEmpty();
        assertThat(LogDirectory.directory(new NOPLoggerFactory())).isEmpty();
    }
}
