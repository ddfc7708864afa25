package io.namesrv.core.route;

import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.RegisterBrokerResult;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RegistrationRenewal;
import io.namesrv.core.data.RouteChangeBatch;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.route.RandomRouteOperations.Add;
import io.namesrv.core.route.RandomRouteOperations.Close;
import io.namesrv.core.route.RandomRouteOperations.DeleteTopic;
import io.namesrv.core.route.RandomRouteOperations.DeleteTopicInCluster;
import io.namesrv.core.route.RandomRouteOperations.Heartbeat;
import io.namesrv.core.route.RandomRouteOperations.Operation;
import io.namesrv.core.route.RandomRouteOperations.OrderConfig;
import io.namesrv.core.route.RandomRouteOperations.Pause;
import io.namesrv.core.route.RandomRouteOperations.Query;
import io.namesrv.core.route.RandomRouteOperations.Register;
import io.namesrv.core.route.RandomRouteOperations.RegisterTopic;
import io.namesrv.core.route.RandomRouteOperations.Restart;
import io.namesrv.core.route.RandomRouteOperations.Scan;
import io.namesrv.core.route.RandomRouteOperations.Unregister;
import io.namesrv.core.route.RandomRouteOperations.Wipe;
import io.namesrv.core.route.RandomRouteOperations.Withhold;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.HasLongRun;
import io.namesrv.core.testing.Rounds;
import io.namesrv.core.testing.TestRoutes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Runs random operations on tables that renew identical registrations and on tables that process every registration.
 * Both must return the same results.
 */
class RegistrationRenewalPropertyTest {
    /** The number of random sequences; raise it with {@code -Dproperty.sequences=5000}. */
    private static final int SEQUENCES = Integer.getInteger("property.sequences", Rounds.of(15, 150));

    private static final int OPERATIONS = 150;
    private static final ConnectionId OPERATOR = new ConnectionId(99);

    @Test
    @HasLongRun
    void renewal_has_the_same_result_as_a_full_registration() {
        int renewals = 0;
        for (long seed = 1; seed <= SEQUENCES; seed++) {
            Run run = new Run(seed);
            run.execute();
            renewals += run.renewals;
        }
        assertThat(renewals).isGreaterThan(SEQUENCES * OPERATIONS / 20);
    }

    private static final class Run {
        private final long seed;
        private final Random random;
        private final RandomRouteOperations operations;
        private final FakeMonotonicClock ticker = new FakeMonotonicClock();
        private final PauseAwareClock clock = new PauseAwareClock(ticker);
        private final List<Register> recentRegistrations = new ArrayList<>();
        private RouteInfoManager caching = tables();
        private RouteInfoManager decoding = tables();
        private int renewals;

        Run(long seed) {
            this.seed = seed;
            this.random = new Random(-seed);
            this.operations = new RandomRouteOperations(seed);
            clock.tick();
        }

        private RouteInfoManager tables() {
            RouteInfoManager routes = TestRoutes.create(clock, RouteTableLimits.NONE);
            routes.collectChanges(Integer.MAX_VALUE);
            return routes;
        }

        void execute() {
            for (int number = 1; number <= OPERATIONS; number++) {
                Operation operation = nextOperation();
                String context = "seed " + seed + ", step " + number + ", " + operation;
                if (operation instanceof Register register) {
                    register(register, context);
                } else {
                    assertSame(context, apply(caching, operation, true), apply(decoding, operation, false));
                }
                compare(context);
            }
        }

        /**
         * Returns a recent registration in half of the cases, because brokers send the same registration again and
         * again.
         */
        private Operation nextOperation() {
            if (recentRegistrations.isEmpty() || random.nextInt(100) < 50) {
                Operation operation = operations.next();
                if (operation instanceof Register register) {
                    recentRegistrations.add(register);
                    if (recentRegistrations.size() > 4) {
                        recentRegistrations.remove(0);
                    }
                }
                return operation;
            }
            return recentRegistrations.get(random.nextInt(recentRegistrations.size()));
        }

