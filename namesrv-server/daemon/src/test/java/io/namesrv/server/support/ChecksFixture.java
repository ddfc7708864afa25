package io.namesrv.server.support;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A server for the tests of its standing checks. */
public abstract class ChecksFixture {
    protected static final String ORDER = "ORDER_TOPIC_CONFIG";

    protected final int port = FreePorts.forServer();
    private final Http http = new Http(port);

    @RegisterExtension
    protected final TestDaemon daemon = new TestDaemon().with("adminPort", port);

    protected static TestBroker broker(int number, String... topics) {
        Stream<String> all = Stream.concat(Stream.of("TBW102", "c1", "b" + number), Stream.of(topics));
        return numbered(number).topics(all.map(Topic::new).toArray(Topic[]::new));
    }

    protected void put(String namespace, String key, String value) throws IOException {
        Request request = Request.of(PUT_KV_CONFIG)
                .with("namespace", namespace)
                .with("key", key)
                .with("value", value);
        assertThat(daemon.request(request).code()).isZero();
    }

    /** Returns one line for each finding, and one for each command without the address of the name server. */
    protected List<String> findings() throws Exception {
        List<String> lines = new ArrayList<>();
        for (JSONObject check : http.json("/api/v1/checks").getList("checks", JSONObject.class)) {
            for (JSONObject finding : check.getList("findings", JSONObject.class)) {
                lines.add(check.get("name") + ": " + finding.get("cause") + " "
                        + finding.getList("affected", String.class));
                finding.getList("commands", String.class)
                        .forEach(command -> lines.add(command.replaceFirst(" -n (127\\S+|\".*\")", "")));
            }
        }
        return lines;
    }

    protected void awaitFindings(String... lines) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(findings()).containsExactly(lines));
    }
}
