package io.namesrv.server.route.incident;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedNamesTest {

    private static List<String> names(IntStream numbers) {
        return numbers.mapToObj(number -> "topic-" + number)
                .sorted(SharedNames.ORDER)
                .toList();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void similar_lists_refer_to_the_first_one(int seed) {
        Random random = new Random(seed);
        List<List<String>> known = new ArrayList<>(List.of(names(IntStream.range(5, 995))));
        Set<String> ofFirstGroup = Collections.newSetFromMap(new IdentityHashMap<>());
        ofFirstGroup.addAll(known.getFirst());

        for (int group = 0; group < 50; group++) {
            List<String> own = names(IntStream.concat(
                    IntStream.range(0, 1000).filter(_ -> random.nextInt(100) > 0), IntStream.of(2000 + group)));
            known.add(SharedNames.share(own, known.getLast()).orElseThrow());

            assertThat(known.getLast()).isEqualTo(own);
            assertThat(known.getLast().stream().filter(not(ofFirstGroup::contains)))
                    .as("names that are not the objects of the first list")
                    .hasSizeLessThanOrEqualTo(11);
        }
    }

    @Test
    void equal_list_is_reused() {
        List<String> known = names(IntStream.range(0, 100));

        assertThat(SharedNames.share(names(IntStream.range(0, 100)), known)).containsSame(known);
    }

    @Test
    void dissimilar_list_retains_no_names_of_other_groups() {
        List<String> own = names(IntStream.range(0, 100));

        assertThat(SharedNames.share(own, names(IntStream.range(0, 200)))).isEmpty();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void deletions_give_the_same_names_as_in_a_plain_list_and_copy_none(int seed) {
        Random random = new Random(seed);
        List<String> base = names(IntStream.range(0, 200));
        List<String> expected = new ArrayList<>(names(IntStream.range(seed, 200 + seed)));
        List<String> shared = SharedNames.share(List.copyOf(expected), base).orElseThrow();

        while (!expected.isEmpty()) {
            int index = random.nextInt(expected.size());
            expected.remove(index);
            shared = SharedNames.without(shared, index);

            assertThat(shared).isEqualTo(expected);
            assertThat(SharedNames.baseOf(shared)).isSameAs(base);
        }
    }
}
