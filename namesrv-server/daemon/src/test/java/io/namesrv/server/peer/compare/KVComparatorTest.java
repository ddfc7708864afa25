package io.namesrv.server.peer.compare;

import static io.namesrv.server.peer.compare.ClusterInfos.both;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KVComparatorTest {
    private static List<String> texts(Map<String, String> one, Map<String, String> other) {
        Map<String, SortedMap<String, String>> tables = both(new TreeMap<>(one), new TreeMap<>(other));
        DifferenceCollector differences = new DifferenceCollector(100);
        KVComparator.compare("NS", tables).forEach(differences::add);
        return differences.differences().stream().map(Difference::text).toList();
    }

    @Test
    void equal_and_empty_namespaces_have_no_difference() {
        assertThat(texts(Map.of("k", "v"), Map.of("k", "v"))).isEmpty();
        assertThat(texts(Map.of(), Map.of())).isEmpty();
    }

    @Test
    void different_and_missing_keys_are_reported_with_their_values() {
        assertThat(texts(Map.of("k1", "v", "k2", "same", "k3", "x"), Map.of("k1", "w", "k2", "same")))
                .containsExactly("NS/k1: \"v\" at ns1; \"w\" at ns2", "NS/k3: \"x\" at ns1; missing at ns2");
    }

    @Test
    void missing_namespace_is_one_difference() {
        assertThat(texts(Map.of(), Map.of("k1", "v", "k2", "v")))
                .containsExactly("namespace NS: missing at ns1; 2 keys at ns2");
    }

    @Test
    void keys_of_the_other_servers_are_compared_if_one_lacks_the_namespace() {
        Map<String, SortedMap<String, String>> tables = new TreeMap<>(Map.of(
                "ns1", new TreeMap<>(Map.of("k1", "v", "k2", "same", "k3", "x")),
                "ns2", new TreeMap<>(Map.of("k1", "w", "k2", "same")),
                "ns3", new TreeMap<>()));

        assertThat(KVComparator.compare("NS", tables))
                .map(Difference::text)
                .containsExactly(
                        "namespace NS: 3 keys at ns1; 2 keys at ns2; missing at ns3",
                        "NS/k1: \"v\" at ns1; \"w\" at ns2; missing at ns3",
                        "NS/k3: \"x\" at ns1; missing at ns2, ns3");
    }

    @Test
    void long_values_with_different_ends_have_different_descriptions() {
        String start = "x".repeat(5_000);

        assertThat(texts(Map.of("k", start + 1), Map.of("k", start + 2)))
                .singleElement()
                .asString()
                .hasSizeLessThan(500)
                .contains("at ns1", "at ns2", "5001 characters");
    }
}
