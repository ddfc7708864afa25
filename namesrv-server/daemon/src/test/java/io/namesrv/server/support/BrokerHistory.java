package io.namesrv.server.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.DataVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Fails a test whose broker does what no real broker does. A real broker never returns to an older data version,
 * whatever the server responds, and it changes its topics only together with its data version. With one version, it can
 * send a changed topic first and its whole table afterwards. Thread-safe.
 */
public final class BrokerHistory {
    private final Map<List<String>, TestBroker> lastByBroker = new HashMap<>();

    public synchronized void recordRegistration(TestBroker broker) {
        TestBroker previous = lastByBroker.put(List.of(broker.name(), broker.addr()), broker);
        if (previous == null || previous.equals(broker)) {
            return;
        }
        DataVersion version = broker.dataVersion();
        assertThat(previous.dataVersion().isNewerThan(version))
                .as("no real broker returns from %s to %s", previous.dataVersion(), version)
                .isFalse();
        assertThat(!previous.dataVersion().equals(version)
                        || new HashSet<>(broker.topics()).containsAll(previous.topics()))
                .as("no real broker changes or removes topics without a new data version")
                .isTrue();
    }
}
