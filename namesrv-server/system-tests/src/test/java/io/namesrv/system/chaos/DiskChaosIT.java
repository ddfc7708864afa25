package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the server rejects changes while its disk is full or read-only, keeps serving routes, and recovers
 * afterwards.
 */
final class DiskChaosIT {
    private static final List<String> WITH_DISK_OF_1_MIB =
            List.of("unshare", "-rm", "sh", "-c", "mount -t tmpfs -o size=1m tmpfs \"$0\" && exec sh mqnamesrv");
    private static final List<String> WITHOUT_PRIVILEGES =
            List.of("unshare", "--user", "--map-user=12345", "--map-group=12345");
    private static final Request GET =
            Request.of(GET_KV_CONFIG).with("namespace", "ns").with("key", "k");

    @TempDir
    private Path home;

    private Path data = Path.of("");
    private Scripts scripts;

    @BeforeEach
    void setUp() throws IOException {
        data = Files.createDirectory(home.resolve("data"));
        scripts = new Scripts(home)
                .with(
                        "NAMESRV_CONF_KV_CONFIG_PATH",
                        data.resolve("kvConfig.json").toString())
                .with(
                        "NAMESRV_CONF_CONFIG_STORE_PATH",
                        data.resolve("namesrv.properties").toString());
    }

    private static Request put(String value) {
        return Request.of(PUT_KV_CONFIG)
                .with("namespace", "ns")
                .with("key", "k")
                .with("value", value);
    }

    private static Request changeSetting(boolean value) {
        return Request.of(UPDATE_NAMESRV_CONFIG).body("orderMessageEnable=" + value);
    }

    @Test
    void changes_are_rejected_without_data_loss_while_the_disk_is_full() throws Exception {
        List<String> command = new ArrayList<>(WITH_DISK_OF_1_MIB);
        command.add(data.toString());
        scripts.assumeCommandWorks("unshare", "-rm", "mount", "-t", "tmpfs", "tmpfs", data.toString());
        try (DaemonProcess daemon = scripts.start(command.toArray(String[]::new));
                DaemonConnection peer = new DaemonConnection(daemon.awaitStarted())) {
            Path disk = Path.of("/proc/" + daemon.pid() + "/root" + data);
            Path filler = disk.resolve("filler");

            assertNothingLost(
                    peer,
                    disk,
                    "no space left on device",
                    () -> {
                        try (OutputStream out = Files.newOutputStream(filler)) {
                            while (true) {
                                out.write(new byte[1024]);
                            }
                        } catch (IOException e) {
                            assertThat(e).hasMessageContaining("No space left");
                        }
                    },
                    () -> Files.delete(filler));
        }
    }

    @Test
    void changes_are_rejected_without_data_loss_while_the_directory_is_read_only() throws Exception {
        List<String> command = new ArrayList<>(WITHOUT_PRIVILEGES);
        command.addAll(List.of("sh", "mqnamesrv"));
        scripts.assumeCommandWorks("unshare", "--user", "--map-user=12345", "--map-group=12345", "true");
        try (DaemonProcess daemon = scripts.start(command.toArray(String[]::new));
                DaemonConnection peer = new DaemonConnection(daemon.awaitStarted())) {
            assertNothingLost(
                    peer,
                    data,
                    "permission denied",
                    () -> Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("r-xr-xr-x")),
                    () -> Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x")));
        }
    }

    @FunctionalInterface
    private interface Action {
        void run() throws IOException;
    }

    private static void assertNothingLost(
            DaemonConnection peer, Path disk, String reason, Action breakDisk, Action repairDisk) throws Exception {
        TestDaemon.register(peer, TestBroker.numbered(1));
        assertThat(peer.request(put("before"))).isEqualTo(Reply.SUCCESS);
        assertThat(peer.request(changeSetting(true))).isEqualTo(Reply.SUCCESS);
        byte[] kvConfig = Files.readAllBytes(disk.resolve("kvConfig.json"));
        byte[] settings = Files.readAllBytes(disk.resolve("namesrv.properties"));

        breakDisk.run();

        for (Request rejected : List.of(put("x".repeat(20_000)), put("meanwhile"))) {
            Reply reply = peer.request(rejected);
            assertThat(reply.code()).isOne();
            assertThat(reply.remark())
                    .startsWith("cannot write the key/value configuration, nothing was changed: ")
                    .containsIgnoringCase(reason);
        }
        Reply unchanged = peer.request(changeSetting(false));
        assertThat(unchanged.code()).isOne();
        assertThat(unchanged.remark()).containsIgnoringCase(reason);
        assertThat(peer.request(GET)).isEqualTo(Reply.SUCCESS.with("value", "before"));
        assertThat(peer.request(Request.of(GET_NAMESRV_CONFIG)).body()).contains("\norderMessageEnable=true\n");
        assertThat(peer.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1a"))
                        .code())
                .isZero();
        TestDaemon.register(peer, TestBroker.numbered(2));
        assertThat(disk.resolve("kvConfig.json")).hasBinaryContent(kvConfig);
        assertThat(disk.resolve("namesrv.properties")).hasBinaryContent(settings);

        repairDisk.run();

        assertThat(peer.request(put("after"))).isEqualTo(Reply.SUCCESS);
        assertThat(peer.request(changeSetting(false))).isEqualTo(Reply.SUCCESS);
        assertThat(peer.request(GET)).isEqualTo(Reply.SUCCESS.with("value", "after"));
        assertThat(Files.readString(disk.resolve("kvConfig.json"))).contains("after");
        assertThat(Files.readString(disk.resolve("namesrv.properties"))).contains("orderMessageEnable=false");
    }
}
