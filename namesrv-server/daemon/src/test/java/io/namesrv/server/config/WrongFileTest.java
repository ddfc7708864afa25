package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a large file of another kind causes only a few messages. */
class WrongFileTest {
    @TempDir
    Path home;

    private List<String> warningsFor(String text) throws Exception {
        Path file = Files.writeString(home.resolve("wrong"), text);
        ConfigLoader loader =
                new ConfigLoader(Map.of("user.home", home.toString()), Map.of("ROCKETMQ_HOME", home.toString()));
        return loader.load(file).warnings();
    }

    @Test
    void log_file_gets_one_warning() throws Exception {
        assertThat(warningsFor("2025-01-31 12:00:00.123 INFO [main] listening port=9876\n".repeat(5000)))
                .singleElement()
                .asString()
                .startsWith("text that is not a setting, in 5000 lines");
    }

    @Test
    void unknown_settings_after_the_tenth_are_only_counted() throws Exception {
        assertThat(warningsFor("INFO: started\n".repeat(50)))
                .hasSize(11)
                .last()
                .asString()
                .startsWith("50 unknown settings in all (is this the settings file of a name server?)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"listenPrt=9877", "export listenPort=9877", "port=9877"})
    void misspelt_setting_after_many_unknown_settings_is_named(String line) throws Exception {
        assertThat(warningsFor("INFO: started\n".repeat(50) + (line + "\n").repeat(50)))
                .hasSize(12)
                .first()
                .asString()
                .contains("(did you mean listenPort?)");
    }

    @Test
    void misspelt_restriction_after_many_unknown_settings_prevents_the_start() {
        assertThatThrownBy(() -> warningsFor("INFO: started\n".repeat(50) + "aclEnabled=true\n"))
                .hasMessageStartingWith("unknown setting aclEnabled (did you mean aclEnable?)");
    }
}
