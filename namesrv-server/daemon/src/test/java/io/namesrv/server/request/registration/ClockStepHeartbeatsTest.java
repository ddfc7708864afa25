package io.namesrv.server.request.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.route.RequestOrigin;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.RequestProcessor;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.server.route.change.RouteChangePublisher;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests the cost of a query. {@code ClockStepDaemonTest} tests its effects. */
final class ClockStepHeartbeatsTest {
    private final RouteInfoManager routes = mock(RouteInfoManager.class);
    private final Connection connection = mock(Connection.class);
    private final Clock clock = mock(Clock.class);

    @Test
    void query_of_a_broker_reads_the_tables_only_after_the_clock_is_set_back() throws Exception {
        AtomicReference<Object> attachment = new AtomicReference<>();
        doAnswer(call -> attachment.getAndSet(call.getArgument(0)))
                .when(connection)
                .attach(any());
        when(connection.attachment(any())).thenAnswer(call -> attachment.get());
        when(connection.id()).thenReturn(7L);
        when(connection.remoteAddress()).thenReturn(InetSocketAddress.createUnresolved("broker", 1));
        when(clock.millis()).thenReturn(1_000L);
        ClockStepHeartbeats heartbeats = new ClockStepHeartbeats(routes, mock(RouteChangePublisher.class), clock);
        RemotingCommand response = RemotingCommand.success();
        RequestProcessor queries = heartbeats.counting((sender, request) -> response);
        heartbeats.recordRegistration(connection);

        assertThat(queries.process(connection, RemotingCommand.success())).isSameAs(response);
        verifyNoInteractions(routes);

        when(clock.millis()).thenReturn(999L);
        assertThat(queries.process(connection, RemotingCommand.success())).isSameAs(response);
        verify(routes).brokersRegisteredAfter(new RequestOrigin(new ConnectionId(7), "broker", 999));
    }
}
