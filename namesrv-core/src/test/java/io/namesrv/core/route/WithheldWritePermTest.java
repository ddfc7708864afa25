package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.group;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.topicWithPerm;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteChange.QueueEdit;
import io.namesrv.core.data.RouteChange.WritePermEdit;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.route.RandomRouteOperations.Operation;
import io.namesrv.core.route.SampleBrokers.TestTables;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.TestRoutes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests write permission that is withheld by broker name, whatever the broker registers. */
class WithheldWritePermTest {
    private static final int SEQUENCES = 40;
    private static final int OPERATIONS = 150;

    private final TestTables tables = new TestTables();

    @AfterEach
    void check_invariants() {
        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    static IntStream allPermissions() {
        return IntStream.rangeClosed(0, 15);
    }

    @ParameterizedTest
    @MethodSource("allPermissions")
    void withholding_removes_only_the_write_bit_and_can_be_undone(int perm) {
        tables.register(master().topics(topicWithPerm("orders", perm), topicWithPerm("else", perm)));
        tables.routes.withholdWritePerm(Set.of(BROKER));
        Optional<Integer> withheld = tables.perm("orders");

        tables.routes.withholdWritePerm(Set.of());

        assertThat(withheld).contains(perm & ~2);
        assertThat(tables.perm("orders")).contains(perm);
    }

    @Test
    void write_permission_stays_withheld_after_new_registrations_topics_and_reconnects() {
        tables.routes.withholdWritePerm(Set.of(BROKER));
        tables.register(master());
        tables.register(otherMaster());

        tables.register(master().version(NEXT_VERSION));
        tables.registerTopic("new", List.of(new QueueData(BROKER, 2, 2, 6, 0)));
        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);
        tables.register(master());
        tables.register(otherMaster());
        tables.registerTopic("newer", List.of(new QueueData(BROKER, 2, 2, 6, 0)));

        assertThat(tables.perm("orders")).contains(4);
        assertThat(tables.perm("TBW102")).contains(5);
        assertThat(tables.perm("newer")).contains(4);
        assertThat(tables.route("orders").queueDatas())
                .containsExactly(new QueueData(BROKER, 4, 4, 4, 0), new QueueData(OTHER_BROKER, 4, 4, 6, 0));
    }

    @Test
    void wiped_permissions_are_reset_when_write_permission_is_restored() {
        tables.register(master().topics(topicWithPerm("closed", 4), topicWithPerm("open", 6)));
        tables.routes.addWritePermOfBroker(BROKER, OPERATOR);
        tables.routes.withholdWritePerm(Set.of(BROKER));
        tables.registerTopic("more", List.of(new QueueData(BROKER, 2, 2, 6, 0)));
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        tables.routes.withholdWritePerm(Set.of(OTHER_BROKER));

        assertThat(tables.perm("closed")).contains(4);
        assertThat(tables.perm("open")).contains(6);
        assertThat(tables.perm("more")).contains(6);
    }

    @Test
    void change_contains_all_edits_and_increases_the_versions_of_affected_topics() {
        tables.register(master());
        tables.register(otherMaster().topics(topicWithPerm("far", 6), topicWithPerm("away", 6)));
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        long farVersion = tables.routes.topicVersion("far");

        RouteChange withheld = tables.routes.withholdWritePerm(Set.of("unknown", BROKER));
        long ordersVersion = tables.routes.topicVersion("orders");
        RouteChange repeated = tables.routes.withholdWritePerm(Set.of(BROKER, "unknown"));
        RouteChange restored = tables.routes.withholdWritePerm(Set.of("unknown"));

        assertThat(withheld)
                .isEqualTo(new RouteChange(
                        4,
                        Cause.KV_CHANGED,
                        Optional.empty(),
                        List.of(new WritePermEdit(BROKER, true), new WritePermEdit("unknown", true))));
        assertThat(ordersVersion).isEqualTo(4);
        assertThat(repeated).isEqualTo(new RouteChange(4, Cause.KV_CHANGED, Optional.empty(), List.of()));
        assertThat(restored.version()).isEqualTo(5);
        assertThat(restored.edits())
                .containsExactlyInAnyOrder(
                        new WritePermEdit(BROKER, false), unwiped("orders", 6, 4), unwiped("TBW102", 7, 8));
        assertThat(tables.routes.topicVersion("orders")).isEqualTo(5);
        assertThat(tables.routes.topicVersion("far")).isEqualTo(farVersion);
    }

