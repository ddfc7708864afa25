package io.namesrv.server.daemon.query;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests route queries that wait for a change (code 105 with routeWaitMillis). */
final class RouteWaitDaemonTest {
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
    private static final Request UNKNOWN = ROUTE.with("topic", "unknown");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    /** A change that can end a wait. */
    @FunctionalInterface
    private interface Change {
        void apply() throws Exception;
    }

    /** Returns a query with the current version and the longest wait. */
    private Request watchRequest(Request route) throws IOException {
        String version =
                daemon.request(route.with("routeVersion", "0")).fields().get("routeVersion");
        return route.with("routeVersion", version).with("routeWaitMillis", "30000");
    }

    /** Returns the response that a waiting query gets after a change. */
    private Reply responseAfter(Request route, Change change) throws Exception {
        Request waiting = watchRequest(route);
        try (DaemonConnection peer = daemon.connect()) {
            peer.send(waiting);
            daemon.awaitWatchers(1);

            change.apply();

            Reply reply = peer.nextReply();
            assertThat(daemon.controller().routeWatchers().watcherCount()).isZero();
            assertThat(reply.fields().get("routeVersion"))
                    .isNotEqualTo(waiting.fields().get("routeVersion"));
            return reply;
        }
    }

    private void assertNotifiedAfter(String description, Change change) throws Exception {
        Reply reply = responseAfter(ROUTE, change);
        String version =
                daemon.request(ROUTE.with("routeVersion", "0")).fields().get("routeVersion");

        assertThat(reply).as(description).isEqualTo(daemon.request(ROUTE).with("routeVersion", version));
    }

    @ParameterizedTest
    @EnumSource
    void caller_with_the_current_version_waits_for_the_next_one(SerializeType serializeType) throws Exception {
        daemon.register(master());

        Reply reply = responseAfter(ROUTE.encodedAs(serializeType), () -> daemon.register(slave()));

        assertThat(reply.code()).isZero();
        assertThat(reply.body()).contains("10.0.0.2:10911");
    }

