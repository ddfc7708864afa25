package io.namesrv.server.request.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

class RouteEpochTest {
    private final Clock clock = Mockito.mock(Clock.class);

    private RouteEpoch epochAt(long millis) {
        Mockito.when(clock.millis()).thenReturn(millis);
        Mockito.when(clock.instant()).thenReturn(Instant.ofEpochMilli(millis));
        return new RouteEpoch(clock);
    }

    @Test
    void epoch_starts_with_the_clock_and_always_increases() {
        RouteEpoch epoch = epochAt(1_700_000_000_000L);
        String start = epoch.current();
        epoch.next();
        String second = epoch.current();
        Mockito.when(clock.millis()).thenReturn(1_700_000_000_500L);
        epoch.next();
        String third = epoch.current();
        Mockito.when(clock.millis()).thenReturn(5L);
        epoch.next();

        assertThat(List.of(start, second, third, epoch.current()))
                .containsExactly(
                        "loyw3v28",
                        "loyw3v29",
                        Long.toString(1_700_000_000_500L, 36),
                        Long.toString(1_700_000_000_501L, 36));
    }

    @Test
    void versions_of_absent_topics_are_equivalent_within_an_epoch() {
        EpochVersion absent = new EpochVersion("e", -1);

        assertThat(absent.isEquivalentTo(new EpochVersion("e", -7))).isTrue();
        assertThat(absent.isEquivalentTo(new EpochVersion("f", -1))).isFalse();
        assertThat(absent.isEquivalentTo(new EpochVersion("e", 1))).isFalse();
        assertThat(new EpochVersion("e", 1).isEquivalentTo(new EpochVersion("e", 2)))
                .isFalse();
        assertThat(new EpochVersion("e", 1)).hasToString("e-1");
    }
}
