package io.namesrv.server.daemon.registration;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.LogLines;
import io.namesrv.server.route.liveness.PauseMonitor;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that a pause of the daemon itself does not remove brokers. The test controls the clock. */
@Isolated("reads the log")
final class PauseDaemonTest {
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");

    private final FakeMonotonicClock ticker = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(ticker);

    @Test
    void pause_removes_no_broker_and_dead_brokers_expire_after_it() throws Exception {
        daemon.register(master());
        ticker.pause(150_000);
        daemon.internals().scanNow();
        assertThat(daemon.brokerGroups()).containsExactly("b1");

        ticker.advance(120_000);
        daemon.internals().scanNow();
        assertThat(daemon.brokerGroups()).containsExactly("b1");
        ticker.advance(5_000);
        daemon.internals().scanNow();

        assertThat(daemon.brokerGroups()).isEmpty();
        assertThat(daemon.internals().pauses()).isEqualTo(1);
    }

    @Test
    void broker_that_disconnects_during_a_pause_stays_until_the_grace_period_ends() throws Exception {
        DaemonConnection lost = daemon.connect();
        DaemonConnection returning = daemon.connect();
        TestDaemon.register(lost, numbered(1));
        TestDaemon.register(returning, numbered(2));
        ticker.pause(10_000);

        lost.close();
        returning.close();
        await().until(() -> daemon.routes().membersOfGroup("b1").get(0).isProvisional());
        await().until(() ->
                daemon.request(numbered(2).queryDataVersion()).equals(Reply.SUCCESS.with("changed", "true")));
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1a"))
                        .code())
                .isZero();
        daemon.register(numbered(2));
        ticker.advance(31_000);
        daemon.request(numbered(2).heartbeat());
        daemon.internals().scanNow();

        assertThat(daemon.brokerGroups()).containsExactly("b2");
    }

    @Test
    void broker_is_removed_with_its_connection_after_the_grace_period() throws Exception {
        DaemonConnection peer = daemon.connect();
        TestDaemon.register(peer, master());
        ticker.pause(10_000);
        daemon.internals().tick();
        ticker.advance(31_000);

        peer.close();

        daemon.awaitGroupRemoved("b1");
        assertThat(daemon.request(ROUTE).code()).isEqualTo(17);
    }

    @Test
    void pause_is_logged_once_with_its_length() throws Exception {
        try (LogLines log = new LogLines(PauseMonitor.class)) {
            ticker.pause(7_000);
            daemon.internals().tick();
            ticker.advance(60_000);

            assertThat(log.events())
                    .singleElement()
                    .satisfies(line -> assertThat(line.getLevel()).isEqualTo(Level.WARN))
                    .satisfies(line -> assertThat(line.getFormattedMessage()).contains("pauseMs=7000 pauses=1 "));
        }
    }

    @Test
    void changes_of_operators_are_rejected_for_five_seconds_after_a_pause() throws Exception {
        daemon.register(master());
        List<Request> changes = List.of(
                Request.putKey("n", "k", "v"),
                Request.of(DELETE_KV_CONFIG).with("namespace", "n").with("key", "k"),
                Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"),
                Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1"),
                Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t1"),
                Request.of(UPDATE_NAMESRV_CONFIG).body("evictionMisses=2"));
        ticker.pause(10_000);
        daemon.internals().tick();

        ticker.advance(4_999);
        assertThat(daemon.connect().requestAll(changes))
                .containsOnly(Reply.error(
                        2, "the name server was paused, so the request may be outdated; repeat it in 5 seconds"));
        assertThat(daemon.request(ROUTE).code()).isZero();

        ticker.advance(1);
        assertThat(daemon.connect().requestAll(changes)).extracting(Reply::code).containsOnly(0);
    }
}
