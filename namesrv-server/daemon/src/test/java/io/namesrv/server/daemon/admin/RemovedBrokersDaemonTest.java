package io.namesrv.server.daemon.admin;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the list of removed brokers of the admin server. */
class RemovedBrokersDaemonTest {
    private static final int PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT).with("eventsCapacity", 100);

    private final Http http = new Http(PORT);

    private List<JSONObject> removedBrokers() throws Exception {
        return http.json("/api/v1/brokers").getJSONArray("gone").toJavaList(JSONObject.class);
    }

    @Test
    void unregistered_broker_is_listed_until_it_registers_again() throws Exception {
        daemon.register(master(), slave());
        assertThat(removedBrokers()).isEmpty();

        daemon.request(slave().unregister());

        await().until(() -> removedBrokers().size() == 1); // the data of lists is up to 250 ms old
        assertThat(removedBrokers().get(0).getString("broker")).isEqualTo("b1");
        assertThat(removedBrokers().get(0).getLongValue("id")).isEqualTo(1);
        assertThat(removedBrokers().get(0).getString("kind")).isEqualTo("broker_unregistered");

        daemon.register(slave());

        await().until(() -> removedBrokers().isEmpty());
    }

    @Test
    void removed_broker_is_listed_after_its_event_was_dropped() throws Exception {
        daemon.register(master());
        daemon.request(master().unregister());

        for (int i = 0; i < 120; i++) {
            daemon.request(Request.of(PUT_KV_CONFIG)
                    .with("namespace", "ns")
                    .with("key", "k" + i)
                    .with("value", "v"));
        }

        assertThat(http.get("/api/v1/events?limit=1000").body()).doesNotContain("broker_unregistered");
        await().until(() -> removedBrokers().size() == 1);
    }

    @Test
    void removed_group_still_shows_its_last_events() throws Exception {
        daemon.register(master());
        daemon.request(master().unregister());

        await().until(() -> http.json("/api/v1/brokers/b1").getString("cluster") == null);
        JSONObject group = http.json("/api/v1/brokers/b1");

        assertThat(group.getJSONArray("members")).isEmpty();
        assertThat(group.getJSONArray("events").toString()).contains("broker_registered", "broker_unregistered");
    }

    @Test
    void events_can_be_filtered_by_several_kinds() throws Exception {
        daemon.register(master());
        daemon.request(master().unregister());

        assertThat(http.json("/api/v1/events?kind=broker_registered,broker_unregistered")
                        .getJSONArray("items")
                        .toJavaList(JSONObject.class))
                .extracting(event -> event.getString("kind"))
                .containsExactly("broker_registered", "broker_unregistered");
        assertThat(http.get("/api/v1/events?kind=broker_registered,nothing").statusCode())
                .isEqualTo(400);
    }
}
