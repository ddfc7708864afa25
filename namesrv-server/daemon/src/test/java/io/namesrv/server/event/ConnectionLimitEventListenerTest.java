package io.namesrv.server.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

class ConnectionLimitEventListenerTest {
    private final EventLog events = new EventLog(100, Clock.systemUTC());
    private final ConnectionLimitEventListener listener = new ConnectionLimitEventListener(events);

    @Test
    void only_closes_and_delays_by_a_limit_are_recorded() {
        Connection connection = Mockito.mock(Connection.class);
        Mockito.when(connection.remote()).thenReturn("192.0.2.1:4000");

        for (CloseReason reason : CloseReason.values()) {
            listener.closed(connection, reason);
        }
        listener.throttled(connection, "full queue");

        assertThat(events.after(0, 100))
                .extracting(event -> event.details().text())
                .containsExactly(
                        "connection closed, reason: LIMIT",
                        "connection closed, reason: SLOW_READER",
                        "requests delayed or skipped: full queue");
    }

    @Test
    void at_most_20_events_are_recorded_in_10_seconds() {
        long start = System.nanoTime();

        for (int i = 0; i < 50; i++) {
            listener.rejected("192.0.2.1:4000", "connectionsMax");
        }

        int periods = 1 + (int) Duration.ofNanos(System.nanoTime() - start).dividedBy(Duration.ofSeconds(10));
        assertThat(events.after(0, 100)).hasSizeBetween(20, 20 * periods);
    }
}
