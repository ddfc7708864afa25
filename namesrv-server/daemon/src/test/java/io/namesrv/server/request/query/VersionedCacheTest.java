package io.namesrv.server.request.query;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VersionedCacheTest {
    private static final int BYTES_MAX = 10_000;

    private final VersionedCache<Integer, String> cache = new VersionedCache<>(BYTES_MAX);

    @Test
    void full_cache_keeps_used_and_recent_entries_within_its_limit() {
        for (int key = 0; key < 100; key++) {
            cache.put(key, "epoch", 1, "value-" + key, 500);

            assertThat(cache.get(0, "epoch", 1)).isEqualTo("value-0");
            assertThat(cache.bytes()).isLessThanOrEqualTo(BYTES_MAX);
        }

        assertThat(cache.bytes()).isGreaterThan(BYTES_MAX / 2);
        assertThat(cache.get(99, "epoch", 1)).isEqualTo("value-99");
        assertThat(cache.get(1, "epoch", 1)).isNull();
    }

    @Test
    void large_value_is_not_stored() {
        cache.put(1, "epoch", 1, "value", BYTES_MAX / 4);

        assertThat(cache.get(1, "epoch", 1)).isNull();
        assertThat(cache.bytes()).isZero();
    }
}
