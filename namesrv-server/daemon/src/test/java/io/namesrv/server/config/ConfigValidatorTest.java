package io.namesrv.server.config;

import static io.namesrv.server.config.ConfigFixtures.file;
import static io.namesrv.server.config.ConfigFixtures.properties;
import static io.namesrv.server.config.ConfigFixtures.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.config.ConfigValidator.Finding;
import io.namesrv.server.config.ConfigValidator.Level;
import io.namesrv.server.config.ConfigValidator.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigValidatorTest {

    @TempDir
    private Path home;

    private Result check(String... lines) throws Exception {
        return ConfigValidator.check(properties(home), Map.of(), Optional.of(file(home, "given.properties", lines)));
    }

    private String fromFile(int line) {
        return ", from file " + home.resolve("given.properties") + ":" + line;
    }

    @Test
    void valid_settings_have_no_findings() throws Exception {
        Result checked = check("listenPort=9999", "scanNotActiveBrokerInterval=4000");

        assertThat(checked.findings()).isEmpty();
        assertThat(checked.loaded().orElseThrow().config().get(ConfigKeys.LISTEN_PORT))
                .isEqualTo(9999);
    }

    @Test
    void all_invalid_values_are_reported_and_replaced_by_defaults() throws Exception {
        Result checked = check("listenPort=99999", "scanNotActiveBrokerInterval=soon", "kvConfigPath=$none");

        assertThat(checked.findings())
                .containsExactlyInAnyOrder(
                        new Finding(Level.ERROR, "listenPort: 99999 (expected: 0..65535)" + fromFile(1)),
                        new Finding(
                                Level.ERROR,
                                "scanNotActiveBrokerInterval: soon (expected: 1..2147483647)" + fromFile(2)),
                        new Finding(
                                Level.ERROR,
                                "kvConfigPath: $none (the variable $none is not set; write the full path)"
                                        + fromFile(3)));
        NamesrvConfig config = checked.loaded().orElseThrow().config();
        assertThat(config.get(ConfigKeys.LISTEN_PORT)).isEqualTo(9876);
        assertThat(config.get(ConfigKeys.KV_CONFIG_PATH)).isEqualTo(home.resolve("namesrv/kvConfig.json"));
    }

    @Test
    void unknown_key_is_reported_with_the_most_similar_key() throws Exception {
        assertThat(check("listnPort=9876").findings())
                .containsExactly(new Finding(
                        Level.WARNING, "unknown setting listnPort (did you mean listenPort?)" + fromFile(1)));
    }

    @Test
    void keys_of_clients_and_the_controller_are_reported_as_unused() throws Exception {
        assertThat(check("connectTimeoutMillis=3000", "jRaftInitConf=x").findings())
                .extracting(Finding::level)
                .containsExactly(Level.NOTE, Level.NOTE);
        assertThat(check("connectTimeoutMillis=3000").findings())
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .startsWith("connectTimeoutMillis: not used here");
    }

    @Test
    void missing_file_is_an_error() {
        Path missing = home.resolve("missing");

        Result checked = ConfigValidator.check(properties(home), Map.of(), Optional.of(missing));

        assertThat(checked.loaded()).isEmpty();
        assertThat(checked.findings())
                .containsExactly(new Finding(Level.ERROR, "cannot read settings from " + missing + ": no such file"));
    }

    @Test
    void missing_home_is_an_error() {
        Result checked = ConfigValidator.check(Map.of("user.home", home.toString()), Map.of(), Optional.empty());

        assertThat(checked.findings()).extracting(Finding::level).containsExactly(Level.ERROR);
        assertThat(checked.findings().get(0).text()).contains("ROCKETMQ_HOME");
    }

    @Test
    void damaged_file_with_changes_is_reported_but_not_renamed() throws Exception {
        Path saved = file(home, "saved.properties", "listenPort=\\u00zz");

        Result checked = ConfigValidator.check(
                with(properties(home), "namesrv.configStorePath", saved.toString()), Map.of(), Optional.empty());

        assertThat(checked.findings()).extracting(Finding::level).containsExactly(Level.WARNING);
        assertThat(checked.findings().get(0).text()).startsWith(saved.toString());
        try (Stream<Path> files = Files.list(home)) {
            assertThat(files).containsExactly(saved);
        }
    }
}
