package io.namesrv.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LifecycleTest {
    private final List<String> stopped = new ArrayList<>();
    private final Lifecycle lifecycle = new Lifecycle();

    @Test
    void components_stop_once_in_reverse_order() {
        lifecycle.add("first", () -> stopped.add("first"));
        lifecycle.add("second", () -> stopped.add("second"));

        lifecycle.close();
        lifecycle.close();

        assertThat(stopped).containsExactly("second", "first");
    }

    @Test
    void other_components_stop_after_one_has_failed_to_stop() {
        lifecycle.add("first", () -> stopped.add("first"));
        lifecycle.add("broken", () -> {
            throw new IOException("cannot stop");
        });

        lifecycle.close();

        assertThat(stopped).containsExactly("first");
    }
}
