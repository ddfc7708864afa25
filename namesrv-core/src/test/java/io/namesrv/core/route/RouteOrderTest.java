package io.namesrv.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.RouteOrder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RouteOrderTest {
    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "rocketmq-broker-" + i).toList();
    }

    private static List<String> sorted(List<String> names, Comparator<String> order) {
        return names.stream().sorted().sorted(order).toList();
    }

    private static List<String> keysAfterAdding(List<String> names, Map<String, String> table) {
        names.forEach(name -> table.put(name, name));
        return List.copyOf(table.keySet());
    }

    @Test
    void route_has_the_order_of_a_hash_map_that_was_filled_in_numerical_order() {
        for (int count = 1; count <= 200; count++) {
            assertThat(sorted(names(count), RouteOrder.APACHE.inRoute(count)))
                    .isEqualTo(keysAfterAdding(names(count), new HashMap<>()));
        }
    }

    @Test
    void group_table_has_the_order_of_a_concurrent_hash_map_before_and_after_it_grows() {
        for (int count : List.of(2, 191, 192)) {
            // These names have consecutive hash codes, so they do not share a bucket.
            List<String> names = IntStream.range(0, count)
                    .mapToObj(i -> "b" + (char) ('A' + i))
                    .toList();

            assertThat(sorted(names, RouteOrder.APACHE.inGroupTable(count)))
                    .isEqualTo(keysAfterAdding(names, new ConcurrentHashMap<>(128)));
        }
    }

    @Test
    void names_with_equal_length_and_hash_code_are_in_alphabetical_order() {
        assertThat(RouteOrder.APACHE.inRoute(2).compare("Aa", "BB")).isNegative();
    }
}
