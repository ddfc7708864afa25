package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LockoutsTest {
    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final Lockouts lockouts = new Lockouts(clock);

    private void reject(int host) {
        lockouts.record(
                new InetSocketAddress("10.0." + host / 256 + "." + host % 256, 1), Lockout.Reason.ADDRESS, null, "");
    }

    @Test
    void outage_of_more_clients_than_the_limit_is_reported_and_then_forgotten() {
        for (int poll = 0; poll < 2; poll++) {
            clock.advance(30_000);
            IntStream.range(0, 3 * Lockouts.ENTRIES_MAX).forEach(this::reject);
        }
        assertThat(lockouts.current()).hasSize(Lockouts.ENTRIES_MAX).allMatch(Lockout::isPersistent);

        clock.advance(70_000);
        reject(0);
        reject(5_000);

        assertThat(lockouts.current()).hasSize(2).noneMatch(Lockout::isPersistent);
    }

    @Test
    void client_with_more_topics_than_the_limit_may_use_any_topic() {
        for (int topic = 0; topic < 100; topic++) {
            RemotingCommand query =
                    RemotingCommand.request(RequestCode.GET_ROUTEINFO_BY_TOPIC, Map.of("topic", "t" + topic));
            lockouts.record(new InetSocketAddress("10.0.0.1", 1), Lockout.Reason.UNSIGNED, query, "");
        }

        Lockout lockout = lockouts.current().get(0);
        assertThat(lockout.topics()).hasSize(16);
        assertThat(lockout.mayUse("t99")).isTrue();
    }
}
