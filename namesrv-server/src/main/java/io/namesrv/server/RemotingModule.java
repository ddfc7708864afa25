package io.namesrv.server;

import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.RequestDispatcher;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.access.AddressAllowlists;
import io.namesrv.server.access.NamesrvAccessControl;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.LimitKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.event.ConnectionLimitEventListener;
import io.namesrv.server.metrics.ConnectionMetrics;
import io.namesrv.server.operation.AdminOperations;
import io.namesrv.server.query.StartupGate;
import java.io.IOException;
import java.util.List;

/**
 * The server for brokers and clients, with access control, limits and request dispatching.
 *
 * @param inboundQuota the memory quota for received requests
 * @param startupGate rejects route queries for some time after the start, if {@code needWaitForService} is set
 * @param operations the operations that are also available on the admin server
 * @param disconnectListener removes the brokers of closed connections
 */
record RemotingModule(
        NamesrvAccessControl access,
        GlobalInboundQuota inboundQuota,
        StartupGate startupGate,
        AdminOperations operations,
        BrokerDisconnectListener disconnectListener,
        RemotingServer server) {

    /**
     * Creates the components without opening the port.
     *
     * @throws IOException if the accounts file exists but cannot be read
     */
    static RemotingModule create(
            PersistentState persistentState,
            RouteModule routeModule,
            ServerContext serverContext,
            ReloadingSslContexts tls)
            throws IOException {
        NamesrvConfig config = serverContext.config();
        GlobalInboundQuota inboundQuota =
                new GlobalInboundQuota(config.get(LimitKeys.REGISTRATION_IN_FLIGHT_MAX), "registrationInFlightMax");
        NamesrvAccessControl access = new NamesrvAccessControl(
                new AddressAllowlists(
                        config.get(ConfigKeys.CLIENT_ALLOW_CIDRS),
                        config.get(ConfigKeys.BROKER_ALLOW_CIDRS),
                        config.get(ConfigKeys.ADMIN_ALLOW_CIDRS)),
                config.accountsFile(),
                tls.requiresTrustedClientCertificate(),
                serverContext.eventLog());
        StartupGate startupGate = new StartupGate(serverContext.dynamicConfig(), serverContext.clock());
        NamesrvProcessors processors =
                new NamesrvProcessors(serverContext, persistentState, routeModule, access, inboundQuota, startupGate);
        RequestDispatcher dispatcher = new RequestDispatcher(
                processors.table(), access, serverContext.requestStats(), config.get(ConfigKeys.PROTOCOL_VERSION));
        BrokerDisconnectListener disconnectListener =
                new BrokerDisconnectListener(persistentState.routes(), routeModule.changePublisher());
        RemotingServer server = new RemotingServer(
                RemotingSettings.of(config, tls),
                dispatcher,
                List.of(
                        disconnectListener,
                        routeModule.watchers(),
                        new ConnectionMetrics(serverContext.metrics()),
                        new ConnectionLimitEventListener(serverContext.eventLog())),
                inboundQuota);
        return new RemotingModule(
                access, inboundQuota, startupGate, processors.operations(), disconnectListener, server);
    }
}
