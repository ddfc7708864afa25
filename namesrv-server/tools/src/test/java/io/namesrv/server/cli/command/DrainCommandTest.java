package io.namesrv.server.cli.command;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.FakeNamesrv;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the output and exit codes of {@code drain} for servers that reject or ignore it. */
class DrainCommandTest {
    /** A clock that advances by 25 seconds at each reading. */
    private static final class AdvancingClock extends Clock {
        private final AtomicLong seconds = new AtomicLong();

        @Override
        public Instant instant() {
            return Instant.ofEpochSecond(seconds.getAndAdd(25));
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }

    private static Result drain(FakeNamesrv server, String... options) {
        List<String> args = new ArrayList<>(List.of("drain", "b1", "--on", server.address()));
        args.addAll(List.of(options));
        return new CliInvocation(Path.of("none")).clock(new AdvancingClock()).run(args.toArray(String[]::new));
    }

    /** Creates a server with one topic. Its route always has permission 6, also after a drain. */
    private static FakeNamesrv server(RemotingCommand drainResponse) throws IOException {
        return FakeNamesrv.unresponsive()
                .respondWith(request -> CompletableFuture.completedFuture(
                        switch (request.code()) {
                            case WIPE_WRITE_PERM_OF_BROKER, ADD_WRITE_PERM_OF_BROKER ->
                                drainResponse.withBody(new byte[0]);
                            case GET_ROUTEINFO_BY_TOPIC -> FakeNamesrv.route("a:1");
                            case GET_BROKER_CLUSTER_INFO -> FakeNamesrv.body("""
                        {"brokerAddrTable":{"b1":{"brokerAddrs":{"0":"a:1"},"brokerName":"b1","cluster":"c1"}},
                         "clusterAddrTable":{"c1":["b1"]}}""");
                            case GET_ALL_TOPIC_LIST_FROM_NAMESERVER -> FakeNamesrv.body("{\"topicList\":[\"T1\"]}");
                            default -> RemotingCommand.error(22, "No config item");
                        }));
    }

    @Test
    void broker_that_stays_writable_is_reported() throws Exception {
        try (FakeNamesrv server = server(RemotingCommand.success().withExtField("wipeTopicCount", "1"))) {
            Result end = drain(server);

            assertThat(end.exitCode()).isEqualTo(1);
            assertThat(end.out())
                    .contains(server.address() + ": write permission removed, 1 topic\n")
                    .contains(server.address() + ": broker is writable in the routes of 1 topic: T1\n");
        }
    }

    @Test
    void rejection_is_reported_as_partial_drain() throws Exception {
        try (FakeNamesrv server = server(RemotingCommand.error(3, "request type 327 not supp\u001borted"))) {
            Result end = drain(server, "--undo");

            assertThat(end.exitCode()).isEqualTo(1);
            assertThat(end.out())
                    .contains("REQUEST_CODE_NOT_SUPPORTED", "not supp\\u001Borted", "PARTIAL: 0 of 1 name servers")
                    .doesNotContain("\u001b", "All producers will have refreshed");
        }
    }

    @Test
    void server_that_rejects_all_requests_exits_with_1() throws Exception {
        try (FakeNamesrv server = FakeNamesrv.responding(RemotingCommand.error(16, "access denied"))) {
            Result end = drain(server);

            assertThat(end.exitCode()).isEqualTo(1);
            assertThat(end.out())
                    .startsWith(server.address() + ": rejected with NO_PERMISSION, access denied\n")
                    .doesNotContain("knows a broker");
        }
    }

    @Test
    void unknown_broker_is_reported_without_waiting_for_producers() throws Exception {
        try (FakeNamesrv server = server(RemotingCommand.success().withExtField("wipeTopicCount", "0"))) {
            Result end = new CliInvocation(Path.of("none"))
                    .clock(new AdvancingClock())
                    .run("drain", "typo", "-n", server.address(), "--wait");

            assertThat(end).isEqualTo(new Result(1, "No name server knows a broker typo (broker groups: b1).\n", ""));
        }
    }

    @Test
    void wait_prints_a_countdown() throws Exception {
        try (FakeNamesrv server = server(RemotingCommand.success().withExtField("wipeTopicCount", "1"))) {
            Result end = drain(server, "--wait", "--no-impact");

            assertThat(end.exitCode()).isEqualTo(1);
            // The clock is read after the request (0 s), for the output (25 s) and for the countdown (50 s and 75 s).
            assertThat(end.out()).contains(", in 35 s.");
            // A slow machine also prints the progress.
            assertThat(end.err().replace("1 of 1 topics\n", "")).isEqualTo(announcement("b1", server) + "10 s left\n");
        }
    }

    @Test
    void undo_is_printed_before_the_first_change() throws Exception {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        CompletableFuture<String> printed = new CompletableFuture<>();
        try (FakeNamesrv server = FakeNamesrv.unresponsive().respondWith(request -> {
            if (request.code() == WIPE_WRITE_PERM_OF_BROKER) {
                printed.complete(err.toString(StandardCharsets.UTF_8));
            }
            return CompletableFuture.completedFuture(RemotingCommand.error(16, "access denied"));
        })) {
            new CliInvocation(Path.of("none")).captureErrors(err).run("drain", "b1", "-n", server.address());

            assertThat(printed).isCompletedWithValue(announcement("b1", server));
        }
    }

    private static String announcement(String group, FakeNamesrv server) {
        return "Draining. To undo, also after an interruption: mqnamesrv drain " + group + " --undo --on "
                + server.address() + "\n";
    }
}
