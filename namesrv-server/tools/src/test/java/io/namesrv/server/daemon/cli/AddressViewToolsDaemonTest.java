package io.namesrv.server.daemon.cli;

import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the commands with a server that has address views. */
final class AddressViewToolsDaemonTest {
    private static final String VIEWS = """
            views:
              - {name: local, networks: 127.0.0.0/8, pattern: "{broker}-{id}.mq:{port}"}
              - {name: far, networks: 192.0.2.0/24, brokers: {b1: "far:1"}, unmapped: omit}
            """;

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final int adminPort = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(clock);

    @RegisterExtension
    final TestDaemon peer = new TestDaemon();

    @BeforeEach
    void startWithViews() throws Exception {
        restart(daemon.with("adminPort", adminPort), VIEWS);
    }

    private static void restart(TestDaemon server, String views) throws Exception {
        server.with("addressViewsFile", Files.writeString(server.home().resolve("views.yml"), views))
                .restart();
        server.register(master(), slave());
    }

    private Result run(String... arguments) {
        return new CliInvocation(daemon.home()).with("adminPort", adminPort).run(arguments);
    }

    @Test
    void route_and_explain_show_the_view_of_a_name_or_an_address() {
        assertThat(run("route", "t1").out()).endsWith(" 0=10.0.0.1:10911 1=10.0.0.2:10911\n");
        assertThat(run("route", "t1", "--view", "local").out()).endsWith(" 0=b1-0.mq:10911 1=b1-1.mq:10911\n");
        assertThat(run("route", "t1", "--client", "192.0.2.7").out()).endsWith(" 0=far:1\n");
        assertThat(run("explain", "t1", "--client", "192.0.2.7")
                        .out()
                        .replaceAll(" +", " ")
                        .lines())
                .containsSubsequence(
                        "view ok address view far applies",
                        "address ok b1: 10.0.0.1:10911 becomes far:1 (line 3)",
                        "address no b1: 10.0.0.2:10911 has no mapping and is omitted");
        assertThat(run("route", "t1", "--view", "near").err()).contains("view: expected one of none, local, far");
        assertThat(run("route", "t1", "--client", "laptop").err()).contains("client: expected an IP address");
        assertThat(run("route", "t1", "--client", "::1", "--view", "far").err())
                .contains("expected view or client, not both");
    }

    @Test
    @MostlyWaits
    void compare_uses_registered_addresses_or_the_named_view() throws Exception {
        restart(peer, VIEWS.replace(".mq", ".other"));
        String servers = "127.0.0.1:" + daemon.port() + ";127.0.0.1:" + peer.port();

        assertThat(run("compare", servers).exitCode()).isZero();
        Result inView = run("compare", servers, "--view", "local");
        assertThat(inView.exitCode()).isOne();
        assertThat(inView.out()).contains("b1-0.mq:10911", "b1-0.other:10911");

        assertThat(run("compare", servers, "--view", "near").out())
                .contains(" did not return any data: rejected with ")
                .doesNotContain("refused");
    }

    @Test
    void port_of_a_view_is_the_same_server() throws Exception {
        int port = FreePorts.forServer();
        restart(daemon, "views: [{name: outside, port: " + port + ", pattern: \"outside:{port}\"}]");
        String main = "127.0.0.1:" + daemon.port();

        assertThat(run("compare", main, "127.0.0.1:" + port))
                .isEqualTo(new Result(
                        1,
                        "",
                        "127.0.0.1:" + port + " is the same name server as " + main
                                + ": add the address of another one\n"));
    }

    @Test
    void client_outside_of_all_views_is_reported() {
        assertThat(run("route", "t1", "--client", "[2001:db8::7]").err())
                .isEqualTo("no address view applies to this client, it gets the registered addresses\n");
        assertThat(run("route", "t1", "--client", "\u00A0192\u30020.2.7").err()).isEmpty();
    }

    @Test
    void rule_with_the_wrong_case_is_named_by_explain_and_after_a_minute_by_doctor() throws Exception {
        restart(daemon, VIEWS.replace("b1:", "B1:"));
        assertThat(run("explain", "t1", "--view", "far").out())
                .contains(
                        "b1: 10.0.0.1:10911 has no mapping and is omitted; the rule for B1 in line 3 matches no broker of this group, because it differs in case\n");
        Result early = run("doctor");
        assertThat(early.exitCode()).isZero();
        assertThat(early.out()).containsPattern("view_rule_unused +skipped: brokers can still register");

        clock.advance(61_000);

        await().untilAsserted(() -> assertThat(run("doctor").out())
                .contains(
                        "  The view rule far/B1 is unused: addressViewsFile: "
                                + daemon.home().resolve("views.yml")
                                + ": line 3: the rule matches no registered broker. (",
                        "view_rule_unused      1 finding\n"));
    }

    @Test
    void address_in_place_of_a_name_is_reported_immediately() throws Exception {
        restart(daemon, VIEWS.replace("b1:", "\"10.0.0.1:10911\":"));

        assertThat(run("explain", "t1", "--view", "far").out())
                .contains("in line 3 matches no broker, because it belongs under addresses");
        assertThat(run("doctor").out()).contains("views.yml: line 3: 10.0.0.1:10911 is an address, not a broker name");
    }
}
