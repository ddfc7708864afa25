package io.namesrv.core.route;

import static io.namesrv.core.testing.TestRoutes.over;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerIdentityPolicy;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RegisterBrokerResult;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RegisterTopicResult;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.TestRoutes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Test data: a 5.x master, its slave and another master, each with two topics and without acting-master support by
 * default.
 */
final class SampleBrokers {
    static final String CLUSTER = "cluster-1";
    static final String OTHER_CLUSTER = "cluster-2";
    static final String BROKER = "broker-a";
    static final String OTHER_BROKER = "broker-b";
    static final String MASTER_ADDR = "10.0.0.1:10911";
    static final String SLAVE_ADDR = "10.0.0.2:10911";
    static final String THIRD_ADDR = "10.0.0.3:10911";
    static final ConnectionId CONNECTION = new ConnectionId(1);
    static final ConnectionId OTHER_CONNECTION = new ConnectionId(2);
    static final ConnectionId OPERATOR = new ConnectionId(99);
    static final DataVersion VERSION = new DataVersion(0, 1_700_000_000_000L, 3);
    static final DataVersion NEXT_VERSION = new DataVersion(0, 1_700_000_000_000L, 4);
    static final TopicConfig ORDERS = topic("orders");
    static final TopicConfig TBW102 = new TopicConfig("TBW102", 8, 8, 7, 0);

    private SampleBrokers() {}

    /** Returns the registration of the master of broker-a. */
    static RegistrationBuilder master() {
        return new RegistrationBuilder();
    }

    static RegistrationBuilder actingMaster() {
        return master().acting().haServerAddr("10.0.0.1:10912");
    }

    /** Returns the registration of the slave of broker-a with id 1. */
    static RegistrationBuilder slave() {
        return new RegistrationBuilder().id(1).addr(SLAVE_ADDR);
    }

    /** Returns the registration of the master of broker-b, which has its own address. */
    static RegistrationBuilder otherMaster() {
        return new RegistrationBuilder().name(OTHER_BROKER).addr(THIRD_ADDR);
    }

    /** Returns a topic with read and write permission and four queues of each kind. */
    static TopicConfig topic(String name) {
        return new TopicConfig(name, 4, 4, 6, 0);
    }

    static TopicConfig topicWithPerm(String name, int perm) {
        return new TopicConfig(name, 4, 4, perm, 0);
    }

    static TopicConfig topicWithSysFlag(String name, int sysFlag) {
        return new TopicConfig(name, 4, 4, 6, sysFlag);
    }

    static DataVersion stateVersion(long stateVersion) {
        return new DataVersion(stateVersion, VERSION.timestamp(), VERSION.counter());
    }

    static TopicQueueMappingInfo mapping(String topic, String brokerName, long epoch) {
        return new TopicQueueMappingInfo(
                topic, "__global__", 2, brokerName, epoch, false, new TreeMap<>(Map.of(0, 0, 1, 1)));
    }

    static SortedMap<Long, String> addrs(long id, String addr) {
        return new TreeMap<>(Map.of(id, addr));
    }

    static SortedMap<Long, String> addrs(long id, String addr, long otherId, String otherAddr) {
        return new TreeMap<>(Map.of(id, addr, otherId, otherAddr));
    }

    static BrokerData group(SortedMap<Long, String> addrs) {
        return new BrokerData(CLUSTER, BROKER, addrs, false, "");
    }

    /** Returns the route of a topic on a single broker group. */
    static TopicRouteData route(QueueData queue, BrokerData group) {
        return new TopicRouteData(List.of(queue), List.of(group), Map.of(), new TreeMap<>());
    }

    static BrokerLiveInfo liveRow(Registration registration, long lastSeen) {
        return TestRoutes.registered(registration.broker(), registration.table().dataVersion(), CONNECTION, lastSeen);
    }

    /** Applies a registration to tables that have no lock. */
    static RegisterBrokerResult register(RouteTables tables, Registration registration, ConnectionId connection) {
        return register(tables, registration, connection, new RegistrationTopicWriter(tables, registration));
    }

    static RegisterBrokerResult register(
            RouteTables tables, Registration registration, ConnectionId connection, RegistrationTopicWriter topics) {
        return new RegisterBrokerOperation(tables, registration, new RequestOrigin(connection, "", 0), 0)
                .apply(BrokerIdentityPolicy.LATEST, topics, false, null);
    }

    /** Builds a broker registration. */
    static final class RegistrationBuilder {
        private String cluster = CLUSTER;
        private String name = BROKER;
        private long id;
        private String addr = MASTER_ADDR;
        private String haServerAddr = "";
        private ActingMasterSupport actingMaster = ActingMasterSupport.DISABLED;
        private String zone = "";
        private long timeoutMillis = 120_000;
        private DataVersion version = VERSION;
        private List<TopicConfig> topics = List.of(ORDERS, TBW102);
        private Set<String> skipped = Set.of();
        private List<TopicQueueMappingInfo> mappings = List.of();
        private FilterServers filterServers = FilterServers.NONE;

        RegistrationBuilder cluster(String value) {
            cluster = value;
            return this;
        }

        RegistrationBuilder name(String value) {
            name = value;
            return this;
        }

        RegistrationBuilder id(long value) {
            id = value;
            return this;
        }

        RegistrationBuilder addr(String value) {
            addr = value;
            return this;
        }

        RegistrationBuilder haServerAddr(String value) {
            haServerAddr = value;
            return this;
        }

        /** Makes this a 4.x broker, which does not specify acting-master support. */
        RegistrationBuilder old() {
            return actingMaster(ActingMasterSupport.UNSPECIFIED);
        }

