package io.namesrv.core;

import io.namesrv.core.testing.PublicApi;
import org.junit.jupiter.api.Test;

class PublicApiTest {
    @Test
    void public_api_equals_its_list() throws Exception {
        PublicApi.assertPackageTreeIsListed(MonotonicClock.class);
    }
}
