package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SignatureFailureLimiterTest {
    private final AtomicLong now = new AtomicLong();
    private final SignatureFailureLimiter limiter = new SignatureFailureLimiter(now::get);

    private void fail(String address, int times) throws UnknownHostException {
        for (int i = 0; i < times; i++) {
            limiter.failed(InetAddress.getByName(address), "a");
        }
    }

    private boolean isReached(String address, String accessKey) throws UnknownHostException {
        return limiter.isReached(InetAddress.getByName(address), accessKey);
    }

    @Test
    void limit_applies_per_minute_address_and_account() throws UnknownHostException {
        fail("192.0.2.1", 9);
        assertThat(isReached("192.0.2.1", "a")).isFalse();
        fail("192.0.2.1", 1);

        assertThat(isReached("192.0.2.1", "a")).isTrue();
        assertThat(isReached("192.0.2.1", "b")).isFalse();
        assertThat(isReached("192.0.2.2", "a")).isFalse();

        now.addAndGet(Duration.ofMinutes(1).toNanos() - 1);
        assertThat(isReached("192.0.2.1", "a")).isTrue();
        now.incrementAndGet();
        assertThat(isReached("192.0.2.1", "a")).isFalse();
    }

    @Test
    void addresses_of_an_ipv_6_network_share_the_limit() throws UnknownHostException {
        fail("2001:db8::1", 5);
        fail("2001:db8::2", 5);

        assertThat(isReached("2001:db8::3", "a")).isTrue();
        assertThat(isReached("2001:db8:0:1::3", "a")).isFalse();
    }
}
