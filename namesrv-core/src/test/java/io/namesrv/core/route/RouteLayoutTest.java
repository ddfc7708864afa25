package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.VersionedRoute;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests the queries that do not wait for the lock. */
class RouteLayoutTest {
    private final TestTables tables = new TestTables();
    private final RouteInfoManager routes = tables.routes;

    private static <T> CompletableFuture<T> onOtherThread(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, runnable -> new Thread(runnable).start())
                .orTimeout(60, TimeUnit.SECONDS);
    }

    @Test
    void running_transaction_is_invisible_and_does_not_delay_other_topics() {
        tables.register(master().topics(topic("untouched"), topic("changed"), topic("mapped"), topic("removed")));
        RouteLayout untouched = routes.versionedRoute("untouched", false).layout();
        TopicQueueEntry queue = new TopicQueueEntry(new QueueData(BROKER, 1, 1, 6, 0), PermOverride.NONE);

        routes.write(() -> {
            RouteTransaction transaction = new RouteTransaction(routes.tables);
            transaction.putQueue("changed", queue);
            transaction.putQueue("added", queue);
            transaction.putMapping(mapping("mapped", BROKER, 1));
            transaction.removeTopic("removed", BROKER);
            transaction.setStickyDrains(Set.of(BROKER));

            assertThat(onOtherThread(() -> routes.tryLayout("untouched")).join())
                    .contains(untouched);
            assertThat(routes.tryPickupTopicRouteData(untouched, false, RouteOrder.NAME))
                    .as("route with a group that the transaction has changed")
                    .isEmpty();
            for (String topic : List.of("changed", "added", "mapped", "removed")) {
                assertThat(onOtherThread(() -> routes.tryLayout(topic)).join())
                        .as(topic)
                        .isEmpty();
            }
            return transaction.commit(Cause.REGISTER, Optional.empty());
        });
    }

    @Test
    void route_is_built_while_a_transaction_changes_other_topics() {
        tables.register(master());
        TopicRouteData expected = tables.route("orders");

        routes.write(() -> {
            RouteTransaction transaction = new RouteTransaction(routes.tables);
            transaction.putQueue("added", new TopicQueueEntry(new QueueData(BROKER, 1, 1, 6, 0), PermOverride.NONE));

            assertThat(onOtherThread(() -> routes.tryLayout("orders")
                                    .flatMap(layout -> routes.tryPickupTopicRouteData(layout, false, RouteOrder.NAME))
                                    .flatMap(VersionedRoute::route))
                            .join())
                    .contains(expected);
            return transaction.commit(Cause.REGISTER, Optional.empty());
        });
    }

    @Test
    void layout_has_no_route_after_a_group_has_changed() {
        tables.register(master());
        RouteLayout layout = routes.tryLayout("orders").orElseThrow();
        assertThat(routes.tryPickupTopicRouteData(layout, false, RouteOrder.NAME)
                        .flatMap(VersionedRoute::route))
                .contains(tables.route("orders"));

        tables.register(slave());

        assertThat(routes.tryPickupTopicRouteData(layout, false, RouteOrder.NAME))
                .isEmpty();
    }

    /** A lookup without the lock can miss any topic while the table is rehashed, so a miss must not count. */
    @Test
    void topic_that_is_missing_only_during_a_transaction_is_not_reported_as_unknown() {
        tables.register(master());
        TopicQueueEntry queue = routes.topic("orders").orElseThrow().queues().get(0);

        routes.write(() -> {
            RouteTransaction transaction = new RouteTransaction(routes.tables);
            transaction.removeTopic("orders", BROKER);
            assertThat(onOtherThread(() -> routes.tryLayout("orders")).join()).isEmpty();
            transaction.putQueue("orders", queue);
            return transaction.commit(Cause.REGISTER, Optional.empty());
        });

        assertThat(routes.tryLayout("orders").map(RouteLayout::queues)).contains(List.of(queue));
        assertThat(routes.tryLayout("unknown").map(RouteLayout::queues)).contains(List.of());
    }
}
