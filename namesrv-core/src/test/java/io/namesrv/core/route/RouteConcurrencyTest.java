package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.OTHER_CLUSTER;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.BrokerRemovalResult;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs concurrent operations on the same brokers. Whatever their order, the tables must end in a state that some
 * sequential order produces.
 */
class RouteConcurrencyTest {
    private static final int BROKERS = 8;

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop_threads() {
        threads.shutdownNow();
    }

    @Test
    void fault_06_closing_an_old_connection_never_removes_a_new_registration() throws Exception {
        for (int round = 0; round < 300; round++) {
            TestTables tables = new TestTables();
            for (int number = 0; number < BROKERS; number++) {
                tables.register(broker(number), new ConnectionId(100 + number));
            }
            List<Callable<?>> events = new ArrayList<>();
            for (int number = 0; number < BROKERS; number++) {
                int n = number;
                events.add(
                        () -> tables.routes.connectionClosed(Set.of(new ConnectionId(100 + n)), Lease.Close.BY_BROKER));
                events.add(() -> tables.register(broker(n), new ConnectionId(200 + n)));
            }

            runConcurrently(events);

            for (int number = 0; number < BROKERS; number++) {
                assertThat(tables.members("broker-" + number)).isEqualTo(addrs(0, addr(number)));
            }
            assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
        }
    }

    @Test
    void fault_07_broker_with_a_successful_heartbeat_is_not_evicted_by_a_concurrent_scan() throws Exception {
        int heartbeats = 0;
        for (int round = 0; round < 300; round++) {
            TestTables tables = new TestTables();
            for (int number = 0; number < BROKERS; number++) {
                tables.register(broker(number).timeoutMillis(5_000));
            }
            tables.ticker.advance(5_001);
            List<Callable<?>> events = new ArrayList<>();
            for (int number = 0; number < BROKERS; number++) {
                int n = number;
                events.add(() -> tables.routes
                        .heartbeat(CLUSTER, "broker-" + n, addr(n))
                        .dataVersion()
                        .isPresent());
            }
            events.add(() -> tables.routes.scanNotActiveBroker(1).removal());

            List<Object> results = runConcurrently(events);

            BrokerRemovalResult removal = (BrokerRemovalResult) results.get(BROKERS);
            for (int number = 0; number < BROKERS; number++) {
                boolean isRegistered = results.get(number).equals(true);
                BrokerAddrInfo key = new BrokerAddrInfo(CLUSTER, addr(number));
                boolean evicted =
                        removal.brokers().stream().anyMatch(row -> row.key().equals(key));
                assertThat(evicted).as("evicted after a successful heartbeat").isEqualTo(!isRegistered);
                heartbeats += isRegistered ? 1 : 0;
            }
            assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
        }
        assertThat(heartbeats).as("heartbeats before the scan").isPositive();
    }

    @Test
    void members_that_join_and_leave_one_group_concurrently_do_not_overwrite_each_other() throws Exception {
        TestTables tables = new TestTables();
        List<Callable<?>> members = new ArrayList<>();
        for (int number = 0; number < BROKERS; number++) {
            long id = number;
            String addr = addr(number);
            ConnectionId connection = new ConnectionId(100 + id);
            members.add(() -> {
                for (int round = 0; round < 500; round++) {
                    tables.register(master().id(id).addr(addr), connection);
                    assertThat(tables.members(BROKER)).containsEntry(id, addr);
                    tables.routes.unregisterBroker(CLUSTER, BROKER, addr, connection);
                    assertThat(tables.members(BROKER)).doesNotContainKey(id);
                }
                return true;
            });
        }

        runConcurrently(members);

        assertThat(tables.routes.sizes().brokers()).isZero();
        assertThat(tables.topics()).isEmpty();
        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    @Test
    void fault_10_concurrent_changes_never_produce_an_inconsistent_route() throws Exception {
        TestTables tables = new TestTables();
        RegistrationBuilder inFirstCluster = master();
        RegistrationBuilder inOtherCluster = master().cluster(OTHER_CLUSTER);
        tables.register(slave());
        Callable<?> changes = () -> {
            for (int round = 0; round < 400; round++) {
                tables.register(round % 2 == 0 ? inFirstCluster : inOtherCluster);
                tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
                tables.routes.addWritePermOfBroker(BROKER, OPERATOR);
                tables.routes.unregisterBroker(round % 2 == 0 ? CLUSTER : OTHER_CLUSTER, BROKER, MASTER_ADDR, OPERATOR);
            }
            return true;
        };
        Callable<?> queries = () -> {
            for (int round = 0; round < 4_000; round++) {
                Optional<TopicRouteData> route = tables.routes.pickupTopicRouteData("orders", true);
                assertThat(route).isPresent();
                assertThat(route.get().brokerDatas())
                        .hasSize(route.get().queueDatas().size());
                assertThat(tables.routes.clusterInfo().clusterAddrTable()).hasSize(1);
            }
            return true;
        };

        runConcurrently(List.of(changes, queries, queries));

        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    @Test
    void heartbeats_and_renewed_registrations_do_not_wait_for_queries() {
        TestTables tables = new TestTables();
        Registration registration = master().build();

        tables.routes.registerBroker(registration, over(OPERATOR), false, registration);

        boolean accepted = tables.routes.read(() -> CompletableFuture.supplyAsync(
                        () -> tables.routes
                                        .heartbeat(CLUSTER, BROKER, MASTER_ADDR)
                                        .broker()
                                        .isPresent()
                                && tables.routes
                                        .renewRegistration(registration.broker().key(), registration, OPERATOR, false)
                                        .isPresent(),
                        threads)
                .orTimeout(20, TimeUnit.SECONDS)
                .join());

        assertThat(accepted).isTrue();
    }

    @Test
    void concurrent_changes_get_consecutive_versions() throws Exception {
        TestTables tables = new TestTables();
        Queue<RouteChange> changes = new ConcurrentLinkedQueue<>();
        List<Callable<?>> brokers = new ArrayList<>();
        for (int number = 0; number < BROKERS; number++) {
            int n = number;
            brokers.add(() -> {
                for (int round = 0; round < 100; round++) {
                    changes.add(tables.register(broker(n), new ConnectionId(n)).change());
                    changes.add(tables.routes
                            .connectionClosed(Set.of(new ConnectionId(n)), Lease.Close.BY_BROKER)
                            .change());
                }
                return true;
            });
        }

        runConcurrently(brokers);

        RouteReplica replica = new RouteReplica();
        changes.stream()
                .sorted((a, b) -> Long.compare(a.version(), b.version()))
                .forEach(replica::apply);
        replica.assertEqualTo(new RouteTableModel());
        assertThat(tables.routes.publishedVersion()).isEqualTo(changes.size());
    }

    private static RegistrationBuilder broker(int number) {
        return master().name("broker-" + number).addr(addr(number));
    }

    private static String addr(int number) {
        return "10.0.2." + number + ":10911";
    }

    /** Runs all tasks concurrently and returns their results. */
    private List<Object> runConcurrently(List<? extends Callable<?>> events) throws Exception {
        CyclicBarrier start = new CyclicBarrier(events.size());
        List<Future<?>> futures = new ArrayList<>();
        for (Callable<?> event : events) {
            futures.add(threads.submit(() -> {
                start.await();
                return event.call();
            }));
        }
        List<Object> results = new ArrayList<>();
        for (Future<?> event : futures) {
            results.add(event.get(50, TimeUnit.SECONDS));
        }
        return results;
    }
}
