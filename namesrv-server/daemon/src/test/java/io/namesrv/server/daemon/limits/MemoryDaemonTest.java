package io.namesrv.server.daemon.limits;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests which requests are rejected while memory is low. */
final class MemoryDaemonTest {
    private static final Request CLUSTERS = Request.of(GET_BROKER_CLUSTER_INFO);
    private static final Request PUT =
            Request.of(PUT_KV_CONFIG).with("namespace", "ns").with("key", "k").with("value", "v");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @Test
    void only_lists_and_admin_requests_are_rejected_while_memory_is_low() throws Exception {
        daemon.register(master());

        daemon.internals().setMemoryPressure(true);
        List<Request> bulk =
                List.of(CLUSTERS, PUT, Request.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER), Request.of(GET_NAMESRV_CONFIG));
        for (Request request : bulk) {
            assertThat(daemon.request(request))
                    .isEqualTo(Reply.error(
                            2, "[OVERLOAD]system busy, requests of this type are rejected because memory is low"));
        }
        daemon.register(master());
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"))
                        .code())
                .isZero();
        assertThat(daemon.request(master().heartbeat())).isEqualTo(Reply.SUCCESS);
        daemon.internals().setMemoryPressure(false);

        assertThat(bulk)
                .allSatisfy(
                        request -> assertThat(daemon.request(request).code()).isZero());
        assertThat(Map.of(
                        "k",
                        daemon.request(Request.of(GET_KV_CONFIG)
                                        .with("namespace", "ns")
                                        .with("key", "k"))
                                .code()))
                .isEqualTo(Map.of("k", 0));
    }

    @Test
    void topics_and_watches_reduce_the_memory_for_connections() throws Exception {
        long empty = daemon.internals().memoryForConnections();

        daemon.register(master());
        long withTopics = daemon.internals().memoryForConnections();
        daemon.connect()
                .send(Request.route("RMQ_SYS_ROUTE_WATCH")
                        .with("routeWatch", 1)
                        .with("routeWaitMillis", 30_000)
                        .body("t9 none\n"));
        daemon.awaitWatchers(1);

        assertThat(withTopics)
                .isLessThan(empty)
                .isGreaterThan(daemon.internals().memoryForConnections());
    }
}
