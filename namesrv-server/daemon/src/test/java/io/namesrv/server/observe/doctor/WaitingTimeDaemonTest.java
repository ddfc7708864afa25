package io.namesrv.server.observe.doctor;

import static io.namesrv.server.observe.doctor.RestartableServer.WAITING_MILLIS;
import static io.namesrv.server.observe.doctor.RestartableServer.textOf;
import static io.namesrv.server.support.ProblemsFixture.broker;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a server reports about the brokers that it has not heard since its start. */
class WaitingTimeDaemonTest {
    private static final String RESTORED =
            "This result rests on restored routes: this name server has not heard the master of b1 since its start.";

    private final TestBroker master = broker(1, "orders");

    @RegisterExtension
    final RestartableServer server = new RestartableServer();

    @RegisterExtension
    final RestartableServer peer = new RestartableServer();

    private static TestBroker stoppedOnThisMachine(TestBroker broker) {
        return broker.addr("127.0.0.1:" + FreePorts.forServer()).with("haServerAddr", "127.0.0.1:10912");
    }

    private void assertNoAlarm() throws Exception {
        assertThat(server.problems()).allMatch(problem -> problem.startsWith("info"));
        assertThat(server.report().getJSONObject("outage")).isNull();
        assertThat(server.http.json("/api/v1/checks"))
                .containsEntry("total", server.report().getJSONObject("counts").get("risk"));
        assertThat(server.alertingSeries()).isEmpty();
    }

    @Test
    void closed_ports_become_an_outage_after_the_waiting_time_and_do_not_point_to_the_network() throws Exception {
        server.register(stoppedOnThisMachine(master), stoppedOnThisMachine(broker(2, "bills")));

        for (int start = 0; start < 2; start++) {
            server.restart();
            server.advance(WAITING_MILLIS - 1);

            assertNoAlarm();
            assertThat(server.problems()).hasSize(4).allMatch(problem -> problem.contains("not yet confirmed"));
            assertThat(server.awaited()).containsExactly("b1/0", "b2/0");
        }
        server.advance(1);

        JSONObject outage = server.report().getJSONObject("outage");
        assertThat(textOf(outage, "headline")).isEqualTo("All 2 brokers are lost, and 2 topics are unavailable");
        assertThat(textOf(outage, "cause")).isEqualTo("The brokers of this machine do not run.");
        assertThat(outage.toString()).doesNotContain("network");
        assertThat(server.alertingSeries()).anyMatch(line -> line.matches(".*outage_brokers.*state=\"down\".*"));
    }

    @Test
    void outage_of_a_stopped_broker_survives_the_next_restart() throws Exception {
        server.register(stoppedOnThisMachine(master));
        server.restart();
        server.advance(WAITING_MILLIS);

        server.restart();

        assertThat(server.report().getJSONObject("outage")).containsEntry("severity", "warning");
    }

    @Test
    void slaves_that_start_later_than_their_name_server_raise_no_alarm() throws Exception {
        TestBroker other = broker(2, "bills");
        TestBroker[] slaves = {stoppedOnThisMachine(master.id(1)), stoppedOnThisMachine(other.id(1))};
        server.register(master, other);
        server.register(slaves);
        server.restart();
        server.register(master, other);

        server.advance(45_000);
        assertNoAlarm();

        server.register(slaves);
        assertThat(server.problems()).isEmpty();
        assertThat(server.awaited()).isEmpty();
    }

    @Test
    void broker_with_a_short_timeout_gets_the_whole_waiting_time() throws Exception {
        server.register(master.with("heartbeatTimeoutMillis", 10_000));
        server.restart();

        server.advance(8_000);
        assertNoAlarm();
        server.advance(8_000);
        assertThat(server.daemon.brokerGroups()).isEmpty();
        assertNoAlarm();

        server.advance(WAITING_MILLIS);
        assertThat(server.report().getJSONObject("outage")).containsEntry("severity", "error");
    }

    @Test
    void slave_that_registers_before_its_master_causes_no_error() throws Exception {
        server.register(master.id(1).with("enableActingMaster", true));

        assertThat(server.problems()).hasSize(2).allMatch(problem -> problem.startsWith("warning"));
        assertThat(server.alertingSeries()).isEmpty();

        server.advance(WAITING_MILLIS);
        assertThat(server.problems()).first().asString().startsWith("error topic_unavailable");
    }

