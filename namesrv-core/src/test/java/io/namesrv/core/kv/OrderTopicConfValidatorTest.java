package io.namesrv.core.kv;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OrderTopicConfValidatorTest {
    /**
     * Values as created by {@code updateTopic -o true} and {@code updateOrderConf} of mqadmin, for one broker or
     * several.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "broker-a:8",
                "broker-a:8;broker-b:4",
                "broker-a:0",
                "b:65536;c:008",
                "my broker:4",
                "b-\u00fc|%.+@#_1:1",
                "a:1;a:2"
            })
    void value_that_all_clients_can_parse_is_valid(String value) {
        assertThat(OrderTopicConfValidator.findInvalidEntry(value)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
                    broker-a,             broker-a
                    broker-a:,            broker-a:
                    broker-a:x,           broker-a:x
                    broker-a:-1,          broker-a:-1
                    broker-a:+1,          broker-a:+1
                    `broker-a: 1`,        `broker-a: 1`
                    `broker-a:1 `,        `broker-a:1 `
                    broker-a:1:2,         broker-a:1:2
                    broker-a:65537,       broker-a:65537
                    broker-a:99999999999999999999, broker-a:99999999999999999999
                    broker-a:\u0664,      broker-a:\u0664
                    :8,                   :8
                    ` :8`,                ` :8`
                    a:1;broker-b,         broker-b
                    `a:1; b:2`,           ` b:2`
                    `a:1,b:2`,            `a:1,b:2`
                    a:1;,                 ``
                    ;a:1,                 ``
                    a:1;;b:2,             ``
                    ;,                    ``
                    a;b,                  a
                    """)
    void first_invalid_entry_is_returned(String value, String invalidEntry) {
        assertThat(OrderTopicConfValidator.findInvalidEntry(value)).contains(invalidEntry);
    }

    @Test
    void value_of_one_mebibyte_is_validated() {
        String value = "broker:1;".repeat(120_000);

        assertThat(OrderTopicConfValidator.findInvalidEntry(value)).contains("");
        assertThat(OrderTopicConfValidator.findInvalidEntry(value + "b:1")).isEmpty();
    }
}
