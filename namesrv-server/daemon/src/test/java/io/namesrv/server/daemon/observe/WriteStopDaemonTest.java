package io.namesrv.server.daemon.observe;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.Request.route;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.MonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.support.BrokerPort;
import io.namesrv.server.support.ClockWithoutPauses;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.SloppyFile;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the probes of masters, and the routes while a master is silent. */
class WriteStopDaemonTest {
    private final int adminPort = FreePorts.forServer();
    private final Http http = new Http(adminPort);

    @AutoClose
    private final BrokerPort first = new BrokerPort();

    @AutoClose
    private final BrokerPort second = new BrokerPort();

    /** The server restarts the timeout of its probes even after a short pause, which could prevent every write stop. */
    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with(new ClockWithoutPauses(MonotonicClock.system(), 250))
            .with("adminPort", adminPort)
            .with("checksSilenced", "topic_on_one_broker")
            .with("silentBrokerWriteStop", true);

    private TestBroker firstBroker() {
        return numbered(1)
                .addr(first.address())
                .with("__ZONE_NAME", "z1")
                .topics(new Topic("shared"), new Topic("ordered"), new Topic("alone"), new Topic("lastWritable"));
    }

    private void registerBothAndAwaitProbes() throws IOException {
        daemon.register(
                firstBroker(),
                numbered(2)
                        .addr(second.address())
                        .topics(new Topic("shared"), new Topic("ordered"), new Topic("lastWritable").perm(4)));
        await().until(() -> first.probes() > 0 && second.probes() > 0);
    }

    private String permissions(Request query) throws IOException {
        return JSON.parseObject(daemon.request(query).body()).getList("queueDatas", JSONObject.class).stream()
                .map(queues -> queues.get("brokerName") + "=" + queues.get("perm"))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private void awaitShared(String permissions) {
        await().untilAsserted(() -> assertThat(permissions(route("shared"))).isEqualTo(permissions));
    }

    private List<String> problems() throws Exception {
        return http.json("/api/v1/problems").getList("items", JSONObject.class).stream()
                .map(problem -> problem.getJSONObject("cause").getString("text"))
                .toList();
    }

    /** Without a usable host, the probe connects to the address from which the master has registered. */
    @Test
    @MostlyWaits
    void master_with_remarks_after_its_name_and_its_host_gets_a_write_stop() throws Exception {
        SloppyFile file = SloppyFile.CHINESE_REMARK;
        daemon.register(
                firstBroker().name(file.read("b1")).addr(first.address().replace(":", file.read("") + ":")),
                numbered(2).addr(second.address()).topics(new Topic("shared"), new Topic("b2")));
        await().until(() -> first.probes() > 0 && second.probes() > 0);

        first.setSuspended(true);
        awaitShared(file.read("b1") + "=4 b2=6");

        first.setSuspended(false);
        awaitShared(file.read("b1") + "=6 b2=6");
    }

    @Test
    @MostlyWaits
    void silent_master_loses_its_writes_within_the_guards_until_it_responds() throws Exception {
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "ordered")
                .with("value", "b1:4;b2:4"));
        registerBothAndAwaitProbes();
        assertThat(permissions(route("shared"))).isEqualTo("b1=6 b2=6");
        long version = daemon.routes().topicVersion("shared");

        first.setSuspended(true);

        awaitShared("b1=4 b2=6");
        await().until(() -> daemon.routes().topicVersion("shared") > version);
        assertThat(permissions(route("ordered"))).isEqualTo("b1=6 b2=6");
        assertThat(permissions(route("alone"))).isEqualTo("b1=6");
        assertThat(permissions(route("lastWritable"))).isEqualTo("b1=6 b2=4");
        assertThat(permissions(route("shared").with("__ZONE_MODE", true).with("__ZONE_NAME", "z1")))
                .isEqualTo("b1=6");
        assertThat(problems())
                .containsExactly("b1/0 at " + first.address()
                        + " does not respond. Its writes are stopped where another group can take them.");
        assertThat(http.get("/metrics").body()).contains("_brokers_silent 1.0", "_groups_write_stopped 1.0");

        first.setSuspended(false);

        awaitShared("b1=6 b2=6");
        await().untilAsserted(() -> assertThat(
                        http.json("/api/v1/events?kind=broker_silent,broker_recovered,writes_stopped,writes_resumed")
                                .getList("items", JSONObject.class))
                .extracting(event -> event.get("kind"))
                .containsExactlyInAnyOrder("broker_silent", "writes_stopped", "broker_recovered", "writes_resumed"));
        assertThat(first.bytesReceived()).isZero();
    }

    @Test
    @MostlyWaits
    void switching_the_setting_off_ends_the_stop() throws Exception {
        registerBothAndAwaitProbes();
        first.setSuspended(true);
        awaitShared("b1=4 b2=6");

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("silentBrokerWriteStop=false"));

        awaitShared("b1=6 b2=6");
    }

    @Test
    @MostlyWaits
    void heartbeat_of_a_silent_master_shows_that_only_its_probes_fail() throws Exception {
        registerBothAndAwaitProbes();
        first.close();
        awaitShared("b1=4 b2=6");

        daemon.register(firstBroker());

        awaitShared("b1=6 b2=6");
        await().untilAsserted(() -> assertThat(problems())
                .containsExactly(
                        "The master of b1 sends heartbeats, but probes do not reach it at " + first.address() + "."));
    }

    @Test
    @MostlyWaits
    @EnabledOnOs(OS.LINUX)
    void probes_follow_a_master_with_a_host_name_to_another_machine() throws Exception {
        InetAddress previousHost = InetAddress.getByName("127.0.0.2");
        int port = HostPort.parse(first.address()).orElseThrow().getPort();
        TestBroker broker = numbered(1).addr("localhost:" + port);
        try (ServerSocket previousPort = new ServerSocket(port, 1, previousHost);
                Socket previous = new Socket(InetAddress.getLoopbackAddress(), daemon.port(), previousHost, 0)) {
            previous.getOutputStream().write(broker.register().frame());
            previousPort.setSoTimeout(20_000);
            previousPort.accept().close();

            daemon.register(broker);

            await().until(() -> first.probes() > 0);
        }
    }

    @Test
    @MostlyWaits
    void silence_of_most_masters_is_one_problem_and_changes_no_route() throws Exception {
        registerBothAndAwaitProbes();

        first.setSuspended(true);
        second.setSuspended(true);

        await().untilAsserted(() -> assertThat(problems())
                .containsExactly("2 of 2 brokers do not respond. The network of this name server may have failed."));
        assertThat(http.json("/api/v1/events?kind=writes_stopped").getJSONArray("items"))
                .isEmpty();
    }

    @Test
    @MostlyWaits
    void default_settings_open_no_connection_to_brokers() throws Exception {
        daemon.without("silentBrokerWriteStop").restart();
        daemon.register(firstBroker());

        await().during(Duration.ofSeconds(4)).until(() -> first.probes() == 0);
    }

    @Test
    @MostlyWaits
    void removal_of_a_silent_master_resumes_no_writes() throws Exception {
        registerBothAndAwaitProbes();
        first.setSuspended(true);
        awaitShared("b1=4 b2=6");

        daemon.request(firstBroker().unregister());

        await().untilAsserted(() -> assertThat(http.get("/metrics").body()).contains("_groups_write_stopped 0.0"));
        assertThat(http.json("/api/v1/events?kind=writes_resumed").getJSONArray("items"))
                .isEmpty();
    }
}
