package io.namesrv.server.client;

import static io.namesrv.server.support.FakeNamesrv.body;
import static io.namesrv.server.support.FakeNamesrv.responding;
import static io.namesrv.server.support.FakeNamesrv.route;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.InstanceOfAssertFactories.type;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.netty.NoResponseException;
import io.namesrv.remoting.netty.NoResponseException.Reason;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.server.client.RoutePicture.Member;
import io.namesrv.server.support.FakeNamesrv;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the selection of servers and the processing of responses. */
final class NamesrvClientTest {
    private static final String ADDR = "10.0.0.1:10911";

    /** Long enough for a healthy server on a slow machine. */
    private static final Duration SHORT = Duration.ofSeconds(4);

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final AtomicLong millis = new AtomicLong(-500);
    private NamesrvClientOptions options = NamesrvClientOptions.DEFAULT.withRequestTimeout(Duration.ofSeconds(20));

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable open : opened) {
            open.close();
        }
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(0, resource);
        return resource;
    }

    private NamesrvClient client(String... servers) {
        return open(new NamesrvClient(String.join(";", servers), options, Optional::empty, millis::get));
    }

    private static String unreachableAddress() {
        return "127.0.0.1:" + FreePorts.forServer();
    }

    private static Throwable failure(CompletableFuture<?> future) {
        return FailureClassifier.cause(catchThrowable(future::join));
    }

    private static List<String> order(NamesrvClient client) {
        return client.servers().stream().map(ServerState::server).toList();
    }

    private static void awaitMeasured(NamesrvClient client) {
        await().until(() ->
                client.servers().stream().allMatch(state -> state.answerTime().isPresent()));
    }

    // ---- selection of servers

    @Test
    void unreachable_server_is_skipped_and_moves_to_the_end() throws IOException {
        FakeNamesrv second = open(responding(route(ADDR)));
        String dead = unreachableAddress();
        NamesrvClient client = client(dead, second.address());

        assertThat(client.route("t1").join().server()).isEqualTo(second.address());

        assertThat(order(client)).containsExactly(second.address(), dead);
        assertThat(client.servers().get(1)).isEqualTo(new ServerState(dead, false, Optional.empty()));
    }

    @Test
    @MostlyWaits
    void unresponsive_server_is_skipped_after_the_timeout() throws IOException {
        options = options.withRequestTimeout(SHORT);
        FakeNamesrv silent = open(FakeNamesrv.unresponsive());
        FakeNamesrv second = open(responding(route(ADDR)));
        NamesrvClient client = client(silent.address(), second.address());

        assertThat(client.route("t1").join().server()).isEqualTo(second.address());
        assertThat(client.route("t1").join().server()).isEqualTo(second.address());

        assertThat(silent.requests).hasSize(1);
    }

    @Test
    void server_that_closes_the_connection_is_skipped() throws IOException {
        FakeNamesrv ending = open(FakeNamesrv.unresponsive());
        FakeNamesrv second = open(responding(route(ADDR)));
        NamesrvClient client = client(ending.address(), second.address());
        CompletableFuture<RouteAnswer> response = client.route("t1");
        await().until(() -> !ending.requests.isEmpty());

        ending.close();

        assertThat(response.join().server()).isEqualTo(second.address());
    }

    @ParameterizedTest
    @CsvSource({"2, [OVERLOAD]system busy", "1500, 'go away'", "1, name server not ready"})
    void server_with_a_temporary_error_is_skipped(int code, String remark) throws IOException {
        FakeNamesrv first = open(responding(RemotingCommand.error(code, remark)));
        FakeNamesrv second = open(responding(route(ADDR)));
        NamesrvClient client = client(first.address(), second.address());

        assertThat(client.route("t1").join().server()).isEqualTo(second.address());

        assertThat(first.requests).hasSize(1);
        assertThat(order(client)).containsExactly(second.address(), first.address());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nonsense", "{}", "{\"queueDatas\":[],\"brokerDatas\":[{}]} {}"})
    void server_with_an_invalid_response_is_skipped(String nonsense) throws IOException {
        FakeNamesrv first = open(responding(body(nonsense)));
        FakeNamesrv second = open(responding(route(ADDR)));

        assertThat(client(first.address(), second.address()).route("t1").join().server())
                .isEqualTo(second.address());
        assertThat(first.requests).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 16, 22})
    void permanent_error_is_not_retried_at_another_server(int code) throws IOException {
        FakeNamesrv first = open(responding(RemotingCommand.error(code, "no")));
        FakeNamesrv second = open(responding(route(ADDR)));
        NamesrvClient client = client(first.address(), second.address());

        Throwable failure = failure(client.route("t1"));

        assertThat(failure)
                .asInstanceOf(type(RefusedException.class))
                .satisfies(refused -> assertThat(List.of(refused.code(), refused.isTemporary()))
                        .isEqualTo(List.of(code, false)));
        assertThat(second.requests).isEmpty();
    }

    @Test
    void failure_of_all_servers_contains_each_reason() throws IOException {
        String dead = unreachableAddress();
        FakeNamesrv busy = open(responding(RemotingCommand.error(2, "busy")));
        NamesrvClient client = client(dead, busy.address());

        Throwable failure = failure(client.topicList());

        assertThat(failure).asInstanceOf(type(NoServerException.class)).satisfies(none -> {
            assertThat(none.failures().keySet()).containsExactly(dead, busy.address());
            assertThat(none.failures().get(dead)).isInstanceOf(NoResponseException.class);
            assertThat(none.failures().get(busy.address())).isInstanceOf(RefusedException.class);
        });
        assertThat(busy.requests).hasSize(1);
    }

    @Test
    @MostlyWaits
    void faster_server_replaces_a_slow_one_after_a_probe() throws IOException {
        FakeNamesrv slow = open(FakeNamesrv.unresponsive());
        FakeNamesrv fast = open(responding(route(ADDR)));
        slow.respondWith(request -> new CompletableFuture<RemotingCommand>()
                .completeOnTimeout(route(ADDR), SHORT.toSeconds(), TimeUnit.SECONDS));
        NamesrvClient client = client(slow.address(), fast.address());
        assertThat(client.route("t1").join().server()).isEqualTo(slow.address());
        awaitMeasured(client);

        assertThat(client.route("t1").join().server()).isEqualTo(fast.address());

        assertThat(order(client)).containsExactly(fast.address(), slow.address());
        assertThat(client.servers().get(1).answerTime().orElseThrow()).isGreaterThan(SHORT.minusMillis(100));
        assertThat(slow.requests).hasSize(1);
    }

    @Test
    void failed_server_is_probed_again_and_recovers() throws IOException {
        FakeNamesrv first = open(responding(RemotingCommand.error(2, "busy")));
        FakeNamesrv second = open(responding(route(ADDR)));
        NamesrvClient client = client(first.address(), second.address());
        client.route("t1").join();
        first.respondWith(request -> CompletableFuture.completedFuture(route(ADDR)));

        millis.addAndGet(options.retryAfter().toMillis() - 1);
        client.route("t1").join();
        assertThat(client.servers()).extracting(ServerState::healthy).containsExactly(true, false);
        millis.addAndGet(1);
        client.route("t1").join();

        await().until(() -> client.servers().stream().allMatch(ServerState::healthy));
        assertThat(first.requests).hasSize(1);
    }

    @Test
    void close_fails_open_requests_without_retry() throws IOException {
        FakeNamesrv silent = open(FakeNamesrv.unresponsive());
        FakeNamesrv second = open(responding(route(ADDR)));
        NamesrvClient client = client(silent.address(), second.address());
        CompletableFuture<RouteAnswer> pending = client.route("t1");
        await().until(() -> !silent.requests.isEmpty());

        client.close();

        for (Throwable failure : List.of(failure(pending), failure(client.route("t1")))) {
            assertThat(failure)
                    .asInstanceOf(type(NoResponseException.class))
                    .satisfies(none -> assertThat(none.reason()).isEqualTo(Reason.CLOSED));
        }
        assertThat(second.requests).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ; ", "127.0.0.1", "127.0.0.1:9876;nonsense"})
    void empty_or_invalid_server_list_is_rejected(String list) {
        assertThatIllegalArgumentException().isThrownBy(() -> new NamesrvClient(list));
    }

    // ---- routes with versions

    @Test
    @MostlyWaits
    void waiting_query_extends_the_timeout_and_returns_the_next_version() throws IOException {
        options = options.withRequestTimeout(SHORT);
        FakeNamesrv server = open(responding(route(ADDR).withExtField("routeVersion", "e-1")));
        NamesrvClient client = client(server.address());
        RouteVersion first =
                client.route("t1", RouteVersion.NONE).join().version().orElseThrow();
        server.respondWith(request -> new CompletableFuture<RemotingCommand>()
                .completeOnTimeout(
                        route("10.0.0.9:1").withExtField("routeVersion", "e-2"),
                        SHORT.plusSeconds(1).toMillis(),
                        TimeUnit.MILLISECONDS));

        RouteAnswer next = client.route("t1", first, Duration.ofSeconds(10)).join();

        assertThat(next.version()).contains(new RouteVersion(server.address(), "e-2"));
        assertThat(next).isInstanceOf(RouteAnswer.Found.class);
        assertThat(server.requests)
                .extracting(RemotingCommand::extFields)
                .containsExactly(
                        Map.of(
                                "topic",
                                "t1",
                                "acceptStandardJsonOnly",
                                "true",
                                "routeVersion",
                                "0",
                                "peerType",
                                "CLIENT"),
                        Map.of(
                                "topic",
                                "t1",
                                "acceptStandardJsonOnly",
                                "true",
                                "routeVersion",
                                "e-1",
                                "routeWaitMillis",
                                "10000",
                                "peerType",
                                "CLIENT"));
    }

    @Test
    void unchanged_and_missing_routes_have_a_version() throws IOException {
        FakeNamesrv server = open(responding(
                RemotingCommand.success().withExtField("routeUnchanged", "true").withExtField("routeVersion", "e-1")));
        NamesrvClient client = client(server.address());
        RouteVersion known = new RouteVersion(server.address(), "e-1");

        assertThat(client.route("t1", known).join())
                .isEqualTo(new RouteAnswer.Unchanged(server.address(), Optional.of(known)));
        server.respondWith(request -> CompletableFuture.completedFuture(
                RemotingCommand.error(17, "No topic route info").withExtField("routeVersion", "e-7")));
        assertThat(client.route("t1", known).join())
                .isEqualTo(new RouteAnswer.NoRoute(
                        server.address(), Optional.of(new RouteVersion(server.address(), "e-7"))));
    }

    @Test
    void server_without_versions_returns_a_route_without_version() throws IOException {
        FakeNamesrv server = open(responding(route(ADDR)));

        RouteAnswer response = client(server.address())
                .route("t1", new RouteVersion(server.address(), "e-1"), NamesrvClient.WAIT_MAX)
                .join();

        assertThat(response).isInstanceOf(RouteAnswer.Found.class);
        assertThat(response.version()).isEmpty();
    }

    @Test
    void version_is_sent_only_to_the_server_that_returned_it() throws IOException {
        FakeNamesrv other = open(responding(route(ADDR)));
        FakeNamesrv source = open(responding(route(ADDR).withExtField("routeVersion", "e-1")));
        NamesrvClient client = client(other.address(), source.address());
        RouteVersion known = new RouteVersion(source.address(), "e-1");

        assertThat(client.route("t1", known).join().server()).isEqualTo(source.address());
        source.close();
        assertThat(client.route("t1", known).join().server()).isEqualTo(other.address());

        assertThat(source.requests.get(0).extFields()).containsEntry("routeVersion", "e-1");
        assertThat(other.requests.get(0).extFields()).containsEntry("routeVersion", "0");
    }

    @Test
    void server_that_returned_the_version_is_not_preferred_after_a_failure() throws IOException {
        FakeNamesrv other = open(responding(route(ADDR)));
        FakeNamesrv source = open(responding(RemotingCommand.error(2, "busy")));
        NamesrvClient client = client(other.address(), source.address());
        RouteVersion known = new RouteVersion(source.address(), "e-1");

        client.route("t1", known).join();
        client.route("t1", known).join();

        assertThat(source.requests).hasSize(1);
    }

    @Test
    void unchanged_response_without_known_version_is_invalid() throws IOException {
        FakeNamesrv first = open(responding(
                RemotingCommand.success().withExtField("routeUnchanged", "true").withExtField("routeVersion", "e-1")));
        FakeNamesrv second = open(responding(route(ADDR)));

        assertThat(client(first.address(), second.address())
                        .route("t1", RouteVersion.NONE)
                        .join()
                        .server())
                .isEqualTo(second.address());
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 30_001})
    void wait_outside_the_limits_is_rejected(long wait) throws IOException {
        NamesrvClient client = client(unreachableAddress());

        assertThatThrownBy(() -> client.route("t1", RouteVersion.NONE, Duration.ofMillis(wait)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    // ---- all servers

    @Test
    void write_goes_to_all_servers_and_returns_each_result() throws IOException {
        FakeNamesrv first = open(responding(RemotingCommand.success()));
        FakeNamesrv refusing = open(responding(RemotingCommand.error(1, "value is null")));
        String dead = unreachableAddress();
        NamesrvClient client = client(first.address(), refusing.address(), dead);

        KVWrite put = client.putKVConfig("n", "k", "v").join();

        assertThat(put.acknowledged()).containsOnlyKeys(first.address());
        assertThat(put.failures().get(refusing.address())).isInstanceOf(RefusedException.class);
        assertThat(put.failures().get(dead)).isInstanceOf(NoResponseException.class);
        assertThat(put.everywhere()).isFalse();
        for (FakeNamesrv server : List.of(first, refusing)) {
            assertThat(server.requests)
                    .extracting(RemotingCommand::extFields)
                    .containsExactly(Map.of("namespace", "n", "key", "k", "value", "v", "peerType", "CLIENT"));
        }
    }

    @Test
    void routes_of_all_servers_are_merged_with_their_sources() throws IOException {
        FakeNamesrv stale = open(responding(route("10.0.0.8:10911")));
        FakeNamesrv one = open(responding(route(ADDR)));
        FakeNamesrv same = open(responding(route(ADDR)));
        FakeNamesrv empty = open(responding(RemotingCommand.error(17, "No topic route info")));
        String dead = unreachableAddress();
        NamesrvClient client = client(stale.address(), one.address(), dead, same.address(), empty.address());

        RoutePicture picture = client.askAllForRoute("t1").join();

        assertThat(picture.members().claimants())
                .isEqualTo(Map.of(
                        new Member("c1", "b1", 0, "10.0.0.8:10911"),
                        Set.of(stale.address()),
                        new Member("c1", "b1", 0, ADDR),
                        Set.of(one.address(), same.address())));
        assertThat(picture.queues().claimants())
                .isEqualTo(Map.of(
                        new QueueData("b1", 4, 4, 6, 0), Set.of(stale.address(), one.address(), same.address())));
        assertThat(picture.withoutRoute()).containsExactly(empty.address());
        assertThat(picture.answers().failures()).containsOnlyKeys(dead);
        assertThat(picture.answers().given().values())
                .allMatch(response -> !response.took().isNegative());
        assertThat(picture.agreed()).isFalse();
        RouteAnswer route = client(one.address()).route("t1").join();
        assertThat(picture.union()).isEqualTo(Optional.of(((RouteAnswer.Found) route).route()));
    }

    @Test
    void servers_without_a_route_agree() throws IOException {
        FakeNamesrv one = open(responding(RemotingCommand.error(17, "No topic route info")));
        FakeNamesrv other = open(responding(RemotingCommand.error(17, "No topic route info")));

        RoutePicture picture =
                client(one.address(), other.address()).askAllForRoute("t1").join();

        assertThat(picture.agreed()).isTrue();
        assertThat(picture.union()).isEmpty();
    }

    @Test
    void servers_do_not_agree_without_any_response() throws IOException {
        FakeNamesrv denying = open(responding(RemotingCommand.error(16, "access denied")));

        assertThat(client(denying.address()).askAllForRoute("t1").join().agreed())
                .isFalse();
    }

    @Test
    void topic_lists_of_all_servers_are_merged() throws IOException {
        FakeNamesrv one = open(responding(body("{\"topicList\":[\"t1\",\"t2\"]}")));
        FakeNamesrv other = open(responding(body("{\"topicList\":[\"t2\",\"t3\"]}")));

        Answers<List<String>> answers =
                client(one.address(), other.address()).askAllForTopicList().join();

        Claims<String> topics = Claims.of(answers, list -> list);
        assertThat(answers.complete()).isTrue();
        assertThat(topics.disputedAmong(answers.given().keySet()).claimants())
                .isEqualTo(Map.of("t1", Set.of(one.address()), "t3", Set.of(other.address())));
    }
}
