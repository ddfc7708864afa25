package io.namesrv.system.chaos;

import static io.namesrv.system.chaos.History.ABSENT;
import static io.namesrv.system.chaos.History.NEVER;
import static io.namesrv.system.chaos.History.PRESENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests {@link History} with consistent histories and with each kind of violation. */
final class HistoryTest {
    private final History history = new History();

    private void recordResponse(long start, long end, String broker, int state) {
        history.recordResponse("route", start, end, Map.of(broker, state));
    }

    private void recordResponse(long start, long end, int stateOfA, int stateOfB) {
        history.recordResponse("route", start, end, Map.of("a", stateOfA, "b", stateOfB));
    }

    private void assertViolation(String problem) {
        assertThat(history.violations()).hasSize(1).first().asString().endsWith(problem);
    }

    // Responses about one broker.

    @Test
    void state_can_be_seen_from_the_start_of_its_change_to_the_end_of_the_next_change() {
        history.recordChange("a", 1, 10, 20);
        history.recordChange("a", 2, 30, 40);
        recordResponse(0, 5, "a", ABSENT);
        recordResponse(12, 13, "a", ABSENT);
        recordResponse(14, 15, "a", 1);
        recordResponse(25, 26, "a", 1);
        recordResponse(31, 32, "a", 1);
        recordResponse(33, 34, "a", 2);
        recordResponse(50, 60, "a", 2);

        assertThat(history.violations()).isEmpty();
    }

    @Test
    void missing_acknowledged_registration_is_a_violation() {
        history.recordChange("a", 1, 10, 20);
        recordResponse(21, 22, "a", ABSENT);

        assertViolation("shows a as 0: impossible at that time");
    }

    @Test
    void replaced_registration_in_a_later_response_is_a_violation() {
        history.recordChange("a", 1, 10, 20);
        history.recordChange("a", 2, 30, 40);
        recordResponse(41, 42, "a", 1);

        assertViolation("impossible at that time");
    }

    @Test
    void removed_broker_in_a_later_response_is_a_violation() {
        history.recordChange("a", 1, 10, 20);
        history.recordChange("a", ABSENT, 30, 40);
        recordResponse(41, 42, "a", 1);

        assertViolation("impossible at that time");
    }

    @Test
    void registration_seen_before_its_request_is_a_violation() {
        history.recordChange("a", 1, 10, 20);
        recordResponse(8, 9, "a", 1);

        assertViolation("impossible at that time");
    }

    @Test
    void broker_that_never_registered_is_a_violation() {
        recordResponse(8, 9, "b", 1);

        assertViolation("impossible at that time");
    }

    @Test
    void older_state_after_a_newer_one_is_a_violation() {
        history.recordChange("a", 1, 10, 20);
        history.recordChange("a", 2, 30, 100);
        recordResponse(40, 50, "a", 2);
        recordResponse(60, 70, "a", 1);

        assertViolation("an earlier response showed the later state 2");
    }

    @Test
    void overlapping_responses_can_show_different_states() {
        history.recordChange("a", 1, 10, 20);
        history.recordChange("a", 2, 30, 100);
        recordResponse(40, 60, "a", 2);
        recordResponse(50, 70, "a", 1);

        assertThat(history.violations()).isEmpty();
    }

    @Test
    void previous_registration_after_a_new_one_is_a_violation() {
        history.recordChange("a", 1, 10, 100);
        history.recordChange("a", ABSENT, 20, 100);
        history.recordChange("a", 2, 30, 100);
        recordResponse(35, 36, "a", 1);
        recordResponse(40, 41, "a", ABSENT);
        recordResponse(50, 51, "a", PRESENT);
        recordResponse(60, 61, "a", 1);

        assertViolation("an earlier response showed the later state 2");
    }

    @Test
    void change_without_a_response_can_be_seen_or_not() {
        history.recordChange("a", 1, 10, 20);
        history.recordChange("a", 2, 30, NEVER);
        recordResponse(40, 41, "a", 1);
        recordResponse(50, 51, "a", 2);
        assertThat(history.violations()).isEmpty();

        history.recordChange("a", ABSENT, 60, 70);
        recordResponse(80, 81, "a", 2);
        assertViolation("impossible at that time");
    }

    // Responses about several brokers.

    @Test
    void all_states_in_a_response_must_be_possible_at_the_same_moment() {
        history.recordChange("a", 1, 10, 20);
        history.recordChange("b", 1, 30, 40);
        recordResponse(0, 50, ABSENT, ABSENT);
        recordResponse(0, 50, 1, ABSENT);
        recordResponse(0, 50, 1, 1);
        assertThat(history.violations()).isEmpty();

        recordResponse(0, 50, ABSENT, 1);
        assertViolation("shows b as 1: impossible together with the other brokers");
    }

    @Test
    void presence_matches_any_registration() {
        history.recordChange("a", 1, 10, 20);
        history.recordChange("a", 2, 30, 40);
        history.recordChange("b", 1, 35, 36);
        recordResponse(0, 50, PRESENT, ABSENT);
        recordResponse(0, 50, PRESENT, PRESENT);
        assertThat(history.violations()).isEmpty();

        recordResponse(0, 50, ABSENT, PRESENT);
        assertViolation("shows b as -1: impossible together with the other brokers");
    }

    @Test
    void states_that_never_existed_together_are_a_violation() {
        history.recordChange("a", 1, 10, 11);
        history.recordChange("a", 2, 20, 21);
        history.recordChange("b", 1, 12, 13);
        history.recordChange("b", 2, 30, 31);
        recordResponse(0, 40, 1, 1);
        recordResponse(0, 40, 2, 2);
        recordResponse(0, 40, 2, 1);
        assertThat(history.violations()).isEmpty();

        recordResponse(0, 40, 1, 2);
        assertViolation("impossible together with the other brokers");
    }
}
