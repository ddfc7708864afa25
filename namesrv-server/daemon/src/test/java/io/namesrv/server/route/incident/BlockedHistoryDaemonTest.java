package io.namesrv.server.route.incident;

import static io.namesrv.server.support.ProblemsFixture.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Blocks the background work of the history wherever it reads the time, and changes the routes meanwhile. */
class BlockedHistoryDaemonTest {

    private static final String THREAD = "blocked-history";
    private static final CompletableFuture<Boolean> FINISHED = CompletableFuture.completedFuture(true);

    /** The background thread waits for each of these. */
    private final BlockingQueue<CompletableFuture<Boolean>> pauses = new LinkedBlockingQueue<>();

    /** Ends all pauses, so that a failed test can stop its server. */
    private final CompletableFuture<Boolean> testEnded = new CompletableFuture<>();

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    private final InstantSource wallClock = () -> {
        if (Thread.currentThread().getName().equals(THREAD)) {
            CompletableFuture<Boolean> pause = new CompletableFuture<>();
            pauses.add(pause);
            CompletableFuture.anyOf(pause, testEnded).join();
        }
        return Instant.parse("2026-05-01T10:00:00Z").plusMillis(clock.millis());
    };

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(clock).with(wallClock.withZone(ZoneOffset.UTC));

    @Test
    void brokers_register_unregister_and_expire_while_the_background_work_is_blocked() throws Exception {
        RemovalHistory history = daemon.internals().removals();
        changeRoutes(0);

        Thread.ofPlatform().name(THREAD).daemon().start(() -> {
            history.update();
            history.storedVersion();
            history.toStored(1 << 20);
            history.incompleteGroups();
            pauses.add(FINISHED);
        });

        int rounds = 0;
        for (var pause = nextPause(); !pause.isDone(); pause = nextPause()) {
            changeRoutes(++rounds);
            pause.complete(true);
        }
        assertThat(rounds).isGreaterThan(5);
        assertThat(history.remembered().groups()).hasSize(2 * (rounds + 1));
    }

    @AfterEach
    void endPauses() {
        testEnded.complete(true);
    }

    private CompletableFuture<Boolean> nextPause() throws InterruptedException {
        CompletableFuture<Boolean> pause = pauses.poll(1, TimeUnit.MINUTES);
        assertThat(pause).isNotNull();
        return pause;
    }

    private void changeRoutes(int round) throws IOException {
        TestBroker stopping = broker(2 * round + 1, "orders", "bills");
        TestBroker freezing = broker(2 * round + 2, "orders");
        try (DaemonConnection connection = daemon.connect()) {
            TestDaemon.register(connection, stopping);
            TestDaemon.register(connection, freezing);
            assertThat(daemon.brokerGroups()).containsExactlyInAnyOrder(stopping.name(), freezing.name());

            connection.request(stopping.unregister());
            connection.request(Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV).with("topic", "bills"));
            assertThat(daemon.brokerGroups()).containsExactly(freezing.name());

            clock.advance(121_000);
            daemon.internals().scanNow();
            assertThat(daemon.brokerGroups()).isEmpty();
        }
    }
}
