package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CLUSTER;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static io.namesrv.core.route.SampleBrokers.topicWithSysFlag;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.core.data.BrokerMemberGroup;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.data.TopicSysFlag;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the lists of topics, clusters and members. */
class TopicListQueriesTest {
    private final TestTables tables = new TestTables();

    @Test
    void topic_list_has_no_duplicates() {
        tables.register(master());
        tables.register(otherMaster());

        assertThat(tables.routes.allTopicList()).containsExactlyInAnyOrder("orders", "TBW102");
    }

    @Test
    void topics_of_a_cluster_have_no_duplicates() {
        tables.register(master());
        tables.register(otherMaster().topics(topic("orders"), topic("more")));
        tables.register(master().name("broker-c")
                .addr("10.0.0.9:10911")
                .cluster(OTHER_CLUSTER)
                .topics(topic("else"), topic("orders")));

        assertThat(tables.routes.topicsByCluster(CLUSTER)).containsExactlyInAnyOrder("orders", "TBW102", "more");
        assertThat(tables.routes.topicsByCluster(OTHER_CLUSTER)).containsExactlyInAnyOrder("orders", "else");
    }

    @Test
    void unknown_cluster_has_no_topics() {
        tables.register(master());

        assertThat(tables.routes.topicsByCluster("nowhere")).isEmpty();
    }

    @Test
    void system_topics_contain_cluster_and_broker_names_and_an_address() {
        tables.register(master());
        tables.register(slave());

        assertThat(tables.routes.systemTopicList())
                .isEqualTo(new SystemTopics(List.of(BROKER, CLUSTER), Optional.of(MASTER_ADDR)));
    }

    @Test
    void system_topics_are_empty_without_brokers() {
        assertThat(tables.routes.systemTopicList()).isEqualTo(new SystemTopics(List.of(), Optional.empty()));
    }

    @Test
    void system_topics_contain_equal_cluster_and_broker_names_once() {
        tables.register(master().cluster(BROKER));

        assertThat(tables.routes.systemTopicList().names()).containsExactly(BROKER);
    }

    @Test
    void unit_lists_select_topics_by_system_flag() {
        tables.register(master().topics(
                        topicWithSysFlag("plain", 0),
                        topicWithSysFlag("unit", 1),
                        topicWithSysFlag("unit-sub", 2),
                        topicWithSysFlag("both", 3)));

        assertThat(tables.routes.topicsWithSysFlag(TopicSysFlag::isUnit, RouteOrder.APACHE))
                .containsExactlyInAnyOrder("unit", "both");
        assertThat(tables.routes.topicsWithSysFlag(TopicSysFlag::hasUnitSub, RouteOrder.APACHE))
                .containsExactlyInAnyOrder("unit-sub", "both");
        assertThat(tables.routes.topicsWithSysFlag(TopicSysFlag::hasUnitSubUnUnit, RouteOrder.APACHE))
                .containsExactly("unit-sub");
    }

    @Test
    void system_flag_of_the_first_broker_in_the_route_wins() {
        tables.register(otherMaster().topics(topicWithSysFlag("orders", 1), topic("else")));
        tables.register(master().topics(topicWithSysFlag("orders", 2), topic("else")));

        assertThat(tables.routes.topicsWithSysFlag(TopicSysFlag::isUnit, RouteOrder.APACHE))
                .containsExactly("orders");
        assertThat(tables.routes.topicsWithSysFlag(TopicSysFlag::hasUnitSub, RouteOrder.APACHE))
                .isEmpty();
        assertThat(tables.routes.topicsWithSysFlag(TopicSysFlag::isUnit, RouteOrder.NAME))
                .isEmpty();
        assertThat(tables.routes.topicsWithSysFlag(TopicSysFlag::hasUnitSub, RouteOrder.NAME))
                .containsExactly("orders");
    }

    @Test
    void group_members_are_returned_with_the_requested_cluster() {
        tables.register(master());
        tables.register(slave());

        assertThat(tables.routes.brokerMemberGroup("any cluster", BROKER))
                .isEqualTo(new BrokerMemberGroup("any cluster", BROKER, addrs(0, MASTER_ADDR, 1, SLAVE_ADDR)));
    }

    @Test
    void unknown_group_has_no_members() {
        assertThat(tables.routes.brokerMemberGroup(CLUSTER, OTHER_BROKER))
                .isEqualTo(new BrokerMemberGroup(CLUSTER, OTHER_BROKER, new TreeMap<>()));
    }

    @Test
    void cluster_info_is_immutable() {
        tables.register(master());
        ClusterInfo clusterInfo = tables.routes.clusterInfo();

        tables.register(otherMaster());

        assertThat(clusterInfo.brokerAddrTable().keySet()).containsExactly(BROKER);
        assertThat(clusterInfo.clusterAddrTable().get(CLUSTER)).containsExactly(BROKER);
        assertThatThrownBy(() -> clusterInfo.brokerAddrTable().clear())
                .isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> clusterInfo.clusterAddrTable().clear())
                .isInstanceOf(UnsupportedOperationException.class);
    }
}
