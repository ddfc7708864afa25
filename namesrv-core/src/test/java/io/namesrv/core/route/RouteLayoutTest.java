package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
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

        routes.tables.write(t -> {
            RouteTransaction transaction = new RouteTransaction(t);
            transaction.putQueue("changed", queue);
            transaction.putQueue("added", queue);
            transaction.putMapping(mapping("mapped", BROKER, 1));
            transaction.removeTopic("removed", BROKER);
            transaction.withholdWrite(Set.of(BROKER));

            assertThat(onOtherThread(() -> routes.tryLayout("untouched")).join())
                    .contains(untouched);
            for (String topic : List.of("changed", "added", "mapped", "removed")) {
                assertThat(onOtherThread(() -> routes.tryLayout(topic)).join())
                        .as(topic)
                        .isEmpty();
            }
            return transaction.commit(Cause.REGISTER, Optional.empty());
        });
    }

    @Test
    void layout_has_no_route_after_a_group_has_changed() {
        tables.register(master());
        RouteLayout layout = routes.tryLayout("orders").orElseThrow();
        assertThat(routes.tryRoute(layout, false).flatMap(VersionedRoute::route))
                .contains(tables.route("orders"));

        tables.register(slave());

        assertThat(routes.tryRoute(layout, false)).isEmpty();
    }

    @Test
    void topic_is_never_reported_as_unknown_while_the_table_grows_and_shrinks() {
        tables.register(master());
        Optional<RouteLayout> expected = routes.tryLayout("orders");
        CompletableFuture<Integer> writer = onOtherThread(() -> {
            for (int step = 0; step < 20_000; step++) {
                String topic = "topic-" + step % 50;
                if (step % 100 < 50) {
                    tables.registerTopic(topic, List.of(new QueueData(BROKER, 1, 1, 6, 0)));
                } else {
                    routes.deleteTopic(topic, OPERATOR);
                }
            }
            return routes.topicCount(BROKER);
        });

        while (!writer.isDone()) {
            assertThat(routes.tryLayout("orders")).isIn(expected, Optional.empty());
        }

        assertThat(writer).isCompletedWithValue(2);
    }
}
