package io.namesrv.server.peer.repair;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrainExtentTest {
    @ParameterizedTest
    @CsvSource({"0, 0, NONE", "49, 100, NONE", "50, 100, MOST_TOPICS", "99, 100, MOST_TOPICS", "100, 100, ALL_TOPICS"})
    void drain_counts_if_it_covers_half_of_the_topics(int drained, int topics, DrainExtent expected) {
        assertThat(DrainExtent.of(drained, topics)).isEqualTo(expected);
    }
}