    @Test
    void queried_topic_is_no_error_while_its_broker_can_still_register() throws Exception {
        DaemonConnection client = server.daemon.connect();
        Request query = Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC).with("topic", "orders");
        client.request(query);
        server.advance(3_000);
        client.request(query);
        assertThat(server.problems()).singleElement().asString().startsWith("warning topic_missing");

        server.register(broker(2, "bills"));
        for (int i = 0; i < 3; i++) {
            server.advance(25_000);
            server.register(broker(2, "bills"));
            client.request(query);
        }
        assertThat(server.problems()).singleElement().asString().startsWith("error topic_missing");
    }

    @ParameterizedTest
    @CsvSource({"unknown, warning", "stopped, info", "lost, warning"})
    void zone_is_no_error_while_its_broker_can_still_register(String state, String severity) throws Exception {
        TestBroker east = stoppedOnThisMachine(master).with("__ZONE_NAME", "east");
        if (!state.equals("unknown")) {
            server.register(east);
        }
        if (state.equals("lost")) {
            server.disconnect(east);
        }
        server.restart();
        Request query = Request.route("orders").with("__ZONE_MODE", true).with("__ZONE_NAME", "east");
        DaemonConnection client = server.daemon.connect();

        for (String expected : List.of(severity, severity, severity, "error")) {
            server.register(broker(2, "orders").with("__ZONE_NAME", "west"));
            client.request(query);
            assertThat(server.problems())
                    .filteredOn(problem -> problem.contains("zone mode"))
                    .singleElement()
                    .asString()
                    .startsWith(expected + " topic_unavailable");
            server.advance(25_000);
        }
    }

    @Test
    void loss_of_a_broker_that_has_registered_is_an_outage_in_the_waiting_time_too() throws Exception {
        server.register(master);
        server.restart();
        server.register(master);

        server.disconnect(master);
        assertThat(server.report().getJSONObject("outage")).containsEntry("severity", "error");

        server.advance(25_000);
        assertThat(server.alertingSeries()).anyMatch(line -> line.contains("outage_brokers"));
    }

    @Test
    void topic_that_was_deleted_while_the_server_was_down_is_no_problem() throws Exception {
        server.register(broker(1, "orders", "obsolete"));
        server.restart();

        for (int period = 0; period < 6; period++) {
            server.register(master.counter(2));
            assertThat(server.problems()).isEmpty();
            server.advance(30_000);
        }
    }

    @Test
    void restored_master_gets_no_all_clear_until_it_is_heard() throws Exception {
        TestBroker other = broker(2, "orders");
        server.register(master, other);
        server.restart();
        server.advance(5_000);

        assertNoAlarm();
        assertThat(textOf(server.report().getJSONObject("waiting"), "text"))
                .isEqualTo("This name server has just started, and waits up to 60 s for b1/0 and b2/0 to register.");
        assertThat(server.explain("orders"))
                .first()
                .isEqualTo("Clients get a route for orders, but it is not yet confirmed that its brokers run.");
        assertThat(server.http.json("/api/v1/explain?topic=orders").getJSONObject("verdict"))
                .containsEntry("ok", true)
                .containsEntry("severity", "info");
        assertThat(server.http.get("/healthz").statusCode()).isEqualTo(200);

        server.register(other);
        assertThat(server.explain("orders"))
                .containsExactly("Producers can send to orders, and consumers can read it.", RESTORED);
        assertThat(textOf(server.http.json("/api/v1/impact?broker=b2"), "caveat"))
                .startsWith("This result rests on restored routes.")
                .endsWith("Not yet registered: b1/0.");

        server.daemon.request(master.heartbeat());
        assertThat(server.awaited()).isEmpty();
        assertThat(server.explain("orders")).hasSize(1);
    }

    @Test
    void restored_master_is_late_when_the_waiting_time_ends() throws Exception {
        server.register(master);
        server.restart();

        server.advance(WAITING_MILLIS);

        assertThat(server.problems())
                .containsExactly("warning broker_late: The heartbeat of b1/0 at 10.1.0.2:10911 is late.");
        assertThat(server.awaited()).isEmpty();
    }

    @Test
    void only_a_peer_that_hears_the_master_vouches_for_it() throws Exception {
        server.register(master);
        peer.register(master);
        server.daemon.with("comparePeers", peer.daemon.address());

        server.restart();
        assertThat(server.awaited()).isEmpty();

        peer.restart();
        server.restart();
        assertThat(server.awaited()).containsExactly("b1/0");
    }
}
