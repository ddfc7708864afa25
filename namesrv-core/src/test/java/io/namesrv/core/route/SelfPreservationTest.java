package io.namesrv.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.ExpiredBrokerCount;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("deprecation")
class SelfPreservationTest {
    private final SelfPreservation selfPreservation = new SelfPreservation();

    @ParameterizedTest
    @CsvSource({
        "0, 0, false",
        "3, 3, false",
        "2, 4, false",
        "3, 4, true",
        "4, 4, true",
        "2, 5, false",
        "3, 5, true",
    })
    void scan_is_postponed_when_more_than_half_of_at_least_four_brokers_have_expired(
            int expired, int all, boolean postponed) {
        assertThat(selfPreservation.shouldPostpone(new ExpiredBrokerCount(expired, all), 0))
                .isEqualTo(postponed);
    }

    @Test
    void scan_is_allowed_when_the_condition_lasts_thirty_seconds() {
        ExpiredBrokerCount mostExpired = new ExpiredBrokerCount(4, 5);
        long begin = Long.parseLong("9223372036854770807"); // the clock overflows in between

        assertThat(selfPreservation.shouldPostpone(mostExpired, begin)).isTrue();
        assertThat(selfPreservation.shouldPostpone(mostExpired, begin + 29_999)).isTrue();
        assertThat(selfPreservation.shouldPostpone(mostExpired, begin + 30_000)).isFalse();
    }

    @Test
    void delay_restarts_when_the_condition_was_interrupted() {
        selfPreservation.shouldPostpone(new ExpiredBrokerCount(4, 5), 0);

        assertThat(selfPreservation.shouldPostpone(new ExpiredBrokerCount(1, 5), 20_000))
                .isFalse();
        assertThat(selfPreservation.shouldPostpone(new ExpiredBrokerCount(4, 5), 35_000))
                .isTrue();
    }
}
