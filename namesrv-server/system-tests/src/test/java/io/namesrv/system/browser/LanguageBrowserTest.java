package io.namesrv.system.browser;

import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The choice of the language, and the pages in Chinese. */
@Tag("browser")
class LanguageBrowserTest {
    private static final int PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    @Test
    void first_supported_language_of_the_browser_is_used() {
        Map.of("de,zh-TW,en", "返回概览。", "en-GB,zh-CN", "Go to the overview.", "de", "Go to the overview.")
                .forEach((languages, text) -> {
                    browser.languages(languages);
                    browser.open("#/nothing");
                    browser.awaitText(text);
                });
    }

    @Test
    void switch_overrides_the_browser_and_keeps_the_page_and_the_focus() {
        browser.open("#/topics?q=a");

        browser.click("#language");

        browser.awaitHeading("主题");
        browser.awaitFocus("#language");
        assertThat(browser.address()).isEqualTo("#/topics?q=a");
        assertThat(browser.script("return document.documentElement.lang")).isEqualTo("zh-CN");
        browser.click("#language");
        browser.awaitHeading("Topics");
    }

    @Test
    void diagnosis_is_translated_with_its_clauses_and_links() throws Exception {
        daemon.register(master().topics(new Topic("orders"), new Topic("b1")));
        daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        browser.languages("zh-CN");

        browser.open("");
        browser.awaitText("生产者无法向 orders 发送消息：它唯一的 Broker 组 b1 已摘流。", "维护完成后结束摘流。");

        browser.open("#/topic/ordres");
        browser.awaitText("没有 Broker 注册该主题。是否想使用 orders？", "客户端 0");
        browser.click(".verdict a");
        browser.awaitHeading("orders");
    }

    @Test
    void event_is_translated_although_its_values_have_a_longer_pattern() throws Exception {
        daemon.register(master().topics(new Topic("t1").queues(4), new Topic("t2")));
        daemon.register(master().topics(new Topic("t1").queues(8).perm(4), new Topic("t2"))
                .counter(99));
        browser.languages("zh-CN");

        browser.open("#/events");

        browser.awaitText("原为 4 个写队列、4 个读队列，权限 6；现为 8 个写队列、8 个读队列，权限 4");
    }

    @Test
    void events_steps_and_health_checks_of_an_incident_are_translated() throws Exception {
        daemon.register(master().topics(new Topic("t1"), new Topic("b1")), numbered(2));
        daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        daemon.request(numbered(2).unregister());
        browser.languages("zh-CN");
        String englishWords = "[a-z]{2,},? [a-z]{2,}";

        browser.open("#/events");
        browser.awaitText("已移除 2 个主题的写权限", "由 Broker 主动注销", "因 Broker 注销而移除；原有 ");
        // The start event contains the version, whose commit hash can look like a word.
        String events = browser.text(".events td:nth-child(4)").replaceAll("\\(commit [^)]*\\)", "");
        assertThat(events).doesNotContainPattern(englishWords);

        browser.open("#/topic/t1");
        browser.awaitText("权限为 4，而 Broker 声明的是 6");
        assertThat(browser.text(".steps")).doesNotContainPattern(englishWords);

        browser.open("#/health");
        browser.awaitText("内存：充足");
        assertThat(browser.text(".checks")).doesNotContainPattern(englishWords);

        browser.open("#/checks");
        browser.awaitText("已跳过");
        assertThat(browser.text(".table td:nth-child(2)")).doesNotContainPattern(englishWords);
    }

    @Test
    void empty_values_and_rejected_changes_are_translated() throws Exception {
        for (String change : List.of("productEnvName=", "productEnvName=a", "listenPort=1", "evictionMisses=0")) {
            daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body(change));
        }
        daemon.request(Request.putKey("n", "k", "v").without("value"));
        browser.languages("zh-CN");

        browser.open("#/events");

        browser.awaitText(
                "productEnvName 现为空，原为 center",
                "productEnvName 现为 a，原为空",
                "UPDATE_NAMESRV_CONFIG：listenPort 不能在运行时修改",
                "evictionMisses: 0（应为 1..",
                "缺少值");
        assertThat(EnglishPhrases.in(browser)).isEmpty();
    }

    @Test
    void rejected_registrations_are_translated() throws Exception {
        daemon.with("brokerIdentity", "sticky").with("brokersMax", 1).restart();
        daemon.register(master());
        daemon.connect()
                .requestAll(List.of(
                        master().addr("10.0.0.9:10911").register(), numbered(2).register()));
        browser.languages("zh-CN");

        for (String address : List.of("#/events", "#/check/broker_rejected")) {
            browser.open(address);

            browser.awaitText("已达到 brokersMax 的上限 1");
            assertThat(browser.text("main")).doesNotContain("“");
        }
    }
}
