package io.namesrv.server.daemon.registration;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.server.support.TestBroker.SLAVE_ADDR;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Lease;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests when the cluster query of a 5.x broker counts as its heartbeat. {@code ClockStepFieldTest} uses a real one. */
final class ClockStepDaemonTest {
    private static final Request CLUSTERS = Request.of(GET_BROKER_CLUSTER_INFO);
    private static final Duration STEP = Duration.ofHours(8);

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private volatile Instant wallOrigin = Instant.parse("2026-01-01T00:00:00Z");
    private final InstantSource wallTime = () -> wallOrigin.plusMillis(clock.millis());

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(clock).with(wallTime.withZone(ZoneOffset.UTC));

    private DaemonConnection broker;

    @BeforeEach
    void register_a_broker() throws IOException {
        broker = daemon.connect();
        TestDaemon.register(broker, master());
    }

    private void setClockBack(Duration step) {
        wallOrigin = wallOrigin.minus(step);
    }

    /** Lets time pass, with a query every 5 seconds and a scan before each further query. */
    private void queryFor(int seconds, DaemonConnection connection) throws IOException {
        for (int passed = 0; passed < seconds; passed += 5) {
            assertThat(connection.request(CLUSTERS).code()).isZero();
            scanAfter(5_000);
        }
    }

    private void scanAfter(long millis) {
        clock.advance(millis);
        daemon.internals().scanNow();
    }

    /** Asserts that the broker is evicted just after this time, although the connection keeps querying. */
    private void assertEvictionAfter(int seconds, DaemonConnection connection) throws IOException {
        queryFor(seconds, connection);
        assertThat(daemon.brokerGroups()).contains("b1");
        scanAfter(1);
        assertThat(daemon.brokerGroups()).doesNotContain("b1");
    }

    @Test
    void broker_that_only_queries_expires_if_the_clock_is_steady() throws IOException {
        assertEvictionAfter(120, broker);
    }

    @Test
    void broker_that_only_queries_stays_after_the_step_and_after_a_new_topic() throws IOException {
        setClockBack(STEP);
        queryFor(300, broker);
        assertThat(daemon.brokerGroups()).containsExactly("b1");

        TestDaemon.register(broker, master().counter(2).topics(new Topic("t1"), new Topic("t2"), new Topic("t3")));
        queryFor(300, broker);

        assertThat(daemon.routes().topicsOfBroker("b1")).containsExactlyInAnyOrder("t1", "t2", "t3");
    }

    /** Another thread decodes and applies such a registration. */
    @Test
    void broker_with_a_large_first_registration_stays_after_the_step() throws IOException {
        DaemonConnection large = daemon.connect();
        Topic[] topics =
                IntStream.range(0, 3000).mapToObj(i -> new Topic("t" + i)).toArray(Topic[]::new);
        TestDaemon.register(large, numbered(2).topics(topics));
        setClockBack(STEP);

        queryFor(300, large);

        assertThat(daemon.brokerGroups()).containsExactly("b2");
    }

    @Test
    void query_of_a_container_keeps_all_its_brokers() throws IOException {
        TestDaemon.register(broker, numbered(2));
        TestDaemon.register(broker, numbered(3));
        setClockBack(STEP);

        queryFor(300, broker);

        assertThat(daemon.brokerGroups()).containsExactlyInAnyOrder("b1", "b2", "b3");
    }

    @Test
    void slave_keeps_its_time_when_its_master_moves_the_group_to_another_cluster() throws IOException {
        DaemonConnection slave = daemon.connect();
        TestDaemon.register(slave, slave());
        setClockBack(STEP);
        TestDaemon.register(broker, master().cluster("c2"));

        queryFor(300, slave);

        assertThat(daemon.routes().brokers()).map(BrokerLiveInfo::brokerAddr).containsExactly(SLAVE_ADDR);
    }

    @Test
    void connection_without_brokers_does_not_keep_a_detached_broker_of_its_host() throws IOException {
        DaemonConnection other = daemon.connect();
        TestDaemon.register(other, numbered(2));
        assertThat(other.request(numbered(2).unregister())).isEqualTo(Reply.SUCCESS);
        ConnectionId ofBroker = daemon.routes().brokers().get(0).connection();
        daemon.routes().connectionClosed(Set.of(ofBroker), Lease.Close.BY_SERVER);
        setClockBack(STEP);

        assertEvictionAfter(120, other);
    }

    @Test
    void queries_stop_counting_when_the_clock_has_caught_up() throws IOException {
        setClockBack(Duration.ofSeconds(301));
        queryFor(300, broker);

        assertEvictionAfter(120, broker);
    }

    @Test
    void step_that_stays_after_the_first_registration_keeps_no_broker() throws IOException {
        queryFor(60, broker);
        TestDaemon.register(broker, master());
        setClockBack(Duration.ofSeconds(60));

        assertEvictionAfter(120, broker);
    }

    @Test
    void frozen_broker_expires_after_the_step_although_other_connections_query() throws IOException {
        DaemonConnection otherBroker = daemon.connect();
        TestDaemon.register(otherBroker, numbered(2));
        setClockBack(STEP);
        broker.request(CLUSTERS);

        queryFor(60, daemon.connect());
        assertEvictionAfter(60, otherBroker);
        assertThat(daemon.brokerGroups()).containsExactly("b2");
    }

    @Test
    void previous_connection_of_a_broker_does_not_keep_it() throws IOException {
        TestDaemon.register(daemon.connect(), master());
        setClockBack(STEP);

        assertEvictionAfter(120, broker);
    }

    @Test
    void broker_that_restarts_after_the_step_gets_the_time_of_its_new_connection() throws IOException {
        setClockBack(STEP);
        DaemonConnection restarted = daemon.connect();
        TestDaemon.register(restarted, master());

        assertEvictionAfter(120, restarted);
    }

    @Test
    void broker_that_moves_to_the_connection_of_another_broker_gets_a_new_time() throws IOException {
        DaemonConnection container = daemon.connect();
        TestDaemon.register(container, numbered(2));
        setClockBack(STEP);
        TestDaemon.register(container, master());

        assertEvictionAfter(120, container);
    }

    @Test
    void step_that_stays_after_the_first_broker_of_a_container_keeps_its_later_broker() throws IOException {
        queryFor(100, broker);
        TestDaemon.register(broker, numbered(2));
        setClockBack(Duration.ofSeconds(60));

        queryFor(150, broker);

        assertThat(daemon.brokerGroups()).containsExactly("b2");
    }

    @Test
    void broker_that_returns_to_its_container_gets_a_new_time_and_the_other_broker_keeps_its_own() throws IOException {
        TestDaemon.register(broker, numbered(2));
        setClockBack(STEP);
        assertThat(broker.request(master().unregister())).isEqualTo(Reply.SUCCESS);
        TestDaemon.register(broker, master());

        assertEvictionAfter(120, broker);
        queryFor(300, broker);
        assertThat(daemon.brokerGroups()).containsExactly("b2");
    }

    @Test
    void query_of_an_expired_broker_publishes_its_recovery() throws Exception {
        daemon.with("evictionMisses", 3).restart();
        register_a_broker();
        setClockBack(STEP);
        scanAfter(120_001);

        broker.request(CLUSTERS);

        assertThat(daemon.internals().events(EventType.BROKER_RECOVERED)).hasSize(1);
    }
}
