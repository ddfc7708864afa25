package io.namesrv.server.request.registration;

import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.core.testing.TestRoutes;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.route.change.MinBrokerIdNotifier;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.namesrv.server.route.change.RouteEventRecorder;
import io.namesrv.server.route.incident.PlannedWork;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.Mockito;

class BrokerConnectionListenerTest {
    private static final int TOPICS = 30;

    private final AtomicLong now = new AtomicLong();

    /** Runs when a removal reads the clock, just before its transaction. */
    private final AtomicReference<Runnable> onNextRemoval = new AtomicReference<>(() -> {});

    private final RouteInfoManager routes = TestRoutes.create(() -> {
        onNextRemoval.getAndSet(() -> {}).run();
        return now.get();
    });
    private final EventLog events = new EventLog(1000, Clock.systemUTC());
    private final RouteChangePublisher publisher = new RouteChangePublisher(
            Mockito.mock(MinBrokerIdNotifier.class),
            List.of(new RouteEventRecorder(events, routes, Mockito.mock(PlannedWork.class), () -> 0)));
    private final BrokerConnectionListener listener = new BrokerConnectionListener(routes, publisher);

    @BeforeEach
    void registerBrokers() {
        IntStream.rangeClosed(1, 4).forEach(broker -> register(broker, broker));
    }

    private void register(int number, int connection) {
        List<TopicConfig> topics = IntStream.range(0, TOPICS)
                .mapToObj(i -> new TopicConfig("t" + i, 4, 4, 6, 0))
                .toList();
        Broker broker = new Broker(
                "c", "b" + number, 0, "127.0.0.1:" + number, "", ActingMasterSupport.UNSPECIFIED, "", 120_000);
        TopicTable table = new TopicTable(new DataVersion(0, 0, 1), TOPICS, topics, Set.of(), List.of());
        routes.registerBroker(
                new Registration(broker, table, FilterServers.NONE), over(new ConnectionId(connection)), false, null);
    }

    private void close(long id) {
        close(id, CloseReason.PEER);
    }

    private void close(long id, CloseReason reason) {
        Connection connection = Mockito.mock(Connection.class);
        Mockito.when(connection.id()).thenReturn(id);
        Mockito.when(connection.remote()).thenReturn("peer-" + id);
        Mockito.when(connection.remoteAddress()).thenReturn(new InetSocketAddress("192.0.2.1", 1));
        listener.closed(connection, reason);
    }

    /** Closes connection 1, and runs an action while its broker is being removed. */
    private void duringFirstRemoval(Runnable action) {
        onNextRemoval.set(action);
        close(1);
    }

    /** Returns the recorded events, except for the events of single topics. */
    private List<String> recordedEvents() {
        return events.after(events.first() - 1, 1000).stream()
                .map(Event::details)
                .filter(event -> event.topic() == null)
                .map(event -> event.peer() + ": " + (event.broker() == null ? event.text() : event.broker()))
                .toList();
    }

    @Test
    void single_connection_is_processed_synchronously() {
        close(2);

        assertThat(routes.clusterInfo().brokerAddrTable()).containsOnlyKeys("b1", "b3", "b4");
    }

    @Test
    void next_broker_is_removed_while_the_listeners_of_a_removal_run() {
        List<String> remaining = new ArrayList<>();
        publisher.addListener((_, origin) -> {
            if (origin.peer().equals("peer-1")) {
                close(2);
                remaining.addAll(routes.clusterInfo().brokerAddrTable().keySet());
            }
        });

        close(1);

        assertThat(remaining).containsExactly("b3", "b4");
    }

    @Test
    void connections_that_close_during_a_removal_share_one_transaction() {
        long version = routes.publishedVersion();

        duringFirstRemoval(() -> IntStream.of(2, 99, 3, 4).forEach(this::close));

        assertThat(routes.publishedVersion()).isEqualTo(version + 2);
        assertThat(routes.sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
        assertThat(recordedEvents())
                .containsExactly(
                        "peer-1: b1",
                        "peer-1: 10 more topics in the same transaction",
                        "peer-2: b2",
                        "peer-3: b3",
                        "peer-4: b4",
                        "3 connections: 70 more topics in the same transaction");
    }

    @Test
    void broker_stays_if_it_reconnects_while_its_closed_connection_is_pending() {
        duringFirstRemoval(() -> {
            close(2);
            close(3);
            register(2, 5);
        });

        assertThat(routes.clusterInfo().brokerAddrTable()).containsOnlyKeys("b2", "b4");
        assertThat(recordedEvents()).endsWith("peer-3: b3", "peer-3: 10 more topics in the same transaction");
    }

    @Test
    void failed_removal_does_not_block_later_removals() {
        onNextRemoval.set(() -> {
            throw new IllegalStateException("simulated failure");
        });
        close(1);

        close(2);

        assertThat(routes.clusterInfo().brokerAddrTable()).containsOnlyKeys("b1", "b3", "b4");
    }

    @ParameterizedTest
    @CsvSource({
        "IDLE, 120000",
        "LIMIT, 121000",
        "SLOW_READER, 120000",
        "ERROR, 120000",
        "EVICTED, 120000",
        "SHUTDOWN, 120000",
        "OVERLOAD, 31000"
    })
    void broker_stays_if_the_server_has_caused_the_close(CloseReason reason, long deadlineMillis) {
        now.set(1_000);

        close(2, reason);

        assertThat(routes.membersOfGroup("b2"))
                .extracting(broker -> broker.lease().deadlineMillis())
                .containsExactly(deadlineMillis);
    }
}
