package io.namesrv.server.daemon.operation;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.RouteTableDump;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a registration that claims the identity of a live broker, with brokerIdentity=sticky. */
class StickyIdentityDaemonTest {
    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("brokerIdentity", "sticky");

    @Test
    void claim_is_rejected_with_the_owner_in_the_remark_and_changes_nothing() throws IOException {
        daemon.register(master());
        RouteTableDump before = daemon.dumpTables();
        try (DaemonConnection other = daemon.connect()) {
            Reply response = other.request(master().addr(TestBroker.SLAVE_ADDR).register());

            assertThat(response.code()).isEqualTo(16);
            assertThat(response.remark()).contains("the live broker b1/0 at 10.0.0.1:10911 (brokerIdentity)");
        }
        assertThat(daemon.dumpTables()).isEqualTo(before);
    }
}
