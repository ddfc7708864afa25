package io.namesrv.server.daemon.registration;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests brokers that share an address or have no role, also across a restart and a start from a peer. */
final class BrokerIdentityDaemonTest {
    private static final Request ROUTE =
            Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("routeSnapshotEnable", true);

    @RegisterExtension
    final TestDaemon newServer = new TestDaemon();

    @Test
    void brokers_with_one_address_on_two_machines_both_have_routes() throws Exception {
        try (DaemonConnection otherMachine = connectFromAnotherAddress()) {
            daemon.register(master());
            TestDaemon.register(otherMachine, master().name("b2").counter(7));
            daemon.register(master());

            assertThat(daemon.request(ROUTE).body()).contains("\"b1\"", "\"b2\"");
            assertThat(daemon.request(master().queryDataVersion()).fields()).containsEntry("changed", "false");
            assertThat(otherMachine
                            .request(master().name("b2").counter(7).queryDataVersion())
                            .fields())
                    .containsEntry("changed", "false");
            assertRouteSurvivesStarts();
        }
    }

    @Test
    void view_gives_brokers_with_one_address_different_addresses() throws Exception {
        Path views = Files.writeString(
                daemon.home().resolve("views.yml"),
                "views: [{name: all, networks: 127.0.0.0/8, pattern: '{broker}.test:1'}]");
        daemon.with("addressViewsFile", views).restart();

        try (DaemonConnection otherMachine = connectFromAnotherAddress();
                DaemonConnection client = daemon.connect()) {
            daemon.register(master());
            TestDaemon.register(otherMachine, master().name("b2"));

            assertThat(client.request(ROUTE).body())
                    .contains("b1.test:1", "b2.test:1")
                    .doesNotContain(TestBroker.ADDR);
        }
    }

    @Test
    void broker_without_a_role_is_listed() throws Exception {
        daemon.register(master(), TestBroker.slave().id(-1));

        assertThat(daemon.routes().membersOfGroup("b1"))
                .extracting(BrokerLiveInfo::brokerId)
                .containsExactly(-1L, 0L);
        assertThat(daemon.request(ROUTE).body()).contains("{\"-1\":\"10.0.0.2:10911\",\"0\":\"10.0.0.1:10911\"}");
        assertRouteSurvivesStarts();
    }

    private void assertRouteSurvivesStarts() throws Exception {
        Reply route = daemon.request(ROUTE);

        newServer.with("bootstrapPeers", "127.0.0.1:" + daemon.port()).restart();
        daemon.restart();

        assertThat(List.of(newServer.request(ROUTE), daemon.request(ROUTE))).containsOnly(route);
    }

    private DaemonConnection connectFromAnotherAddress() throws IOException {
        try {
            return new DaemonConnection(new Socket(
                    InetAddress.getLoopbackAddress(),
                    daemon.port(),
                    InetAddress.getByAddress(new byte[] {127, 0, 0, 2}),
                    0));
        } catch (BindException e) {
            return abort("this system has only one loopback address");
        }
    }
}
