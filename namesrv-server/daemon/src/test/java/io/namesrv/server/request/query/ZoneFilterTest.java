package io.namesrv.server.request.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicRouteData;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ZoneFilterTest {
    private static BrokerData group(String name, long id, String zone) {
        return new BrokerData("C", name, new TreeMap<>(Map.of(id, name + ":1")), false, zone);
    }

    private static QueueData queue(String name) {
        return new QueueData(name, 4, 4, 6, 0);
    }

    private static final BrokerData REQUESTED_ZONE = group("here", 0, "z1");
    private static final BrokerData OTHER_ZONE = group("there", 0, "z2");
    private static final BrokerData MASTERLESS = group("masterless", 1, "z2");

    private static final TopicRouteData ROUTE = new TopicRouteData(
            List.of(queue("here"), queue("masterless"), queue("there")),
            List.of(REQUESTED_ZONE, MASTERLESS, OTHER_ZONE),
            Map.of("here:1", List.of("f:1"), "there:1", List.of("f:2")),
            new TreeMap<>());

    @Test
    void groups_of_other_zones_are_removed_with_their_queues_and_filter_servers() {
        assertThat(ZoneFilter.filter(ROUTE, "Z1"))
                .isEqualTo(new TopicRouteData(
                        List.of(queue("here"), queue("masterless")),
                        List.of(REQUESTED_ZONE, MASTERLESS),
                        Map.of("here:1", List.of("f:1")),
                        new TreeMap<>()));
    }

    @Test
    void route_can_become_empty() {
        TopicRouteData route =
                new TopicRouteData(List.of(queue("there")), List.of(OTHER_ZONE), Map.of(), new TreeMap<>());

        assertThat(ZoneFilter.filter(route, "z1"))
                .isEqualTo(new TopicRouteData(List.of(), List.of(), Map.of(), new TreeMap<>()));
    }
}
