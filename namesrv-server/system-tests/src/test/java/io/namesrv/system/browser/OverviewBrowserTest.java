package io.namesrv.system.browser;

import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.TestDaemon;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The overview: headline, clusters and brokers. */
@Tag("browser")
class OverviewBrowserTest {
    private static final int PORT = FreePorts.forServer();

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT).with(clock);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    @Test
    void empty_overview_explains_how_to_register_a_broker() {
        browser.open("");

        browser.awaitHeading("No brokers registered");
        browser.awaitText("sh mqbroker -n 127.0.0.1:" + daemon.port());
    }

    @Test
    void new_broker_and_its_topics_appear_without_a_reload() throws Exception {
        browser.open("");
        browser.awaitHeading("No brokers registered");

        daemon.register(master());

        browser.awaitHeading("b1 is alive");
        browser.awaitText("topic created");
    }

    @Test
    void clusters_are_shown_separately() throws Exception {
        daemon.register(master(), slave(), numbered(2).cluster("c2"));

        browser.open("");

        browser.awaitHeading("All 3 brokers are alive");
        assertThat(browser.text(".cluster h2")).contains("c1", "1 group, 2 brokers", "c2", "1 group, 1 broker");
        assertThat(browser.text("[data-key*=c2]")).contains("b2", "Alive").doesNotContain("b1");
    }

    @Test
    void broker_without_heartbeats_is_late_then_offline_until_it_registers_again() throws Exception {
        daemon.register(numbered(2), master());
        clock.advance(45_000);
        daemon.register(master());
        browser.open("");
        browser.awaitHeading("b2 is late");
        assertThat(browser.text(".member")).startsWith("0 master\n45 s\nLate");

        clock.advance(76_000);
        daemon.register(master());
        daemon.internals().scanNow();
        browser.awaitHeading("b2 is offline");
        browser.awaitText("Offline brokers", "b2/0");
        assertThat(browser.text("#summary")).contains("Brokers alive\n1 of 2");
        assertThat(browser.text(".events")).contains("topic removed", "no longer served by b2");

        daemon.register(numbered(2));
        browser.awaitHeading("All 2 brokers are alive");
    }
}
