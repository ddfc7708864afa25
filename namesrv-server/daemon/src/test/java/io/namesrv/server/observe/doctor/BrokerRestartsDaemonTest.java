package io.namesrv.server.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.data.DataVersion;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the problems and routes of masters that return. */
class BrokerRestartsDaemonTest extends ProblemsFixture {

    @Test
    void master_that_keeps_crashing_is_a_warning_also_after_a_restart() throws Exception {
        daemon.with("routeSnapshotEnable", true).restart();
        for (int crashes = 1; crashes <= 3; crashes++) {
            try (DaemonConnection connection = daemon.connect()) {
                TestDaemon.register(connection, broker(1, "orders"));
                assertThat(problems()).isEmpty();
            }
            await().until(() -> !daemon.internals().lostBrokers().list().isEmpty());
        }
        daemon.register(broker(1, "orders"));

        String warning = "master_crashing: The master of b1 at 10.1.0.2:10911 was lost 3 times within 10 minutes.";
        assertThat(problems()).containsExactly(warning);

        // The snapshot contains the master, although the restored events remove it three times.
        daemon.restartWithEvents();
        daemon.register(broker(1, "orders"));

        assertThat(problems()).containsExactly(warning);
    }

    @Test
    void topic_of_a_replaced_group_is_unavailable_only_if_clients_query_it() throws Exception {
        try (DaemonConnection connection = daemon.connect()) {
            TestDaemon.register(connection, broker(1, "orders", "forgotten"));
        }
        await().until(() -> !daemon.internals().lostBrokers().list().isEmpty());
        daemon.register(broker(2).addr(broker(1).addr()));
        assertThat(problems()).isEmpty();

        keepQuerying("orders");

        assertThat(problems())
                .containsExactly(
                        "topic_unavailable: Producers cannot send to orders: its only group b1 lost its connection. Consumers cannot read it either.",
                        "mqadmin updateTopic -t orders -r 4 -w 4 -p 6 -b 10.1.0.2:10911");
        assertThat(http.json("/api/v1/problems").get("outage")).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "an empty store, 1, TBW102 b1, false",
        "an empty store without automatic creation, 1, b1 SELF_TEST_TOPIC, false",
        "a deleted topic, 10, TBW102 b1 RMQ_SYS_TRANS_HALF_TOPIC, false",
        "a part of the table, 10, TBW102 b1, true",
        "a small part after a kill, 1, TBW102 RMQ_SYS_TRANS_HALF_TOPIC, true",
        "two new topics, 10, new1 new2, true",
        "a single topic, 1, TBW102, true"
    })
    void restored_topic_is_removed_if_the_whole_table_of_its_master_lacks_it(
            String cause, long counter, String topics, boolean stays) throws Exception {
        daemon.with("routeSnapshotEnable", true).restart();
        daemon.register(withTopics("TBW102 b1 RMQ_SYS_TRANS_HALF_TOPIC orders").counter(9));
        daemon.restart();

        daemon.request(withTopics(topics)
                .dataVersion(new DataVersion(0, 1_800_000_000_000L, counter))
                .register());
        daemon.internals().scanNow();
        assertThat(daemon.routes().topic("orders")).isPresent();
        clock.advance(4_000);
        daemon.internals().scanNow();

        assertThat(daemon.routes().topic("orders").isPresent()).as(cause).isEqualTo(stays);
    }

    /** The first part has all system topics, and the last one arrives after the usual lifetime of restored topics. */
    @Test
    void restored_topics_stay_while_the_delayed_parts_of_their_master_arrive() throws Exception {
        List<String> parts = IntStream.range(0, 8)
                .mapToObj(part -> IntStream.range(0, 128)
                        .mapToObj(i -> part + i == 0 ? "TBW102" : "t" + part + "-" + i)
                        .collect(Collectors.joining(" ")))
                .toList();
        daemon.with("routeSnapshotEnable", true).restart();
        daemon.register(withTopics(String.join(" ", parts) + " deleted").counter(9));
        daemon.restart();
        clock.setTickTask(() -> daemon.internals().tick());

        for (int i = 0; i < parts.size(); i++) {
            assertThat(daemon.routes().topicCount("b1")).isEqualTo(8 * 128 + 1);
            registerAndWait(parts.get(i), i);
        }
        registerAndWait(parts.get(0), parts.size());

        assertThat(daemon.routes().topicsOfBroker("b1")).hasSize(8 * 128).doesNotContain("deleted");
    }

    private void registerAndWait(String topics, long counter) throws IOException {
        daemon.request(withTopics(topics)
                .dataVersion(new DataVersion(0, 1_800_000_000_000L, counter))
                .register());
        clock.advance(24_000);
        daemon.internals().scanNow();
    }

    private static TestBroker withTopics(String names) {
        return TestBroker.master()
                .topics(Stream.of(names.split(" ")).map(Topic::new).toArray(Topic[]::new));
    }
}
