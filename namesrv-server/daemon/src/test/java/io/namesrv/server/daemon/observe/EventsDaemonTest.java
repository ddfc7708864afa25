package io.namesrv.server.daemon.observe;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.BROKER_HEARTBEAT;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the events that the admin server returns for changes of brokers, topics and settings. */
class EventsDaemonTest {
    private static final int PORT = FreePorts.forServer();

    private final FakeMonotonicClock clock = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", PORT)
            .with(clock)
            .with("routeSnapshotEnable", true)
            .with("connectionsMax", CONNECTIONS);

    private static final int CONNECTIONS = 10;

    private final Http http = new Http(PORT);

    private List<JSONObject> events(String query) throws Exception {
        return http.json("/api/v1/events?limit=1000" + query)
                .getJSONArray("items")
                .toJavaList(JSONObject.class);
    }

    private JSONObject singleEvent(String query) throws Exception {
        List<JSONObject> matches = events(query);
        assertThat(matches).hasSize(1);
        return matches.get(0);
    }

    @Test
    void first_event_is_the_start_of_the_server() throws Exception {
        JSONObject started = events("").get(0);

        assertThat(started.getString("kind")).isEqualTo("daemon_started");
        assertThat(started.getString("text")).endsWith(" listens on 127.0.0.1:" + daemon.port());
        assertThat(started.getString("at")).matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z");
    }

    @Test
    void registration_and_disconnection_record_the_broker_and_its_topics() throws Exception {
        String peer;
        try (DaemonConnection broker = daemon.connect()) {
            TestDaemon.register(broker, master());
            peer = singleEvent("&kind=broker_registered").getString("peer");
        }
        daemon.awaitGroupRemoved("b1");

        JSONObject registered = singleEvent("&kind=broker_registered");
        assertThat(registered.getString("cluster")).isEqualTo("c1");
        assertThat(registered.getString("broker")).isEqualTo("b1");
        assertThat(registered.getLongValue("id")).isZero();
        assertThat(registered.getString("addr")).isEqualTo(TestBroker.ADDR);
        assertThat(events("&kind=topic_created"))
                .extracting(event -> event.getString("topic"))
                .containsExactlyInAnyOrder("t1", "t2");
        JSONObject closed = singleEvent("&kind=broker_connection_closed");
        assertThat(closed.getString("peer")).isEqualTo(peer).startsWith("127.0.0.1:");
        assertThat(events("&kind=topic_deleted"))
                .hasSize(2)
                .allSatisfy(
                        event -> assertThat(event.getString("text"))
                                .isEqualTo(
                                        "removed with its broker, whose connection closed, had 4 write and 4 read queues, permission 6"));
        assertThat(events("&q=T2")).hasSize(2);
    }

    @Test
    void renewed_registration_and_heartbeat_record_no_event() throws Exception {
        daemon.register(master());
        int eventsBefore = events("").size();

        daemon.register(master());
        daemon.request(master().heartbeat());

        assertThat(events("")).hasSize(eventsBefore);
    }

    @Test
    void changed_registration_records_the_broker_and_topic_changes() throws Exception {
        daemon.register(master());

        daemon.register(master().counter(9).topics(new TestBroker.Topic("t1").queues(16)));

        assertThat(singleEvent("&kind=broker_changed").getString("text")).contains("data version 9");
        assertThat(singleEvent("&kind=topic_changed").getString("text")).contains("to 16 write and 16 read queues");
    }

    @Test
    void unregistration_is_recorded_as_the_brokers_own_request() throws Exception {
        daemon.register(master());

        daemon.request(master().unregister());

        assertThat(singleEvent("&kind=broker_unregistered").getString("text")).isEqualTo("unregistered by the broker");
    }

    @Test
    void eviction_is_recorded_with_the_scanner_as_peer() throws Exception {
        daemon.register(master());
        clock.advance(121_000);

        daemon.internals().scanNow();

        JSONObject evicted = singleEvent("&kind=broker_evicted");
        assertThat(evicted.getString("broker")).isEqualTo("b1");
        assertThat(evicted.getString("peer")).isEqualTo("scanner");
    }

    @Test
    void each_state_of_a_broker_without_heartbeats_is_recorded_until_it_recovers() throws Exception {
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("evictionMisses=3\n"));
        daemon.register(master());
        clock.advance(121_000);

