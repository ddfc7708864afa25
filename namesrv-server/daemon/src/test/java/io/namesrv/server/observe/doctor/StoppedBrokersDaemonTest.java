package io.namesrv.server.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which restored brokers a start removes because they have stopped. */
class StoppedBrokersDaemonTest extends ProblemsFixture {
    private final int closedPort = FreePorts.forServer();
    private final TestBroker local = at("127.0.0.1:" + closedPort, "127.0.0.1:10912");

    @RegisterExtension
    final TestDaemon peer = new TestDaemon();

    private static TestBroker at(String address, String replicationAddress) {
        return broker(1, "orders").addr(address).with("haServerAddr", replicationAddress);
    }

    @BeforeEach
    void enableSnapshots() throws Exception {
        daemon.with("routeSnapshotEnable", true)
                .with("checksSilenced", "broker_address_unusable")
                .restart();
    }

    @Test
    void stopped_broker_of_this_machine_is_lost_until_it_registers() throws Exception {
        daemon.register(local);
        daemon.restart();

        assertThat(daemon.brokerGroups()).isEmpty();
        assertThat(daemon.routes().topic("orders")).isEmpty();
        assertThat(daemon.internals().events(EventType.BROKER_EVICTED))
                .extracting(EventDetails::text, EventDetails::reason)
                .containsExactly(tuple("stopped before this server started, its port is closed", "stopped"));
        assertThat(problems())
                .contains("broker_lost: b1/0 at PEER had stopped when this name server started and has not returned."
                        + " This is not yet confirmed, because brokers still have time to register.");

        daemon.register(local);
        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"[%s]", "%s"})
    void stopped_broker_is_found_at_an_ipv6_address_with_the_name_of_its_interface(String form) throws Exception {
        NetworkInterface loopback = NetworkInterface.getByInetAddress(NetUtil.LOCALHOST6);
        assumeTrue(loopback != null, "the machine has no IPv6");
        String host = form.formatted("0:0:0:0:0:0:0:1%" + loopback.getName());
        daemon.register(at(host + ":" + closedPort, host + ":10912"));

        daemon.restart();

        assertThat(daemon.brokerGroups()).isEmpty();
    }

    @Test
    void stopped_broker_leaves_the_snapshot() throws Exception {
        daemon.register(local);
        daemon.restart();
        daemon.restart();

        assertThat(daemon.brokerGroups()).isEmpty();
        assertThat(daemon.internals().events(EventType.BROKER_EVICTED)).isEmpty();
    }

    @Test
    void repeated_restarts_of_both_programs_are_no_crashes() throws Exception {
        for (int i = 0; i < 3; i++) {
            daemon.register(local);
            daemon.restartWithEvents();
        }
        daemon.register(local);

        assertThat(problems()).isEmpty();
    }

    @Test
    void running_broker_of_this_machine_stays() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            daemon.register(at("127.0.0.1:" + port.getLocalPort(), "127.0.0.1:10912"));
            daemon.restart();

            assertThat(daemon.routes().topic("orders")).isPresent();
        }
    }

    /** No test machine has 127.9.9.9 as the address of an interface, but Linux would refuse a connection to it. */
    @ParameterizedTest
    @CsvSource({
        "127.9.9.9, 127.9.9.9:10912",
        "127.9.9.9, 127.0.0.1:10912",
        "localhost, 127.0.0.1:10912",
        "127.0.0.1, localhost:10912",
        "127.0.0.1, 127.9.9.9:10912",
        "127.0.0.1, ''"
    })
    void broker_stays_unless_both_addresses_belong_to_local_interfaces(String host, String replicationAddress)
            throws Exception {
        daemon.register(at(host + ":" + closedPort, replicationAddress));
        daemon.restart();

        assertThat(daemon.routes().topic("orders")).isPresent();
    }

    @Test
    void broker_that_a_peer_hears_stays() throws Exception {
        daemon.register(local);
        peer.register(local);
        daemon.with("comparePeers", peer.address()).restart();

        assertThat(daemon.routes().topic("orders")).isPresent();
        assertThat(daemon.internals().events(EventType.BROKER_EVICTED)).isEmpty();
    }
}
