package io.namesrv.server.observe.doctor;

import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the findings about topics that clients in zone mode cannot write. The zones east and west have one group each. */
final class ZoneModeDaemonTest extends ProblemsFixture {
    private static final String CAUSE =
            "Clients in zone mode cannot send from zone east, which has no writable queue of orders.";
    private static final String ERROR = "topic_unavailable: " + CAUSE;

    private static final Topic OWN = new Topic("b1");
    private static final Topic ORDERS = new Topic("orders");
    private static final Topic BILLS = new Topic("bills");

    private final TestBroker east = numbered(1).with("enableActingMaster", true).with("__ZONE_NAME", "east");

    @BeforeEach
    void registerWest() throws IOException {
        daemon.register(numbered(2).with("__ZONE_NAME", "west").topics(new Topic("b2"), ORDERS, BILLS));
    }

    private void returnEmpty() throws IOException {
        daemon.register(
                east.id(1).addr("10.2.0.1:10911").topics(OWN, ORDERS, BILLS), east.topics(OWN, new Topic("c1")));
    }

    private DaemonConnection queryOrdersFrom(String zone) throws IOException {
        DaemonConnection client = daemon.connect();
        client.request(Request.route("orders").with("__ZONE_MODE", true).with("__ZONE_NAME", zone));
        return client;
    }

    private List<String> errors() throws Exception {
        return problems().stream()
                .filter(line -> line.startsWith("topic_unavailable"))
                .toList();
    }

    private long unavailableTopics() throws Exception {
        return http.json("/api/v1/problems").getLongValue("unavailableTopics");
    }

    @Test
    void empty_master_of_a_zone_is_an_error_only_for_the_topics_that_the_zone_queries() throws Exception {
        returnEmpty();
        scanAfter(3_001);
        queryOrdersFrom("west");
        daemon.connect().request(Request.route("orders").with("__ZONE_NAME", "east"));
        assertThat(errors()).isEmpty();

        queryOrdersFrom("east");

        String cause = CAUSE + " The cause: b1 stopped registering it.";
        assertThat(errors()).containsExactly("topic_unavailable: " + cause);
        assertThat(unavailableTopics()).isOne();
        assertThat(verdict("orders")).contains(cause, Advice.SERVE_ZONE.text());

        daemon.register(east.counter(2).topics(ORDERS));
        assertThat(errors()).isEmpty();
    }

    @Test
    void topic_that_a_further_part_can_contain_is_no_error() throws Exception {
        queryOrdersFrom("east");

        returnEmpty();

        assertThat(errors()).isEmpty();
    }

    @Test
    void drain_of_a_zone_is_an_error_while_its_clients_are_connected() throws Exception {
        daemon.register(east.topics(OWN, ORDERS, BILLS));
        DaemonConnection client = queryOrdersFrom("EAST");
        assertThat(errors()).isEmpty();

        drain("b1");
        assertThat(errors()).containsExactly(ERROR.replace("east", "EAST") + " The cause: b1 is drained.");

        client.close();
        await().untilAsserted(() -> assertThat(errors()).isEmpty());
    }

    @Test
    void error_ends_when_the_clients_stop_querying_the_topic() throws Exception {
        queryOrdersFrom("east");
        assertThat(errors()).containsExactly(ERROR);

        clock.advance(61_000);
        daemon.internals().tick();

        await().untilAsserted(() -> assertThat(errors()).isEmpty());
    }

    @Test
    void topic_counts_once_for_several_zones_and_its_general_failure_replaces_their_findings() throws Exception {
        queryOrdersFrom("east");
        queryOrdersFrom("north");
        assertThat(errors()).containsExactly(ERROR, ERROR.replace("east", "north"));
        assertThat(unavailableTopics()).isOne();

        drain("b2");

        assertThat(errors()).singleElement().asString().doesNotContain("zone");
    }

    @Test
    void silenced_zone_has_no_finding_and_no_count() throws Exception {
        daemon.with("checksSilenced", "topic_unavailable:east").restart();
        registerWest();

        queryOrdersFrom("east");

        assertThat(errors()).isEmpty();
        assertThat(unavailableTopics()).isZero();
    }

    @Test
    void invented_zones_do_not_displace_the_zone_of_a_broker() throws Exception {
        daemon.register(east.topics(OWN, BILLS));
        for (int i = 0; i < 40; i++) {
            queryOrdersFrom("a" + i);
        }
        queryOrdersFrom("east");

        assertThat(http.json("/api/v1/checks/topic_unavailable").getJSONArray("items"))
                .hasSize(32)
                .anyMatch(finding -> finding.toString().contains(CAUSE));
    }
}