    private static QueueEdit unwiped(String topic, int perm, int queues) {
        QueueData declared = new QueueData(BROKER, queues, queues, perm, 0);
        return new QueueEdit(
                topic,
                Optional.of(new TopicQueueEntry(declared, PermOverride.WIPED)),
                Optional.of(new TopicQueueEntry(declared, PermOverride.NONE)));
    }

    @Test
    void group_is_returned_unchanged() {
        tables.register(master());

        tables.routes.withholdWritePerm(Set.of(BROKER));

        assertThat(tables.actingRoute("orders").brokerDatas()).containsExactly(group(addrs(0, MASTER_ADDR)));
        assertThat(tables.routes.topicCount(BROKER)).isEqualTo(2);
        assertThat(tables.routes.topicCount("unknown")).isZero();
    }

    /** Runs random operations of brokers and operators, except the one that restores the write permission. */
    @Test
    void write_bit_stays_hidden_after_random_operations() {
        for (long seed = 1; seed <= SEQUENCES; seed++) {
            RandomRouteOperations operations = new RandomRouteOperations(seed);
            FakeMonotonicClock ticker = new FakeMonotonicClock();
            RouteInfoManager routes = TestRoutes.create(new PauseAwareClock(ticker), RouteTableLimits.NONE);
            routes.withholdWritePerm(Set.of("b1", "b2"));
            int queueCount = 0;
            for (int number = 1; number <= OPERATIONS; number++) {
                Operation operation = operations.next();
                execute(operation, routes, ticker);
                for (String topic : RandomRouteOperations.TOPICS) {
                    for (boolean acting : new boolean[] {false, true}) {
                        for (QueueData queue : queues(routes, topic, acting)) {
                            boolean withheld = !queue.brokerName().equals("b3");
                            if (withheld && (queue.perm() & 2) != 0) {
                                throw new AssertionError(
                                        "seed " + seed + " step " + number + " " + operation + ": " + queue);
                            }
                            queueCount += withheld ? 1 : 0;
                        }
                    }
                }
            }
            assertThat(queueCount)
                    .as("queues of withheld brokers seen, seed " + seed)
                    .isPositive();
        }
    }

    private static List<QueueData> queues(RouteInfoManager routes, String topic, boolean acting) {
        return routes.pickupTopicRouteData(topic, acting)
                .map(route -> route.queueDatas())
                .orElse(List.of());
    }

    private static void execute(Operation operation, RouteInfoManager routes, FakeMonotonicClock ticker) {
        if (operation instanceof RandomRouteOperations.Register s) {
            routes.registerBroker(s.registration(), over(s.connection()), s.deleteMissing(), null);
        } else if (operation instanceof RandomRouteOperations.Unregister s) {
            routes.unregisterBroker(s.cluster(), s.name(), s.addr(), OPERATOR);
        } else if (operation instanceof RandomRouteOperations.Close s) {
            routes.connectionClosed(Set.of(s.connection()), Lease.Close.BY_BROKER);
        } else if (operation instanceof RandomRouteOperations.Scan s) {
            ticker.advance(s.millisLater());
            routes.scanNotActiveBroker(1);
        } else if (operation instanceof RandomRouteOperations.Pause s) {
            ticker.advance(s.millis());
        } else if (operation instanceof RandomRouteOperations.Heartbeat s) {
            routes.heartbeat(s.cluster(), s.name(), s.addr());
        } else if (operation instanceof RandomRouteOperations.Wipe s) {
            routes.wipeWritePermOfBroker(s.name(), OPERATOR);
        } else if (operation instanceof RandomRouteOperations.Add s) {
            routes.addWritePermOfBroker(s.name(), OPERATOR);
        } else if (operation instanceof RandomRouteOperations.DeleteTopic s) {
            routes.deleteTopic(s.topic(), OPERATOR);
        } else if (operation instanceof RandomRouteOperations.RegisterTopic s) {
            routes.registerTopic(s.topic(), s.queues(), OPERATOR);
        }
    }
}
