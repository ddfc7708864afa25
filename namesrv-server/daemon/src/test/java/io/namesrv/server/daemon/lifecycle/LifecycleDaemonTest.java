package io.namesrv.server.daemon.lifecycle;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.NamesrvController;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.RouteTableDump;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the server starts and stops. */
@Isolated("counts threads and open files")
final class LifecycleDaemonTest {
    private static final Request NO_ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "no-such");
    private static final Request PUT =
            Request.of(PUT_KV_CONFIG).with("namespace", "ns").with("key", "k").with("value", "v");

    /** The threads that earlier tests in this JVM have left. Initialized before the daemon starts. */
    private final Set<String> otherThreads = threads();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @Test
    void stop_answers_all_received_requests() throws Exception {
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            requests.add(Request.of(PUT_KV_CONFIG)
                    .with("namespace", "ns")
                    .with("key", "k" + i)
                    .with("value", "v"));
        }
        requests.add(NO_ROUTE);
        try (DaemonConnection peer = daemon.connect()) {
            peer.sendAll(requests);
            List<Reply> replies = new ArrayList<>();
            // The last request is not delayed by disk writes. Once it is answered, the server has received all
            // requests.
            do {
                replies.add(peer.nextReply());
            } while (replies.getLast().code() != 17);

            daemon.stop();
            replies.addAll(peer.remainingReplies());

            assertThat(replies)
                    .hasSize(101)
                    .filteredOn(reply -> reply.code() != 17)
                    .containsOnly(Reply.SUCCESS);
        }
    }

    @Test
    void stop_does_not_unregister_brokers() throws Exception {
        List<DaemonConnection> peers = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            peers.add(daemon.connect());
            TestDaemon.register(peers.get(i), numbered(i));
        }
        RouteTableDump tablesBefore = daemon.dumpTables();

        daemon.stop();

        for (DaemonConnection peer : peers) {
            assertThat(peer.isClosedByServer()).isTrue();
        }
        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    @Test
    void stopped_server_closes_its_port_and_ends_its_threads() throws Exception {
        daemon.request(NO_ROUTE);
        daemon.register(numbered(1));

        daemon.stop();

        assertThatThrownBy(daemon::connect).isInstanceOf(ConnectException.class);
        await().untilAsserted(() -> assertThat(otherThreads).containsAll(threads()));
    }

    @Test
    void comparison_with_peers_has_the_lowest_priority() throws Exception {
        daemon.with("comparePeers", "127.0.0.1:" + FreePorts.forServer()).restart();

        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().startsWith("namesrv-compare-"))
                .anyMatch(thread -> thread.getPriority() == Thread.MIN_PRIORITY));
    }

    @Test
    void second_stop_has_no_effect() throws Exception {
        daemon.stop();
        daemon.stop();

        assertThat(daemon.dataFile("namesrv.pid")).doesNotExist();
    }

    @Test
    void start_on_a_port_in_use_fails_with_a_message_and_ends_its_threads() throws Exception {
        daemon.request(NO_ROUTE);
        Set<String> threadsBefore = threads();
        int port = daemon.port();
        daemon.with("listenPort", port);
        NamesrvController second = daemon.newController();

        assertThatThrownBy(second::start)
                .isInstanceOf(IOException.class)
                .hasMessage("cannot listen on 127.0.0.1:" + port
                        + ": address already in use (change listenPort or stop the other process)");

        await().untilAsserted(() -> assertThat(threadsBefore).containsAll(threads()));
        assertThat(daemon.request(NO_ROUTE).code()).isEqualTo(17);
        assertThat(daemon.dataFile("namesrv.pid")).exists();
    }

    /** The first case fails when the components are created, the second when they are started. */
    @ParameterizedTest
    @ValueSource(strings = {"no-such", "adminBindAddress"})
    void failed_start_releases_its_locks_and_files(String cause) throws Exception {
        daemon.stop();
        long openFilesBefore = openFiles();
        daemon.with("routeSnapshotEnable", true)
                .with("aclEnable", cause.equals("no-such"))
                .with("aclFile", daemon.dataFile("no-such"))
                .with("adminPort", cause.equals("adminBindAddress") ? 1 : 0)
                .with("adminBindAddress", "0.0.0.0");

        for (int i = 0; i < 20; i++) {
            assertThatThrownBy(() -> daemon.newController().start()).hasMessageContaining(cause);
        }

        assertThat(openFiles()).isLessThan(openFilesBefore + 20);
        daemon.with("aclEnable", false).with("adminPort", 0).restart();
        assertThat(daemon.request(PUT)).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.internals().snapshots().isActive()).isTrue();
    }

    private static long openFiles() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    /** Returns the names and ids of all threads of the server. */
    private static Set<String> threads() {
        Set<String> names = new TreeSet<>();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().startsWith("namesrv-")) {
                names.add(thread.getName() + " " + thread.threadId());
            }
        }
        return Collections.unmodifiableSet(names);
    }
}
