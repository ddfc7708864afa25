package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.TopicNameHash;
import io.namesrv.core.route.SampleBrokers.TestTables;
import io.namesrv.core.testing.FakeMonotonicClock;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemovedBrokersTest {
    private static final int TOPICS = 100;
    private static final long GROUP_BYTES = 640 + 4 * TOPICS;

    private final FakeMonotonicClock clock = new FakeMonotonicClock(1_000);
    private final BrokerLiveInfo broker = SampleBrokers.liveRow(master().build(), 1_000);
    private final RemovedBrokers removed = new RemovedBrokers(clock, GROUP_BYTES);

    private static TopicHashSet topics(int count) {
        TestTables tables = new TestTables();
        tables.register(master().topics(IntStream.range(0, count)
                .mapToObj(number -> topic("topic-" + number))
                .toList()));
        return Objects.requireNonNull(tables.routes.tables.topicQueueTable.topicsOf(BROKER))
                .entries();
    }

    private long rememberedTopics(String group) {
        return IntStream.range(0, TOPICS)
                .mapToLong(number -> TopicNameHash.of("topic-" + number))
                .filter(removed.topicsOf(group))
                .count();
    }

    @Test
    void broker_counts_as_alive_until_its_removal_unless_it_has_expired() {
        clock.advance(120_000);
        removed.add(broker);
        assertThat(removed.recent().get(0).heardAt()).hasValue(clock.millis() + 1_000);

        clock.advance(1);
        removed.add(broker);
        assertThat(removed.recent().get(0).heardAt()).hasValue(broker.lease().lastHeartbeatAtPeersMillis());
    }

    @Test
    void removal_is_reported_for_an_hour() {
        removed.add(broker);

        clock.advance(3_599_999);
        assertThat(removed.recent()).hasSize(1);
        clock.advance(1);
        assertThat(removed.recent()).isEmpty();
    }

    @Test
    void repeated_removal_becomes_the_newest_record() {
        removed.add(broker);
        removed.add(SampleBrokers.liveRow(otherMaster().build(), 1_000));

        removed.add(broker);

        assertThat(removed.recent())
                .extracting(offer -> offer.broker().brokerName())
                .containsExactly(OTHER_BROKER, BROKER);
    }

    @Test
    void topics_of_a_group_that_is_removed_twice_count_once() {
        removed.addTopics(BROKER, TopicEntry.shortHashesOf(List.copyOf(topics(TOPICS))));
        removed.addTopics(BROKER, TopicEntry.shortHashesOf(List.copyOf(topics(TOPICS))));

        assertThat(rememberedTopics(BROKER)).isEqualTo(TOPICS);
    }

    @Test
    void topics_above_the_limit_are_not_remembered() {
        removed.addTopics(BROKER, TopicEntry.shortHashesOf(List.copyOf(topics(TOPICS + 1))));

        assertThat(rememberedTopics(BROKER)).isZero();
    }
}
