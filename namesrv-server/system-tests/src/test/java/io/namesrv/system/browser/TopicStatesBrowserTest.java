package io.namesrv.system.browser;

import static io.namesrv.server.support.ProblemsFixture.broker;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Puts a topic into each state, and compares all pages and commands that say whether clients can send to it. */
@Tag("browser")
class TopicStatesBrowserTest {
    private static final int PORT = FreePorts.forServer();

    /**
     * What all pages must show about a topic, whose only group is {@code b} and its number.
     *
     * @param verdict the CSS class of the verdict on its page
     * @param group whether clients can send to its group, in English and Chinese
     */
    private record Expected(
            int number, String topic, String state, String english, String chinese, String verdict, String group) {
        boolean acceptsSends() {
            return state.equals("writable") || state.equals("restored");
        }
    }

    private static final List<Expected> TOPICS = List.of(
            new Expected(1, "healthy", "writable", "Writable", "可写", "ok", "yes 是"),
            new Expected(2, "drained", "drained", "Drained b2 is drained", "已摘流 b2 已摘流", "error", "no 否"),
            new Expected(
                    3,
                    "masterless",
                    "without_master",
                    "Without master b3 has no master",
                    "无 Master b3 没有 Master",
                    "error",
                    "no 否"),
            new Expected(4, "lost", "lost", "Route lost b4 lost its connection", "路由已丢失 b4 连接已断开", "error", "no 否"),
            new Expected(5, "deleted", "deleted", "Deleted PEER deleted it", "已删除 PEER 删除了该主题", "error", "yes 是"),
            new Expected(
                    6,
                    "lacking",
                    "lacking",
                    "Master lacks it b6 stopped registering it",
                    "Master 缺少该主题 b6 不再注册该主题",
                    "error",
                    "yes 是"),
            new Expected(
                    7,
                    "restored",
                    "restored",
                    "Not confirmed b7 has not registered since the start of this name server",
                    "未确认 b7 在本节点启动后尚未注册",
                    "muted",
                    "not confirmed 未确认"),
            new Expected(
                    8,
                    "queueless",
                    "read_only",
                    "Not writable b8 has 0 write queues",
                    "不可写 b8 的写队列数为 0",
                    "muted",
                    "yes 是"));

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", PORT)
            .with("routeSnapshotEnable", true)
            .with("checksSilenced", "topic_on_one_broker, broker_without_topics")
            .with(clock);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    private String client = "";

    @BeforeEach
    void putTopicsIntoTheirStates() throws Exception {
        daemon.register(broker(7, "restored"));
        daemon.restart();
        TestBroker masterless = broker(3, "masterless");
        TestBroker queueless = broker(8);
        List<Topic> withoutQueues = new ArrayList<>(queueless.topics());
        withoutQueues.add(new Topic("queueless", 4, 0, 4, 0));
        daemon.register(
                broker(1, "healthy"),
                broker(2, "drained"),
                masterless,
                masterless.id(1).addr("10.2.0.3:10911"),
                broker(5, "deleted"),
                broker(6, "lacking"),
                queueless.topics(withoutQueues.toArray(Topic[]::new)));
        DaemonConnection ofLost = daemon.connect();
        TestDaemon.register(ofLost, broker(4, "lost"));
        DaemonConnection ofClient = daemon.connect();
        ofClient.requestAll(
                TOPICS.stream().map(expected -> Request.route(expected.topic())).toList());
        client = "127.0.0.1:" + ofClient.localPort();

        daemon.request(Request.of(RequestCode.WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b2"));
        daemon.request(masterless.unregister());
        ofLost.close();
        daemon.awaitGroupRemoved("b4");
        daemon.request(Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV).with("topic", "deleted"));
        daemon.request(Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV).with("topic", "%RETRY%g5"));
        for (int round = 0; round < 2; round++) {
            daemon.register(broker(6).counter(2));
            clock.advance(20_000);
            daemon.internals().scanNow();
        }
    }

    private String cell(String key, int column) {
        return withoutPort(browser.text("tr[data-key='" + key + "'] td:nth-child(" + column + ")"));
    }

    private static String withoutPort(String text) {
        return text.replaceAll("127\\.0\\.0\\.1:\\d+", "PEER");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void all_pages_agree_about_each_topic(boolean chinese) {
        browser.languages(chinese ? "zh-CN" : "en");
        Function<Expected, String> text = chinese ? Expected::chinese : Expected::english;

        browser.open("#/client/" + client);
        Browser.eventually(() -> assertThat(TOPICS)
                .map(expected -> cell(expected.topic(), 2))
                .isEqualTo(TOPICS.stream().map(text).toList()));
        assertThat(browser.text("td:first-child").lines())
                .as("failing topics first")
                .endsWith("healthy", "restored");
        browser.go("#/topics");
        for (Expected expected : TOPICS) {
            boolean isListed = !expected.state().equals("deleted");
            assertThat(cell(expected.topic(), 2)).isEqualTo(isListed ? text.apply(expected) : "");
            assertThat(cell(expected.topic(), 4).equals("4"))
                    .as("write queues of %s", expected)
                    .isEqualTo(expected.acceptsSends());
            assertThat(cell(expected.topic(), 6).contains(chinese ? "写" : "write"))
                    .as("permission of %s", expected)
                    .isEqualTo(expected.acceptsSends());
        }
        for (Expected expected : TOPICS) {
            browser.go("#/brokers?q=b" + expected.number() + "/0");
            assertThat(browser.text("td:last-child"))
                    .as(expected.topic())
                    .isEqualTo(expected.group().split(" (?=\\S+$)", -1)[chinese ? 1 : 0]);

            browser.go("#/topic/" + expected.topic());
            assertThat(withoutPort(browser.text("#sends"))).endsWith(text.apply(expected));
            assertThat(browser.text("[data-key=verdict]." + expected.verdict()))
                    .as(browser.text("main"))
                    .isNotEmpty();
            assertThat(chinese ? EnglishPhrases.in(browser) : List.<String>of()).isEmpty();
        }
    }

    @Test
    void verdicts_name_the_missing_queues_and_the_deletion_of_a_retry_topic() {
        browser.open("#/topic/queueless");
        browser.awaitText("Producers cannot send to queueless: it has 0 write queues.");

        browser.go("#/topic/%25RETRY%25g5");
        assertThat(withoutPort(browser.text("[data-key=verdict]"))).contains("It had a route, but PEER deleted it");
    }

    @Test
    void impact_and_the_commands_agree_with_the_pages() {
        CliInvocation commands = new CliInvocation(daemon.home()).with("adminPort", PORT);
        browser.open("#/impact/b3");
        browser.awaitHeading("Without b3/1");
        assertThat(browser.text("main"))
                .contains("without a readable queue")
                .doesNotContain("without a writable queue");
        String ofClient = commands.run("clients", "--topics-of", client).out();
        for (Expected expected : TOPICS) {
            JSONObject explanation = JSON.parseObject(
                    commands.run("explain", expected.topic(), "--json").out());
            String impact = commands.run("impact", "b" + expected.number()).out();

            assertThat(explanation.getJSONObject("sends")).containsEntry("state", expected.state());
            assertThat(ofClient).containsPattern("(?m)^" + expected.topic() + " .* " + expected.state() + " ");
            assertThat(impact.contains("no writable queue")).as(impact).isEqualTo(expected.acceptsSends());
        }
    }
}
