package io.namesrv.server.daemon.cluster;

import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.server.cli.CommandResult;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.peer.compare.PeerComparisonJob;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.OlderPeer;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a daemon that compares itself with other name servers in the background. */
class PeerComparisonDaemonTest {
    private final int adminPort = FreePorts.forServer();
    private final int peerAdminPort = FreePorts.forServer();
    private final String deadPeer = "127.0.0.1:" + FreePorts.forServer();

    private final int peerPort = FreePorts.forServer();

    private final int alonePort = FreePorts.forServer();
    private final int aloneAdminPort = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon alone = new TestDaemon()
            .with("listenPort", alonePort)
            .with("adminPort", aloneAdminPort)
            .with("comparePeers", "127.0.0.1:" + alonePort);

    @RegisterExtension
    final TestDaemon peer = new TestDaemon().with("listenPort", peerPort).with("adminPort", peerAdminPort);

    @RegisterExtension
    final TestDaemon comparing = new TestDaemon()
            .with("adminPort", adminPort)
            .with("comparePeers", "127.0.0.1:" + peerPort + ";" + deadPeer);

    @Test
    void no_differences_are_reported_before_the_first_comparison() throws Exception {
        Http http = new Http(adminPort);

        assertThat(http.get("/api/v1/compare").statusCode()).isEqualTo(503);
        assertThat(http.get("/metrics").body())
                .contains("rocketmq_namesrv_compare_last_success_seconds{peer=\"" + deadPeer + "\"} 0.0")
                .doesNotContain("rocketmq_namesrv_compare_differences{");
    }

    @Test
    @MostlyWaits
    void differences_are_reported_by_the_http_api_and_as_metrics() throws Exception {
        peer.register(master());
        comparing.withUnchecked(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS, 1).restart();
        comparing.register(master(), numbered(2));
        Http http = new Http(adminPort);

        await().until(() -> http.get("/api/v1/compare").body().contains("b2/0"));

        await().untilAsserted(() -> assertThat(CommandResult.run("doctor", "--admin", "127.0.0.1:" + adminPort)
                        .out())
                .contains(
                        "  The name server " + deadPeer + " cannot be queried: ",
                        "  b2 differs between name servers: 127.0.0.1:" + comparing.port()
                                + " has b2/0 at 10.1.0.3:10911 in cluster c1; 127.0.0.1:" + peerPort + " lacks it. (",
                        " checks passed\n")
                .containsPattern("\npeer_unreachable +1 finding\n")
                .containsPattern("\npeer_brokers_differ +1 finding\n")
                .doesNotContain("peer_settings_differ"));
        JSONObject page = http.json("/api/v1/compare");
        assertThat(page.getBooleanValue("equal")).isFalse();
        assertThat(page.getLongValue("ageMs")).isNotNegative();
        assertThat(page.getString("at")).matches("\\d{4}-.*Z");
        assertThat(page.getJSONArray("differences").toString())
                .contains("b2/0 10.1.0.3:10911 is missing at 127.0.0.1:" + peerPort + "; 2 topics affected: t2a, t2b")
                .contains(deadPeer + " did not return any data");
        assertThat(http.get("/metrics").body())
                .contains("rocketmq_namesrv_compare_differences{peer=\"127.0.0.1:" + peerPort + "\"} 1.0")
                .contains("rocketmq_namesrv_compare_failures_total{peer=\"127.0.0.1:" + peerPort + "\"} 0.0")
                .doesNotContain("rocketmq_namesrv_compare_differences{peer=\"" + deadPeer)
                .containsPattern("rocketmq_namesrv_compare_failures_total\\{peer=\"" + deadPeer + "\"} [1-9]")
                .contains("rocketmq_namesrv_compare_last_success_seconds{peer=\"" + deadPeer + "\"} 0.0");
    }

