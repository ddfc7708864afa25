package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NetworkNamespace;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests address views with Apache's programs in separate networks that are connected only through NAT. */
@Tag("field")
final class AddressViewsFieldTest {
    private static final String INSIDE_NAMESRV = "10.1.0.1:9876";
    private static final String OUTSIDE_NAMESRV = "198.51.100.1:9876";

    /** The gateway gives the clients of this port a source address of the brokers' network. */
    private static final String SOURCE_NAT_NAMESRV = "198.51.100.1:9877";

    private static final String GATEWAY_RULES = """
            table ip gateway {
              chain publish {
                type nat hook prerouting priority -100
                iifname outside tcp dport { 30911, 31911, 32911 } dnat to 10.1.0.2:10911
                iifname outside tcp dport { 30921, 31921, 32921 } dnat to 10.1.0.3:10921
              }
              chain hide_from_namesrv {
                type nat hook input priority 100
                tcp dport 9877 snat to 10.1.0.254
              }
              chain hide_from_brokers {
                type nat hook postrouting priority 100
                meta l4proto tcp ct original proto-dst { 32911, 32921 } masquerade
              }
              chain firewall {
                type filter hook forward priority 0; policy drop
                ct status dnat accept
              }
            }
            """;

    /** Like Docker Desktop: ports are published on the loopback address, and containers are otherwise unreachable. */
    private static final String DOCKER_RULES = """
            table ip docker {
              chain publish {
                type nat hook output priority -100
                ip daddr 127.0.0.1 tcp dport 9876 dnat to 172.18.0.2:9877
                ip daddr 127.0.0.1 tcp dport 10911 dnat to 172.18.0.3:10911
              }
              chain hide {
                type nat hook postrouting priority 100
                oifname containers masquerade
              }
              chain firewall {
                type filter hook output priority 0; policy drop
                ip daddr 127.0.0.1 accept
                ct status dnat accept
              }
            }
            """;

    private static final String NETWORK_VIEW = """
            views:
              - name: outside
                networks: [198.51.100.0/24]
                brokers:
                  field-a: 198.51.100.1:30911
                  field-b: 198.51.100.1:30921
            """;

    private static final String PORT_VIEW = """
              - name: hidden
                port: 9877
                addresses:
                  10.1.0.2:10911: 198.51.100.1:32911
                brokers:
                  field-b: 198.51.100.1:32921
            """;

    private final Processes processes = new Processes();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private NetworkNamespace gateway;
    private NetworkNamespace inside;
    private NetworkNamespace outside;

    /** Creates a gateway between two networks. The outside has no route to the inside. */
    @BeforeEach
    void createNetworks() throws Exception {
        gateway = NetworkNamespace.create("gateway", directory, processes);
        inside = gateway.addNeighbour("inside", "10.1.0.1", "10.1.0.2", "10.1.0.3", "10.1.0.4");
        outside = gateway.addNeighbour("outside", "198.51.100.1", "198.51.100.2");
        inside.run("ip route add 198.51.100.2 via 10.1.0.1");
        gateway.run("echo 1 > /proc/sys/net/ipv4/ip_forward");
        gateway.nft(GATEWAY_RULES);
    }

