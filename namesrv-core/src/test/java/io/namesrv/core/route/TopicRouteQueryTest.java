package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CLUSTER;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.group;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.route;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TopicRouteQueryTest {
    private final TestTables tables = new TestTables();

    @Test
    void unknown_topic_has_no_route() {
        tables.register(master());

        assertThat(tables.routes.pickupTopicRouteData("unknown", false)).isEmpty();
        assertThat(tables.routes.pickupTopicRouteData("unknown", true)).isEmpty();
    }

    @Test
    void route_contains_queues_groups_filter_servers_and_mappings_sorted_by_broker_name() {
        tables.register(otherMaster().cluster(OTHER_CLUSTER).zone("z1").mappings(mapping("orders", OTHER_BROKER, 2)));
        tables.register(master().filterServers("10.0.0.1:1").mappings(mapping("orders", BROKER, 1)));
        tables.register(slave());

        TopicRouteData route = tables.route("orders");

        assertThat(route)
                .isEqualTo(new TopicRouteData(
                        List.of(ORDERS.queuesOn(BROKER), ORDERS.queuesOn(OTHER_BROKER)),
                        List.of(
                                group(addrs(0, MASTER_ADDR, 1, SLAVE_ADDR)),
                                new BrokerData(OTHER_CLUSTER, OTHER_BROKER, addrs(0, THIRD_ADDR), false, "z1")),
                        Map.of(MASTER_ADDR, List.of("10.0.0.1:1")),
                        new TreeMap<>(Map.of(
                                BROKER, mapping("orders", BROKER, 1),
                                OTHER_BROKER, mapping("orders", OTHER_BROKER, 2)))));
    }

    @Test
    void route_excludes_filter_servers_of_brokers_without_the_topic() {
        tables.register(master().filterServers("10.0.0.1:1"));
        tables.register(otherMaster().topics(topic("else"), topic("more")).filterServers("10.0.0.3:1"));

        assertThat(tables.route("orders").filterServerTable()).isEqualTo(Map.of(MASTER_ADDR, List.of("10.0.0.1:1")));
    }

    @Test
    void route_excludes_filter_servers_of_the_same_address_in_another_cluster() {
        tables.register(master());
        tables.register(otherMaster()
                .cluster(OTHER_CLUSTER)
                .addr(MASTER_ADDR)
                .filterServers("10.0.0.3:1")
                .topics());

        assertThat(tables.route("orders").filterServerTable()).isEmpty();
    }

    @Test
    void group_without_acting_master_support_is_returned_unchanged() {
        tables.register(slave());

        assertThat(tables.route("orders")).isEqualTo(route(ORDERS.queuesOn(BROKER), group(addrs(1, SLAVE_ADDR))));
        assertThat(tables.actingRoute("orders")).isEqualTo(tables.route("orders"));
    }

    // ---- acting master

    @Test
    void smallest_id_acts_as_master_when_the_master_is_missing() {
        tables.register(slave().acting());
        tables.register(slave().acting().id(2).addr(THIRD_ADDR));

        TopicRouteData route = tables.actingRoute("orders");

        assertThat(route)
                .isEqualTo(route(
                        new QueueData(BROKER, 4, 4, 4, 0),
                        new BrokerData(CLUSTER, BROKER, addrs(0, SLAVE_ADDR, 2, THIRD_ADDR), true, "")));
    }

    @Test
    void tables_keep_the_registered_id_of_an_acting_master() {
        tables.register(slave().acting());

        tables.actingRoute("orders");

        assertThat(tables.members(BROKER)).isEqualTo(addrs(1, SLAVE_ADDR));
        assertThat(tables.routes.clusterInfo().brokerAddrTable())
                .isEqualTo(
                        new TreeMap<>(Map.of(BROKER, new BrokerData(CLUSTER, BROKER, addrs(1, SLAVE_ADDR), true, ""))));
    }

    @Test
    void route_without_acting_master_support_removes_the_write_bit_and_keeps_the_registered_ids() {
        tables.register(slave().acting());

        TopicRouteData route = tables.route("orders");

        assertThat(route)
                .isEqualTo(route(
                        new QueueData(BROKER, 4, 4, 4, 0),
                        new BrokerData(CLUSTER, BROKER, addrs(1, SLAVE_ADDR), true, "")));
    }

    @Test
    void group_with_a_master_is_returned_unchanged() {
        tables.register(master().acting());
        tables.register(slave().acting());

        TopicRouteData route = tables.actingRoute("orders");

        assertThat(route)
                .isEqualTo(route(
                        ORDERS.queuesOn(BROKER),
                        new BrokerData(CLUSTER, BROKER, addrs(0, MASTER_ADDR, 1, SLAVE_ADDR), true, "")));
    }

    @Test
    void only_groups_without_a_master_have_an_acting_master() {
        tables.register(slave().acting());
        tables.register(otherMaster());
        tables.register(otherMaster().id(1).addr("10.0.0.4:10911"));

        TopicRouteData route = tables.actingRoute("orders");

        assertThat(route.queueDatas())
                .containsExactly(new QueueData(BROKER, 4, 4, 4, 0), ORDERS.queuesOn(OTHER_BROKER));
        assertThat(route.brokerDatas())
                .containsExactly(
                        new BrokerData(CLUSTER, BROKER, addrs(0, SLAVE_ADDR), true, ""),
                        new BrokerData(CLUSTER, OTHER_BROKER, addrs(0, THIRD_ADDR, 1, "10.0.0.4:10911"), false, ""));
    }

    @Test
    void route_for_group_members_contains_the_registered_ids() {
        String topic = "rmq_sys_SYNC_BROKER_MEMBER_" + BROKER;
        tables.register(slave().acting().topics(topic(topic), ORDERS));

        TopicRouteData route = tables.actingRoute(topic);

        assertThat(route.brokerDatas())
                .containsExactly(new BrokerData(CLUSTER, BROKER, addrs(1, SLAVE_ADDR), true, ""));
    }

    @Test
    void adding_write_permission_has_no_effect_while_the_master_is_missing() {
        tables.register(slave().acting());

        tables.routes.addWritePermOfBroker(BROKER, OPERATOR);

        assertThat(tables.perm("orders")).contains(4);
    }

    /** The permissions must be the same as before the master was removed. */
    @Test
    void returning_master_restores_the_registered_permissions() {
        tables.register(master().acting());
        tables.register(slave().acting());
        TopicRouteData before = tables.actingRoute("TBW102");
        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, OPERATOR);

        tables.register(master().acting());

        assertThat(tables.actingRoute("TBW102")).isEqualTo(before);
    }

    // ---- results

    @Test
    void route_is_immutable() {
        tables.register(master().filterServers("10.0.0.1:1").mappings(mapping("orders", BROKER, 1)));
        TopicRouteData route = tables.route("orders");
        TopicRouteData copy = new TopicRouteData(
                List.copyOf(route.queueDatas()),
                List.copyOf(route.brokerDatas()),
                Map.copyOf(route.filterServerTable()),
                new TreeMap<>(route.topicQueueMappingByBroker()));

        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, OPERATOR);

        assertThat(route).isEqualTo(copy);
        assertThatThrownBy(() -> route.queueDatas().clear()).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> route.brokerDatas().get(0).brokerAddrs().clear())
                .isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> route.topicQueueMappingByBroker().clear())
                .isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void groups_are_listed_in_the_requested_order() {
        tables.register(master());
        tables.register(otherMaster());

        TopicRouteData route = tables.routes
                .pickupTopicRouteData("orders", false, RouteOrder.APACHE)
                .route()
                .orElseThrow();

        assertThat(route.queueDatas()).extracting(QueueData::brokerName).containsExactly(OTHER_BROKER, BROKER);
    }
}
