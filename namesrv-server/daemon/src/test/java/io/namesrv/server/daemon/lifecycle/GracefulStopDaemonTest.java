package io.namesrv.server.daemon.lifecycle;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a server that serves requests for a while during its shutdown. */
final class GracefulStopDaemonTest {
    private static final Request NO_ROUTE = Request.route("no-such");

    /** Longer than any test needs. The tests end the wait with an interrupt. */
    private static final int WAIT_SECONDS = 120;

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @ParameterizedTest
    @ValueSource(ints = {475, 476, Request.V5_3_3})
    void graceful_stop_serves_clients_of_all_versions(int version) throws Exception {
        daemon.with("enableShutdownGracefully", true)
                .with("shutdownWaitTimeSeconds", WAIT_SECONDS)
                .restart();
        daemon.register(TestBroker.master());
        try (DaemonConnection peer = daemon.connect()) {
            Thread stop = new Thread(daemon.controller()::close, "stop");
            stop.start();
            await().until(() -> !daemon.internals().isReady());

            assertThat(peer.request(NO_ROUTE.version(version)).code()).isEqualTo(17);
            try (DaemonConnection newPeer = daemon.connect()) {
                assertThat(newPeer.request(NO_ROUTE.version(version)).code()).isEqualTo(17);
            }
            stop.interrupt();
            assertThat(peer.remainingReplies()).isEmpty();
            stop.join();
        }
    }

    @Test
    void disconnection_during_a_graceful_stop_does_not_unregister_the_broker() throws Exception {
        daemon.with("enableShutdownGracefully", true)
                .with("shutdownWaitTimeSeconds", WAIT_SECONDS)
                .restart();
        try (DaemonConnection client = daemon.connect()) {
            DaemonConnection broker = daemon.connect();
            TestDaemon.register(broker, TestBroker.master());
            Thread stop = new Thread(daemon.controller()::close, "stop");
            stop.start();
            await().until(() -> !daemon.internals().isReady());

            broker.close();

            for (int i = 0; i < 50; i++) {
                assertThat(client.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"))
                                .code())
                        .isZero();
                Thread.sleep(10);
            }
            stop.interrupt();
            stop.join();
        }
    }
}
