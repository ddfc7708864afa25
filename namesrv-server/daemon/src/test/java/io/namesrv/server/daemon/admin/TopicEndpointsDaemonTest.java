package io.namesrv.server.daemon.admin;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the endpoints that explain a route, wait for a topic, and return the list of name servers. */
class TopicEndpointsDaemonTest {
    private static final int PORT = FreePorts.forServer();
    private static final int METRICS_PORT = FreePorts.forServer();

    private final FakeMonotonicClock ticker = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", PORT)
            .with("evictionMisses", 2)
            .with("orderMessageEnable", true)
            .with("metricsPort", METRICS_PORT)
            .with("nsaddrList", "10.0.0.1:9876;10.0.0.2:9876")
            .with(ticker);

    private final Http http = new Http(PORT);

    // ---- explain

    private JSONObject explain(String query) throws Exception {
        return http.json("/api/v1/explain?" + query);
    }

    private static List<String> steps(JSONObject explanation) {
        return explanation.getJSONArray("steps").toJavaList(JSONObject.class).stream()
                .map(step -> step.getString("step") + " " + step.getBooleanValue("ok") + " " + step.getString("text"))
                .toList();
    }

    @Test
    void explanation_contains_a_broker_that_the_cached_lists_do_not_contain_yet() throws Exception {
        assertThat(http.json("/api/v1/brokers").getJSONArray("items")).isEmpty();
        assertThat(http.get("/api/v1/clients").statusCode()).isEqualTo(200);
        daemon.register(master());

        assertThat(steps(explain("topic=t1"))).contains("member true id 0 at 10.0.0.1:10911 is ALIVE");
    }

