package io.namesrv.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.encoder.EchoEncoder;
import ch.qos.logback.core.rolling.TimeBasedRollingPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReopeningFileAppenderTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lines_go_to_the_new_file_after_a_rotation(boolean created, @TempDir Path directory) throws IOException {
        Path file = directory.resolve("namesrv.log");
        LoggerContext context = new LoggerContext();
        ReopeningFileAppender<String> appender = new ReopeningFileAppender<>();
        appender.setContext(context);
        appender.setFile(file.toString());
        appender.setEncoder(new EchoEncoder<>());
        TimeBasedRollingPolicy<String> policy = new TimeBasedRollingPolicy<>();
        policy.setContext(context);
        policy.setParent(appender);
        policy.setFileNamePattern(directory + "/%d{yyyy-MM}.log");
        policy.start();
        appender.setRollingPolicy(policy);
        appender.start();

        appender.doAppend("before");
        Path rotated = Files.move(file, directory.resolve("namesrv.log.1"));
        if (created) {
            Files.createFile(file);
        }
        appender.doAppend("after");
        appender.stop();

        assertThat(Files.readAllLines(rotated)).containsExactly("before");
        assertThat(Files.readAllLines(file)).containsExactly("after");
    }
}
