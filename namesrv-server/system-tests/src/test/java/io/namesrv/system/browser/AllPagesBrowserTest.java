package io.namesrv.system.browser;

import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The rules that hold for every page: it is current or says that it is not, and its Chinese version is Chinese. */
@Tag("browser")
class AllPagesBrowserTest {
    private static final int PORT = FreePorts.forServer();
    private static final int PEER_PORT = FreePorts.forServer();

    /** The address of a page, and the text with which it shows {@link #change}. */
    record Example(String address, String changed) {}

    private static final List<Example> EXAMPLES = List.of(
            new Example("#/", "b{number}"),
            new Example("#/brokers", "b{number}/0"),
            new Example("#/broker/b1", "new{number}"),
            new Example("#/impact/b1", "new{number}"),
            new Example("#/topics", "new{number}"),
            new Example("#/topic/t1", "b{number}"),
            new Example("#/connections", "b{number}/0"),
            new Example("#/client/127.0.0.1", "new{number}"),
            new Example("#/events", "new{number}"),
            new Example("#/checks", "new{number}"),
            new Example("#/check/topic_on_one_broker", "new{number}"),
            new Example("#/finding/broker_without_topics/b7", "wide{number}"),
            new Example("#/compare", "new{number}"),
            new Example("#/config?all=yes", "name{number}"),
            new Example("#/health", ":{port}"),
            new Example("#/endpoint/metrics", "b{number}"));

    private static final Pattern SCRIPT_VALUE = Pattern.compile("\\[object |undefined|NaN|\\{\\d}");

    /** Lets all requests hang, except for those of the status, and moves the clock of the page. */
    private static final String HANG = """
            const send = fetch;
            window.fetch = (path, options) => path.endsWith('status') ? send(path, options) : new Promise(() => {});
            const timer = setInterval(() => { const before = Date.now; Date.now = () => before() + 10001; }, 1000);
            window.endHang = () => { window.fetch = send; clearInterval(timer); };
            """;

    @Order(1)
    @RegisterExtension
    final TestDaemon peer = new TestDaemon().with("listenPort", PEER_PORT);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", PORT)
            .with("metricsPerBroker", true)
            .with("comparePeers", "127.0.0.1:" + PEER_PORT)
            .withUnchecked(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS, 1);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    @BeforeEach
    void registerBrokers() throws IOException {
        browser.expectError("503 (Service Unavailable)"); // until the first comparison, and during a restart
        for (TestDaemon server : List.of(peer, daemon)) {
            server.register(master(), slave(), numbered(2).topics(new Topic("t1"), new Topic("t2")));
        }
        daemon.connect().requestAll(List.of(Request.route("t1"), Request.route("T1")));
    }

    @Test
    void every_page_has_an_example() {
        browser.open("");

        assertThat(EXAMPLES)
                .map(example -> example.address().split("[/?]", -1)[1])
                .containsExactlyInAnyOrderElementsOf(browser.pageNames());
    }

    @ParameterizedTest
    @FieldSource("EXAMPLES")
    void open_page_shows_a_change_also_after_a_restart(Example example) throws Exception {
        browser.expectError("net::ERR_");
        browser.expectError("404 (Not Found)"); // until the brokers have registered again
        browser.open("");
        browser.go(example.address());

        change(8);
        awaitChange(example, 8);

        daemon.with("listenPort", FreePorts.forServer()).restart();
        change(9);
        awaitChange(example, 9);
    }

    /** Adds a group, two topics, a client and a setting, each with the number in its name. The group b7 has no topics. */
    private void change(int number) throws IOException {
        Topic wide = new Topic("wide" + number);
        daemon.register(
                master().counter(number).topics(new Topic("t1"), wide, new Topic("new" + number)),
                numbered(2).counter(number).topics(new Topic("t1"), wide),
                numbered(7).topics(new Topic("b7"), new Topic("TBW102")));
        TestDaemon.register(daemon.connect(), numbered(number).topics(new Topic("t1"), wide));
        daemon.connect().request(Request.route("new" + number));
        daemon.connect().request(Request.of(UPDATE_NAMESRV_CONFIG).body("productEnvName=name" + number));
    }

