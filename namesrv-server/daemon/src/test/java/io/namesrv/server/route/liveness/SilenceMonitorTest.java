package io.namesrv.server.route.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.LinkState;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.namesrv.server.support.BrokerPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

class SilenceMonitorTest {
    @Test
    @MostlyWaits
    void cut_link_is_silence_although_a_proxy_responds_to_the_probes() throws Exception {
        PauseAwareClock clock = new PauseAwareClock(MonotonicClock.system());
        RouteInfoManager routes = new RouteInfoManager(clock, RouteTableLimits.NONE);
        AtomicBoolean cut = new AtomicBoolean();
        try (BrokerPort proxy = new BrokerPort();
                SilenceMonitor monitor = new SilenceMonitor(
                        routes,
                        new WriteStops(Mockito.mock(KVConfigManager.class)),
                        Mockito.mock(RouteChangePublisher.class),
                        broker -> OptionalLong.empty(),
                        probing(),
                        new EventLog(16, Clock.systemUTC()),
                        clock)) {
            Broker master =
                    new Broker("c1", "b1", 0, proxy.address(), "", ActingMasterSupport.UNSPECIFIED, "", 120_000);
            routes.registerBroker(
                    new Registration(master, Registration.TopicTable.NONE, Registration.FilterServers.NONE),
                    new ConnectionId(1),
                    "",
                    false,
                    null);
            InetSocketAddress source = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            monitor.start(connection -> Optional.of(new LinkState(source, cut.get())));
            await().until(() -> !monitor.observations().probed().isEmpty());

            cut.set(true);

            await().untilAsserted(() -> assertThat(monitor.observations().silent())
                    .containsOnlyKeys(new BrokerIdentity("c1", "b1", 0, proxy.address())));
        }
    }

    private static DynamicConfig probing() {
        DynamicConfig config = Mockito.mock(DynamicConfig.class);
        Mockito.when(config.get(ConfigKeys.SILENT_BROKER_WRITE_STOP)).thenReturn(true);
        return config;
    }
}
