package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests that each kind of entry is stored if it fits exactly, and is skipped if one byte is missing. */
class MemoryLimitTest {
    private static RouteInfoManager run(Consumer<TestTables> changes, long bytesMax) {
        TestTables tables = new TestTables(new RouteTableLimits(100, 100, 100, 100, 100, 100, bytesMax));
        changes.accept(tables);
        return tables.routes;
    }

    private static void assertFillsLimit(Consumer<TestTables> changes) {
        assertSmallestLimit(changes, run(changes, Long.MAX_VALUE).bytes());
    }

    /** The reserve is a quarter of the limit. */
    private static void assertFillsReserve(Consumer<TestTables> changes) {
        assertSmallestLimit(changes, (long)
                Math.ceil(run(changes, Long.MAX_VALUE).bytes() / 1.25));
    }

    private static void assertSmallestLimit(Consumer<TestTables> changes, long bytesMax) {
        RouteSnapshot unlimited = run(changes, Long.MAX_VALUE).snapshot();
        assertThat(run(changes, bytesMax).snapshot()).isEqualTo(unlimited);
        assertThat(run(changes, bytesMax - 1).snapshot()).isNotEqualTo(unlimited);
    }

    private static void loadFromPeer(TestTables tables, RegistrationBuilder broker) {
        TestTables peer = new TestTables();
        peer.register(broker);
        RouteSnapshot rows = peer.routes.snapshot();
        tables.routes.restoreGroup(List.of(new BrokerOffer(rows.members().get(0), OptionalLong.empty())), rows, false);
    }

    @Test
    void new_topics_fill_the_limit() {
        assertFillsLimit(tables -> tables.offer(master()));
    }

    @Test
    void mapping_without_queues_fills_the_limit() {
        assertFillsLimit(tables -> tables.offer(master().mappings(mapping("other", BROKER, 1))));
    }

    @Test
    void broker_of_a_peer_fills_the_reserve() {
        assertFillsReserve(tables -> loadFromPeer(tables, master().topics().filterServers("filter:1")));
    }

    @Test
    void known_topics_fill_the_reserve() {
        assertFillsReserve(tables -> loadFromPeer(tables, master()));
    }

    @Test
    void replaced_mapping_counts_once() {
        assertFillsReserve(tables -> {
            loadFromPeer(tables, master().mappings(mapping("orders", BROKER, 1)));
            loadFromPeer(tables, master().mappings(mapping("orders", BROKER, 2)));
        });
    }

    @Test
    void changed_broker_needs_only_the_difference() {
        assertFillsReserve(tables -> {
            tables.offer(master().topics().haServerAddr("ha:1").filterServers("f:1"));
            tables.offer(master().topics().filterServers("filter:1"));
        });
    }

    @Test
    void every_character_and_mapped_queue_counts() {
        RegistrationBuilder broker =
                master().cluster("c").name("b").addr("a").haServerAddr("h").zone("z");

        assertThat(RouteTableSizeEstimator.of(broker.build().broker())).isEqualTo(1024 + 2 * 5);
        assertThat(RouteTableSizeEstimator.of(mapping("t", BROKER, 1)))
                .isEqualTo(384 + 2 * "t__global__".length() + 2 * 80);
    }
}
