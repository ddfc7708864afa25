package io.namesrv.server.daemon.registration;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the eviction of brokers that send no heartbeats, with a clock that the tests control. */
final class BrokerExpiryDaemonTest {
    private static final Request CLUSTERS = Request.of(GET_BROKER_CLUSTER_INFO);

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(clock);

    @Test
    void broker_is_evicted_after_two_minutes_and_its_connection_is_closed() throws Exception {
        DaemonConnection peer = daemon.connect();
        TestDaemon.register(peer, master());

        scanAfter(120_000);
        assertThat(daemon.brokerGroups()).containsExactly("b1");
        scanAfter(1);

        assertThat(daemon.brokerGroups()).isEmpty();
        assertThat(peer.isClosedByServer()).isTrue();
        assertThat(daemon.request(master().queryDataVersion())).isEqualTo(Reply.SUCCESS.with("changed", "true"));
    }

    @ParameterizedTest
    @CsvSource({
        "10000, 10000",
        "1000, 1000",
        "0, 1000",
        "-5, 1000",
        "600000, 600000",
        "600001, 600000",
        "9223372036854775807, 600000",
    })
    void requested_timeout_is_limited_to_one_second_to_ten_minutes(long requested, long effective) throws Exception {
        daemon.register(master().with("heartbeatTimeoutMillis", requested));

        scanAfter(effective);
        assertThat(daemon.brokerGroups()).containsExactly("b1");
        scanAfter(1);

        assertThat(daemon.brokerGroups()).isEmpty();
    }

    @Test
    void broker_without_a_requested_timeout_gets_the_configured_one() throws Exception {
        daemon.with("brokerExpiredTimeMillis", 5_000).restart();
        daemon.register(master());

        scanAfter(5_000);
        assertThat(daemon.brokerGroups()).containsExactly("b1");
        scanAfter(1);

        assertThat(daemon.brokerGroups()).isEmpty();
    }

    @Test
    void new_registration_restarts_the_timeout_with_its_own_value() throws Exception {
        daemon.register(master().with("heartbeatTimeoutMillis", 1_000));
        clock.advance(900);
        daemon.register(master());

        scanAfter(120_000);

        assertThat(daemon.brokerGroups()).containsExactly("b1");
    }

    @Test
    void rejected_registration_counts_as_heartbeat_only_of_the_same_broker() throws Exception {
        daemon.register(master(), TestBroker.numbered(2));
        clock.advance(119_000);
        daemon.request(master().register().with("bodyCrc32", 1));
        daemon.request(TestBroker.numbered(2).id(1).register().with("bodyCrc32", 1));

        scanAfter(2_000);

        assertThat(daemon.brokerGroups()).containsExactly("b1");
    }

    @Test
    void previous_connection_of_a_reconnected_broker_is_not_closed() throws Exception {
        DaemonConnection previous = daemon.connect();
        DaemonConnection current = daemon.connect();
        TestDaemon.register(previous, master());
        TestDaemon.register(current, master());

        scanAfter(121_000);

        assertThat(current.isClosedByServer()).isTrue();
        assertThat(previous.request(CLUSTERS).code()).isZero();
        previous.close();
    }

    @Test
    void only_expired_brokers_are_evicted() throws Exception {
        DaemonConnection expiring = daemon.connect();
        TestDaemon.register(expiring, master());
        daemon.register(numbered(2));
        clock.advance(119_000);
        daemon.request(numbered(2).heartbeat());

        scanAfter(2_000);

        assertThat(daemon.brokerGroups()).containsExactly("b2");
        assertThat(expiring.isClosedByServer()).isTrue();
    }

    @Test
    void scanner_runs_periodically() throws Exception {
        daemon.with("scanNotActiveBrokerInterval", 5).restart();
        daemon.register(master());

        clock.advance(121_000);

        daemon.awaitGroupRemoved("b1");
    }

    private void scanAfter(long millis) {
        clock.advance(millis);
        daemon.internals().scanNow();
    }
}
