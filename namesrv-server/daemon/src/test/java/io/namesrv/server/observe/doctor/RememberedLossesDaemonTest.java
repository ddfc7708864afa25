package io.namesrv.server.observe.doctor;

import static io.namesrv.server.observe.doctor.RestartableServer.WAITING_MILLIS;
import static io.namesrv.server.observe.doctor.RestartableServer.textOf;
import static io.namesrv.server.support.ProblemsFixture.broker;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.route.incident.StoredLosses;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a restarted server still reports the losses of its previous run. */
class RememberedLossesDaemonTest {
    private static final String LOST = "broker_lost: b1/0 at 10.1.0.2:10911 lost its connection and has not returned.";
    private static final String UNAVAILABLE = "topic_unavailable: b1 lost its connection, so producers cannot send to"
            + " 300 topics. Consumers cannot read them either.";
    private static final String UNCONFIRMED =
            " This is from before the start of this name server, and is not yet confirmed.";

    private final TestBroker master =
            broker(1, IntStream.range(0, 300).mapToObj(i -> "orders-" + i).toArray(String[]::new));

    @RegisterExtension
    final RestartableServer server = new RestartableServer();

    @RegisterExtension
    final RestartableServer peer = new RestartableServer();

    private void loseMaster() throws IOException {
        server.register(master);
        server.disconnect(master);
    }

    private Path file() {
        return server.lossFile();
    }

    private void writeFiles() {
        server.daemon.internals().afterRegularWrites(() -> "written");
    }

