package io.namesrv.system.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each search and each change leads to its result, in the language of the page. */
@Tag("browser")
class DeadEndsBrowserTest {
    private static final int PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    private void updateSetting(String line) throws IOException {
        daemon.request(Request.of(RequestCode.UPDATE_NAMESRV_CONFIG).body(line));
    }

    @Test
    void filter_of_events_matches_words_and_leads_to_a_topic_that_no_event_names() throws Exception {
        TestBroker broker = TestBroker.master()
                .topics(IntStream.range(100, 200)
                        .mapToObj(i -> new Topic("topic" + i))
                        .toArray(Topic[]::new));
        daemon.register(broker, TestBroker.numbered(2));
        daemon.request(broker.unregister());

        browser.open("#/events?q=b1+unregistered+broker&kind=broker_registered,broker_unregistered");
        browser.awaitText("1 event, newest first");
        browser.open("#/events?q=topic1&kind=topic_deleted");
        browser.awaitText("20 events, newest first", "those of a lost broker at most 20");
        String named = browser.text(".events");
        String unnamed = broker.topics().stream()
                .map(Topic::name)
                .filter(name -> !named.contains(name))
                .toList()
                .getLast();

        browser.open("#/events?q=" + unnamed);
        browser.awaitText("0 events", "Topics without a route 1");
        browser.click(".names a");
        browser.awaitText("Producers cannot send to " + unnamed);
    }

    @Test
    void event_shows_where_a_long_value_has_changed() throws Exception {
        daemon.request(Request.putKey("n", "k", "x".repeat(500) + "left"));
        daemon.request(Request.putKey("n", "k", "x".repeat(500) + "right"));

        browser.open("#/events");

        browser.awaitText("before=\"..." + "x".repeat(30) + "left\" after=\"..." + "x".repeat(30) + "right\"");
    }

    @Test
    void missing_topic_leads_to_the_client_that_has_exited() throws Exception {
        daemon.register(TestBroker.master());
        DaemonConnection client = daemon.connect();
        String address = "127.0.0.1:" + client.localPort();
        client.request(Request.route("odrers"));
        client.close();

        browser.open("#/topic/odrers");
        browser.awaitText("a client that has exited after an error: 1");
        browser.click("[data-key=short] a");

        browser.awaitHeading("Client " + address);
    }

    @ParameterizedTest
    @CsvSource({"en, Closed connections 1, Client", "zh-CN, 已关闭的连接 1, 客户端"})
    void filter_of_clients_leads_to_a_client_that_has_exited(String language, String closed, String heading)
            throws Exception {
        daemon.register(TestBroker.master());
        DaemonConnection client = daemon.connect();
        int port = client.localPort();
        client.request(Request.route("t1"));
        client.close();
        browser.languages(language);

        browser.open("#/connections?q=192.0.2.1");
        Browser.eventually(
                () -> assertThat(browser.text("main a[href^='#/client/']")).isEqualTo("192.0.2.1"));
        browser.go("#/connections?q=:" + port);
        browser.awaitText(closed);
        browser.click("[data-key=closedClients] a");

        browser.awaitHeading(heading + " 127.0.0.1:" + port);
        assertThat(browser.text("td:first-child")).isEqualTo("t1");
    }

    @Test
    void setting_that_was_changed_to_its_default_stays_in_the_first_view() throws Exception {
        updateSetting("orderMessageEnable=true");
        updateSetting("orderMessageEnable=false");

        browser.open("#/config");

        browser.awaitText("orderMessageEnable", "changed at run time");
    }

    @Test
    void header_and_checks_count_the_same_findings() throws Exception {
        TestBroker lost = TestBroker.numbered(2);
        daemon.register(TestBroker.master());
        browser.open("#/checks");
        browser.awaitHeading("No problems");
        assertThat(browser.text("#state")).isEqualTo("No problems");

        try (DaemonConnection connection = daemon.connect()) {
            TestDaemon.register(connection, lost);
        }

        browser.awaitText("Lost brokers", "Outage");
        Browser.eventually(() -> assertThat(
                        String.join(", ", browser.text("#state .badge").lines().toList()))
                .isEqualTo("Outage, " + browser.text("h1")));
    }

    @Test
    void reasons_of_rejections_are_translated() throws Exception {
        TestBroker broker = TestBroker.master();
        daemon.request(broker.register().with("bodyCrc32", 1));
        daemon.request(broker.register().with("brokerAddr", "10.0.0.1"));
        daemon.request(broker.register().with("brokerName", "b".repeat(2000)));
        daemon.request(broker.register().without("brokerId"));
        updateSetting("orderMessageEnable=perhaps");
        updateSetting("routeOrder=any");
        updateSetting("brokerIdentity=sticky # remark");
        browser.languages("zh-CN");

        browser.open("#/events");

        browser.awaitText("CRC32 校验和不匹配", "brokerNameMax", "缺少请求头字段 brokerId", "true 或 false");
        assertThat(EnglishPhrases.quotedIn(browser)).isEmpty();
    }
}
