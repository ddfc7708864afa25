package io.namesrv.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.route.RegistrationScope.Kind;
import io.namesrv.core.route.RegistrationScope.Sender;
import io.namesrv.core.route.TableRound.Pass;
import io.namesrv.core.route.TableRound.Protection;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TableRoundTest {

    private static OptionalLong deadline(long millis) {
        return millis == 0 ? OptionalLong.empty() : OptionalLong.of(millis);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # pass         | seen | sender          | kind           | contained | next pass, and seen built-in topics
            FIRST          |    1 | CHANGED         | PART           |         2 | FIRST 3
            FIRST          |    0 | VERSION_SKIPPED | WHOLE_TABLE    |         3 | FIRST 3
            FIRST          |    1 | VERSION_SKIPPED | CHANGED_TOPICS |         0 | FIRST_WITH_GAP 1
            FIRST          |    3 | UNCHANGED       | WHOLE_TABLE    |         3 | complete
            FIRST          |    3 | VERSION_SKIPPED | WHOLE_TABLE    |         3 | SECOND 3
            FIRST          |    3 | CHANGED         | UNDECIDED      |         3 | SECOND 3
            FIRST          |    3 | CHANGED         | PART           |         1 | SECOND 1
            FIRST_WITH_GAP |    1 | VERSION_SKIPPED | PART           |         2 | FIRST_WITH_GAP 3
            FIRST_WITH_GAP |    3 | UNCHANGED       | WHOLE_TABLE    |         3 | SECOND 3
            FIRST_WITH_GAP |    3 | CHANGED         | PART           |         2 | SECOND 2
            SECOND         |    1 | VERSION_SKIPPED | PART           |         2 | SECOND 3
            SECOND         |    3 | VERSION_SKIPPED | WHOLE_TABLE    |         3 | complete
            SECOND         |    3 | CHANGED         | PART           |         1 | complete
            """)
    void registration_advances_the_pass(Pass pass, int seen, Sender sender, Kind kind, int contained, String expected) {
        TableRound round = new TableRound(Protection.NONE, pass, seen, OptionalLong.empty());

        assertThat(round.after(new RegistrationScope(kind, 0), contained, sender, 0)
                        .map(next -> next.pass() + " " + next.builtInTopics())
                        .orElse("complete"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # deadline | sender    | kind           | wait | next deadline
            0          | CHANGED   | WHOLE_TABLE    |  500 |  1500
            2000       | CHANGED   | UNDECIDED      |  500 |  1500
            2000       | CHANGED   | PART           |    0 |     0
            2000       | CHANGED   | CHANGED_TOPICS |    0 | 66000
            2000       | UNCHANGED | CHANGED_TOPICS |    0 |  2000
            0          | CHANGED   | CHANGED_TOPICS |    0 |     0
            """)
    void registration_at_one_second_sets_the_deadline(long before, Sender sender, Kind kind, long wait, long after) {
        TableRound round = new TableRound(Protection.NONE, Pass.FIRST, 0, deadline(before));

        assertThat(round.after(new RegistrationScope(kind, wait), 0, sender, 1_000))
                .map(TableRound::deadline)
                .contains(deadline(after));
    }

    @ParameterizedTest
    @CsvSource({"NONE, false", "PENDING, true", "APPLIED, true"})
    void only_a_round_that_protects_topics_outlasts_its_deadline(Protection protection, boolean continues) {
        TableRound round = new TableRound(protection, Pass.FIRST, 1, deadline(2_000));

        assertThat(round.needsTable()).isEqualTo(continues);
        assertThat(round.afterDeadline().isPresent()).isEqualTo(continues);
    }
}
