package io.namesrv.server.route.change;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MinBrokerIdNotifierTest {
    @Test
    void only_addresses_with_a_host_are_looked_up() {
        RouteInfoManager routes = mock(RouteInfoManager.class);
        DynamicConfig config = mock(DynamicConfig.class);
        RemotingClient sender = mock(RemotingClient.class);
        when(routes.isCurrent(any())).thenReturn(true);
        when(config.get(ConfigKeys.NOTIFY_MIN_BROKER_ID_CHANGED)).thenReturn(true);
        when(sender.sendOneway(any(), any(), any())).thenReturn(new CompletableFuture<>());
        List<String> recipients =
                List.of("localhost :1", ":1", "10.0.0.2 # slave:1", "broker_2:1", "fe80::1%eth0:1", "127.1:1");

        new MinBrokerIdNotifier(routes, sender, config)
                .notifyMinBrokerIdChanged(List.of(
                        new MinBrokerIdChange("b1", 1, "10.0.0.1:1", Optional.empty(), Optional.empty(), recipients)));

        for (String address : List.of("broker_2:1", "fe80::1%eth0:1", "127.1:1")) {
            var ignored = verify(sender).sendOneway(eq(address), any(), any());
        }
        verifyNoMoreInteractions(sender);
    }
}