    @Test
    void route_of_a_healthy_topic_is_explained() throws Exception {
        daemon.register(master());

        JSONObject explanation = explain("topic=t1");

        assertThat(steps(explanation))
                .startsWith(
                        "service true route queries are accepted",
                        "topic true registered, broker groups: 1",
                        "member true id 0 at 10.0.0.1:10911 is ALIVE",
                        "permission true permission 6, as declared by the broker")
                .last()
                .asString()
                .startsWith("answer true code 0, route with ");
        Reply wire = daemon.request(
                Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1").with("acceptStandardJsonOnly", true));
        assertThat(explanation.getIntValue("bytes")).isEqualTo(wire.body().length());
        assertThat(explanation.getIntValue("code")).isZero();
        assertThat(explanation).doesNotContainKey("body");
        assertThat(explain("topic=t1&body").getString("body")).isEqualTo(wire.body());
        assertThat(explain("topic=none&body")).containsEntry("body", null);
        assertThat(http.json("/api/v1/topics/t1").getJSONObject("wire").getIntValue("bytes"))
                .isEqualTo(wire.body().length());
    }

    @Test
    void missing_topic_is_explained_with_the_response_that_clients_get() throws Exception {
        JSONObject explanation = explain("topic=nobody");

        assertThat(steps(explanation)).contains("topic false no broker has registered this topic");
        Reply wire = daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "nobody"));
        assertThat(explanation.getIntValue("code")).isEqualTo(wire.code()).isEqualTo(17);
        assertThat(explanation.getString("remark")).isEqualTo(wire.remark());
        assertThat(http.get("/api/v1/explain").statusCode()).isEqualTo(400);
    }

    @Test
    void wiped_permission_and_order_configuration_are_explained() throws Exception {
        daemon.register(master());
        daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "t1")
                .with("value", "b1:4"));

        assertThat(steps(explain("topic=t1")))
                .contains(
                        "permission false permission 4 instead of the declared 6",
                        "order true clients use the order configuration: b1:4");
    }

    @Test
    void unavailable_broker_is_omitted_and_explained() throws Exception {
        daemon.register(master());
        ticker.advance(121_000);
        daemon.internals().scanNow();

        JSONObject explanation = explain("topic=t1");

        assertThat(steps(explanation))
                .contains(
                        "member false id 0 at 10.0.0.1:10911 is NOT_AVAILABLE, omitted",
                        "group false no broker of this group is available, its queues are omitted");
        assertThat(explanation.getIntValue("code")).isEqualTo(17);
    }

    // ---- waiting

    private CompletableFuture<HttpResponse<String>> getAsync(String path) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return http.get(path);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void wait_ends_when_the_topic_appears() throws Exception {
        CompletableFuture<HttpResponse<String>> future = getAsync("/api/v1/topics/t1/wait?timeout=20");
        assertThat(http.get("/api/v1/topics/t1").statusCode()).isEqualTo(404);
        assertThat(future).isNotDone();

        daemon.register(master());

        HttpResponse<String> response = future.get(10, TimeUnit.SECONDS);
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(JSON.parseObject(response.body()))
                .isEqualTo(http.json("/api/v1/topics/t1"))
                .containsKeys("queues", "brokers", "wire", "changedAt");
        assertThat(http.get("/api/v1/topics/t1/wait").statusCode()).isEqualTo(200);
    }

    @Test
    void wait_ends_when_the_version_changes() throws Exception {
        daemon.register(master());
        String version = http.json("/api/v1/topics/t1").getString("version");
        CompletableFuture<HttpResponse<String>> future =
                getAsync("/api/v1/topics/t1/wait?timeout=20&version=" + version);

        daemon.register(master().counter(9).topics(new TestBroker.Topic("t1").queues(16)));

        JSONObject changed = JSON.parseObject(future.get(10, TimeUnit.SECONDS).body());
        assertThat(changed.getString("version")).isNotEqualTo(version);
        assertThat(changed.getJSONArray("queues").getJSONObject(0).getIntValue("write"))
                .isEqualTo(16);
    }

    @Test
    void version_belongs_to_the_route_in_the_same_response_while_the_topic_changes() throws Exception {
        daemon.register(master());
        AtomicBoolean stopped = new AtomicBoolean();
        FutureTask<Boolean> changes = new FutureTask<>(() -> {
            for (int queues = 5; !stopped.get(); queues++) {
                daemon.register(master().counter(queues).topics(new TestBroker.Topic("t1").queues(queues % 100 + 1)));
            }
            return true;
        });
        new Thread(changes).start();
        Map<String, Object> queuesByVersion = new HashMap<>();
        try {
            for (int i = 0; i < 300; i++) {
                JSONObject explanation = explain("topic=t1&route&body");
                JSONObject topic = explanation.getJSONObject("route");
                Object queues = topic.getJSONArray("queues").getJSONObject(0).get("write");

                assertThat(topic.getString("version")).isEqualTo(explanation.getString("version"));
                assertThat(explanation.getString("body")).contains("\"writeQueueNums\":" + queues + "}");
                assertThat(queuesByVersion.computeIfAbsent(topic.getString("version"), version -> queues))
                        .isEqualTo(queues);
            }
        } finally {
            stopped.set(true);
            changes.get(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void wait_for_a_missing_topic_ends_with_404() throws Exception {
        HttpResponse<String> response = http.get("/api/v1/topics/never/wait?timeout=1");

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body()).contains("topic_not_found");
        assertThat(http.get("/api/v1/topics/never/wait?timeout=0").statusCode()).isEqualTo(400);
        assertThat(http.get("/api/v1/topics/never/wait?timeout=301").statusCode())
                .isEqualTo(400);
    }

    // ---- the list of name servers

    @Test
    void list_of_name_servers_is_returned() throws Exception {
        assertThat(http.get("/rocketmq/nsaddr").body()).isEqualTo("10.0.0.1:9876;10.0.0.2:9876\n");
        assertThat(http.get("/rocketmq/nsaddr-unit1?nofix=1").body()).isEqualTo("10.0.0.1:9876;10.0.0.2:9876\n");
        assertThat(http.get("/rocketmq/nsaddr4client-internal").body()).isEqualTo("10.0.0.1:9876;10.0.0.2:9876\n");
        assertThat(new Http(METRICS_PORT).get("/rocketmq/other").body()).isEqualTo("10.0.0.1:9876;10.0.0.2:9876\n");
    }

    // ---- the list of topics

    @Test
    void topic_list_contains_the_permission_that_clients_get() throws Exception {
        daemon.register(master());
        assertThat(listedPerm()).isEqualTo("RW");

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("permWipeSticky=true\n"));
        daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        daemon.register(master().counter(9)); // registers the write permission again
        assertThat(explain("topic=t1&route")
                        .getJSONObject("route")
                        .getJSONArray("queues")
                        .getJSONObject(0))
                .containsEntry("perm", 4)
                .containsEntry("declaredPerm", 6);

        assertThat(listedPerm()).isEqualTo("R");
    }

    private String listedPerm() throws Exception {
        return http.json("/api/v1/topics?q=t1")
                .getJSONArray("items")
                .getJSONObject(0)
                .getString("perm");
    }
}
