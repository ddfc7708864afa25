package io.namesrv.system.browser;

import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.KnownCluster;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The topics that an outage affects. */
@Tag("browser")
class OutageBrowserTest {
    private static final int PORT = FreePorts.forServer();
    private static final String TOPICS = "[data-key=outage] .unavailable";

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT).with(clock);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    @BeforeEach
    void registerHealthyGroup() throws IOException {
        daemon.register(broker(1, "spread"));
    }

    /** Returns a master that also has a system topic, because a first registration with one topic is rejected. */
    private static TestBroker broker(int number, String... topics) {
        Stream<String> all = Stream.concat(Stream.of("SELF_TEST_TOPIC"), Stream.of(topics));
        return numbered(number).topics(all.map(Topic::new).toArray(Topic[]::new));
    }

    private void lose(TestBroker broker) throws IOException {
        try (DaemonConnection connection = daemon.connect()) {
            TestDaemon.register(connection, broker);
        }
        daemon.awaitGroupRemoved(broker.name());
    }

    @Test
    void topics_appear_when_they_become_unavailable_and_disappear_when_they_return() throws IOException {
        lose(broker(2, "spread"));
        browser.open("");
        browser.awaitText("The master of b2");
        assertThat(browser.text("[data-key=outage]")).startsWith("Outage").doesNotContain("Unavailable topics");

        TestBroker orders = broker(3, "orders");
        lose(orders);
        lose(broker(4, "bills", "invoices"));
        browser.awaitText("3 topics are unavailable");
        assertThat(browser.text(TOPICS)).isEqualTo("Unavailable topics: bills, invoices, orders");

        daemon.register(orders);
        browser.awaitText("2 topics are unavailable");
        assertThat(browser.text(TOPICS)).isEqualTo("Unavailable topics: bills, invoices");
    }

    /** Lets the heartbeats of all brokers except b1 become late. */
    private void freezeOthers() throws IOException {
        clock.advance(75_000);
        daemon.register(broker(1, "spread"));
    }

    @Test
    void all_topics_of_a_frozen_master_are_named() throws IOException {
        String[] names = IntStream.range(100, 250).mapToObj(i -> "t" + i).toArray(String[]::new);
        daemon.register(broker(2, names));
        freezeOthers();
        browser.open("");
        browser.awaitText("Topics that may be unavailable: t100, t101, t102, t103, t104 · 145 more");

        browser.click(TOPICS + " a:last-child");
        browser.awaitText("1 to 100 of 150");
        browser.click(".pages button:last-child");

        browser.awaitText("101 to 150 of 150");
        assertThat(browser.text("td:first-child").lines())
                .isEqualTo(List.of(names).subList(100, 150));
    }

    @Test
    void impact_page_states_no_result_as_a_fact_while_brokers_are_awaited() throws Exception {
        daemon.with("routeSnapshotEnable", true).restart();
        daemon.register(
                broker(1, "spread"),
                broker(2, "spread"),
                broker(2, "spread").id(1).addr("10.2.0.1:10911"));
        daemon.restart();
        daemon.register(broker(1, "spread"));

        browser.open("#/impact/b1");
        browser.awaitText("Clients may be affected. The lists show the worst case.");
        browser.open("#/impact/b2%2F1");
        browser.awaitText("Cannot tell yet whether clients would be affected.");
    }

    @Test
    void open_impact_page_notices_that_the_replacement_is_frozen() throws IOException {
        daemon.register(broker(2, "spread"));
        KnownCluster.assume(daemon);
        browser.open("#/impact/b1");
        browser.awaitText("Every topic would stay available.");

        freezeOthers();

        browser.awaitText("Clients would be affected.", "spread");
    }

    @Test
    void name_with_markup_is_text_and_leads_to_its_topic() throws IOException {
        String name = "\"><img src=x>";
        lose(broker(2, name.replace("\"", "\\\""))); // as JSON
        browser.open("");
        browser.awaitText("Unavailable topics: " + name);

        browser.click(TOPICS + " a");

        browser.awaitHeading(name);
    }

    @ParameterizedTest
    @CsvSource({"en, '1,995 more'", "zh-CN, '另有 1,995 个'"})
    void first_of_many_long_names_are_on_the_first_screen_and_lead_to_the_others(String language, String others)
            throws IOException {
        List<String> names =
                IntStream.range(1000, 3000).mapToObj(i -> "x".repeat(123) + i).toList();
        lose(broker(2, names.toArray(String[]::new)));
        browser.languages(language);
        browser.size(1366, 768);
        browser.open("");
        browser.awaitText(others);

        assertThat(browser.text(TOPICS + " a.name").lines()).isEqualTo(names.subList(0, 5));
        Number bottom = (Number)
                browser.script("return document.querySelector(arguments[0]).getBoundingClientRect().bottom", TOPICS);
        assertThat(bottom.intValue()).isLessThan(768);
        browser.size(360, 800);
        assertThat(browser.horizontalOverflow()).isZero();

        browser.click(TOPICS + " a:last-child");
        browser.awaitText(names.get(4), others);
        assertThat(browser.address()).isEqualTo("#/check/topic_unavailable");
        browser.click("a[href^='#/finding/']");
        browser.awaitText(names.get(5), names.get(99));
    }
}
