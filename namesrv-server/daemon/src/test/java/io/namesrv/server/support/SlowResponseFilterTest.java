package io.namesrv.server.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.server.event.EventType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class SlowResponseFilterTest {
    /** A response is slow after two seconds, and the server checks for this once per second. */
    private static final Duration DELAY = Duration.ofMillis(3_500);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(new FakeMonotonicClock());

    @Test
    @MostlyWaits
    void slow_response_neither_records_an_event_nor_keeps_a_disconnected_broker() throws Exception {
        CompletableFuture<Void> delayEnd = new CompletableFuture<>();
        daemon.internals().onRouteChange(delayEnd::join);
        try (DaemonConnection broker = daemon.connect()) {
            broker.send(TestBroker.master().register());
            await().during(DELAY).until(() -> daemon.brokerGroups().contains("b1"));
        } finally {
            delayEnd.complete(null);
        }

        daemon.awaitGroupRemoved("b1");
        assertThat(daemon.internals().events(EventType.LIMIT_HIT)).isEmpty();
    }
}
