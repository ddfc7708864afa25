package io.namesrv.server.daemon.query;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that responses to code 105 from the fast path, on the I/O thread, equal those from the request threads. */
final class FastPathDaemonTest {
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void first_and_repeated_responses_are_equal(SerializeType serializeType) throws Exception {
        daemon.register(master().topics(new Topic("t1"), new Topic("t2")));
        Request unknown = ROUTE.with("topic", "nobody's");
        for (Request request : List.of(
                ROUTE, ROUTE.version(300), ROUTE.version(300).with("acceptStandardJsonOnly", "true"), unknown)) {
            Reply first = daemon.request(request.encodedAs(serializeType));
            for (int i = 0; i < 3; i++) {
                assertThat(daemon.request(request.encodedAs(serializeType))).isEqualTo(first);
                assertThat(daemon.request(request.encodedAs(serializeType).with("more", "x")))
                        .isEqualTo(first);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void each_request_of_a_burst_gets_its_own_response(SerializeType serializeType) throws Exception {
        daemon.register(master().topics(new Topic("t1").queues(3), new Topic("t2").queues(5)));
        List<Request> kinds = List.of(
                ROUTE.encodedAs(serializeType),
                ROUTE.encodedAs(serializeType).with("topic", "t2"),
                ROUTE.encodedAs(serializeType).with("topic", "unknown"),
                ROUTE.encodedAs(serializeType).with("routeVersion", "0"),
                Request.of(GET_BROKER_CLUSTER_INFO).encodedAs(serializeType),
                Request.of(4711).encodedAs(serializeType));
        List<Reply> expected = new ArrayList<>();
        for (Request kind : kinds) {
            expected.add(daemon.request(kind));
        }
        Random random = new Random(11);
        List<Request> burst = new ArrayList<>();
        List<Reply> replies = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            int kind = random.nextInt(kinds.size());
            burst.add(kinds.get(kind));
            replies.add(expected.get(kind));
        }

        try (DaemonConnection peer = daemon.connect()) {
            assertThat(peer.requestAll(burst)).isEqualTo(replies);
        }
    }

    @Test
    void one_way_requests_get_no_response() throws Exception {
        daemon.register(master().topics(new Topic("t1"), new Topic("t2")));
        Reply route = daemon.request(ROUTE);

        try (DaemonConnection peer = daemon.connect()) {
            peer.send(ROUTE.oneway());
            peer.send(ROUTE.flag(1));
            assertThat(peer.request(ROUTE)).isEqualTo(route);
        }
    }

    @Test
    void header_received_byte_by_byte_is_answered() throws Exception {
        daemon.register(master().topics(new Topic("t1"), new Topic("t2")));
        Reply route = daemon.request(ROUTE);

        try (DaemonConnection peer = daemon.connect()) {
            byte[] frame = ROUTE.frame();
            peer.expectResponse(ROUTE);
            for (byte value : frame) {
                peer.writeBytes(new byte[] {value});
            }
            assertThat(peer.nextReply()).isEqualTo(route);
        }
    }

    @Test
    void client_that_does_not_read_does_not_delay_others() throws Exception {
        daemon.register(master().topics(new Topic("t1"), new Topic("t2")));
        daemon.request(ROUTE);
        List<Request> burst = new ArrayList<>();
        for (int i = 0; i < 40_000; i++) {
            burst.add(ROUTE);
        }

        try (DaemonConnection notReading = daemon.connect()) {
            Thread sender = new Thread(() -> {
                try {
                    notReading.sendAll(burst);
                } catch (IOException _) {
                    // The server stopped reading, so the rest cannot be sent before the reset.
                }
            });
            sender.start();
            for (int i = 0; i < 50; i++) {
                assertThat(daemon.request(ROUTE).code()).isZero();
            }
            notReading.reset();
            sender.join();
        }
    }
}