    @Test
    void every_change_of_the_route_ends_the_wait() throws Exception {
        daemon.register(master().topics(new Topic("t2"), new Topic("t3")));

        assertNotifiedAfter("the topic appears", () -> daemon.register(master().counter(2)));
        assertNotifiedAfter(
                "a wipe",
                () -> daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1")));
        assertNotifiedAfter(
                "an add",
                () -> daemon.request(Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1")));
        assertNotifiedAfter(
                "filter servers", () -> daemon.register(master().counter(2).filterServers("10.0.0.9:1")));
        assertNotifiedAfter("a zone", () -> daemon.register(master().counter(2).with("__ZONE_NAME", "z")));
        assertNotifiedAfter(
                "one topic",
                () -> daemon.request(Request.of(REGISTER_TOPIC_IN_NAMESRV)
                        .with("topic", "t1")
                        .body("""
                        {"queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":2,"topicSysFlag":0,\
                        "writeQueueNums":2}]}""")));
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("orderMessageEnable=true"));
        assertNotifiedAfter(
                "the order configuration",
                () -> daemon.request(Request.of(PUT_KV_CONFIG)
                        .with("namespace", "ORDER_TOPIC_CONFIG")
                        .with("key", "t1")
                        .with("value", "b1:4")));
        assertNotifiedAfter(
                "settings",
                () -> daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("orderMessageEnable=false")));
        assertNotifiedAfter(
                "the topic is deleted",
                () -> daemon.request(Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t1")));
        daemon.register(master().counter(9));
        try (DaemonConnection broker = daemon.connect()) {
            TestDaemon.register(broker, slave());
            assertNotifiedAfter("a connection ends", () -> {
                broker.reset();
                await().until(() -> daemon.controller().routes().sizes().brokers() == 1);
            });
        }
        assertNotifiedAfter("the broker leaves", () -> daemon.request(master().unregister()));
    }

    @Test
    void unrelated_changes_do_not_end_the_wait() throws Exception {
        daemon.register(master());
        Request known = watchRequest(ROUTE);
        Request unknown = watchRequest(UNKNOWN);
        try (DaemonConnection peer = daemon.connect()) {
            peer.sendAll(List.of(known, unknown));
            daemon.awaitWatchers(2);

            daemon.register(master().counter(2).topics(new Topic("t1"), new Topic("t2").queues(16)));
            daemon.register(TestBroker.numbered(2));
            daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("slowRequestMillis=7"));
            daemon.request(TestBroker.numbered(2).unregister());

            assertThat(daemon.controller().routeWatchers().watcherCount()).isEqualTo(2);
            daemon.request(master().unregister());
            assertThat(peer.nextReply().code()).isEqualTo(17);
            assertThat(daemon.controller().routeWatchers().watcherCount()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void unchanged_route_is_confirmed_after_the_wait(SerializeType serializeType) throws Exception {
        daemon.register(master());
        Request known = watchRequest(ROUTE.encodedAs(serializeType)).with("routeWaitMillis", "50");
        Request unknown = watchRequest(UNKNOWN.encodedAs(serializeType)).with("routeWaitMillis", "50");
        long start = System.nanoTime();

        Reply knownReply = daemon.request(known);
        Reply unknownReply = daemon.request(unknown);

        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(100_000_000);
        assertThat(knownReply)
                .isEqualTo(Reply.SUCCESS
                        .with("routeVersion", known.fields().get("routeVersion"))
                        .with("routeUnchanged", "true"));
        assertThat(unknownReply)
                .isEqualTo(daemon.request(UNKNOWN.encodedAs(serializeType))
                        .with("routeVersion", unknown.fields().get("routeVersion")));
    }

    @Test
    void caller_with_another_version_does_not_wait() throws Exception {
        daemon.register(master());
        Request current = watchRequest(ROUTE);
        daemon.register(slave());

        assertThat(daemon.request(current).body()).isNotEmpty();
        assertThat(daemon.request(current.with("routeVersion", "0")).body()).isNotEmpty();
        assertThat(daemon.request(ROUTE.with("routeWaitMillis", "30000")).body())
                .isNotEmpty();
    }

    @Test
    void one_way_query_does_not_wait() throws Exception {
        daemon.register(master());
        Request current = watchRequest(ROUTE);
        try (DaemonConnection peer = daemon.connect()) {
            peer.send(current.oneway());
            peer.send(current);

            daemon.awaitWatchers(1);
            daemon.register(slave());
            assertThat(peer.nextReply().body()).contains("10.0.0.2:10911");
        }
    }

    @Test
    void disabling_the_feature_ends_waits_with_a_plain_response() throws Exception {
        daemon.register(master());
        Request current = watchRequest(ROUTE);
        try (DaemonConnection peer = daemon.connect()) {
            peer.send(current);
            daemon.awaitWatchers(1);

            daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("routeDiffEnable=false"));

            assertThat(peer.nextReply()).isEqualTo(daemon.request(ROUTE));
        }
    }

    @Test
    void wait_ends_with_its_connection() throws Exception {
        daemon.register(master());
        Request current = watchRequest(ROUTE);
        Request unknown = watchRequest(UNKNOWN);
        DaemonConnection leaving = daemon.connect();
        try (DaemonConnection staying = daemon.connect()) {
            leaving.sendAll(List.of(current, unknown, current));
            staying.send(current);
            daemon.awaitWatchers(4);

            leaving.reset();

            daemon.awaitWatchers(1);
            daemon.register(slave());
            assertThat(staying.nextReply().body()).contains("10.0.0.2:10911");
        }
    }

    @Test
    void callers_beyond_the_limit_do_not_wait() throws Exception {
        daemon.with("routeWaitersMax", 2).restart();
        daemon.register(master());
        Request current = watchRequest(ROUTE);
        try (DaemonConnection peer = daemon.connect()) {
            peer.sendAll(List.of(current, current));
            daemon.awaitWatchers(2);

            assertThat(daemon.request(current).fields()).containsEntry("routeUnchanged", "true");
            assertThat(daemon.request(watchRequest(UNKNOWN)).code()).isEqualTo(17);

            daemon.register(slave());
            assertThat(List.of(peer.nextReply().code(), peer.nextReply().code()))
                    .containsOnly(0);
            peer.send(watchRequest(ROUTE));
            daemon.awaitWatchers(1);
        }
    }

    @Test
    void stop_sends_responses_to_waiting_callers() throws Exception {
        daemon.register(master());
        Request current = watchRequest(ROUTE);
        Request unknown = watchRequest(UNKNOWN);
        try (DaemonConnection peer = daemon.connect()) {
            for (int i = 0; i < 100; i++) {
                peer.sendAll(List.of(current, unknown));
            }
            daemon.awaitWatchers(200);

            daemon.stop();

            List<Reply> replies = peer.remainingReplies();
            assertThat(replies).hasSize(200);
            assertThat(replies.stream().filter(reply -> reply.fields().containsKey("routeUnchanged")))
                    .hasSize(100);
            assertThat(replies.stream().filter(reply -> reply.code() == 17)).hasSize(100);
        }
    }

    @Test
    void graceful_stop_sends_responses_to_waiting_callers_and_defers_no_more() throws Exception {
        daemon.with("enableShutdownGracefully", true)
                .with("shutdownWaitTimeSeconds", 60)
                .restart();
        daemon.register(master());
        Request current = watchRequest(ROUTE);
        try (DaemonConnection peer = daemon.connect()) {
            peer.send(current);
            daemon.awaitWatchers(1);
            Thread stop = new Thread(daemon.controller()::close, "stop");
            stop.start();

            assertThat(peer.nextReply().fields()).containsEntry("routeUnchanged", "true");
            assertThat(peer.request(current).fields()).containsEntry("routeUnchanged", "true");
            stop.interrupt(); // ends the wait
            stop.join();
        }
    }
}
