package io.namesrv.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.route.RouteInfoManager;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(ReplaceUnderscores.class)
class RouteTableCacheTest {
    private final RouteInfoManager routes = new RouteInfoManager(() -> 0);
    private final Set<String> withheld = new HashSet<>();
    private long nanos;
    private final RouteTableCache cache = new RouteTableCache(routes, () -> Set.copyOf(withheld), () -> nanos);

    private void registerWithTopics(int topicCount) {
        List<TopicConfig> topics = IntStream.range(0, topicCount)
                .mapToObj(i -> new TopicConfig("t" + i, 4, 4, 6, 0))
                .toList();
        TopicTable table = new TopicTable(new DataVersion(0, 0, topicCount), topicCount, topics, Set.of(), List.of());
        routes.registerBroker(
                new Registration(
                        new Registration.Broker(
                                "c1", "b1", 0, "10.0.0.1:1", "", ActingMasterSupport.UNSPECIFIED, "", 120_000),
                        table,
                        FilterServers.NONE),
                new ConnectionId(1),
                false);
    }

    private void advance(Duration time) {
        nanos += time.toNanos();
    }

    @Test
    void topic_counts_are_computed_again_from_a_new_copy() {
        registerWithTopics(2);
        assertThat(cache.topics()).hasSize(2);
        advance(Duration.ofMillis(200));
        registerWithTopics(3);
        assertThat(cache.topicCounts().ofBroker("b1")).isEqualTo(2);

        advance(Duration.ofMillis(200));

        assertThat(cache.topicCounts().ofBroker("b1")).isEqualTo(3);
        assertThat(cache.topicCounts().ofCluster("c1")).isEqualTo(3);
        assertThat(cache.topicCounts()).isSameAs(cache.topicCounts());
    }

    @Test
    void withheld_write_permission_is_visible_without_a_table_change() {
        registerWithTopics(2);
        assertThat(cache.topicCounts().isWritable("b1")).isTrue();
        withheld.add("b1");

        advance(Duration.ofMillis(300));

        assertThat(cache.topicCounts().isWritable("b1")).isFalse();
    }
}
