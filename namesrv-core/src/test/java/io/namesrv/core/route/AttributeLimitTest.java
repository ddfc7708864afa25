package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests tables that have memory for the routes of two groups, but not for the attributes of one. */
class AttributeLimitTest {
    private static final int TOPICS = 1_000;
    private static final long LIMIT = 240_000;

    /** An entry with the attributes of {@link #withOwnAttributes} needs 252 bytes. */
    private static final long KNOWN_MAX = LIMIT / 8 / 252;

    private static final List<TopicConfig> PLAIN = topics(number -> topic("topic-" + number));
    private static final List<TopicConfig> WITH_ATTRIBUTES = topics(AttributeLimitTest::withOwnAttributes);

    private final TestTables tables = new TestTables(new RouteTableLimits(TOPICS, TOPICS, 9, 9, 9, 9, LIMIT));

    private static List<TopicConfig> topics(IntFunction<TopicConfig> topic) {
        return IntStream.range(10_000, 10_000 + TOPICS).mapToObj(topic).toList();
    }

    private static TopicConfig withOwnAttributes(int number) {
        return new TopicConfig("topic-" + number, 4, 4, 6, 0, TopicAttributes.of(Map.of("reserve.time", "" + number)));
    }

    private static RouteSnapshot unlimitedSnapshot() {
        TestTables unlimited = new TestTables();
        unlimited.register(master().topics(WITH_ATTRIBUTES));
        unlimited.register(otherMaster().topics(WITH_ATTRIBUTES));
        return unlimited.routes.snapshot();
    }

    private List<TopicQueueEntry> queuesOf(String group) {
        return tables.routes.snapshot().topics().stream()
                .flatMap(topic -> topic.queues().stream())
                .filter(queue -> queue.brokerName().equals(group))
                .toList();
    }

    private long known(String group) {
        return queuesOf(group).stream()
                .filter(queue -> queue.attributes().known())
                .count();
    }

    private void assertAllRoutesExist() {
        assertThat(queuesOf(BROKER).size()).isEqualTo(TOPICS);
        assertThat(queuesOf(OTHER_BROKER).size()).isEqualTo(TOPICS);
    }

    @AfterEach
    void tablesAreConsistent() {
        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    @Test
    void routes_that_follow_attributes_are_stored() {
        tables.register(master().topics(WITH_ATTRIBUTES));
        tables.register(otherMaster().topics(PLAIN));

        assertAllRoutesExist();
        assertThat(known(BROKER)).isEqualTo(KNOWN_MAX);
        assertThat(known(OTHER_BROKER)).isEqualTo(TOPICS);
        assertThat(tables.routes.bytes() - tables.routes.routeBytes()).isEqualTo(252 * KNOWN_MAX);
    }

    @Test
    void attributes_that_known_topics_get_later_leave_the_memory_of_routes() {
        tables.register(master().topics(PLAIN));
        tables.register(master().topics(WITH_ATTRIBUTES).version(NEXT_VERSION));
        tables.register(otherMaster().topics(PLAIN));

        assertAllRoutesExist();
        assertThat(known(BROKER)).isEqualTo(KNOWN_MAX);
    }

    @Test
    void snapshot_with_too_many_attributes_restores_all_routes() {
        tables.routes.restore(unlimitedSnapshot(), 120_000);

        assertAllRoutesExist();
        assertThat(known(BROKER) + known(OTHER_BROKER)).isEqualTo(KNOWN_MAX);
    }

    @Test
    void peer_with_too_many_attributes_supplies_all_routes() {
        RouteSnapshot rows = unlimitedSnapshot();
        for (RouteSnapshot.Member member : rows.members()) {
            tables.routes.restoreGroup(List.of(new BrokerOffer(member, OptionalLong.empty())), rows, false);
        }

        assertAllRoutesExist();
        assertThat(known(BROKER) + known(OTHER_BROKER)).isEqualTo(KNOWN_MAX);
    }

    @Test
    void changed_queues_are_stored_while_attributes_are_at_their_limit() {
        tables.register(master().topics(WITH_ATTRIBUTES));
        tables.register(otherMaster().topics(PLAIN));

        tables.register(master().version(NEXT_VERSION)
                .topics(topics(number -> new TopicConfig(
                        "topic-" + number, 8, 8, 6, 0, withOwnAttributes(number).attributes()))));

        assertThat(queuesOf(BROKER).stream().map(queue -> queue.declared().writeQueueNums()))
                .hasSize(TOPICS)
                .containsOnly(8);
    }

    @Test
    void drain_and_restart_keep_the_known_attributes() {
        tables.register(master().topics(WITH_ATTRIBUTES));

        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        assertThat(known(BROKER)).isEqualTo(KNOWN_MAX);

        tables.restart();
        tables.register(master().topics(WITH_ATTRIBUTES));
        assertThat(known(BROKER)).isEqualTo(KNOWN_MAX);
    }

    @Test
    void removed_group_releases_the_memory_of_its_attributes() {
        tables.register(master().topics(WITH_ATTRIBUTES));
        tables.register(otherMaster().topics(WITH_ATTRIBUTES));
        assertThat(known(OTHER_BROKER)).isZero();

        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);
        tables.register(otherMaster().topics(WITH_ATTRIBUTES).version(NEXT_VERSION));

        assertThat(known(OTHER_BROKER)).isEqualTo(KNOWN_MAX);
    }
}
