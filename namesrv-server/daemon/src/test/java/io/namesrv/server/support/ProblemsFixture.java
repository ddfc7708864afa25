package io.namesrv.server.support;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A server with a fake clock, for the tests of its problems and verdicts. */
public abstract class ProblemsFixture {

    protected final FakeMonotonicClock clock = new FakeMonotonicClock();
    protected final int port = FreePorts.forServer();
    protected final Http http = new Http(port);

    @RegisterExtension
    protected final TestDaemon daemon = new TestDaemon().with("adminPort", port).with(clock);

    public static TestBroker broker(int number, String... topics) {
        Stream<String> all =
                Stream.concat(Stream.of("TBW102", "c1", "b" + number, "%RETRY%g" + number), Stream.of(topics));
        return numbered(number).topics(all.map(Topic::new).toArray(Topic[]::new));
    }

    /** Removes ports, ages and name servers. {@code SuggestedCommandsFieldTest} runs the complete commands. */
    protected String stable(String text) {
        return text.replace(" -n 127.0.0.1:" + daemon.port(), "")
                .replace(" -n \"${NAMESRV_ADDR:?set it to all name servers}\"", "")
                .replaceAll("127\\.0\\.0\\.1:\\d+", "PEER")
                .replaceAll("just now|\\d+ seconds ago", "AGO");
    }

    /** Returns one line for each problem, and one for each command. */
    protected List<String> problems() throws Exception {
        List<String> lines = new ArrayList<>();
        for (JSONObject problem : http.json("/api/v1/problems").getList("items", JSONObject.class)) {
            lines.add(
                    problem.get("check") + ": " + problem.getJSONObject("cause").get("text"));
            lines.addAll(problem.getList("commands", String.class));
        }
        return lines.stream().map(this::stable).toList();
    }

    /** Returns the sentences and the commands of a verdict. */
    protected List<String> verdict(String topic) throws Exception {
        JSONObject verdict = http.json("/api/v1/explain?topic=" + URLEncoder.encode(topic, StandardCharsets.UTF_8))
                .getJSONObject("verdict");
        return Stream.concat(
                        verdict.getList("sentences", JSONObject.class).stream()
                                .map(sentence -> sentence.getString("text")),
                        verdict.getList("commands", String.class).stream())
                .map(this::stable)
                .toList();
    }

    protected void awaitProblems(String... lines) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(problems()).containsExactly(lines));
    }

    protected void scanAfter(long millis) {
        clock.advance(millis);
        daemon.internals().scanNow();
    }

    protected void drain(String group) throws IOException {
        assertThat(daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", group))
                        .code())
                .isZero();
    }

    protected void keepQuerying(String topic) throws IOException {
        DaemonConnection client = daemon.connect();
        client.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", topic));
        clock.advance(3_000);
        client.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", topic));
    }
}
