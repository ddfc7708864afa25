package io.namesrv.server.admin.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JsonBodiesTest {
    private record Item(String zone, @Nullable Long id, Optional<Instant> at, OptionalLong total) {}

    private static String encode(Object body) {
        return new String(JsonBodies.encode(body), StandardCharsets.UTF_8);
    }

    @Test
    void absent_values_are_written_as_null_in_the_order_of_their_declaration() {
        assertThat(encode(new Item("z", null, Optional.empty(), OptionalLong.empty())))
                .isEqualTo("{\"zone\":\"z\",\"id\":null,\"at\":null,\"total\":null}");
    }

    @Test
    void nested_records_are_converted_and_numeric_keys_are_quoted() {
        Item item = new Item("\n", 1L, Optional.of(Instant.EPOCH), OptionalLong.of(2));

        assertThat(encode(Map.of(0L, List.of(item))))
                .isEqualTo("{\"0\":[{\"zone\":\"\\n\",\"id\":1,\"at\":\"1970-01-01T00:00:00.000Z\",\"total\":2}]}");
    }
}
