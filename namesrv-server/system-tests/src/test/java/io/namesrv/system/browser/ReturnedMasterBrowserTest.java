package io.namesrv.system.browser;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.DataVersion;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lists of brokers and topics after a master has returned with another store. */
@Tag("browser")
class ReturnedMasterBrowserTest {
    private static final int PORT = FreePorts.forServer();

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT).with(clock);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    private static TestBroker store(DataVersion version, Topic... topics) {
        Stream<Topic> builtIn = Stream.of("c1", "b1", "SELF_TEST_TOPIC").map(Topic::new);
        return master().dataVersion(version)
                .topics(Stream.concat(builtIn, Stream.of(topics)).toArray(Topic[]::new));
    }

    private void returnWith(Topic... topics) throws IOException {
        try (DaemonConnection connection = daemon.connect()) {
            TestDaemon.register(
                    connection, store(new DataVersion(0, 1_700_000_000_000L, 400), new Topic("orders").queues(8)));
        }
        daemon.awaitGroupRemoved("b1");
        for (int round = 0; round < 3; round++) {
            daemon.register(store(new DataVersion(0, 1_700_001_000_000L, 1), topics));
            clock.advance(30_000);
            daemon.internals().scanNow();
        }
    }

    private void awaitCell(String address, String selector, String text) {
        browser.open(address);
        Browser.eventually(() -> assertThat(browser.text(selector)).isEqualTo(text));
    }

    @ParameterizedTest
    @CsvSource({
        "en, 'no: ', its master lacks most of its topics, Master lacks it b1 stopped registering it",
        "zh-CN, 否：, 其 Master 缺少大部分主题, Master 缺少该主题 b1 不再注册该主题"
    })
    void lists_say_that_the_master_lacks_its_topics(String language, String no, String reason, String state)
            throws IOException {
        returnWith();
        browser.languages(language);

        awaitCell("#/brokers", "td:last-child", no + reason);
        awaitCell("#/topics", "tr[data-key=orders] td:nth-child(2)", state);
        browser.go("#/broker/b1");
        browser.awaitText(reason);
    }

    @ParameterizedTest
    @CsvSource({"en, Reduced b1 has only 4 of its 8 earlier read queues", "zh-CN, 已缩减 b1 的读队列只剩 4 个，此前有 8 个"})
    void topic_with_fewer_queues_is_reduced(String language, String state) throws IOException {
        returnWith(new Topic("orders").queues(4));
        browser.languages(language);

        awaitCell("#/topics", "tr[data-key=orders] td:nth-child(2)", state);
        browser.go("#/topic/orders");
        assertThat(browser.text("#sends")).endsWith(state);
    }
}
