package io.namesrv.server.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.route.RouteInfoManager;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class VersionedBodyCacheTest {
    private final RouteInfoManager routes = new RouteInfoManager(() -> 0);
    private final AtomicInteger encodings = new AtomicInteger();
    private int size = 1;
    private final VersionedBodyCache cache = new VersionedBodyCache(routes, () -> {
        encodings.incrementAndGet();
        return new byte[size];
    });

    private void change(int broker) {
        routes.registerBroker(
                new Registration(
                        new Registration.Broker(
                                "c1",
                                "b" + broker,
                                0,
                                "10.0.0." + broker + ":10911",
                                "",
                                ActingMasterSupport.UNSPECIFIED,
                                "",
                                120_000),
                        TopicTable.NONE,
                        FilterServers.NONE),
                new ConnectionId(1),
                false);
    }

    @Test
    void body_is_encoded_once_per_version() {
        assertThat(cache.get()).isSameAs(cache.get());
        assertThat(encodings).hasValue(1);

        change(1);
        assertThat(cache.get()).isSameAs(cache.get());
        assertThat(encodings).hasValue(2);

        change(1); // an identical registration
        cache.get();
        assertThat(encodings).hasValue(2);
    }

    @Test
    void very_large_body_is_not_cached() {
        size = (16 << 20) + 1;
        cache.get();
        cache.get();

        assertThat(encodings).hasValue(2);
    }

    @Test
    void change_during_encoding_invalidates_the_body() {
        VersionedBodyCache concurrentCache = new VersionedBodyCache(routes, () -> {
            if (encodings.incrementAndGet() == 1) {
                change(9);
            }
            return new byte[encodings.get()];
        });

        assertThat(concurrentCache.get()).hasSize(1);
        assertThat(concurrentCache.get()).hasSize(2);
        assertThat(concurrentCache.get()).hasSize(2);
    }
}
