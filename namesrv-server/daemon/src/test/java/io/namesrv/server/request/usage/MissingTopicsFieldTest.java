package io.namesrv.server.request.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.RemotingCommand;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MissingTopicsFieldTest {
    private static List<String> read(String field) {
        return MissingTopicsField.read(
                RemotingCommand.success(new byte[0]).withExtField(MissingTopicsField.NAME, field));
    }

    @Test
    void first_twenty_topics_are_read() {
        assertThat(read("[\"订单\"" + ",\"orders\"".repeat(30) + "]")).hasSize(20).startsWith("订单", "orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "Set[", "/**/"})
    void deeply_nested_field_has_no_topics(String level) {
        assertThat(read("[" + level.repeat(100_000))).isEmpty();
    }
}