    private String headline() throws Exception {
        return textOf(server.report().getJSONObject("outage"), "headline");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "crash", "stop without events"})
    void loss_keeps_all_its_topics_and_reaches_the_alerts_after_the_waiting_time(String end) throws Exception {
        loseMaster();
        assertThat(server.problems()).containsExactly("error " + UNAVAILABLE, "warning " + LOST);

        if (end.equals("crash")) {
            server.crash();
        }
        if (end.endsWith("without events")) {
            server.startWithoutEvents();
        } else {
            server.restart();
        }

        assertThat(server.problems())
                .containsExactly("warning " + UNAVAILABLE + UNCONFIRMED, "warning " + LOST + UNCONFIRMED);
        assertThat(server.report())
                .containsEntry("unavailableTopics", 300)
                .containsEntry("counts", Map.of("error", 0, "warning", 2, "risk", 0, "info", 0));
        assertThat(server.report().getJSONObject("outage")).containsEntry("severity", "warning");
        assertThat(headline()).isEqualTo("The master of b1 at 10.1.0.2:10911 is lost, and 300 topics are unavailable");
        assertThat(server.alertingSeries()).isEmpty();

        server.advance(WAITING_MILLIS);

        assertThat(server.problems()).containsExactly("error " + UNAVAILABLE, "warning " + LOST);
        assertThat(server.alertingSeries())
                .contains("rocketmq_namesrv_check_findings{check=\"topic_unavailable\"} 1.0")
                .anyMatch(line -> line.contains("outage_brokers"));
    }

    @Test
    void all_endpoints_agree_in_the_waiting_time() throws Exception {
        loseMaster();
        server.restart();

        assertThat(server.http.json("/api/v1/brokers").getList("gone", JSONObject.class))
                .extracting(event -> event.get("broker"))
                .containsExactly("b1");
        assertThat(server.http.json("/api/v1/checks/topic_unavailable"))
                .containsEntry("total", 1)
                .containsEntry("severity", "warning");
        assertThat(server.http.json("/api/v1/checks/topic_unavailable/affected?object=b1"))
                .containsEntry("total", 300);
        assertThat(server.http.json("/api/v1/checks")).containsEntry("total", 2);
        assertThat(server.http.json("/api/v1/explain?topic=orders-299").getJSONObject("verdict"))
                .containsEntry("ok", false)
                .containsEntry("severity", "warning");
        assertThat(server.explain("payments")).first().asString().contains("whose master is not registered: b1.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "truncated", "newer", "inconsistent", "far future"})
    void counts_say_at_least_if_the_file_is_unusable(String fault) throws Exception {
        loseMaster();
        server.stop();
        String content = Files.readString(file());
        switch (fault) {
            case "missing" -> Files.delete(file());
            case "truncated" -> Files.writeString(file(), content.substring(0, content.length() / 2));
            case "newer" -> Files.writeString(file(), content.replace("\"version\":2", "\"version\":3"));
            case "far future" -> Files.writeString(file(), content.replace("2026-05-01T", "+1000000000-12-31T"));
            default -> Files.writeString(file(), content.replace("\"queues\":[0]", "\"queues\":[99]"));
        }

        for (int start = 0; start < 2; start++) {
            server.restart();

            assertThat(server.problems())
                    .containsExactly(
                            "warning " + UNAVAILABLE.replace("300", "at least 20") + UNCONFIRMED,
                            "warning " + LOST + UNCONFIRMED);
            assertThat(server.report()).containsEntry("moreUnavailableTopics", true);
            assertThat(headline()).endsWith("and at least 20 topics are unavailable");
        }
    }

    @Test
    void counts_say_at_least_if_the_limit_has_cut_the_file() throws Exception {
        loseMaster();
        server.advance(1_000);
        StoredLosses cut = server.daemon.internals().removals().toStored(2_000);
        server.stop();
        Files.write(file(), RecordJson.encode(cut));

        server.start();

        assertThat(server.report().getIntValue("unavailableTopics")).isBetween(100, 299);
        assertThat(headline()).contains("and at least ");
    }

    @Test
    void file_exists_only_while_there_is_a_loss() throws Exception {
        server.register(master);
        writeFiles();
        assertThat(file()).doesNotExist();

        server.disconnect(master);
        writeFiles();
        assertThat(file()).exists();

        server.register(master);
        writeFiles();
        assertThat(file()).doesNotExist();
    }

    @Test
    void other_changes_of_the_routes_do_not_write_the_file_again() throws Exception {
        loseMaster();
        writeFiles();
        String saved = Files.readString(file());

        server.register(broker(2, "bills"));
        writeFiles();

        assertThat(file()).hasContent(saved);
    }

    @Test
    void losses_are_saved_when_the_disk_works_again() throws Exception {
        server.register(master);
        writeFiles();
        server.daemon.breakDisk();
        server.disconnect(master);
        writeFiles();
        server.daemon.repairDisk();

        server.advance(5_000);
        server.crash();
        server.start();

        assertThat(server.report()).containsEntry("unavailableTopics", 300);
    }

    @ParameterizedTest
    @ValueSource(strings = {"registration", "dismissal", "age"})
    void remembered_loss_ends_like_any_other(String reason) throws Exception {
        loseMaster();
        server.restart();

        switch (reason) {
            case "registration" -> server.register(master);
            case "dismissal" -> server.daemon.internals().dismissals().dismiss("b1", "operator");
            default -> server.advance(24 * 3600_000L);
        }

        assertThat(server.problems()).isEmpty();
        server.restart();
        assertThat(server.problems()).isEmpty();
        assertThat(server.report().getJSONObject("outage")).isNull();
    }

    @Test
    void deleted_topic_is_no_longer_unavailable() throws Exception {
        loseMaster();
        Request deletion = Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV);

        server.daemon.request(deletion.with("topic", "orders-0"));
        server.restart();
        server.daemon.request(deletion.with("topic", "orders-1").with("clusterName", "c1"));
        server.daemon.request(deletion.with("topic", "orders-2").with("clusterName", "other"));

        assertThat(server.report()).containsEntry("unavailableTopics", 298);
    }

    @Test
    void silenced_loss_stays_hidden() throws Exception {
        loseMaster();
        server.daemon.with("checksSilenced", "broker_lost:b1/0,topic_unavailable");
        server.restart();

        assertThat(server.problems()).isEmpty();
        assertThat(server.report().getJSONObject("outage")).isNull();
    }

    @Test
    void shutdown_is_named_but_is_no_outage_in_the_waiting_time() throws Exception {
        server.register(master);
        server.unregister(master);
        server.restart();

        assertThat(server.problems())
                .hasSize(2)
                .contains("warning broker_lost: b1/0 at 10.1.0.2:10911 shut down and has not returned." + UNCONFIRMED)
                .allMatch(problem -> problem.startsWith("warning"));
        assertThat(server.report().getJSONObject("outage")).isNull();
    }

    @Test
    void outage_from_an_earlier_shutdown_keeps_its_summary_in_the_waiting_time() throws Exception {
        server.register(master);
        server.unregister(master);
        server.advance(90_000);
        String before = headline();

        server.restart();

        assertThat(headline()).isEqualTo(before);
        assertThat(server.report().getJSONObject("outage")).containsEntry("severity", "warning");
        assertThat(server.alertingSeries()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void broker_whose_address_a_new_group_has_taken_is_not_lost_after_a_start(boolean withFile) throws Exception {
        TestBroker other = broker(3, "bills");
        server.register(other);
        server.disconnect(other);
        loseMaster();
        server.register(broker(2, "payments").addr(master.addr()));
        server.stop();
        if (!withFile) {
            Files.delete(file());
        }

        server.start();

        assertThat(server.problems()).hasSize(2).allMatch(problem -> problem.contains("b3"));
    }

    @Test
    void successor_that_the_start_copies_from_a_peer_ends_the_loss() throws Exception {
        TestBroker slave = master.id(1).addr("10.2.0.2:10911");
        TestBroker successor = master.addr("10.3.0.2:10911");
        server.register(master, slave);
        server.disconnect(master);
        server.stop();
        peer.register(successor, slave);

        server.daemon.with("comparePeers", peer.daemon.address());
        server.start();

        assertThat(server.problems()).isEmpty();
        assertThat(server.report().getJSONObject("outage")).isNull();
        server.register(successor, slave);
        server.advance(WAITING_MILLIS);
        assertThat(server.problems()).isEmpty();
    }

    @Test
    void broker_that_a_peer_hears_again_is_only_awaited() throws Exception {
        loseMaster();
        server.daemon.with("comparePeers", peer.daemon.address());
        server.restart();
        assertThat(server.problems()).contains("warning " + LOST + UNCONFIRMED);

        server.advance(3_000);
        peer.register(master);
        server.daemon.internals().repairNow();

        assertThat(server.problems()).noneMatch(line -> line.matches("error .*|.* broker_lost.*|.* topic_unavail.*"));
        assertThat(server.report().getJSONObject("outage")).isNull();
        assertThat(server.awaited()).containsExactly("b1/0");
        assertThat(server.http.json("/api/v1/brokers").getJSONArray("gone")).isEmpty();
    }

    @Test
    void server_without_peers_does_not_speak_of_them() throws Exception {
        TestBroker frozen = broker(2, "bills");
        server.register(frozen, broker(3, "payments"));
        loseMaster();
        server.advance(75_000);
        assertThat(server.problems()).anyMatch(problem -> problem.contains("broker_late"));

        JSONObject report = server.report();
        assertThat(List.of(report.get("items"), report.get("outage")).toString())
                .doesNotContainIgnoringCase("peer", "other name server", "each name server");
    }
}
