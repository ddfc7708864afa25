package io.namesrv.server.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.namesrv.core.MonotonicClock;
import io.namesrv.core.testing.ResourceAssertions;
import java.time.Clock;

/** Reads random bytes as a line of the event file. The line is skipped, or its event survives writing and reading. */
class EventFileFuzzTest {
    private final EventFile file = new EventFile("127.0.0.1:9876", Clock.systemUTC(), MonotonicClock.system());

    @FuzzTest
    void lines(byte[] bytes) {
        String line = new String(bytes, UTF_8);

        ResourceAssertions.assertCheap(bytes.length, () -> file.parse(line));
        file.parse(line).ifPresent(event -> {
            Event reread = file.parse(file.format(event)).orElseThrow();

            assertThat(reread.seq()).isEqualTo(event.seq());
            assertThat(reread.at().toEpochMilli()).isEqualTo(event.at().toEpochMilli());
            assertThat(reread.details()).isEqualTo(event.details());
        });
    }
}
