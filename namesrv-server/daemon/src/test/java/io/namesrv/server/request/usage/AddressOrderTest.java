package io.namesrv.server.request.usage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AddressOrderTest {
    @Test
    void numbers_are_compared_by_value() {
        List<String> sorted = List.of(
                "[::9]:80",
                "[::f]:80",
                "[::1a]:80",
                "9.0.0.1:80",
                "10.0.0.1:9999",
                "10.0.0.1:10000",
                "10.0.0.2:80",
                "10.0.0.10:80",
                "10.0.1.1:80");

        for (String first : sorted) {
            for (String second : sorted) {
                assertThat(Integer.signum(AddressOrder.compare(first, second)))
                        .as(first + " and " + second)
                        .isEqualTo(Integer.compare(sorted.indexOf(first), sorted.indexOf(second)));
            }
        }
    }
}
