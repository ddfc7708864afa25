package io.namesrv.server.peer.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SettingsComparatorTest {
    private static Set<String> differingSettings(Map<String, String> first, Map<String, String> second) {
        return SettingsComparator.compare(Map.of("ns1", new TreeMap<>(first), "ns2", new TreeMap<>(second)))
                .keySet();
    }

    @Test
    void only_settings_that_affect_responses_are_compared() {
        assertThat(differingSettings(
                        Map.of("routeDiffEnable", "true", "evictionMisses", "1", "listenPort", "1"),
                        Map.of("routeDiffEnable", "false", "evictionMisses", "2", "listenPort", "2")))
                .containsExactly("evictionMisses", "routeDiffEnable");
    }

    @Test
    void missing_setting_counts_as_its_default_only_if_apache_has_it() {
        Map<String, String> settings =
                Map.of("supportActingMaster", "true", "enableTopicList", "true", "routeDiffEnable", "false");

        assertThat(differingSettings(settings, Map.of())).containsExactly("supportActingMaster");
    }
}
