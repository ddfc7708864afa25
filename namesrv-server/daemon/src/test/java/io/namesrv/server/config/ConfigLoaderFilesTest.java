package io.namesrv.server.config;

import static io.namesrv.server.config.ConfigFixtures.file;
import static io.namesrv.server.config.ConfigFixtures.loaded;
import static io.namesrv.server.config.ConfigFixtures.loader;
import static io.namesrv.server.config.ConfigFixtures.properties;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigLoaderFilesTest {
    @TempDir
    Path home;

    @Test
    void file_in_the_home_is_read_without_a_command_line_file() throws Exception {
        Path file = file(home, "conf/namesrv.properties", "listenPort=7");

        LoadedConfig loaded = loader(home).load();

        assertThat(loaded.file()).contains(file);
        assertThat(loaded.config().get(ConfigKeys.LISTEN_PORT)).isEqualTo(7);
        assertThat(loaded.config().get(ConfigKeys.CONFIG_STORE_PATH))
                .isEqualTo(home.resolve("namesrv/namesrv.properties"));
    }

    @Test
    void system_property_sets_the_path_for_changes_despite_a_command_line_file() throws Exception {
        Path file = file(home, "given.properties", "orderMessageEnable=false");
        Path store = file(home, "store.properties", "orderMessageEnable=true");

        LoadedConfig loaded =
                loader(home, "namesrv.configStorePath", store.toString()).load(file);

        assertThat(loaded.config().get(ConfigKeys.CONFIG_STORE_PATH)).isEqualTo(store);
        assertThat(loaded.config().get(ConfigKeys.ORDER_MESSAGE_ENABLE)).isTrue();
    }

    @Test
    void saved_changes_override_the_file_in_the_home() throws Exception {
        file(home, "conf/namesrv.properties", "orderMessageEnable=false", "productEnvName=file", "listenPort=1");
        Path store = file(
                home,
                "namesrv/namesrv.properties",
                "orderMessageEnable=true",
                "listenPort=2",
                "kvConfigPath=/elsewhere",
                "unknownKey=1");

        LoadedConfig loaded = loader(home).load();

        assertThat(loaded.config().get(ConfigKeys.ORDER_MESSAGE_ENABLE)).isTrue();
        assertThat(loaded.config().source(ConfigKeys.ORDER_MESSAGE_ENABLE)).hasToString("saved change in " + store);
        assertThat(loaded.config().get(ConfigKeys.PRODUCT_ENV_NAME)).isEqualTo("file");
        assertThat(loaded.config().get(ConfigKeys.LISTEN_PORT)).isEqualTo(1);
        assertThat(loaded.config().get(ConfigKeys.KV_CONFIG_PATH)).isEqualTo(home.resolve("namesrv/kvConfig.json"));
        assertThat(loaded.configValues().text(9876)).doesNotContain("unknownKey");
    }

    @Test
    void environment_overrides_saved_changes_with_a_warning() throws Exception {
        file(home, "namesrv/namesrv.properties", "orderMessageEnable=true", "enableTopicList=false");

        LoadedConfig loaded =
                new ConfigLoader(properties(home), Map.of("NAMESRV_CONF_ENABLE_TOPIC_LIST", "true")).load();

        assertThat(loaded.config().get(ConfigKeys.ORDER_MESSAGE_ENABLE)).isTrue();
        assertThat(loaded.config().get(ConfigKeys.ENABLE_TOPIC_LIST)).isTrue();
        assertThat(loaded.warnings())
                .containsExactly("enableTopicList: the value from saved change in "
                        + home.resolve("namesrv/namesrv.properties") + ":2 has no effect, because environment"
                        + " NAMESRV_CONF_ENABLE_TOPIC_LIST has priority");
    }

    @Test
    void saved_change_of_a_key_that_is_protected_now_is_ignored() throws Exception {
        file(home, "conf/namesrv.properties", "configBlackList=other; orderMessageEnable");
        file(home, "namesrv/namesrv.properties", "orderMessageEnable=true");

        assertThat(loader(home).load().config().get(ConfigKeys.ORDER_MESSAGE_ENABLE))
                .isFalse();
    }

    @Test
    void damaged_file_with_changes_is_renamed_and_its_backup_is_used() throws Exception {
        Path store = file(home, "namesrv/namesrv.properties", "orderMessageEnable=\\u12");
        file(home, "namesrv/namesrv.properties.prev", "orderMessageEnable=true");

        LoadedConfig loaded = loader(home).load();

        assertThat(loaded.config().get(ConfigKeys.ORDER_MESSAGE_ENABLE)).isTrue();
        assertThat(store).hasContent("orderMessageEnable=true");
        try (var files = Files.list(store.getParent())) {
            assertThat(files.map(path -> path.getFileName().toString()))
                    .anyMatch(name -> name.startsWith("namesrv.properties.bad-"));
        }
    }

    @Test
    void loading_fails_if_the_file_with_changes_is_unreadable() throws Exception {
        Files.createDirectories(home.resolve("namesrv/namesrv.properties"));

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loader(home).load())
                .withMessageContaining("cannot read " + home.resolve("namesrv/namesrv.properties"));
    }
}
