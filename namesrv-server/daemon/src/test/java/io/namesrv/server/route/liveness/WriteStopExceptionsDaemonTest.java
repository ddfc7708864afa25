package io.namesrv.server.route.liveness;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.event.EventType;
import io.namesrv.server.protocol.PeerQuery;
import io.namesrv.server.support.BrokerPort;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The cases in which a silent master keeps its writes. The master of b1 is silent, and that of b2 responds. */
final class WriteStopExceptionsDaemonTest {
    private static final int STEP_MILLIS = 800;
    private static final int PROBE_INTERVAL_MILLIS = 2_400;

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @AutoClose
    private final BrokerPort silent = new BrokerPort();

    @AutoClose
    private final BrokerPort responding = new BrokerPort();

    private final TestBroker first = master().addr(silent.address());
    private final TestBroker second = master().name("b2").addr(responding.address());

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(clock).with("silentBrokerWriteStop", true);

    private void awaitResponses(String... groups) {
        await().untilAsserted(() -> {
            daemon.internals().probeNow();
            assertThat(daemon.internals().groupsProbedWithin(PROBE_INTERVAL_MILLIS))
                    .contains(groups);
        });
    }

    /** Registers the brokers, and advances the clock to the next round of probes. */
    private void register(TestBroker... brokers) throws IOException {
        daemon.register(brokers);
        clock.advance(PROBE_INTERVAL_MILLIS);
    }

    private void registerAndSuspend(TestBroker... brokers) throws IOException {
        register(brokers);
        awaitResponses("b1", "b2");
        silent.setSuspended(true);
    }

    private void passSeconds(int seconds) {
        for (int millis = 0; millis < seconds * 1_000; millis += STEP_MILLIS) {
            clock.advance(STEP_MILLIS);
            awaitResponses("b2");
        }
    }

    private int permOfSilentGroup(String topic) throws IOException {
        return JSON
                .parseObject(daemon.request(Request.route(topic)).body())
                .getList("queueDatas", JSONObject.class)
                .stream()
                .filter(queues -> queues.getString("brokerName").equals("b1"))
                .findFirst()
                .orElseThrow()
                .getIntValue("perm");
    }

    @Test
    void no_write_stop_begins_for_30_seconds_after_a_pause() throws Exception {
        registerAndSuspend(first, second);
        clock.pause(10_000);
        daemon.internals().tick();

        passSeconds(28);
        assertThat(permOfSilentGroup("t1")).isEqualTo(6);

        passSeconds(4);
        assertThat(permOfSilentGroup("t1")).isEqualTo(4);
    }

    @Test
    void static_topic_keeps_its_writes() throws Exception {
        registerAndSuspend(first.queueMapping("""
                {"bname":"b1","currIdMap":{0:0},"epoch":1,"scope":"__global__","topic":"t1","totalQueues":1}"""), second);

        passSeconds(8);

        assertThat(List.of(permOfSilentGroup("t1"), permOfSilentGroup("t2"))).containsExactly(6, 4);
    }

    @Test
    void topic_keeps_its_writes_if_the_other_groups_have_no_write_queues_or_no_master() throws Exception {
        TestBroker third = master().name("b3").addr("127.0.0.1:" + FreePorts.forServer());
        daemon.register(third, third.id(1).addr("127.0.0.1:" + FreePorts.forServer()));
        daemon.request(third.unregister());
        registerAndSuspend(first, second.topics(new Topic("t1", 4, 0, 6, 0), new Topic("t2")));

        passSeconds(8);

        assertThat(List.of(permOfSilentGroup("t1"), permOfSilentGroup("t2"))).containsExactly(6, 4);
    }

    @Test
    void topic_gets_its_writes_back_with_a_new_version_when_the_other_master_lacks_it() throws Exception {
        Topic own = new Topic("b2");
        registerAndSuspend(first, second.topics(own, new Topic("t1"), new Topic("t2")));
        passSeconds(8);
        assertThat(permOfSilentGroup("t1")).isEqualTo(4);
        long version = daemon.routes().topicVersion("t1");

        daemon.register(second.counter(2).topics(own, new Topic("t2")));
        passSeconds(3);

        assertThat(List.of(permOfSilentGroup("t1"), permOfSilentGroup("t2"))).containsExactly(6, 4);
        assertThat(daemon.routes().topicVersion("t1")).isGreaterThan(version);
    }

    @Test
    void slaves_and_restored_masters_are_not_probed() throws Exception {
        daemon.with("routeSnapshotEnable", true)
                .with("silentBrokerWriteStop", false)
                .restart();
        daemon.register(first);
        daemon.with("silentBrokerWriteStop", true).restart();
        try (BrokerPort slave = new BrokerPort()) {
            register(second, second.id(1).addr(slave.address()));

            passSeconds(12);

            assertThat(List.of(silent.probes(), slave.probes())).containsOnly(0);
        }
    }

    @Test
    void stall_of_the_server_does_not_count_against_a_waiting_probe() throws Exception {
        registerAndSuspend(first, second);
        passSeconds(2);

        clock.pause(4_000); // too short to count as a pause
        daemon.internals().probeNow();

        assertThat(daemon.internals().events(EventType.BROKER_SILENT)).isEmpty();
    }

    @Test
    void peers_learn_when_a_master_has_responded_to_a_probe() throws Exception {
        registerAndSuspend(first, second);
        clock.advance(100);

        Reply activity = daemon.request(
                Request.of(GET_BROKER_CLUSTER_INFO).with(PeerQuery.TABLE_FIELD, PeerQuery.ACTIVITY.value()));

        assertThat(activity.body()).contains("\"probedMillis\":{\"" + responding.address() + "\":");
    }
}
