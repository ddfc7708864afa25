package io.namesrv.server.config;

import static io.namesrv.server.config.ConfigFixtures.file;
import static io.namesrv.server.config.ConfigFixtures.loaded;
import static io.namesrv.server.config.ConfigFixtures.loader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests lists as people type them, and settings that depend on each other. */
final class TypedSettingsTest {
    @TempDir
    private Path home;

    @Test
    void lists_lose_invisible_characters() throws Exception {
        NamesrvConfig config = loaded(
                        home,
                        "bootstrapPeers=10.0.0.1:9876;\u00A010.0.0.2\uFF1A9876",
                        "adminHosts=a.example.com\u00A0b.example.com",
                        "clientAllowCidrs=10.0.0.0\uFF0F8\u3000::1")
                .config();

        assertThat(config.get(ConfigKeys.BOOTSTRAP_PEERS)).containsExactly("10.0.0.1:9876", "10.0.0.2:9876");
        assertThat(config.get(ConfigKeys.ADMIN_HOSTS)).containsExactlyInAnyOrder("a.example.com", "b.example.com");
        assertThat(config.text(ConfigKeys.CLIENT_ALLOW_CIDRS)).isEqualTo("10.0.0.0/8,::1");
    }

    @Test
    void list_of_networks_with_only_separators_does_not_allow_everybody() {
        assertThatThrownBy(() -> loaded(home, "clientAllowCidrs=,")).hasMessageStartingWith("clientAllowCidrs");
    }

    @Test
    void variable_in_a_list_of_servers_is_rejected_with_its_place() {
        assertThatThrownBy(() -> loaded(home, "", "nsaddrList=a:1;${NS}:9876"))
                .hasMessageContaining("invalid host in ${NS}:9876")
                .hasMessageEndingWith("given.properties:2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "uneven_queues topic_on_one_broker:pay test",
                "UNEVEN_QUEUES\uFF0CTopic-On-One-Broker\uFF1A pay test"
            })
    void silenced_checks_are_read_like_clean_ones(String value) throws Exception {
        assertThat(loaded(home, "checksSilenced=" + value).config().get(ConfigKeys.CHECKS_SILENCED))
                .containsExactly("uneven_queues", "topic_on_one_broker:pay test");
    }

    @Test
    void misspelt_check_is_named_with_a_suggestion() {
        assertThatThrownBy(() -> loaded(home, "checksSilenced=uneven_queue:a"))
                .hasMessageContaining("unknown check uneven_queue (did you mean uneven_queues?)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clientAllowList=10.0.0.0/8",
                "clientWhitelist=10.0.0.0/8",
                "clientwhitelist=10.0.0.0/8",
                "clientAllowList 10.0.0.0/8",
                "clientAcl=true"
            })
    void misspelt_restriction_of_clients_prevents_the_start(String line) {
        assertThatThrownBy(() -> loaded(home, line)).hasMessageContaining("access would not be restricted as intended");
    }

    @ParameterizedTest
    @ValueSource(strings = {"listenPort", "metricsPort"})
    void default_admin_port_gives_way(String key) throws Exception {
        LoadedConfig loaded = loaded(home, key + "=19876");

        assertThat(loaded.config().get(ConfigKeys.ADMIN_PORT)).isZero();
        assertThat(loaded.warnings())
                .singleElement()
                .asString()
                .startsWith("adminPort: the admin server is disabled, because " + key + " uses its default port 19876");
        assertThat(loaded(home, key + "=19876", "adminPort=19876").config().get(ConfigKeys.ADMIN_PORT))
                .isEqualTo(19876);
    }

    @Test
    void change_is_saved_in_the_store_that_the_file_names_and_survives_a_restart() throws Exception {
        Path store = home.resolve("data/saved.properties");
        Path given = file(home, "given.properties", "configStorePath=" + store, "orderMessageEnable=false");
        String before = Files.readString(given);

        try (DynamicConfig running = new DynamicConfig(loader(home).load(given))) {
            running.update(new TreeMap<>(Map.of("orderMessageEnable", "true")));
        }

        assertThat(given).hasContent(before);
        assertThat(store).content().contains("orderMessageEnable=true");
        LoadedConfig restarted = loader(home).load(given);
        assertThat(restarted.config().get(ConfigKeys.ORDER_MESSAGE_ENABLE)).isTrue();
        assertThat(restarted.warnings()).isEmpty();
    }

    @Test
    void copy_of_a_settings_file_does_not_use_its_original_as_the_store() throws Exception {
        Path original = home.resolve("original.properties");
        file(home, "original.properties", "configStorePath=" + original, "orderMessageEnable=true");

        LoadedConfig copy = loaded(home, "configStorePath=" + original, "orderMessageEnable=false");

        assertThat(copy.config().get(ConfigKeys.ORDER_MESSAGE_ENABLE)).isFalse();
        assertThat(copy.config().get(ConfigKeys.CONFIG_STORE_PATH)).isEqualTo(home.resolve("given.properties"));
        assertThat(copy.warnings())
                .singleElement()
                .asString()
                .startsWith(
                        "configStorePath: " + original + " is ignored, because it is the settings file of a server");
    }

    @Test
    void printed_default_store_is_ignored_with_a_warning() throws Exception {
        LoadedConfig printed = loaded(home, "configStorePath=" + home.resolve("other-user/namesrv/namesrv.properties"));

        assertThat(printed.config().get(ConfigKeys.CONFIG_STORE_PATH)).isEqualTo(home.resolve("given.properties"));
        assertThat(printed.warnings())
                .singleElement()
                .asString()
                .contains("is ignored, because any path that ends with /namesrv/namesrv.properties counts as");
    }

    @Test
    void url_as_an_admin_host_is_reported() throws Exception {
        assertThat(loaded(home, "adminHosts=http://ns1:19876/").warnings())
                .containsExactly("adminHosts: http://ns1:19876/ never matches (expected: a host name, not a URL)");
    }
}
