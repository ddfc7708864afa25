package io.namesrv.server.daemon.access;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Frame;
import io.namesrv.server.support.ManualJobs;
import io.namesrv.server.support.MutualTls;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.DataInputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each connection that a server opens uses TLS, presents its certificate and verifies the other side. */
final class OutgoingTlsDaemonTest {
    private static MutualTls tls;

    @RegisterExtension
    final TestDaemon peer = new TestDaemon();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("notifyMinBrokerIdChanged", true);

    @BeforeAll
    static void write_files(@TempDir Path directory) throws Exception {
        tls = new MutualTls(directory);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void peer_is_read_and_compared_only_if_its_certificate_is_trusted(boolean trusted) throws Exception {
        peer.request(Request.putKey("n", "k", "v"));
        peer.with(tls.options(true)).restart();
        daemon.with(tls.options(trusted)).with("comparePeers", peer.address());

        try (ManualJobs jobs = new ManualJobs(daemon)) {
            await().untilAsserted(() -> {
                daemon.internals().repairNow();
                jobs.run("comparison with peers", Duration.ofMinutes(1));

                assertThat(daemon.controller().kvConfig().getKVConfig("n", "k").isPresent())
                        .as("read")
                        .isEqualTo(trusted);
                assertThat(daemon.internals().comparisons().peers().values())
                        .as("compared")
                        .extracting(result -> result.lastSuccess().isPresent())
                        .containsExactly(trusted);
            });
        }
    }

    @Test
    void broker_with_a_trusted_certificate_is_notified_without_a_signature() throws Exception {
        Files.writeString(daemon.home().resolve("conf/tools.yml"), "{accessKey: namesrv, secretKey: made-up-secret}");
        daemon.with(tls.options(true)).restart();

        assertThat(receiveNotification(true).fields())
                .containsEntry("minBrokerId", "1")
                .doesNotContainKey("Signature");
    }

    @Test
    void broker_with_an_untrusted_certificate_is_not_notified() throws Exception {
        daemon.with(tls.options(false)).restart();

        assertThatThrownBy(() -> receiveNotification(false)).isInstanceOfAny(SSLException.class, SocketException.class);
    }

    /** Removes a master, and returns the request that its slave receives. */
    private Frame receiveNotification(boolean needsClientCertificate) throws Exception {
        try (var port = (SSLServerSocket) tls.context()
                        .getServerSocketFactory()
                        .createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                DaemonConnection brokers = tls.connect(daemon)) {
            port.setNeedClientAuth(needsClientCertificate);
            port.setSoTimeout(20_000);
            TestBroker master = master().with("enableActingMaster", true).addr("127.0.0.1:" + FreePorts.forServer());
            TestDaemon.register(brokers, master);
            TestDaemon.register(brokers, master.id(1).addr("127.0.0.1:" + port.getLocalPort()));
            brokers.send(master.unregister());
            try (Socket notified = port.accept()) {
                notified.setSoTimeout(20_000);
                return Frame.read(new DataInputStream(notified.getInputStream()));
            }
        }
    }
}
