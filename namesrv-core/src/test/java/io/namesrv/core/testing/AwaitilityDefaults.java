package io.namesrv.core.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Makes {@code await()} check its condition immediately, and then after 1, 4, 9 and at most 100 ms. Awaitility's own
 * default costs each call at least 100 ms. The timeout leaves room for a machine that runs several test JVMs.
 */
public final class AwaitilityDefaults implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval((poll, previous) -> Duration.ofMillis(Math.min((long) poll * poll, 100)));
        Awaitility.setDefaultTimeout(Duration.ofSeconds(20));
    }
}
