package io.namesrv.system.browser;

import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.support.TestDaemon;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The comparison of two name servers with different routes. */
@Tag("browser")
class CompareBrowserTest {
    private static final int PORT = FreePorts.forServer();
    private static final int PEER_PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon peer = new TestDaemon().with("listenPort", PEER_PORT);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", PORT)
            .with("comparePeers", "127.0.0.1:" + PEER_PORT)
            .withUnchecked(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS, 1);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    @Test
    void missing_broker_is_shown() throws Exception {
        peer.register(master());
        daemon.register(master(), numbered(2));

        browser.expectError("503 (Service Unavailable)"); // until the first comparison
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    browser.open("#/compare");
                    browser.awaitAnyHeading();
                    return browser.text("h1").matches("\\d+ differences?");
                });

        browser.awaitText("127.0.0.1:" + PEER_PORT, "OK", "b2");
    }
}
