package io.namesrv.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BufferQuotaTest {
    private final BufferQuota quota = new BufferQuota("outbound", 1_000, "outboundTotalMax", CloseReason.SLOW_READER);
    private final List<BufferQuota.Account> accounts = new ArrayList<>();

    /** Opens a connection that releases its bytes before {@code close} returns. */
    private BufferQuota.Account open() {
        int index = accounts.size();
        var connection = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        accounts.get(index).release(accounts.get(index).bytes());
                    }
                    return method.getName().equals("isOpen") ? true : "connection " + index;
                });
        accounts.add(quota.open(connection));
        return accounts.get(index);
    }

    @Test
    void limit_does_not_rise_if_closed_connections_release_their_bytes_immediately() {
        for (int i = 0; i < 20; i++) {
            open().add(300);

            assertThat(quota.heldBytes()).isLessThanOrEqualTo(1_000);
        }
    }
}
