package io.namesrv.server.daemon.registration;

import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.Heap;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that an open connection keeps no memory for the brokers that have left it. */
@Isolated("measures memory")
final class ConnectionMemoryDaemonTest {
    private static final int CONNECTIONS = 50;
    private static final String PADDING = "x".repeat(1000);

    /** The names and addresses of these brokers need 125 KB. */
    private final List<TestBroker> brokers = IntStream.range(0, 64)
            .mapToObj(number -> numbered(number).name(PADDING + number).addr(PADDING + number + ":10911"))
            .toList();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("eventsCapacity", 100);

    @Test
    void brokers_that_move_or_unregister_leave_no_memory_with_their_connection() throws IOException {
        useNewConnections(10, true);

        assertThat(Map.of("moved", bytesPerConnection(false), "unregistered", bytesPerConnection(true)))
                .allSatisfy((kind, bytes) -> assertThat(bytes).as(kind).isLessThan(40_000));
    }

    private long bytesPerConnection(boolean unregister) throws IOException {
        long before = Heap.usedBytes();
        useNewConnections(CONNECTIONS, unregister);
        return (Heap.usedBytes() - before) / CONNECTIONS;
    }

    private void useNewConnections(int count, boolean unregister) throws IOException {
        for (int i = 0; i < count; i++) {
            DaemonConnection connection = daemon.connect();
            for (TestBroker broker : brokers) {
                TestDaemon.register(connection, broker);
            }
            for (TestBroker broker : unregister ? brokers : List.<TestBroker>of()) {
                assertThat(connection.request(broker.unregister())).isEqualTo(Reply.SUCCESS);
            }
        }
    }
}
