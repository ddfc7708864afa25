package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Scripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the server keeps its routes while a volume or DNS hangs or fails. Needs {@code bindfs}. */
final class EnvironmentChaosIT {
    private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(20);

    /** Mounts the directory {@code disk} as {@code volume} with the options in the arguments, and starts the server. */
    private static final String START_WITH_VOLUME = """
            bindfs -f --no-allow-other "$@" "$HOME/disk" "$HOME/volume" &
            echo $! >"$HOME/bindfs.pid"
            until mountpoint -q "$HOME/volume"; do kill -0 $!; sleep 0.1; done
            exec sh mqnamesrv
            """;

    @RegisterExtension
    final TestDaemon peer = new TestDaemon().with("brokerExpiredTimeMillis", BROKER_TIMEOUT.toMillis());

    @TempDir
    private Path home;

    private final int adminPort = FreePorts.forServer();
    private Path disk;
    private Path volume;
    private Scripts scripts;

    @BeforeEach
    void setUp() throws Exception {
        disk = Files.createDirectory(home.resolve("disk"));
        volume = Files.createDirectory(home.resolve("volume"));
        scripts = new Scripts(home)
                .with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(adminPort))
                .with("NAMESRV_CONF_COMPARE_PEERS", peer.address())
                .with("NAMESRV_CONF_REPAIR_FROM_PEERS", "true")
                .with("NAMESRV_CONF_BROKER_EXPIRED_TIME_MILLIS", Long.toString(BROKER_TIMEOUT.toMillis()))
                .withAppended("JAVA_OPT", "-XX:G1PeriodicGCInterval=1000");
        scripts.assumeCommandWorks("unshare", "-rm", "sh", "-c", "command -v bindfs && test -w /dev/fuse");
    }

    @Test
    @Tag("chaos")
    void routes_are_served_while_the_log_directory_hangs() throws Exception {
        scripts.with("NAMESRV_LOG_DIR", volume.toString());

        assertServesAfter("STOP");
    }

    @Test
    void routes_are_served_while_the_configuration_directory_hangs() throws Exception {
        scripts.with("ROCKETMQ_HOME", volume.toString());

        assertServesAfter("STOP");
    }

    /** The JVM reads its hosts file for each lookup, so lookups hang and fail with the volume. */
    @ParameterizedTest
    @ValueSource(strings = {"STOP", "KILL"})
    @Tag("chaos")
    void routes_are_served_while_dns_hangs_or_fails(String signal) throws Exception {
        Files.writeString(disk.resolve("hosts"), "127.0.0.1 peer.test\n");
        scripts.with("NAMESRV_CONF_COMPARE_PEERS", "peer.test:" + peer.port())
                .withAppended("JAVA_OPT", "-Dsun.net.inetaddr.ttl=1 -Djdk.net.hosts.file=" + volume.resolve("hosts"));

        assertServesAfter(signal);
    }

    @Test
    @Tag("chaos")
    void file_is_replaced_on_a_volume_that_denies_chmod() throws Exception {
        Path file = Files.writeString(disk.resolve("kvConfig.json"), "{\"configTable\":{}}");
        scripts.with(
                "NAMESRV_CONF_KV_CONFIG_PATH", volume.resolve("kvConfig.json").toString());
        try (DaemonProcess daemon =
                        scripts.start("unshare", "-rm", "sh", "-ec", START_WITH_VOLUME, "sh", "--chmod-deny");
                DaemonConnection connection = new DaemonConnection(daemon.awaitStarted())) {
            for (String value : List.of("first", "second")) {
                Request put = Request.of(RequestCode.PUT_KV_CONFIG)
                        .with("namespace", "ns")
                        .with("key", "k")
                        .with("value", value);

                assertThat(connection.request(put)).isEqualTo(Reply.SUCCESS);
                assertThat(file).content().contains(value);
            }
        } finally {
            signalVolume("KILL");
        }
    }

    /** A write to a mapped file blocks while its file system is frozen. Only root could freeze one. */
    @Test
    @Tag("chaos")
    void server_maps_no_file_for_writing_without_shared_performance_data() throws Exception {
        scripts.with("JAVA_OPT_EXT", "-XX:+PerfDisableSharedMem");
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();

            assertThat(Files.readAllLines(Path.of("/proc/" + daemon.pid() + "/maps")))
                    .filteredOn(line -> line.contains(" rw-s "))
                    .isEmpty();
        }
    }

    private void signalVolume(String signal) throws Exception {
        scripts.run("sh", "-c", "kill -" + signal + " " + Files.readString(home.resolve("bindfs.pid")));
    }

    /** Checks a registered and a borrowed broker for two timeouts after the volume has received a signal. */
    private void assertServesAfter(String signal) throws Exception {
        peer.register(TestBroker.numbered(1));
        try (DaemonProcess daemon = scripts.start("unshare", "-rm", "sh", "-ec", START_WITH_VOLUME)) {
            try (DaemonConnection connection = new DaemonConnection(daemon.awaitStarted())) {
                await().untilAsserted(() -> assertServes(connection));
                signalVolume(signal);

                for (int second = 0; second < 2 * BROKER_TIMEOUT.toSeconds(); second++) {
                    assertServes(connection);
                    Thread.sleep(1000);
                }
            } finally {
                signalVolume("KILL"); // a process that waits for the volume cannot end
            }
        }
    }

    private void assertServes(DaemonConnection connection) throws Exception {
        peer.register(TestBroker.numbered(1));
        TestDaemon.register(connection, TestBroker.numbered(2));
        for (String topic : List.of("t1a", "t2a")) {
            assertThat(connection.requestCode(
                            Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC).with("topic", topic)))
                    .as(topic)
                    .isZero();
        }
        Http http = new Http(adminPort);
        for (String path : List.of("/metrics", "/livez")) {
            assertThat(http.get(path).statusCode()).as(path).isEqualTo(200);
        }
    }
}
