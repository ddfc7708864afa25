package io.namesrv.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.route.RegistrationScope.Kind;
import io.namesrv.core.route.RegistrationScope.Sender;
import io.namesrv.core.route.RegistrationScope.Shown;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegistrationScopeTest {

    /**
     * The facts are the components of {@link TableOverlap} that are true. "all" and "some" refer to the
     * built-in topics, and "unknown" means that the group has none of them either.
     */
    private static TableOverlap table(int size, String facts) {
        List<String> holds = List.of(facts.split(" ", -1));
        return new TableOverlap(
                size,
                holds.contains("all") || holds.contains("some") ? 1 : 0,
                !holds.contains("all") && !holds.contains("unknown"),
                holds.contains("covers"),
                !holds.contains("covers") && !holds.contains("repeats"),
                holds.contains("repeats"),
                holds.contains("awaited"),
                holds.contains("internal"),
                holds.contains("omitsSystem"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                        | size | facts                    | sender          | splits | shown | previous | kind           | wait
            no built-in topics anywhere   |   20 | unknown                  | RETURNED        | false  |     0 |        0 | UNDECIDED      | 35000
            the same with a large table   |  100 | unknown                  | RETURNED        | false  |     0 |        0 | UNDECIDED      | 65000
            the same once more            |   20 | unknown awaited          | UNCHANGED       | false  |    20 |       20 | CHANGED_TOPICS |     0
            list                          |    2 | none                     | CHANGED         | false  |    50 |       50 | CHANGED_TOPICS |     0
            empty rest                    |    0 | none                     | CHANGED         | true   |   800 |      800 | CHANGED_TOPICS |     0
            rest with an awaited topic    |    1 | none awaited             | CHANGED         | false  |    50 |       50 | PART           |     0
            as large as the table         |   50 | none                     | CHANGED         | false  |    50 |       50 | PART           |     0
            first part of a new group     | 5000 | unknown covers           | RETURNED        | false  |     0 |        0 | PART           |     0
            some built-in topics          |   20 | some                     | NEW_STORE       | false  |     0 |        0 | PART           |     0
            the same table once more      |   20 | some                     | UNCHANGED       | true   |    20 |       20 | WHOLE_TABLE    | 35000
            list with a built-in topic    |    2 | some                     | UNCHANGED       | false  |    50 |       50 | PART           |     0
            all topics of the group       |  800 | all covers               | CHANGED         | true   |   800 |      800 | WHOLE_TABLE    | 35000
            repeated version              |  700 | all                      | UNCHANGED       | true   |   800 |      800 | WHOLE_TABLE    | 35000
            all that was registered       |  500 | all repeats              | CHANGED         | true   |   500 |      500 | WHOLE_TABLE    | 35000
            the same after a return       |  500 | all repeats              | RETURNED        | false  |     0 |        0 | UNDECIDED      | 65000
            default size of a part        |  800 | all                      | RETURNED        | false  |     0 |        0 | PART           |     0
            shown size of a part          |   20 | all                      | NEW_STORE       | true   |    20 |       20 | PART           |     0
            decreased version             |   20 | all omitsSystem          | NEW_STORE       | true   |   800 |      800 | WHOLE_TABLE    |  3000
            emptied store                 |   15 | all internal             | RETURNED        | true   |   800 |      800 | WHOLE_TABLE    |  3000
            the same without system topic |   15 | all internal omitsSystem | RETURNED        | false  |     0 |        0 | WHOLE_TABLE    | 35000
            large after a restart         |  100 | all                      | NEW_STORE       | false  |     0 |        0 | UNDECIDED      | 65000
            last part                     | 4950 | all                      | CHANGED         | true   |  5000 |     5000 | PART           |     0
            last part after a gap         | 4950 | all                      | VERSION_SKIPPED | true   |  5000 |     4950 | PART           |     0
            no full part before it        | 4950 | all                      | CHANGED         | true   |  5000 |     4950 | UNDECIDED      | 65000
            last part after a reconnect   |   50 | all                      | RETURNED        | true   |    60 |       60 | PART           |     0
            table after a deletion        |  499 | all                      | CHANGED         | false  |   500 |      500 | WHOLE_TABLE    | 35000
            small return                  |   99 | all                      | RETURNED        | false  |     0 |        0 | UNDECIDED      |  3000
            small without a system topic  |   99 | all omitsSystem          | RETURNED        | false  |     0 |        0 | UNDECIDED      | 65000
            table that may begin to split |  500 | all                      | CHANGED         | false  |   500 |      500 | UNDECIDED      | 65000
            larger than the shown parts   |  900 | all                      | CHANGED         | true   |   500 |      500 | UNDECIDED      | 65000
            """)
    void classifies(
            String name,
            int size,
            String facts,
            Sender sender,
            boolean splits,
            int shown,
            int previous,
            Kind kind,
            long wait) {
        assertThat(RegistrationScope.of(table(size, facts), sender, new Shown(splits, shown, previous)))
                .isEqualTo(new RegistrationScope(kind, wait));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # splits | shown | sender   | kind           | size | splits | shown
            false    |   500 | CHANGED  | CHANGED_TOPICS |    2 | false  |   500
            false    |   500 | CHANGED  | PART           |    1 | true   |   500
            true     |   300 | CHANGED  | PART           |  500 | true   |   500
            true     |   500 | CHANGED  | WHOLE_TABLE    |  400 | false  |   400
            true     |   500 | CHANGED  | UNDECIDED      |  900 | false  |   900
            true     |   500 | RETURNED | PART           |   20 | true   |   500
            false    |   500 | RETURNED | PART           |   20 | true   |    20
            """)
    void remembers_the_size(
            boolean splits, int shown, Sender sender, Kind kind, int size, boolean splitsAfter, int shownAfter) {
        assertThat(new Shown(splits, shown, shown).to(sender).after(kind, table(size, "all")))
                .isEqualTo(new Shown(splitsAfter, shownAfter, size));
    }
}
