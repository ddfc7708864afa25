package io.namesrv.server.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimilarTopicsTest {
    private static final List<String> TOPICS =
            List.of("%RETRY%invoices", "invoices-archive", "orders", "Payments", "prod%invoices", "TBW102");

    @ParameterizedTest
    @CsvSource({
        "odrers, orders",
        "order, orders",
        "payments, Payments",
        "prod%orders, orders",
        "test%invoices, prod%invoices",
        "invoices, prod%invoices invoices-archive",
        "TBW, ''",
        "unrelated, ''"
    })
    void closest_names_come_first(String name, String expected) {
        assertThat(String.join(" ", SimilarTopics.find(TOPICS, name))).isEqualTo(expected);
    }
}
