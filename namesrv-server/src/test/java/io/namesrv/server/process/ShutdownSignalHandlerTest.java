package io.namesrv.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShutdownSignalHandlerTest {
    @Test
    void first_signal_stops_and_further_ones_halt() {
        List<String> done = new ArrayList<>();
        ShutdownSignalHandler handler =
                new ShutdownSignalHandler(code -> done.add("stop " + code), code -> done.add("halt " + code));

        handler.onSignal(15);
        handler.onSignal(2);
        handler.onSignal(15);

        assertThat(done).containsExactly("stop 143", "halt 130", "halt 143");
    }
}
