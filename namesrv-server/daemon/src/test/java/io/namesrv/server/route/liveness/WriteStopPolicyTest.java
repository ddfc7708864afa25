package io.namesrv.server.route.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.route.liveness.WriteStopPolicy.Master;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteStopPolicyTest {
    private final WriteStopPolicy policy = new WriteStopPolicy();
    private long now = 100_000;

    /**
     * Decides after a second. Each letter is a master with the name of its position: {@code s} is silent, {@code r} has
     * responded in the latest round, and {@code w} has not responded since the round before.
     */
    private String decide(String states, boolean mayStop) {
        now += 1_000;
        List<Master> masters = IntStream.range(0, states.length())
                .mapToObj(i -> new Master(
                        String.valueOf(i),
                        states.charAt(i) == 's',
                        now - 3_000,
                        states.charAt(i) == 'r' ? now : now - 2_800))
                .toList();
        return String.join("", new TreeSet<>(policy.decide(masters, mayStop, now)));
    }

    private String decide(String states) {
        return decide(states, true);
    }

    @ParameterizedTest
    @CsvSource({"sr, 0", "s, ''", "ss, ''", "srs, ''", "srsr, 02", "sssr, ''", "swwr, ''", "swrr, 0"})
    void at_most_half_of_the_groups_are_stopped_and_only_while_half_respond(String states, String stopped) {
        assertThat(decide(states)).isEqualTo(stopped);
    }

    @Test
    void no_master_is_stopped_while_the_masters_return_after_a_network_failure() {
        assertThat(decide("ssss")).isEmpty();
        assertThat(Stream.generate(() -> decide("srrr")).limit(5)).containsExactly("", "", "", "", "0");
    }

    @Test
    void existing_stop_outlasts_a_network_failure_and_a_pause_but_no_new_one_begins() {
        assertThat(decide("srrr")).isEqualTo("0");
        assertThat(decide("ssrr", false)).isEqualTo("0");
        assertThat(decide("ssss")).isEqualTo("0");
        assertThat(decide("s")).isEmpty();
    }

    @Test
    void flapping_master_stays_stopped_until_it_has_responded_for_30_seconds() {
        assertThat(Stream.of("sr", "rr", "sr", "rr", "sr", "rr").map(this::decide))
                .containsExactly("0", "", "0", "", "0", "0");
        now += 27_000;
        assertThat(Stream.of("rr", "rr", "sr", "rr").map(this::decide)).containsExactly("0", "", "0", "");
    }
}