    @Test
    @MostlyWaits
    void own_name_among_the_peers_gets_no_second_vote() throws Exception {
        try (FakeNamesrv third = OlderPeer.APACHE_5.relaying(peer)) {
            String own = "localhost:" + alonePort;
            String others = "127.0.0.1:" + peerPort + ";" + third.address();
            alone.with("comparePeers", "localhost:" + alonePort + ";" + others)
                    .with("supportActingMaster", true)
                    .withUnchecked(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS, 1)
                    .restart();
            alone.register(master(), numbered(2));
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> new Http(aloneAdminPort).get("/api/v1/compare").statusCode() == 200);

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(
                                    CommandResult.run("doctor", "--admin", "127.0.0.1:" + aloneAdminPort)
                                            .out())
                            .contains("mqadmin updateNamesrvConfig -n " + own + " -k supportActingMaster -v false")
                            .contains("mqadmin updateTopic -n 'localhost:" + alonePort + ";" + others + "' "));
        }
    }

    @Test
    void other_name_of_the_daemon_is_no_peer() throws Exception {
        alone.with("comparePeers", "localhost:" + alonePort)
                .withUnchecked(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS, 1)
                .restart();

        await().until(() -> new Http(aloneAdminPort).get("/api/v1/compare").statusCode() == 404);
    }

    @Test
    void daemon_that_is_its_only_peer_explains_why_it_has_no_comparison() throws Exception {
        Http http = new Http(aloneAdminPort);

        assertThat(http.get("/api/v1/compare").statusCode()).isEqualTo(404);
        assertThat(http.json("/api/v1/compare").getJSONObject("error"))
                .containsEntry("message", "comparePeers is empty or contains only this name server");
    }

    @Test
    void daemon_without_peers_has_no_comparison_and_explains_how_to_enable_it() throws Exception {
        Http http = new Http(peerAdminPort);

        JSONObject error = http.json("/api/v1/compare").getJSONObject("error");

        assertThat(http.get("/api/v1/compare").statusCode()).isEqualTo(404);
        assertThat(error.getString("code")).isEqualTo("no_peers");
        assertThat(error.getString("hint")).contains("comparePeers");
        assertThat(http.get("/metrics").body()).doesNotContain("rocketmq_namesrv_compare_");
    }

    @Test
    @MostlyWaits
    void differences_disappear_when_the_peers_agree_again() throws Exception {
        peer.register(numbered(2));
        comparing
                .withUnchecked(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS, 1)
                .with("comparePeers", "127.0.0.1:" + peerPort)
                .with("bootstrapTimeoutSeconds", 0)
                .restart();
        PeerComparisonJob job = comparing.internals().comparisons();
        await().atMost(Duration.ofSeconds(30)).until(() -> differences(job).equals(Optional.of(1L)));

        comparing.register(numbered(2));
        await().atMost(Duration.ofSeconds(30)).until(() -> differences(job).equals(Optional.of(0L)));
        assertThat(job.latest().orElseThrow().equal()).isTrue();
    }

    @Test
    @MostlyWaits
    void checks_do_not_pass_after_the_only_peer_has_stopped() throws Exception {
        comparing
                .withUnchecked(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS, 1)
                .with("comparePeers", "127.0.0.1:" + peerPort)
                .restart();
        PeerComparisonJob job = comparing.internals().comparisons();
        await().atMost(Duration.ofSeconds(30)).until(() -> differences(job).equals(Optional.of(0L)));
        job.close(); // as if the next comparison were far away
        Http http = new Http(adminPort);
        assertThat(http.json("/api/v1/checks/peer_brokers_differ").getString("skipped"))
                .isNull();

        peer.stop();

        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            comparing.internals().repairNow();
            assertThat(http.json("/api/v1/checks/peer_brokers_differ").getString("skipped"))
                    .isEqualTo("127.0.0.1:" + peerPort + " does not respond");
        });
    }

    private Optional<Long> differences(PeerComparisonJob job) {
        return job.peers().get("127.0.0.1:" + peerPort).differences();
    }

    @Test
    @MostlyWaits
    void comparison_uses_an_account_that_was_added_after_the_start() throws Exception {
        Path accounts = Files.writeString(
                peer.home().resolve("acl.yml"), "accounts: [{accessKey: reader, secretKey: made-up-secret}]");
        peer.with("aclEnable", true).with("aclFile", accounts).restart();
        comparing
                .withUnchecked(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS, 1)
                .with("comparePeers", "127.0.0.1:" + peerPort)
                .restart();
        PeerComparisonJob job = comparing.internals().comparisons();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> job.peers().values().stream().anyMatch(result -> result.failures() > 0));
        assertThat(differences(job)).isEmpty();

        Files.writeString(comparing.home().resolve("conf/tools.yml"), "accessKey: reader\nsecretKey: made-up-secret\n");

        await().atMost(Duration.ofSeconds(30)).until(() -> differences(job).equals(Optional.of(0L)));
    }
}
