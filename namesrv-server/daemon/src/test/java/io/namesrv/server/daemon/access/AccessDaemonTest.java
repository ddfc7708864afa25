package io.namesrv.server.daemon.access;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS;
import static io.namesrv.remoting.protocol.RequestCode.GET_TOPICS_BY_CLUSTER;
import static io.namesrv.remoting.protocol.RequestCode.GET_UNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests access control by client address. The clients simulate remote addresses with headers of the PROXY protocol. */
class AccessDaemonTest {
    private static final String CLIENT = "10.1.0.5";
    private static final String BROKER = "10.2.0.5";
    private static final String OPERATOR = "2001:db8::5";
    private static final String STRANGER = "192.0.2.5";
    private static final String LOCAL = "127.0.0.1";

    private static final Request QUERY =
            Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1").with("acceptStandardJsonOnly", true);
    private static final Request PUT =
            Request.of(PUT_KV_CONFIG).with("namespace", "n").with("key", "k").with("value", "v");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("proxyProtocolFrom", "127.0.0.0/8")
            .with("clientAllowCidrs", "10.1.0.0/16")
            .with("brokerAllowCidrs", "10.2.0.0/16")
            .with("adminAllowCidrs", "2001:db8::/32,10.3.0.1");

    private DaemonConnection connectFrom(String address) throws IOException {
        DaemonConnection peer = daemon.connect();
        boolean ipv4 = address.indexOf(':') < 0;
        String header = ipv4 ? "PROXY TCP4 " + address + " 10.0.0.1" : "PROXY TCP6 " + address + " 2001:db8::1";
        peer.writeBytes((header + " 40122 9876\r\n").getBytes(US_ASCII));
        return peer;
    }

    private int responseCode(String address, Request request) throws IOException {
        try (DaemonConnection peer = connectFrom(address)) {
            return peer.request(request).code();
        }
    }

    @Test
    void each_kind_of_request_is_allowed_only_from_its_networks() throws IOException {
        assertThat(List.of(
                        responseCode(BROKER, TestBroker.master().register()),
                        responseCode(CLIENT, TestBroker.master().register()),
                        responseCode(OPERATOR, TestBroker.master().register()),
                        responseCode(OPERATOR, PUT),
                        responseCode(BROKER, PUT),
                        responseCode(CLIENT, PUT),
                        responseCode(STRANGER, PUT)))
                .containsExactly(0, 16, 16, 0, 16, 16, 16);
    }

    @Test
    void cached_responses_are_sent_only_to_allowed_addresses() throws IOException {
        try (DaemonConnection broker = connectFrom(BROKER)) {
            assertThat(broker.request(TestBroker.master().register()).code()).isZero();

            for (int round = 0; round < 3; round++) {
                assertThat(List.of(
                                responseCode(CLIENT, QUERY),
                                responseCode(BROKER, QUERY),
                                responseCode(OPERATOR, QUERY),
                                responseCode(STRANGER, QUERY)))
                        .containsExactly(0, 0, 0, 16);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                GET_KV_CONFIG,
                GET_BROKER_CLUSTER_INFO,
                GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                GET_KVLIST_BY_NAMESPACE,
                GET_TOPICS_BY_CLUSTER,
                GET_SYSTEM_TOPIC_LIST_FROM_NS,
                GET_UNIT_TOPIC_LIST,
                GET_HAS_UNIT_SUB_TOPIC_LIST,
                GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST
            })
    void queries_from_unlisted_addresses_are_denied(int code) throws IOException {
        assertThat(responseCode(STRANGER, Request.of(code))).isEqualTo(16);
    }

    @Test
    void group_query_from_an_unlisted_address_closes_the_connection() throws IOException {
        try (DaemonConnection stranger = connectFrom(STRANGER)) {
            stranger.send(Request.of(GET_BROKER_MEMBER_GROUP));

            assertThat(stranger.isClosedByServer()).isTrue();
        }
    }

    @Test
    void loopback_address_may_send_all_requests() throws IOException {
        assertThat(List.of(
                        responseCode(LOCAL, TestBroker.master().register()),
                        responseCode(LOCAL, PUT),
                        responseCode(LOCAL, Request.of(GET_BROKER_CLUSTER_INFO))))
                .containsOnly(0);
    }

    /** A broker that cannot read its group assumes that the group is empty, and then serves messages twice. */
    @Test
    void address_that_may_register_may_also_query_the_group_of_a_broker() throws Exception {
        daemon.with("brokerAllowCidrs", "").restart();

        assertThat(List.of(
                        responseCode(STRANGER, TestBroker.master().register()),
                        responseCode(
                                STRANGER,
                                Request.of(GET_BROKER_MEMBER_GROUP)
                                        .with("clusterName", "c")
                                        .with("brokerName", "b")),
                        responseCode(
                                STRANGER,
                                Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "rmq_sys_SYNC_BROKER_MEMBER_b")),
                        responseCode(STRANGER, Request.of(GET_BROKER_CLUSTER_INFO)),
                        responseCode(STRANGER, PUT)))
                .containsExactly(0, 0, 17, 16, 16);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UNKNOWN", "UNKNOWN ffff:f...f:ffff ffff:f...f:ffff 65535 65535"})
    void client_with_unknown_address_behind_a_proxy_is_not_treated_as_local(String client) throws IOException {
        try (DaemonConnection peer = daemon.connect()) {
            peer.writeBytes(("PROXY " + client + "\r\n").getBytes(US_ASCII));

            assertThat(peer.request(PUT))
                    .isEqualTo(Reply.error(16, "access denied: this address may not send requests of this type"));
        }
    }

    @Test
    void denied_request_gets_a_remark_and_its_connection_stays_open() throws IOException {
        try (DaemonConnection stranger = connectFrom(STRANGER)) {
            Reply denied = stranger.request(PUT);

            assertThat(denied.remark()).isEqualTo("access denied: this address may not send requests of this type");
            assertThat(stranger.request(Request.of(999)).code()).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @CsvSource({"clientAllowCidrs, 16, 0, 0", "brokerAllowCidrs, 0, 16, 0", "adminAllowCidrs, 0, 0, 16"})
    void single_list_restricts_only_its_own_requests(String list, int query, int registration, int change)
            throws Exception {
        daemon.with("clientAllowCidrs", "").with("brokerAllowCidrs", "").with("adminAllowCidrs", "");
        daemon.with(list, "10.0.0.0/8").restart();

        assertThat(List.of(
                        responseCode(STRANGER, Request.of(GET_BROKER_CLUSTER_INFO)),
                        responseCode(STRANGER, TestBroker.master().register()),
                        responseCode(STRANGER, PUT)))
                .containsExactly(query, registration, change);
    }

    @Test
    void operator_from_a_listed_address_can_exceed_the_connection_limit() throws Exception {
        daemon.with("connectionsMax", 1).restart();

        assertThat(responseCode(OPERATOR, PUT)).isZero();
        assertThatThrownBy(() -> responseCode(CLIENT, PUT)).isInstanceOf(IOException.class);
    }
}
