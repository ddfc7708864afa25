package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.cli.CommandResult;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.OlderPeer;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code status} reports about keys and drains that differ between servers. */
final class DisagreementsDaemonTest {
    private static final Request DRAIN =
            Request.of(RequestCode.WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1");
    private static final Request UNDO =
            Request.of(RequestCode.ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1");

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final int adminPort = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon peer = new TestDaemon().with(clock);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with(clock)
            .with("adminPort", adminPort)
            .withUnchecked(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS, 1);

    private String peerAddress = "";

    private void startBeside(String address) throws Exception {
        peerAddress = address;
        daemon.with("comparePeers", address).restart();
        daemon.internals().repairNow();
        daemon.register(TestBroker.master());
        peer.register(TestBroker.master());
    }

    private void change(TestDaemon server, Request request) throws IOException {
        assertThat(server.request(request).code()).isZero();
        clock.advance(10);
    }

    private static Request put(String key, String value) {
        return Request.of(RequestCode.PUT_KV_CONFIG)
                .with("namespace", "n")
                .with("key", key)
                .with("value", value);
    }

    private String status() {
        return CommandResult.run("status", "--admin", "127.0.0.1:" + adminPort)
                .out()
                .replace(peerAddress, "PEER")
                .replace("127.0.0.1:" + daemon.port(), "OWN");
    }

    @MostlyWaits
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commands_repeat_the_latest_changes_and_the_repair_ends_the_problem(boolean sticky) throws Exception {
        peer.with("permWipeSticky", sticky).restart();
        daemon.with("permWipeSticky", sticky);
        startBeside("127.0.0.1:" + peer.port());
        change(daemon, put("changed", "old"));
        change(peer, put("changed", "a:1;b:2"));
        change(peer, put("deleted", "old"));
        change(
                daemon,
                Request.of(RequestCode.DELETE_KV_CONFIG).with("namespace", "n").with("key", "deleted"));
        change(daemon, DRAIN);
        change(peer, DRAIN);
        change(daemon, UNDO);

        await().untilAsserted(() -> assertThat(status())
                .contains(
                        "n/changed differs between name servers: OWN has \"old\"; PEER has \"a:1;b:2\".",
                        "mqadmin updateKvConfig -n 'OWN;PEER' -s n -k changed -v 'a:1;b:2'\n",
                        "mqadmin deleteKvConfig -n 'OWN;PEER' -s n -k deleted\n",
                        "b1 differs between name servers: OWN has no drain; PEER has drained all topics.",
                        "mqnamesrv drain b1 -n 'OWN;PEER' --undo\n"));

        assertThat(CommandResult.run("drain", "b1", "-n", "127.0.0.1:" + daemon.port() + ";" + peerAddress, "--undo")
                        .exitCode())
                .isZero();
        await().untilAsserted(() -> assertThat(status()).doesNotContain("b1 differs"));
    }

    @MostlyWaits
    @Test
    void value_with_json_gets_a_command_and_a_value_that_mqadmin_would_trim_gets_the_reason() throws Exception {
        startBeside("127.0.0.1:" + peer.port());
        change(peer, put("a key", "{\"it's\": 1}"));
        change(peer, put("padded", "x "));

        await().untilAsserted(() -> assertThat(status())
                .contains(
                        "mqadmin updateKvConfig -n 'OWN;PEER' -s n -k 'a key' -v '{\"it'\\''s\": 1}'\n",
                        "No command for n/padded: a command line cannot pass the value \"x \" unchanged."));
    }

    @MostlyWaits
    @Test
    void malformed_order_configuration_is_not_copied_although_it_is_the_latest_change() throws Exception {
        startBeside("127.0.0.1:" + peer.port());
        change(peer, put("orders", "b1:4").with("namespace", "ORDER_TOPIC_CONFIG"));
        change(daemon, put("orders", "b1;4").with("namespace", "ORDER_TOPIC_CONFIG"));
        change(daemon, put("bills", "b1;4").with("namespace", "ORDER_TOPIC_CONFIG"));

        await().untilAsserted(() -> assertThat(status())
                .contains("ORDER_TOPIC_CONFIG/bills differs", "OWN has \"b1;4\"; PEER has \"b1:4\"."));
        assertThat(status().lines().filter(line -> line.contains("KvConfig -n")))
                .containsExactly("    mqadmin updateKvConfig -n 'OWN;PEER' -s ORDER_TOPIC_CONFIG -k orders -v b1:4");
    }

    @MostlyWaits
    @Test
    void drain_and_key_of_unknown_age_at_apache_are_not_removed() throws Exception {
        try (FakeNamesrv apache = OlderPeer.APACHE_5.relaying(peer)) {
            startBeside(apache.address());
            change(peer, DRAIN);
            change(peer, put("key", "1").with("namespace", "LMQ"));

            await().untilAsserted(() -> assertThat(status())
                    .contains(
                            "mqnamesrv drain b1 -n 'OWN;PEER'\n",
                            "mqadmin updateKvConfig -n 'OWN;PEER' -s LMQ -k key -v 1\n"));
        }
    }

    @MostlyWaits
    @Test
    void peer_that_does_not_admit_this_server_is_reported_with_the_repair() throws Exception {
        try (FakeNamesrv denying =
                FakeNamesrv.responding(RemotingCommand.error(ResponseCode.NO_PERMISSION, "access denied"))) {
            startBeside(denying.address());

            assertThat(status())
                    .contains(
                            "The name server PEER does not admit this one, so nothing is loaded from it: access denied.",
                            "adminAllowCidrs");
        }
    }

    @MostlyWaits
    @Test
    void drain_that_is_not_sticky_repairs_the_difference_to_a_sticky_one() throws Exception {
        peer.with("permWipeSticky", true).restart();
        startBeside("127.0.0.1:" + peer.port());
        change(peer, DRAIN);
        await().untilAsserted(() -> assertThat(status()).contains("mqnamesrv drain b1 -n 'OWN;PEER'\n"));

        change(daemon, DRAIN);

        await().untilAsserted(() -> assertThat(status()).doesNotContain("b1 differs"));
    }

    @MostlyWaits
    @Test
    void all_differing_keys_are_counted() throws Exception {
        startBeside(peer.address());
        for (int i = 0; i < 101; i++) {
            change(daemon, put("key" + i, "1"));
        }

        Http http = new Http(adminPort);
        await().untilAsserted(() -> assertThat(http.json("/api/v1/problems").getJSONObject("omitted"))
                .containsEntry("peer_keys_differ", 1));
    }

    @MostlyWaits
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commands_omit_a_peer_that_is_down(boolean withServedList) throws Exception {
        String down = "127.0.0.1:" + FreePorts.forServer();
        int port = FreePorts.forServer();
        daemon.with("listenPort", port);
        if (withServedList) {
            daemon.with("nsaddrList", "127.0.0.1:" + port + ";" + down + ";" + peer.address());
        }
        startBeside(down + ";" + peer.address());
        peerAddress = peer.address();
        change(peer, put("key", "1"));
        change(peer, DRAIN);

        await().untilAsserted(() -> assertThat(status())
                .contains(
                        "mqadmin updateKvConfig -n 'OWN;PEER' -s n -k key -v 1\n",
                        "mqnamesrv drain b1 -n 'OWN;PEER'\n",
                        "The command omits the name servers that do not respond: " + down + "."));
    }
}
