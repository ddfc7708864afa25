package io.namesrv.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeavingTopicsTest {

    @ParameterizedTest(name = "a group has {0} % of the topics")
    @ValueSource(ints = {10, 70, 95, 100})
    void copy_of_several_groups_equals_that_of_each_group(int percent) {
        Random random = new Random(percent);
        TopicQueueTable table = new TopicQueueTable();
        for (int group = 0; group < 8; group++) {
            for (int topic = 0; topic < 300; topic++) {
                var queues = new QueueData("b" + group, 4, random.nextInt(20) == 0 ? 2 : 4, 6, 0);
                if (random.nextInt(100) < percent) {
                    table.put(table.getOrAdd("t" + topic), null, new TopicQueueEntry(queues, PermOverride.NONE), 1);
                }
            }
        }
        Set<String> leaving = Set.of("b0", "b2", "b3", "b5", "b7", "without-topics");

        LeavingTopics copy = new LeavingTopics(table, leaving);

        for (String group : leaving) {
            Map<TopicQueueEntry, List<String>> expected = table.topicsByQueues(group);
            Map<TopicQueueEntry, List<String>> names = copy.namesOf(group);
            assertThat(names.keySet()).isEqualTo(expected.keySet());
            expected.forEach(
                    (queues, topics) -> assertThat(names.get(queues)).containsExactlyInAnyOrderElementsOf(topics));
            assertThat(copy.hashesOf(group))
                    .containsExactlyInAnyOrder(TopicEntry.shortHashesOf(table.entriesOf(group)));
        }
    }
}
