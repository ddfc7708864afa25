package io.namesrv.server.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.ChecksFixture;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the checks beside a broker that stores only message traces, as Apache's guide recommends. */
class TraceBrokerDaemonTest extends ChecksFixture {
    private static final String TRACES = "RMQ_SYS_TRACE_TOPIC";

    private List<String> commandsFor(String topic) throws Exception {
        return new Http(port)
                        .json("/api/v1/explain?topic=" + topic)
                        .getJSONObject("verdict")
                        .getList("commands", String.class)
                        .stream()
                        .map(command -> command.replaceFirst(" -n \\S+", ""))
                        .toList();
    }

    @Test
    void trace_brokers_beside_two_groups_are_no_finding() throws Exception {
        daemon.register(broker(1, "t1"), broker(2, "t1"), broker(3, TRACES), broker(4, TRACES));

        assertThat(findings()).isEmpty();
    }

    @Test
    void trace_broker_is_no_second_group() throws Exception {
        daemon.register(broker(1, "t1"), broker(3, TRACES));

        assertThat(findings()).isEmpty();
    }

    @Test
    void commands_that_spread_or_create_a_topic_omit_the_trace_broker() throws Exception {
        daemon.register(broker(1, "t1", "t2"), broker(2, "t1"), broker(3, TRACES));

        assertThat(findings())
                .containsExactly(
                        "topic_on_one_broker: t2 is only on b1, although cluster c1 has more broker groups. [b1]",
                        "mqadmin updateTopic -t t2 -r 4 -w 0 -p 4 -b 10.1.0.3:10911",
                        "sleep 120",
                        "mqadmin updateTopic -t t2 -r 4 -w 4 -p 6 -b 10.1.0.3:10911");
        assertThat(commandsFor("payments"))
                .containsExactly(
                        "mqadmin updateTopic -t payments -r 8 -w 8 -p 6 -b 10.1.0.2:10911",
                        "mqadmin updateTopic -t payments -r 8 -w 8 -p 6 -b 10.1.0.3:10911");
    }

    @Test
    void trace_broker_does_not_replace_a_lost_group() throws Exception {
        daemon.register(broker(3, TRACES));
        try (var connection = daemon.connect()) {
            TestDaemon.register(connection, broker(1, "t1"));
        }
        daemon.awaitGroupRemoved("b1");

        assertThat(findings())
                .anyMatch(line -> line.startsWith("topic_unavailable: "))
                .noneMatch(line -> line.contains("updateTopic"));
        assertThat(commandsFor("t1")).isEmpty();
    }

    @Test
    void empty_group_is_reported_if_the_other_groups_store_traces_too() throws Exception {
        daemon.register(broker(1, "t1", TRACES), broker(2, "t1", TRACES), broker(3, TRACES));

        assertThat(findings())
                .containsExactly(
                        "broker_without_topics: b3 lacks 1 of the topics of cluster c1. [t1]",
                        "mqadmin updateTopic -t t1 -r 4 -w 0 -p 4 -b 10.1.0.4:10911",
                        "sleep 120",
                        "mqadmin updateTopic -t t1 -r 4 -w 4 -p 6 -b 10.1.0.4:10911");
    }

    @Test
    void first_topic_of_a_single_broker_with_traces_gets_a_command() throws Exception {
        daemon.register(broker(1, TRACES));

        assertThat(commandsFor("payments")).containsExactly("mqadmin updateTopic -t payments -r 8 -w 8 -p 6 -c c1");
    }

    @Test
    void empty_group_is_reported_if_only_some_other_groups_store_traces() throws Exception {
        daemon.register(broker(1, "t1", TRACES), broker(2, "t1"), broker(3, TRACES));

        assertThat(findings()).contains("broker_without_topics: b3 lacks 1 of the topics of cluster c1. [t1]");
    }
}
