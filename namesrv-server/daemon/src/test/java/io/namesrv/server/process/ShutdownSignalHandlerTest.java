package io.namesrv.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShutdownSignalHandlerTest {
    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final List<String> done = new ArrayList<>();
    private final ShutdownSignalHandler handler =
            new ShutdownSignalHandler(clock, code -> done.add("stop " + code), code -> done.add("halt " + code));

    @Test
    void first_signal_stops_and_further_ones_halt() {
        handler.onSignal(15);
        handler.onSignal(2);
        clock.advance(201);
        handler.onSignal(15);

        assertThat(done).containsExactly("stop 143", "halt 130", "halt 143");
    }

    @Test
    void signal_that_arrives_twice_does_not_interrupt_the_stop() {
        handler.onSignal(15);
        clock.advance(5);
        handler.onSignal(15);

        assertThat(done).containsExactly("stop 143");
    }
}
