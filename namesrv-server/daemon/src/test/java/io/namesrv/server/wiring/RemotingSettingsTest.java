package io.namesrv.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.config.TestConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemotingSettingsTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "4, 3", "64, 3"})
    void small_machine_gets_fewer_io_threads_by_default(int processors, int expected) {
        assertThat(RemotingSettings.of(TestConfig.of(), null).selectorThreads(processors))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "8, 8", "0, 4"})
    void configured_io_threads_are_used_on_a_small_machine(int configured, int expected) {
        RemotingSettings settings = RemotingSettings.of(TestConfig.of("serverSelectorThreads=" + configured), null);

        assertThat(settings.selectorThreads(2)).isEqualTo(expected);
    }
}
