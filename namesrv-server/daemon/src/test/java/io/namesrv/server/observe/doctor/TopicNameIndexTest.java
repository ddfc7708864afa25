package io.namesrv.server.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicNameIndexTest {
    private static final List<String> PARTS = List.of("a", "b", "c", "A", "1", "-", "_", "ns%", "%RETRY%", "order");

    private static List<String> randomNames(Random random, int count) {
        return Stream.generate(() -> IntStream.rangeClosed(0, 2 + random.nextInt(6))
                        .mapToObj(i -> PARTS.get(random.nextInt(PARTS.size())))
                        .collect(Collectors.joining()))
                .limit(count)
                .distinct()
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void index_finds_the_same_names_as_a_search_of_all_topics(int seed) {
        Random random = new Random(seed);
        List<String> topics = randomNames(random, 60 * seed);
        List<String> names = randomNames(random, 2000);

        TopicNameIndex index = new TopicNameIndex(topics, names);

        assertThat(names)
                .allSatisfy(
                        name -> assertThat(index.similarTo(name)).as(name).isEqualTo(SimilarTopics.find(topics, name)));
        assertThat(names).map(name -> index.similarTo(name).isEmpty()).contains(true, false);
    }
}
