package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the server keeps serving existing connections, without using much CPU, when it runs out of file
 * descriptors.
 */
final class DescriptorsChaosIT {
    private static final TestBroker BROKER = TestBroker.numbered(1);

    @TempDir
    private Path home;

    @Test
    void first_connection_is_served_while_200_others_exceed_96_file_descriptors() throws Exception {
        Scripts scripts = new Scripts(home);
        try (DaemonProcess daemon = scripts.start("sh", "-c", "ulimit -n 96 && exec sh mqnamesrv")) {
            int port = daemon.awaitStarted();
            List<DaemonConnection> others = new ArrayList<>();
            try (DaemonConnection first = new DaemonConnection(port)) {
                TestDaemon.register(first, BROKER);
                for (int i = 0; i < 200; i++) {
                    others.add(new DaemonConnection(port));
                }
                assertServed(first);

                Duration cpuTimeBefore = daemon.cpuTime();
                long start = System.nanoTime();
                while (System.nanoTime() - start < Duration.ofSeconds(3).toNanos()) {
                    assertServed(first);
                    Thread.sleep(100);
                }
                assertThat(daemon.cpuTime().minus(cpuTimeBefore)).isLessThan(Duration.ofMillis(1_500));
                assertThat(first.request(Request.of(PUT_KV_CONFIG)
                                .with("namespace", "ns")
                                .with("key", "k")
                                .with("value", "v")))
                        .as("files can still be opened")
                        .isEqualTo(Reply.SUCCESS);
            } finally {
                for (DaemonConnection peer : others) {
                    peer.close();
                }
            }
            await().atMost(Duration.ofSeconds(10)).until(() -> isServed(port));
        }
    }

    private static void assertServed(DaemonConnection peer) throws IOException {
        assertThat(peer.request(BROKER.heartbeat())).isEqualTo(Reply.SUCCESS);
        assertThat(peer.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1a"))
                        .code())
                .isZero();
    }

    private static boolean isServed(int port) {
        try (DaemonConnection peer = new DaemonConnection(port)) {
            return peer.request(Request.of(GET_BROKER_CLUSTER_INFO)).code() == 0;
        } catch (IOException _) {
            return false;
        }
    }
}
