package io.namesrv.server.peer.compare;

import static io.namesrv.server.peer.compare.ClusterInfos.both;
import static io.namesrv.server.peer.compare.ClusterInfos.clusters;
import static io.namesrv.server.peer.compare.ClusterInfos.group;
import static io.namesrv.server.peer.compare.ClusterInfos.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.ClusterInfo;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BrokerComparatorTest {
    private static List<String> texts(ClusterInfo one, ClusterInfo other) {
        DifferenceCollector differences = new DifferenceCollector(100);
        new BrokerComparator(both(one, other)).differences().forEach(differences::add);
        return differences.differences().stream().map(Difference::text).toList();
    }

    @Test
    void equal_clusters_have_no_difference() {
        ClusterInfo info = clusters(master("b1", "a:1"), group("c2", "b2", Map.of(0L, "a:2", 1L, "a:3")));

        assertThat(texts(info, info)).isEmpty();
    }

    @Test
    void missing_members_are_one_difference_per_group() {
        assertThat(texts(
                        clusters(master("b1", "a:1"), group("c1", "b2", Map.of(0L, "a:2", 1L, "a:3"))),
                        clusters(master("b1", "a:1"))))
                .containsExactly("b2/0 a:2, b2/1 a:3 is missing at ns2");
        assertThat(texts(
                        clusters(group("c1", "b2", Map.of(0L, "a:2"))),
                        clusters(group("c1", "b2", Map.of(0L, "a:2", 1L, "a:3")))))
                .containsExactly("b2/1 a:3 is missing at ns1");
    }

    @Test
    void missing_cluster_is_one_difference_with_its_brokers() {
        assertThat(texts(
                        clusters(
                                master("b1", "a:1"),
                                group("c2", "b2", Map.of(0L, "a:2")),
                                group("c2", "b3", Map.of(0L, "a:3"))),
                        clusters(master("b1", "a:1"))))
                .containsExactly("cluster c2 (b2, b3) is missing at ns2");
    }

    @Test
    void different_addresses_are_reported() {
        assertThat(texts(clusters(master("b1", "a:1")), clusters(master("b1", "a:9"))))
                .containsExactly("address of b1/0: a:1 at ns1; a:9 at ns2");
    }

    @Test
    void broker_in_another_cluster_is_reported() {
        assertThat(texts(
                        clusters(master("b0", "a:0"), master("b1", "a:1"), group("c2", "b2", Map.of(0L, "a:2"))),
                        clusters(
                                master("b0", "a:0"),
                                group("c2", "b1", Map.of(0L, "a:1")),
                                group("c2", "b2", Map.of(0L, "a:2")))))
                .containsExactly("cluster of b1: c1 at ns1; c2 at ns2");
    }

    @Test
    void control_characters_in_names_are_escaped() {
        assertThat(texts(clusters(master("b\u001b[2J", "a:1"), master("b2", "a:2")), clusters(master("b2", "a:2"))))
                .containsExactly("b\\u001B[2J/0 a:1 is missing at ns2");
    }
}