    @AfterEach
    void stopProcesses() {
        processes.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", "5.3.3", Clusters.NEWEST})
    void clients_on_both_sides_of_nat_exchange_messages_at_the_same_time(String version) throws Exception {
        NamesrvProcess namesrv = startNamesrv(gateway, NETWORK_VIEW + PORT_VIEW);
        ApachePeers local = peers(version, inside, INSIDE_NAMESRV);
        ApachePeers remote = peers(version, outside, OUTSIDE_NAMESRV);
        ApachePeers hidden = peers(version, outside, SOURCE_NAT_NAMESRV);
        startBroker(namesrv, local, "field-a", "10.1.0.2", 10911);
        updateTopic(local, "10.1.0.2:10911");
        try (Traffic localTraffic = Traffic.start(local, "local");
                Traffic remoteTraffic = Traffic.start(remote, "remote");
                Traffic hiddenTraffic = Traffic.start(hidden, "hidden")) {
            updateTopic(remote, "198.51.100.1:30911");
            updateTopic(hidden, "198.51.100.1:32911");
            assertNothingLost(List.of(localTraffic, remoteTraffic, hiddenTraffic));
        }
        namesrv.stopCleanly();
    }

    @Test
    void client_on_a_docker_host_uses_published_ports() throws Exception {
        NetworkNamespace host = NetworkNamespace.create("host", directory, processes);
        NetworkNamespace containers = host.addNeighbour("containers", "172.18.0.1", "172.18.0.2", "172.18.0.3");
        host.run("echo 1 > /proc/sys/net/ipv4/conf/containers/route_localnet");
        host.nft(DOCKER_RULES);
        NamesrvProcess namesrv =
                startNamesrv(containers, "views: [{name: host, port: 9877, pattern: '127.0.0.1:{port}'}]");
        ApachePeers inContainer = peers("5.3.3", containers, "172.18.0.2:9876");
        ApachePeers onHost = peers("5.3.3", host, "127.0.0.1:9876");
        startBroker(namesrv, inContainer, "field-a", "172.18.0.3", 10911);
        updateTopic(onHost, "127.0.0.1:10911");
        try (Traffic containerTraffic = Traffic.start(inContainer, "container");
                Traffic hostTraffic = Traffic.start(onHost, "host")) {
            assertNothingLost(List.of(containerTraffic, hostTraffic));
        }
        namesrv.stopCleanly();
    }

    @Test
    void sends_succeed_while_a_mapping_changes_a_view_is_added_and_a_broker_is_replaced() throws Exception {
        NamesrvProcess namesrv = startNamesrv(gateway, NETWORK_VIEW);
        ApachePeers local = peers("4.9.7", inside, INSIDE_NAMESRV);
        ApachePeers remote = peers(Clusters.NEWEST, outside, OUTSIDE_NAMESRV);
        startBroker(namesrv, local, "field-a", "10.1.0.2", 10911);
        ChildProcess replaced = startBroker(namesrv, local, "field-b", "10.1.0.3", 10921);
        updateTopic(remote, "198.51.100.1:30911", "198.51.100.1:30921");
        try (Traffic localTraffic = Traffic.start(local, "local");
                Traffic remoteTraffic = Traffic.start(remote, "remote")) {
            long localFailures = localTraffic.failedSends();
            long remoteFailures = remoteTraffic.failedSends();

            writeViews(NETWORK_VIEW.replace(":309", ":319") + PORT_VIEW);
            awaitLog(namesrv, "views=[outside, hidden]");
            updateTopic(peers("4.9.7", outside, SOURCE_NAT_NAMESRV), "198.51.100.1:32911", "198.51.100.1:32921");
            remoteTraffic.awaitFlow();
            gateway.nft("insert rule gateway firewall meta l4proto tcp ct original proto-dst { 30911, 30921 } drop");
            remoteTraffic.awaitFlow();
            assertThat(localTraffic.failedSends()).isEqualTo(localFailures);
            assertThat(remoteTraffic.failedSends()).isEqualTo(remoteFailures);

            replaced.kill();
            gateway.nft("insert rule gateway publish tcp dport 31921 dnat to 10.1.0.4:10931");
            startBroker(namesrv, local, "field-b", "10.1.0.4", 10931);
            updateTopic(remote, "198.51.100.1:31911", "198.51.100.1:31921");
            remoteTraffic.awaitFlow();
            // Each producer has one thread, so one send can wait for the connection that has ended.
            assertThat(localTraffic.failedSends()).isLessThanOrEqualTo(localFailures + 1);
            assertThat(remoteTraffic.failedSends()).isLessThanOrEqualTo(remoteFailures + 1);
            assertNothingLost(List.of(localTraffic, remoteTraffic));
        }
        namesrv.stopCleanly();
    }

    private NamesrvProcess startNamesrv(NetworkNamespace host, String views) throws Exception {
        return processes.add(NamesrvProcess.startOn(
                host, directory, Map.of("addressViewsFile", writeViews(views).toString())));
    }

    private Path writeViews(String views) throws IOException {
        return Files.writeString(directory.resolve("views.yml"), views);
    }

    private ApachePeers peers(String version, NetworkNamespace host, String namesrvAddress) throws Exception {
        return ApachePeers.of(version, directory.resolve(namesrvAddress.replace(':', '-')), namesrvAddress)
                .on(host);
    }

    private ChildProcess startBroker(NamesrvProcess namesrv, ApachePeers peers, String name, String ip, int port)
            throws Exception {
        ChildProcess broker = processes.add(peers.startBroker(BrokerSetup.master(Clusters.CLUSTER, name, port)
                .with("brokerIP1", ip)
                .with("bindAddress", ip)));
        awaitLog(namesrv, ip + ":" + port);
        return broker;
    }

    private static void awaitLog(NamesrvProcess namesrv, String text) throws InterruptedException {
        namesrv.awaitCondition(
                "log line with " + text,
                Clusters.REGISTRATION_LIMIT,
                () -> namesrv.output().contains(text));
    }

    /** Creates or updates the topic with mqadmin, which must reach the brokers at these addresses. */
    private static void updateTopic(ApachePeers peers, String... addresses) throws Exception {
        assertThat(peers.mqadmin("updateTopic", "-c", Clusters.CLUSTER, "-t", Clusters.TOPIC, "-r", "4", "-w", "4"))
                .contains(Stream.of(addresses)
                        .map(address -> "create topic to " + address + " success")
                        .toList());
    }

    private static void assertNothingLost(List<Traffic> clients) throws Exception {
        for (Traffic traffic : clients) {
            Traffic.Result result = traffic.finish();
            assertThat(result.lost()).as(result.toString()).isZero();
        }
    }
}
