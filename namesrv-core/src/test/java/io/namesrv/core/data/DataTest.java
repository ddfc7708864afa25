package io.namesrv.core.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests that records copy the collections that they are created from, and validate their values. */
class DataTest {
    @Test
    void broker_group_requires_an_address() {
        assertThatThrownBy(() -> new BrokerData("c", "broker-a", new TreeMap<>(), false, ""))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("broker group has no addresses: broker-a");
    }

    @Test
    void broker_group_copies_its_addresses() {
        SortedMap<Long, String> addrs = new TreeMap<>(Map.of(0L, "a"));
        BrokerData group = new BrokerData("c", "broker-a", addrs, false, "");

        addrs.put(1L, "b");

        assertThat(group.brokerAddrs()).isEqualTo(Map.of(0L, "a"));
    }

    @Test
    void acting_master_gets_the_id_of_the_master() {
        BrokerData group = new BrokerData("c", "broker-a", new TreeMap<>(Map.of(1L, "a", 2L, "b")), true, "z");

        assertThat(group.withMinimumAsMaster())
                .isEqualTo(new BrokerData("c", "broker-a", new TreeMap<>(Map.of(0L, "a", 2L, "b")), true, "z"));
    }

    @Test
    void registration_copies_its_collections() {
        List<TopicConfig> topics = new ArrayList<>(List.of(new TopicConfig("orders", 4, 4, 6, 0)));
        Set<String> skipped = new HashSet<>(Set.of("bad"));
        List<String> filterServers = new ArrayList<>(List.of("f"));
        TopicTable table = new TopicTable(DataVersion.NONE, 2, topics, skipped, List.of());
        FilterServers stated = new FilterServers(true, filterServers);

        topics.clear();
        skipped.clear();
        filterServers.clear();

        assertThat(table)
                .isEqualTo(new TopicTable(
                        DataVersion.NONE, 2, List.of(new TopicConfig("orders", 4, 4, 6, 0)), Set.of("bad"), List.of()));
        assertThat(stated).isEqualTo(new FilterServers(true, List.of("f")));
    }
}
