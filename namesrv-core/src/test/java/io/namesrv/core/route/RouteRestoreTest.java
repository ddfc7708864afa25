package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.VERSION;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.RestoreResult;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests snapshots that the tables cannot take as they are. */
class RouteRestoreTest {
    private static final TopicQueueEntry QUEUES = new TopicQueueEntry(ORDERS.queuesOn(BROKER), PermOverride.NONE);

    private TestTables tables = new TestTables();

    private RestoreResult restore(RegistrationBuilder broker, TopicQueueEntry... queues) {
        RouteSnapshot snapshot = new RouteSnapshot(
                1,
                List.of(new RouteSnapshot.Member(broker.build().broker(), VERSION, List.of())),
                List.of(new RouteSnapshot.Topic("orders", List.of(queues))),
                List.of(mapping("orders", BROKER, 1)));
        return tables.routes.restore(snapshot, 120_000);
    }

    @Test
    void broker_without_an_address_is_skipped_with_its_queues_and_mappings() {
        assertThat(restore(master().addr(""), QUEUES)).isEqualTo(new RestoreResult(0, 0, 3));
    }

    @Test
    void second_queue_entry_of_a_group_is_skipped() {
        assertThat(restore(master(), QUEUES, QUEUES.withWritePermWiped())).isEqualTo(new RestoreResult(1, 1, 1));
        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void topics_and_mappings_above_the_memory_limit_are_skipped() {
        tables = new TestTables(new RouteTableLimits(100, 100, 100, 100, 100, 100, 1));

        assertThat(restore(master(), QUEUES)).isEqualTo(new RestoreResult(1, 0, 2));
    }

    @Test
    void broker_without_a_timeout_gets_the_default() {
        restore(master().timeoutMillis(0), QUEUES);

        assertThat(tables.routes.brokers())
                .extracting(BrokerLiveInfo::timeoutMillis)
                .containsExactly(120_000L);
    }
}
