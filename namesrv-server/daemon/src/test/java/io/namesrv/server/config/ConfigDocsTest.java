package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ConfigDocsTest {
    private static final Path ROOT = Checkout.root();

    @BeforeAll
    static void write_files_if_requested() throws IOException {
        if (Boolean.getBoolean("writeConfigDocs")) {
            ConfigDocs.write(ROOT);
        }
    }

    @Test
    void generated_files_match_the_declared_settings() throws IOException {
        for (Map.Entry<String, String> file : ConfigDocs.files().entrySet()) {
            assertThat(ConfigDocs.read(ROOT, file.getKey())).as(file.getKey()).isEqualTo(file.getValue());
        }
    }

    @Test
    void uncommented_properties_file_contains_all_defaults() throws Exception {
        String file = ConfigDocs.files().getOrDefault("conf/namesrv.properties", "");
        Map<String, String> expected = new HashMap<>();
        ConfigKeys.ALL.forEach(key -> expected.put(key.name(), key.defaultText()));

        Map<String, String> values = PropertiesEditor.parse(file.replaceAll("(?m)^#(?=[a-z])", ""));

        assertThat(values).isEqualTo(expected);
        assertThat(PropertiesEditor.parse(file)).isEmpty();
    }
}
