package io.namesrv.server.daemon.registration;

import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that other requests do not wait for large registrations. */
class LargeRegistrationsDaemonTest {
    private static final int BROKERS = 10;

    /** The topics of a registration with more than 32 KiB. */
    private static final Topic[] TOPICS = IntStream.range(0, 400)
            .mapToObj(number -> new Topic("topic-" + number))
            .toArray(Topic[]::new);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @Test
    void heartbeats_and_unchanged_registrations_do_not_wait_for_large_registrations() throws Exception {
        TestBroker unchanged = master().topics(TOPICS);
        daemon.register(unchanged);
        CountDownLatch released = new CountDownLatch(1);
        daemon.internals().onRouteChange(() -> awaitUninterruptibly(released));
        List<DaemonConnection> connections = new ArrayList<>();
        try {
            for (int number = 2; number < BROKERS + 2; number++) {
                DaemonConnection connection = daemon.connect();
                connections.add(connection);
                connection.send(numbered(number).topics(TOPICS).register());
            }

            assertThat(daemon.request(unchanged.heartbeat()).code()).isZero();
            daemon.register(unchanged);
            for (DaemonConnection connection : connections) {
                assertThat(connection.request(unchanged.heartbeat()).code()).isZero();
            }

            released.countDown();
            for (DaemonConnection connection : connections) {
                assertThat(connection.nextReply().code()).isZero();
            }
            assertThat(daemon.routes().sizes().brokers()).isEqualTo(BROKERS + 1);
        } finally {
            released.countDown();
            for (DaemonConnection connection : connections) {
                connection.close();
            }
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
