package io.namesrv.server.daemon.cluster;

import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.cli.CommandResult;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.OlderPeer;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which routes {@code mqnamesrv drain} reads. */
class DrainTopicsDaemonTest {
    @RegisterExtension
    final TestDaemon daemon =
            new TestDaemon().with("orderMessageEnable", true).with("adminPort", FreePorts.forServer());

    private static Topic[] topics(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new Topic(prefix + number))
                .toArray(Topic[]::new);
    }

    private double countRequests() throws Exception {
        return new Http(daemon.controller().adminPort())
                .get("/metrics")
                .body()
                .lines()
                .filter(line -> line.contains("namesrv_requests_total{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    void drain_and_undo_skip_the_topics_of_other_groups() throws Exception {
        daemon.register(master().topics(topics("own", 50)), numbered(2).topics(topics("other", 10_000)));

        CommandResult drain = CommandResult.run("drain", "b1", "-n", daemon.address());
        CommandResult undo = CommandResult.run("drain", "b1", "--undo", "-n", daemon.address());

        assertThat(drain.exitCode()).isZero();
        assertThat(drain.err()).contains("producers cannot send to 50 topics without b1");
        assertThat(undo.out()).contains("broker is writable in the routes of 50 topics");
        assertThat(countRequests()).isBetween(150.0, 250.0);
    }

    @ParameterizedTest
    @EnumSource(OlderPeer.class)
    void server_that_cannot_list_the_topics_of_a_group_shows_the_same_impact(OlderPeer kind) throws Exception {
        daemon.register(master(), numbered(2));
        try (FakeNamesrv older = kind.relaying(daemon)) {
            assertThat(CommandResult.run("drain", "b1", "-n", older.address()).err())
                    .contains("producers cannot send to 2 topics without b1");
        }
    }

    @Test
    void order_topic_that_names_the_group_without_having_queues_on_it_is_reported() throws Exception {
        daemon.register(master(), numbered(2));
        daemon.request(Request.of(RequestCode.PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "t2a")
                .with("value", "b1:4;b2:4"));

        assertThat(CommandResult.run("drain", "b1", "-n", daemon.address()).err())
                .contains("warning: producers of order topics ignore the drain");
    }

    @Test
    void named_topic_does_not_hide_the_impact_on_the_others() throws Exception {
        daemon.register(master(), numbered(2).topics(new Topic("t2"), new Topic("t3")));

        assertThat(CommandResult.run("drain", "b1", "--topic", "t2", "-n", daemon.address())
                        .err())
                .contains("a drain affects all topics of a group", "producers cannot send to 1 topic without b1");
    }
}
