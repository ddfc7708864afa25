package io.namesrv.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.config.TestConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;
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

    @Test
    void each_limit_of_a_connection_comes_from_its_setting() {
        RemotingSettings settings = RemotingSettings.of(
                TestConfig.of(
                        "handshakeDeadlineMillis=1001",
                        "frameDeadlineMillis=1002",
                        "channelPendingMax=1003",
                        "channelOutboundMax=1004",
                        "outboundTotalMax=1005"),
                null);

        assertThat(settings)
                .returns(Duration.ofMillis(1001), RemotingSettings::handshakeDeadline)
                .returns(Duration.ofMillis(1002), RemotingSettings::frameDeadline)
                .returns(1003, RemotingSettings::pendingMax)
                .returns(1004, RemotingSettings::outboundMax)
                .returns(1005L, RemotingSettings::outboundTotalMax);
    }

    @Test
    void client_may_read_no_responses_for_30_seconds() {
        assertThat(RemotingSettings.of(TestConfig.of(), null).drainDeadline()).hasSeconds(30);
    }
}