        RegistrationBuilder acting() {
            return actingMaster(ActingMasterSupport.ENABLED);
        }

        RegistrationBuilder actingMaster(ActingMasterSupport value) {
            actingMaster = value;
            return this;
        }

        RegistrationBuilder zone(String value) {
            zone = value;
            return this;
        }

        RegistrationBuilder timeoutMillis(long value) {
            timeoutMillis = value;
            return this;
        }

        RegistrationBuilder version(DataVersion value) {
            version = value;
            return this;
        }

        RegistrationBuilder topics(TopicConfig... values) {
            topics = List.of(values);
            return this;
        }

        RegistrationBuilder topics(List<TopicConfig> values) {
            topics = values;
            return this;
        }

        /** Sets the names of invalid topics in the request body. */
        RegistrationBuilder skipped(String... values) {
            skipped = Set.of(values);
            return this;
        }

        RegistrationBuilder mappings(TopicQueueMappingInfo... values) {
            mappings = List.of(values);
            return this;
        }

        RegistrationBuilder mappings(List<TopicQueueMappingInfo> values) {
            mappings = values;
            return this;
        }

        RegistrationBuilder filterServers(String... values) {
            return filterServers(new FilterServers(true, List.of(values)));
        }

        RegistrationBuilder filterServers(FilterServers value) {
            filterServers = value;
            return this;
        }

        Registration build() {
            return new Registration(
                    new Registration.Broker(cluster, name, id, addr, haServerAddr, actingMaster, zone, timeoutMillis),
                    new TopicTable(version, topics.size() + skipped.size(), topics, skipped, mappings),
                    filterServers);
        }
    }

    /** Empty tables with their own clock, and helper methods for tests. */
    static final class TestTables {
        final FakeMonotonicClock ticker = new FakeMonotonicClock(1_000);
        private final RouteTableLimits limits;
        RouteInfoManager routes;

        TestTables() {
            this(RouteTableLimits.NONE);
        }

        TestTables(RouteTableLimits limits) {
            this.limits = limits;
            routes = TestRoutes.create(new PauseAwareClock(ticker), limits);
        }

        /** Replaces the tables by new ones that are restored from a snapshot. */
        void restart() {
            RouteSnapshot snapshot = routes.snapshot();
            routes = TestRoutes.create(new PauseAwareClock(ticker), limits);
            routes.restore(snapshot, 120_000);
        }

        /** Registers a single topic; fails if a limit rejects it. */
        RouteChange registerTopic(String topic, List<QueueData> queues) {
            if (routes.registerTopic(topic, queues, OPERATOR) instanceof RegisterTopicResult.Done done) {
                return done.change();
            }
            throw new AssertionError("topic was rejected: " + topic);
        }

        /** Registers a broker over {@link #CONNECTION}; fails if it is rejected. */
        Registered register(RegistrationBuilder broker) {
            return register(broker, CONNECTION);
        }

        Registered register(RegistrationBuilder broker, ConnectionId connection) {
            return accepted(routes.registerBroker(broker.build(), over(connection), false, null));
        }

        /** Registers a broker with {@code deleteTopicWithBrokerRegistration}. */
        Registered registerDeletingMissing(RegistrationBuilder broker) {
            return accepted(routes.registerBroker(broker.build(), over(CONNECTION), true, null));
        }

        RegisterBrokerResult offer(RegistrationBuilder broker) {
            return routes.registerBroker(broker.build(), over(OTHER_CONNECTION), false, null);
        }

        private static Registered accepted(RegisterBrokerResult result) {
            if (result instanceof Registered registered) {
                return registered;
            }
            throw new AssertionError("registration was rejected: " + result);
        }

        TopicRouteData route(String topic) {
            return routes.pickupTopicRouteData(topic, false).orElseThrow();
        }

        TopicRouteData actingRoute(String topic) {
            return routes.pickupTopicRouteData(topic, true).orElseThrow();
        }

        /** Returns the visible permission of the topic on broker-a; empty if it has no queues there. */
        Optional<Integer> perm(String topic) {
            return routes.pickupTopicRouteData(topic, false)
                    .flatMap(route -> route.queueDatas().stream()
                            .filter(queue -> queue.brokerName().equals(BROKER))
                            .findFirst())
                    .map(QueueData::perm);
        }

        SortedMap<Long, String> members(String brokerName) {
            return routes.brokerMemberGroup("", brokerName).brokerAddrs();
        }

        List<String> topics() {
            return routes.allTopicList().stream().sorted().toList();
        }

        QueryResults queryAll() {
            return QueryResults.of(routes);
        }
    }

    /** Everything that queries return, for comparison before and after an operation. */
    record QueryResults(
            long version,
            RouteTableSizes sizes,
            ClusterInfo clusters,
            Map<String, TopicRouteData> routes,
            Map<String, TopicRouteData> actingRoutes,
            Map<String, Long> topicVersions,
            List<String> violations) {
        static QueryResults of(RouteInfoManager routes) {
            Map<String, TopicRouteData> plain = new TreeMap<>();
            Map<String, TopicRouteData> acting = new TreeMap<>();
            Map<String, Long> versions = new TreeMap<>();
            for (String topic : new ArrayList<>(routes.allTopicList())) {
                plain.put(topic, routes.pickupTopicRouteData(topic, false).orElseThrow());
                acting.put(topic, routes.pickupTopicRouteData(topic, true).orElseThrow());
                versions.put(topic, routes.topicVersion(topic));
            }
            return new QueryResults(
                    routes.publishedVersion(),
                    routes.sizes(),
                    routes.clusterInfo(),
                    plain,
                    acting,
                    versions,
                    RouteInvariants.violations(routes));
        }
    }
}
