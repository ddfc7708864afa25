package io.namesrv.server.daemon.query;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.ServerInternals.indexedTopics;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the request that waits for a change of several topics (code 105 with routeWatch). */
final class RouteWatchDaemonTest {
    private static final Request WATCH = Request.of(GET_ROUTEINFO_BY_TOPIC)
            .with("topic", "RMQ_SYS_ROUTE_WATCH")
            .with("routeWatch", 7)
            .with("routeWaitMillis", 30_000);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    private String currentLine(String topic) throws IOException {
        Reply route = daemon.request(
                Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", topic).with("routeVersion", "0"));
        return topic + " " + route.fields().get("routeVersion") + "\n";
    }

    private static Reply changes(String lines) {
        return new Reply(0, "", Map.of("routeWatch", "7"), lines);
    }

    @Test
    void outdated_topics_are_listed_immediately() throws Exception {
        daemon.register(master());

        Reply reply = daemon.request(WATCH.body("t1 0\n" + currentLine("t2") + "t8 0\nt9 none\n"));

        assertThat(reply).isEqualTo(changes(currentLine("t1") + "t8 none\n"));
    }

    @Test
    void deferred_response_lists_changed_and_created_topics() throws Exception {
        daemon.register(master());
        try (DaemonConnection peer = daemon.connect()) {
            peer.send(WATCH.body(currentLine("t1") + currentLine("t2") + "t8 none\nt9 none\n"));
            daemon.awaitWatchers(1);

            daemon.register(TestBroker.numbered(5).topics(new Topic("other1"), new Topic("other2")));
            daemon.register(TestBroker.numbered(6).topics(new Topic("t2"), new Topic("t9")));

            assertThat(peer.nextReply()).isEqualTo(changes(currentLine("t2") + currentLine("t9")));
        }
    }

    @Test
    void response_after_the_wait_time_is_empty() throws Exception {
        assertThat(daemon.request(WATCH.with("routeWaitMillis", 20).body("t1 none\n")))
                .isEqualTo(changes(""));
    }

    @Test
    void request_ends_only_the_previous_request_of_the_same_watch() throws Exception {
        try (DaemonConnection peer = daemon.connect()) {
            peer.send(WATCH.body("t8 none\n"));
            peer.send(WATCH.with("routeWatch", 8).body("t8 none\n"));
            daemon.awaitWatchers(2);

            peer.send(WATCH.body("t8 none\nt1 none\n"));

            assertThat(peer.nextReply()).isEqualTo(changes(""));
            daemon.awaitWatchers(2);
            daemon.register(master());
            assertThat(peer.nextReply()).isEqualTo(changes(currentLine("t1")));
        }
    }

    @Test
    void watch_beyond_the_memory_limit_does_not_wait_until_memory_is_released() throws Exception {
        daemon.with("routeWatchMemoryMax", 2000).restart();
        Request watch = WATCH.body("t1 none\n");
        for (int round = 0; round < 2; round++) {
            try (DaemonConnection peer = daemon.connect()) {
                peer.send(watch);
                daemon.awaitWatchers(1);

                assertThat(daemon.request(watch)).isEqualTo(changes(""));
                peer.reset();
            }
            daemon.awaitWatchers(0);
        }
        await().until(() -> indexedTopics(daemon.controller().routeWatchers().monitor()) == 0);
    }

    @Test
    void one_connection_cannot_use_all_the_memory() throws Exception {
        Request large = WATCH.body("t9 none\n".repeat(10_000));
        try (DaemonConnection greedy = daemon.connect();
                DaemonConnection other = daemon.connect()) {
            greedy.sendAll(List.of(large.with("routeWatch", 1), large.with("routeWatch", 2)));
            daemon.awaitWatchers(2);

            assertThat(greedy.request(large)).isEqualTo(changes(""));
            other.send(large);
            daemon.awaitWatchers(3);
        }
    }

    @Test
    void invalid_body_is_rejected() throws Exception {
        for (String line : List.of("t2\n", "t2 0", "\n", "t 2 0\n", "t".repeat(256) + " 0\n")) {
            assertThat(daemon.request(WATCH.body("t1 0\n" + line)))
                    .isEqualTo(Reply.error(
                            1, "line 2 of the route watch: expected a topic, a blank, a version and a line feed"));
        }
        assertThat(daemon.request(WATCH.body("t 0\n".repeat(10_001))))
                .isEqualTo(Reply.error(1, "line 10001 of the route watch: expected at most 10000 topics"));
    }

    @Test
    void server_without_route_versions_responds_like_apaches() throws Exception {
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("routeDiffEnable=false"));

        assertThat(daemon.request(WATCH.body("t1 0\n"))).isEqualTo(daemon.request(WATCH.without("routeWatch")));
    }
}
