package io.namesrv.server.route.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.BrokerPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test begins with a broker that has responded at the time 0, and has a pending probe since the time 1,000. */
class BrokerProbeTest {
    @AutoClose
    private final BrokerPort port = new BrokerPort();

    @AutoClose
    private final BrokerProbe probe = newProbe();

    private BrokerProbe newProbe() {
        return new BrokerProbe(
                BrokerProbe.addressOf(port.address(), new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))
                        .orElseThrow());
    }

    @BeforeEach
    void suspendAfterFirstResponse() {
        probe.start(0);
        awaitResponse(0);
        port.setSuspended(true);
        probe.start(1_000);
    }

    private void awaitResponse(long now) {
        await().pollInSameThread().until(() -> {
            probe.poll(now, ByteBuffer.allocate(1));
            return probe.lastResponse() == now;
        });
    }

    @Test
    void broker_is_silent_three_seconds_after_both_the_probe_and_its_last_heartbeat() {
        assertThat(probe.isSilent(3_999)).isFalse();
        assertThat(probe.isSilent(4_000)).isTrue();

        probe.onHeartbeat(2_000);

        assertThat(probe.isSilent(4_999)).isFalse();
        assertThat(probe.isSilent(5_000)).isTrue();
    }

    @Test
    void heartbeat_that_arrives_before_the_next_probe_after_a_failure_does_not_show_blocked_probes() {
        probe.onHeartbeat(20_000);

        assertThat(probe.isSilent(20_000)).isFalse();
        assertThat(probe.isBlocked(22_800)).isFalse();
        port.setSuspended(false);
        awaitResponse(22_800);
        assertThat(probe.isBlocked(60_000)).isFalse();
    }

    @Test
    void blocked_probes_are_noticed_with_a_heartbeat_every_second() {
        for (long now = 2_000; now <= 7_000; now += 1_000) {
            probe.onHeartbeat(now);
            probe.start(now);
            assertThat(probe.isSilent(now)).isFalse();
        }

        assertThat(probe.isBlocked(7_000)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, 192.0.2.1", "broker.test, 192.0.2.9", "127.0.0.1, 192.0.2.9", "0.0.0.0, 192.0.2.9"})
    void host_name_or_local_address_is_replaced_by_the_source_of_the_registration(String registered, String probed) {
        assertThat(BrokerProbe.addressOf(registered + ":10911", new InetSocketAddress("192.0.2.9", 40122)))
                .contains(new InetSocketAddress(probed, 10911));
    }

    /** A firewall can block the probes of a healthy broker. */
    @Test
    void broker_that_has_never_responded_is_not_silent() {
        try (BrokerProbe first = newProbe()) {
            first.start(0);

            assertThat(first.isWaiting()).isTrue();
            assertThat(first.isSilent(60_000)).isFalse();
        }
    }
}
