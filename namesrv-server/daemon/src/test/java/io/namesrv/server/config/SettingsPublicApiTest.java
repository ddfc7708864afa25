package io.namesrv.server.config;

import io.namesrv.core.testing.PublicApi;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingsPublicApiTest {
    @Test
    void settings_and_their_defaults_equal_their_list() throws IOException {
        PublicApi.assertListed(
                "public-settings.txt",
                Stream.concat(ConfigKeys.ALL.stream(), TlsKeys.ALL.stream())
                        .map(key -> key.name() + "=" + key.defaultText())
                        .sorted()
                        .toList());
    }
}