        private void register(Register operation, String context) {
            Registration fingerprint = operation.registration();
            Optional<RegistrationRenewal> renewal = caching.renewRegistration(
                    fingerprint.broker().key(), fingerprint, operation.connection(), operation.deleteMissing());
            renewal.ifPresent(known -> assertSame(
                    context, known.topics(), operation.registration().table().summary()));
            renewals += renewal.isPresent() ? 1 : 0;
            RegisterBrokerResult result = renewal.<RegisterBrokerResult>map(RegistrationRenewal::result)
                    .orElseGet(() -> caching.registerBroker(
                            operation.registration(),
                            over(operation.connection()),
                            operation.deleteMissing(),
                            fingerprint));
            assertSame(
                    context,
                    result,
                    decoding.registerBroker(
                            operation.registration(), over(operation.connection()), operation.deleteMissing(), null));
        }

        private void compare(String context) {
            assertSame(context, queryAll(caching), queryAll(decoding));
            assertSame(context, RouteInvariants.violations(caching), List.of());
            assertSame(context, content(caching.snapshot()), content(decoding.snapshot()));
            assertSame(context, caching.bytes(), decoding.bytes());
            RouteChangeBatch changes = caching.drainChanges();
            assertSame(context, changes, decoding.drainChanges());
        }

        private static List<Object> queryAll(RouteInfoManager routes) {
            List<Object> results =
                    new ArrayList<>(List.of(routes.publishedVersion(), routes.sizes(), routes.clusterInfo()));
            for (String topic : RandomRouteOperations.TOPICS) {
                results.add(routes.versionedRoute(topic, false));
                results.add(routes.versionedRoute(topic, true));
            }
            for (String name : RandomRouteOperations.NAMES) {
                results.add(routes.brokerMemberGroup("any", name));
            }
            return results;
        }

        /** Returns the contents of a snapshot without their order. */
        private static Set<Object> content(RouteSnapshot snapshot) {
            Set<Object> content = new HashSet<>(snapshot.members());
            content.addAll(snapshot.topics());
            content.addAll(snapshot.mappings());
            return content;
        }

        private static void assertSame(String context, Object actual, Object expected) {
            if (!actual.equals(expected)) {
                assertThat(actual).as(context).isEqualTo(expected);
            }
        }

        private Object apply(RouteInfoManager routes, Operation operation, boolean timePasses) {
            if (operation instanceof Unregister s) {
                return routes.unregisterBroker(s.cluster(), s.name(), s.addr(), OPERATOR);
            }
            if (operation instanceof Close s) {
                return routes.connectionClosed(Set.of(s.connection()), Lease.Close.BY_BROKER);
            }
            if (operation instanceof Scan s) {
                ticker.advance(timePasses ? s.millisLater() : 0, clock);
                return routes.scanNotActiveBroker(s.evictionMisses());
            }
            if (operation instanceof Pause s) {
                ticker.advance(timePasses ? s.millis() : 0);
                return clock.millis();
            }
            if (operation instanceof Heartbeat s) {
                return routes.heartbeat(s.cluster(), s.name(), s.addr());
            }
            if (operation instanceof Query s) {
                return routes.heartbeat(s.cluster(), s.name(), s.addr());
            }
            if (operation instanceof Wipe s) {
                return routes.wipeWritePermOfBroker(s.name(), OPERATOR);
            }
            if (operation instanceof Add s) {
                return routes.addWritePermOfBroker(s.name(), OPERATOR);
            }
            if (operation instanceof Withhold s) {
                return routes.withholdWritePerm(s.names());
            }
            if (operation instanceof DeleteTopic s) {
                return routes.deleteTopic(s.topic(), OPERATOR);
            }
            if (operation instanceof DeleteTopicInCluster s) {
                return routes.deleteTopic(s.topic(), s.cluster(), OPERATOR);
            }
            if (operation instanceof OrderConfig s) {
                return routes.orderConfigChanged(List.of(s.topic()));
            }
            if (operation instanceof RegisterTopic s) {
                return routes.registerTopic(s.topic(), s.queues(), OPERATOR);
            }
            return restart((Restart) operation, routes);
        }

        private Object restart(Restart operation, RouteInfoManager routes) {
            RouteSnapshot snapshot = routes.snapshot();
            RouteInfoManager newTables = tables();
            if (routes == caching) {
                caching = newTables;
            } else {
                decoding = newTables;
            }
            return List.of(operation, newTables.restore(snapshot, 120_000));
        }
    }
}
