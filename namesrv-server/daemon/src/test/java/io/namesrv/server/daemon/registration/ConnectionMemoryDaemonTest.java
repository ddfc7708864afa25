package io.namesrv.server.daemon.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an open connection keeps no memory for the brokers that have left it. */
@Isolated("collects garbage")
final class ConnectionMemoryDaemonTest {
    private final List<TestBroker> brokers =
            IntStream.range(0, 64).mapToObj(TestBroker::numbered).toList();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("eventsCapacity", 1);

    @ParameterizedTest(name = "unregister={0}")
    @ValueSource(booleans = {false, true})
    void brokers_that_move_or_unregister_leave_no_memory_with_their_connection(boolean unregister) throws IOException {
        // Tables and histories can keep the first or the latest copy of an address, so the test watches another one.
        useNewConnection(unregister);
        List<WeakReference<String>> addresses = useNewConnection(unregister);
        useNewConnection(unregister);

        assertThat(addresses).hasSameSizeAs(brokers);
        await().untilAsserted(() -> {
            System.gc();
            assertThat(addresses).map(WeakReference::get).containsOnlyNulls();
        });
    }

    /** Returns the server's copies of the addresses that were registered over the connection, which stays open. */
    private List<WeakReference<String>> useNewConnection(boolean unregister) throws IOException {
        DaemonConnection connection = daemon.connect();
        for (TestBroker broker : brokers) {
            TestDaemon.register(connection, broker);
        }
        List<WeakReference<String>> addresses = daemon.routes().brokers().stream()
                .map(live -> new WeakReference<>(live.brokerAddr()))
                .toList();
        if (unregister) {
            for (TestBroker broker : brokers) {
                assertThat(connection.request(broker.unregister())).isEqualTo(Reply.SUCCESS);
            }
        }
        return addresses;
    }
}