    private void awaitChange(Example example, int number) {
        String text = example.changed().replace("{number}", "" + number).replace("{port}", "" + daemon.port());
        Browser.eventually(() -> assertThat(browser.text("main:not(.outdated)")).contains(text));
    }

    @Test
    void page_whose_requests_hang_is_greyed_out_and_shows_its_age() {
        for (Example example : EXAMPLES) {
            browser.open("");
            browser.go(example.address());

            browser.script(HANG);

            Browser.eventually(() -> {
                assertThat(browser.text("#notice")).as(example.address()).containsPattern("server for \\d+ (s|min)");
                assertThat(browser.text("main.outdated")).isNotEmpty();
                assertThat(browser.title()).startsWith("No data");
            });
            browser.script("endHang(); document.querySelector('#notice button').click()");
            browser.awaitNoText("The data is outdated");
        }
    }

    @Test
    void healthy_cluster_is_shown_in_chinese() {
        assertAllPagesAreChinese("没有差异");
    }

    @Test
    void outage_is_shown_in_chinese() throws Exception {
        try (DaemonConnection connection = daemon.connect()) {
            TestDaemon.register(connection, numbered(3));
        }
        daemon.awaitGroupRemoved("b3");
        daemon.request(master().unregister());
        peer.stop();

        assertAllPagesAreChinese("未返回", "#/broker/b3", "#/topic/t3a", "#/check/broker_lost");
    }

    @Test
    void drain_is_shown_in_chinese() throws Exception {
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("permWipeSticky=true"));
        daemon.register(numbered(3));
        for (String group : List.of("b1", "b3", "unknown")) {
            daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", group));
        }

        assertAllPagesAreChinese("上为 4 (R)；", "#/broker/b3", "#/topic/t3a", "#/check/group_drained");
    }

    @Test
    void each_kind_of_difference_is_shown_in_chinese() throws Exception {
        try (DifferingServers servers = new DifferingServers(daemon, peer)) {
            servers.awaitAllKinds(PORT);

            assertAllPagesAreChinese("处差异");
        }
        browser.expectError("net::ERR_");
        daemon.with("comparePeers", peer.address()).restart();
        assertAllPagesAreChinese("配置项 routeOrder");
    }

    @Test
    void errors_and_filtered_lists_are_shown_in_chinese() {
        browser.expectError("400 (Bad Request)");
        browser.expectError("404 (Not Found)");

        assertAreChinese(
                "没有差异",
                List.of(
                        "#/broker/none",
                        "#/impact/none",
                        "#/topic/none",
                        "#/topic/t1?client=none",
                        "#/topics?unused=true",
                        "#/topics?unused=true&kind=retry",
                        "#/client/none",
                        "#/client/192.0.2.1",
                        "#/events?kind=none",
                        "#/check/none",
                        "#/none"));
    }

    private void assertAllPagesAreChinese(String comparison, String... others) {
        assertAreChinese(
                comparison,
                Stream.concat(EXAMPLES.stream().map(Example::address), Stream.of(others))
                        .toList());
    }

    /** Also checks that the pages fit on a phone. {@code comparison} is a text of the first complete comparison. */
    private void assertAreChinese(String comparison, List<String> addresses) {
        browser.languages("zh-CN");
        browser.size(360, 800);
        browser.open("#/compare");
        browser.awaitText(comparison);
        List<String> faults = new ArrayList<>();
        for (String address : addresses) {
            browser.go(address);
            browser.awaitNoText("加载中");
            EnglishPhrases.in(browser).forEach(phrase -> faults.add(address + ": " + phrase));
            if (SCRIPT_VALUE.matcher(browser.text("body")).find()) {
                faults.add(address + " shows a value of the script");
            }
            if (browser.horizontalOverflow() > 0) {
                faults.add(address + " is too wide");
            }
        }
        assertThat(faults).isEmpty();
    }

    @Test
    void english_phrases_are_detected() {
        browser.open("#/nothing");
        browser.awaitHeading("Page not found");

        assertThat(EnglishPhrases.in(browser)).contains("Page not found", "Skip to content");
    }
}
