package io.namesrv.server.daemon.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests who gets the addresses of the clients of a topic. */
class ClientListAccessDaemonTest {
    private static final String CALLER = "10.9.0.7";
    private static final Request CLIENTS = Request.of(RequestCode.GET_NAMESRV_CONFIG)
            .with("topicUsage", "clients")
            .with("topic", "orders")
            .with("limit", 10);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("proxyProtocolFrom", "127.0.0.1");

    private Reply requestFrom(String host, Request request) throws IOException {
        daemon.connectFrom("10.3.0.21").request(Request.route("orders"));
        return daemon.connectFrom(host).request(request);
    }

    private void assertServed(String host, Request request) throws IOException {
        TestDaemon.register(
                daemon.connectFrom("127.0.0.1"),
                TestBroker.master().topics(new TestBroker.Topic("orders"), new TestBroker.Topic("b1")));
        assertThat(requestFrom(host, request).body()).asString().contains("10.3.0.21:4000");
    }

    private void assertDenied(Request request) throws IOException {
        Reply reply = requestFrom(CALLER, request);
        assertThat(reply.code()).isEqualTo(ResponseCode.NO_PERMISSION);
        assertThat(reply.remark())
                .isEqualTo("access denied: only peers can list clients; on that server, set adminAllowCidrs to your"
                        + " operators and name servers, including " + CALLER);
        assertThat(reply.body()).isEmpty();
    }

    private void restartWithTrusted(String address) throws Exception {
        Path file = Files.writeString(daemon.home().resolve("acl.yml"), """
                accounts:
                  - {accessKey: operators, secretKey: secret-1, admin: true}
                  - {accessKey: clients, secretKey: secret-2}
                trusted:
                  - {address: "127.0.0.1", namesrvPerm: ANY}
                  - {address: "10.3.0.21"}
                  - {address: "%s", namesrvPerm: ANY}
                """.formatted(address));
        daemon.with("aclEnable", true).with("aclFile", file).restart();
    }

    @Test
    void only_loopback_is_served_by_default() throws Exception {
        assertDenied(CLIENTS);
        assertServed("127.0.0.1", CLIENTS);
        assertThat(requestFrom(CALLER, Request.of(RequestCode.GET_NAMESRV_CONFIG))
                        .code())
                .isZero();
    }

    @Test
    void peer_on_this_machine_is_served_from_any_of_its_addresses() throws Exception {
        Optional<String> ofInterface = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .map(InetAddress::getHostAddress)
                .findFirst();
        assumeTrue(ofInterface.isPresent(), "the machine has only loopback addresses");
        assertThat(requestFrom(ofInterface.get(), CLIENTS).code()).isEqualTo(ResponseCode.NO_PERMISSION);

        daemon.with("comparePeers", "127.0.0.1:" + FreePorts.forServer()).restart();

        await().until(() -> requestFrom(ofInterface.get(), CLIENTS).code() == ResponseCode.SUCCESS);
        assertServed(ofInterface.get(), CLIENTS);
        assertDenied(CLIENTS);
    }

    @Test
    void caller_cannot_admit_itself_with_the_served_list() throws Exception {
        Request update = Request.of(RequestCode.UPDATE_NAMESRV_CONFIG).body("nsaddrList=" + CALLER + ":9876");
        assertThat(requestFrom(CALLER, update).code()).isZero();

        assertDenied(CLIENTS);
    }

    @Test
    void address_in_the_list_of_operators_is_served() throws Exception {
        daemon.with("adminAllowCidrs", "10.9.0.0/24").restart();

        assertServed(CALLER, CLIENTS);
    }

    @Test
    void trusted_address_is_served() throws Exception {
        restartWithTrusted(CALLER);

        assertServed(CALLER, CLIENTS);
    }

    @Test
    void only_an_operator_is_served_while_every_address_is_trusted() throws Exception {
        restartWithTrusted("*");

        assertDenied(CLIENTS);
        assertDenied(CLIENTS.signed("clients", "secret-2"));
        assertThat(requestFrom(CALLER, CLIENTS.signed("operators", "wrong-1")).code())
                .isEqualTo(ResponseCode.NO_PERMISSION);
        assertServed(CALLER, CLIENTS.signed("operators", "secret-1"));
    }

    @Test
    void topics_of_a_client_are_denied_like_the_clients_of_a_topic() throws Exception {
        Request topics = Request.of(RequestCode.GET_NAMESRV_CONFIG)
                .with("topicUsage", "topicsOfClient")
                .with("client", "10.3.0.21");

        assertThat(requestFrom("10.9.0.1", topics).remark()).startsWith("access denied: only peers can list clients");
        assertThat(requestFrom("127.0.0.1", topics).body()).contains("orders");
    }
}
