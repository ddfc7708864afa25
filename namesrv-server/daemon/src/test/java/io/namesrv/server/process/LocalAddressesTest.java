package io.namesrv.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LocalAddressesTest {
    @Test
    void interfaces_are_listed_once_in_ten_seconds() {
        FakeMonotonicClock clock = new FakeMonotonicClock();
        Set<InetAddress> interfaces = new HashSet<>();
        LocalAddresses addresses = new LocalAddresses(clock, () -> Set.copyOf(interfaces));
        assertThat(addresses.recent()).isEmpty();
        interfaces.add(InetAddress.getLoopbackAddress());

        clock.advance(9_999);
        assertThat(addresses.recent()).isEmpty();

        clock.advance(1);
        assertThat(addresses.recent()).containsExactly(InetAddress.getLoopbackAddress());
    }
}