        daemon.internals().scanNow();
        daemon.internals().scanNow();
        daemon.request(Request.of(BROKER_HEARTBEAT)
                .with("clusterName", "c1")
                .with("brokerName", "b1")
                .with("brokerAddr", TestBroker.ADDR));

        assertThat(events("").stream()
                        .filter(event -> "b1".equals(event.getString("broker")))
                        .filter(event -> !event.getString("kind").startsWith("topic_"))
                        .map(event -> event.getString("kind") + " by "
                                + event.getString("peer").replaceAll(":.*", "")))
                .containsExactly(
                        "broker_registered by 127.0.0.1",
                        "broker_suspect by scanner",
                        "broker_not_available by scanner",
                        "broker_recovered by 127.0.0.1");
    }

    @Test
    void change_of_the_smallest_broker_id_is_recorded() throws Exception {
        daemon.register(master().with("enableActingMaster", true), slave().with("enableActingMaster", true));

        daemon.request(master().unregister());

        assertThat(events("&kind=min_broker_id_changed"))
                .last()
                .satisfies(event -> assertThat(event.getString("text")).contains("1 at " + TestBroker.SLAVE_ADDR));
    }

    @Test
    void changes_of_operators_are_recorded_with_their_address() throws Exception {
        daemon.register(master());

        daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        daemon.request(Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ns")
                .with("key", "k")
                .with("value", "v"));
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("evictionMisses=2\n"));
        daemon.request(Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t1"));

        assertThat(singleEvent("&kind=perm_wiped").getString("text")).isEqualTo("write permission of 2 topics removed");
        assertThat(singleEvent("&kind=perm_restored").getString("broker")).isEqualTo("b1");
        assertThat(singleEvent("&kind=kv_changed").getString("text"))
                .isEqualTo("put namespace=ns key=k before=none after=\"v\"");
        assertThat(singleEvent("&kind=config_changed").getString("text")).isEqualTo("evictionMisses is now 2, was 1");
        assertThat(singleEvent("&kind=topic_deleted"))
                .containsEntry("topic", "t1")
                .containsEntry("broker", "b1")
                .containsEntry("text", "deleted by an operator, had 4 write and 4 read queues, permission 6");
        assertThat(events("&kind=topic_deleted"))
                .allSatisfy(event -> assertThat(event.getString("peer")).startsWith("127.0.0.1:"));
    }

    @Test
    void broker_with_an_outdated_state_version_is_recorded_as_rejected() throws Exception {
        daemon.request(master().stateVersion(5).register());

        daemon.request(master().addr("10.0.0.9:10911").stateVersion(4).register());

        JSONObject rejected = singleEvent("&kind=broker_refused");
        assertThat(rejected.getString("addr")).isEqualTo("10.0.0.9:10911");
        assertThat(rejected.getString("text")).contains("greater state version");
    }

    @ParameterizedTest
    @CsvSource({"bodyCrc32, 5, crc32 not match", "brokerName, ' ', the custom field <brokerName> is blank"})
    void invalid_registration_is_recorded_with_the_reason(String field, String value, String reason) throws Exception {
        assertThat(daemon.request(master().register().with(field, value)).code())
                .isEqualTo(1);

        JSONObject rejected = singleEvent("&kind=broker_refused");
        assertThat(rejected.getString("addr")).isEqualTo(TestBroker.ADDR);
        assertThat(rejected.getString("peer")).startsWith("127.0.0.1:");
        assertThat(rejected.getString("text")).contains(reason);
    }

    @Test
    void connection_above_the_limit_is_recorded_and_counted() throws Exception {
        List<DaemonConnection> peers = new ArrayList<>();
        try {
            for (int i = 0; i <= CONNECTIONS; i++) {
                peers.add(daemon.connect());
            }
            // The connection above the limit stays open until its first request shows that it is no broker.
            peers.get(CONNECTIONS).send(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"));

            await().untilAsserted(() -> assertThat(events("&kind=limit_hit"))
                    .first()
                    .extracting(event -> event.getString("text"))
                    .asString()
                    .contains("connectionsMax"));
            assertThat(http.get("/metrics").body())
                    .doesNotContain("rocketmq_namesrv_connections_closed_total{reason=\"limit\"} 0.0");
            JSONObject health = http.json("/healthz");
            assertThat(health.getString("status")).isEqualTo("degraded");
            assertThat(health.getJSONArray("checks").toString()).contains(" open (limit: connectionsMax), ");
        } finally {
            for (DaemonConnection peer : peers) {
                peer.close();
            }
        }
    }

    @Test
    void topics_of_a_large_registration_are_summarized_after_the_first_20() throws Exception {
        TestBroker.Topic[] topics = IntStream.range(0, 500)
                .mapToObj(i -> new TestBroker.Topic("many-" + i))
                .toArray(TestBroker.Topic[]::new);

        daemon.register(master().topics(topics));

        List<JSONObject> created = events("&kind=topic_created");
        assertThat(created).hasSize(21);
        assertThat(created.get(20).getString("text")).isEqualTo("480 more topics in the same transaction");
        assertThat(created.get(20).get("topic")).isNull();
    }

    @Test
    void changed_topics_are_summarized_after_1000_in_a_minute_but_new_topics_are_named() throws Exception {
        for (int revision = 1; revision <= 13; revision++) {
            int queues = revision;
            daemon.register(master().counter(revision)
                    .topics(IntStream.range(0, 100 + revision / 13)
                            .mapToObj(i -> new TestBroker.Topic("many-" + i).queues(queues))
                            .toArray(TestBroker.Topic[]::new)));
        }

        assertThat(events("&kind=topic_changed&q=many-0")).hasSize(12);
        assertThat(events("&kind=topic_changed&q=many-99")).hasSize(10);
        assertThat(events("&kind=topic_created&q=many-100")).hasSize(1);
    }

    @Test
    void topics_of_a_removed_broker_are_summarized_after_the_first_20() throws Exception {
        TestBroker.Topic[] topics = IntStream.range(0, 500)
                .mapToObj(i -> new TestBroker.Topic("many-" + i))
                .toArray(TestBroker.Topic[]::new);
        daemon.register(master().topics(topics));

        clock.advance(121_000);
        daemon.internals().scanNow();

        List<JSONObject> deleted = events("&kind=topic_deleted");
        assertThat(deleted).hasSize(21);
        assertThat(deleted.get(19).getString("text"))
                .isEqualTo("removed with its broker, which was evicted, had 4 write and 4 read queues, permission 6");
        assertThat(deleted.get(20).getString("text")).isEqualTo("480 more topics in the same transaction");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void topic_that_loses_its_last_usable_group_is_named_first(boolean hasReadOnlyCopy) throws Exception {
        TestBroker.Topic[] topics = IntStream.range(0, 500)
                .mapToObj(i -> new TestBroker.Topic("many-" + i))
                .toArray(TestBroker.Topic[]::new);
        daemon.register(master().topics(topics), TestBroker.numbered(2).topics(Arrays.copyOf(topics, 499)));
        if (hasReadOnlyCopy) {
            daemon.register(TestBroker.numbered(3).topics(topics[0], topics[499].perm(4)));
        }

        daemon.request(master().unregister());

        List<JSONObject> deleted = events("&kind=topic_deleted");
        assertThat(deleted)
                .extracting(event -> event.getString("topic"))
                .startsWith("many-499")
                .doesNotHaveDuplicates();
        assertThat(deleted.get(20).getString("text")).isEqualTo("480 more topics in the same transaction");
    }

    @Test
    void process_pause_is_recorded() throws Exception {
        daemon.register(master());

        clock.pause(60_000);
        daemon.internals().tick();

        await().untilAsserted(() -> assertThat(events("&kind=clock_jump"))
                .isNotEmpty()
                .allSatisfy(event -> assertThat(event.getString("text")).startsWith("the process was paused for ")));
    }

    @Test
    void events_are_paged_in_both_directions() throws Exception {
        daemon.register(master());
        List<JSONObject> all = events("");

        JSONObject first = http.json("/api/v1/events?limit=2");
        JSONObject second = http.json("/api/v1/events?limit=1000&cursor=" + first.getString("next"));
        JSONObject newest = http.json("/api/v1/events?limit=1&sort=-seq");
        JSONObject secondNewest = http.json("/api/v1/events?limit=1&sort=-seq&cursor=" + newest.getString("next"));

        assertThat(first.getIntValue("total")).isEqualTo(all.size());
        assertThat(second.getJSONArray("items")).hasSize(all.size() - 2);
        assertThat(second.get("next")).isNull();
        assertThat(newest.getJSONArray("items").getJSONObject(0)).isEqualTo(all.getLast());
        assertThat(secondNewest.getJSONArray("items").getJSONObject(0)).isEqualTo(all.get(all.size() - 2));
        assertThat(events("&since=" + all.get(0).getLongValue("seq"))).hasSize(all.size() - 1);
        assertThat(http.get("/api/v1/events?kind=nonsense").statusCode()).isEqualTo(400);
        assertThat(http.get("/api/v1/events?since=-1").statusCode()).isEqualTo(400);
        assertThat(http.get("/api/v1/events?sort=text").statusCode()).isEqualTo(400);
    }

    @Test
    void misspelt_kind_is_rejected_with_a_suggestion() throws Exception {
        assertThat(http.get("/api/v1/events?kind=broker_evictd").body())
                .contains("kind: unknown event type broker_evictd (did you mean broker_evicted?)");
    }

    @Test
    void loaded_snapshot_is_recorded_after_a_restart() throws Exception {
        daemon.register(master());
        long last = events("").get(0).getLongValue("seq");

        daemon.restart();

        assertThat(singleEvent("&kind=snapshot_loaded").getString("text")).startsWith("1 broker and ");
        assertThat(events("").get(0).getLongValue("seq")).isGreaterThan(last);
    }

    @Test
    void broker_group_page_shows_its_last_events() throws Exception {
        daemon.register(master());
        daemon.register(master().name("b2").addr("10.0.0.9:10911"));

        List<JSONObject> groupEvents =
                http.json("/api/v1/brokers/b1").getJSONArray("events").toJavaList(JSONObject.class);

        assertThat(groupEvents)
                .isNotEmpty()
                .allSatisfy(event -> assertThat(event.getString("broker")).isEqualTo("b1"));
    }

    @Test
    void sticky_drain_and_its_end_are_one_event_each_with_the_author() throws Exception {
        daemon.register(master());
        daemon.request(Request.of(RequestCode.UPDATE_NAMESRV_CONFIG).body("permWipeSticky=true"));
        long since = singleEvent("&kind=config_changed").getLongValue("seq");

        daemon.request(Request.of(RequestCode.WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        daemon.request(Request.of(RequestCode.DELETE_KV_CONFIG)
                .with("namespace", "WRITE_PERM_WIPED")
                .with("key", "b1"));
        daemon.request(Request.of(RequestCode.ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));

        assertThat(events("&kind=perm_wiped,perm_restored,kv_changed,topic_changed&since=" + since))
                .allSatisfy(event -> assertThat(event.getString("peer")).startsWith("127.0.0.1:"))
                .extracting(event -> event.getString("kind") + " " + event.getString("broker"))
                .containsExactly("perm_wiped b1", "perm_restored b1", "perm_restored b1");
    }

    @Test
    void since_accepts_an_age_and_a_time() throws Exception {
        assertThat(events("&kind=daemon_started&since=1h")).hasSize(1);
        assertThat(events("&since=2999-01-01")).isEmpty();
        assertThat(http.get("/api/v1/events?since=soon").statusCode()).isEqualTo(400);
    }

    @Test
    void new_timestamp_of_the_same_data_version_is_no_event() throws Exception {
        TestBroker slave = TestBroker.slave();
        daemon.register(
                slave.dataVersion(new DataVersion(0, 1_000, 7)), slave.dataVersion(new DataVersion(0, 61_000, 7)));
        assertThat(events("&kind=broker_changed")).isEmpty();

        daemon.register(slave.dataVersion(new DataVersion(0, 62_000, 8)));
        assertThat(singleEvent("&kind=broker_changed"))
                .containsEntry("text", "registered changed data, data version 8");
    }

    @Test
    void restored_broker_registers_and_does_not_recover() throws Exception {
        daemon.register(master());
        daemon.restart();
        assertThat(daemon.brokerGroups()).containsExactly("b1");
        List<JSONObject> earlier = events("");

        daemon.request(master().queryDataVersion());
        daemon.register(master());

        assertThat(events("&q=b1"))
                .filteredOn(event -> !earlier.contains(event))
                .extracting(event -> event.getString("kind"))
                .containsExactly("broker_registered");
    }
}
