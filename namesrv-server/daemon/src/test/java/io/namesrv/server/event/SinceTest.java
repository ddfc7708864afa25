package io.namesrv.server.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SinceTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-03-10T12:00+08:00");

    @ParameterizedTest
    @CsvSource({
        "30m, 2026-03-10T03:30:00Z",
        "1H, 2026-03-10T03:00:00Z",
        "2d, 2026-03-08T04:00:00Z",
        "30min, 2026-03-10T03:30:00Z",
        "1h30m, 2026-03-10T02:30:00Z",
        "1 hour 5 minutes ago, 2026-03-10T02:55:00Z",
        "1w, 2026-03-03T04:00:00Z",
        "today, 2026-03-09T16:00:00Z",
        "yesterday 10:00, 2026-03-09T02:00:00Z",
        "2026031009, 2026-03-10T01:00:00Z",
        "1773100800, 2026-03-10T00:00:00Z",
        "'2026-03-01 10:00:01,123', 2026-03-01T02:00:01.123Z",
        "2026/03/01 10:00:01 UTC, 2026-03-01T10:00:01Z",
        "2:30 PM, 2026-03-09T06:30:00Z",
        "10:20am, 2026-03-10T02:20:00Z",
        "12 a.m., 2026-03-09T16:00:00Z",
        "yesterday 12:05 PM, 2026-03-09T04:05:00Z",
        "9:30, 2026-03-10T01:30:00Z",
        "14\uFF1A30, 2026-03-09T06:30:00Z",
        "03:00Z, 2026-03-10T03:00:00Z",
        "2026-03-01, 2026-02-28T16:00:00Z",
        "2026-03-01 10:00, 2026-03-01T02:00:00Z",
        "2026-03-01T10:00:01.5Z, 2026-03-01T10:00:01.500Z",
        "2026-03-01T10:00-02:00, 2026-03-01T12:00:00Z"
    })
    void age_or_time_is_read(String typed, Instant expected) {
        assertThat(Since.read(typed, NOW).time()).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "1month", "1.5h", "25:00", "14:00 AM", "2026-02-30", "99999999999999999999"})
    void other_text_is_rejected(String typed) {
        assertThatIllegalArgumentException().isThrownBy(() -> Since.read(typed, NOW));
    }
}
