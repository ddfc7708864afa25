package io.namesrv.remoting;

import static io.namesrv.core.testing.Latches.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.namesrv.core.testing.LogLines;
import io.namesrv.remoting.RemotingFakes.Caller;
import io.namesrv.remoting.RemotingFakes.FakeConnection;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.HeaderLimits;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.SerializeType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(LeakDetectionExtension.class)
class RequestDispatcherTest {
    private static final int CODE = 500;
    private static final String OVERLOAD = "[OVERLOAD]system busy, start flow control for a while";

    private final RequestExecutor inline = RemotingFakes.inlineExecutor("inline");
    private final List<RequestOutcome> outcomes = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong(1_000);
    private final FakeConnection connection = RemotingFakes.connection(3);

    @AutoClose
    private final LogLines log = new LogLines(RequestDispatcher.class);

    private RequestDispatcher dispatcher(ProcessorTable table) {
        return new RequestDispatcher(table, RemotingFakes.OPEN_ACCESS, outcomes::add, 479, nanos::get);
    }

    private RequestDispatcher serving(RequestProcessor processor) {
        return dispatcher(new ProcessorTable(inline).register(CODE, processor, inline));
    }

    private RequestDispatcher servingAsync(AsyncRequestProcessor processor) {
        return dispatcher(new ProcessorTable(inline).async(CODE, processor, inline));
    }

    private Caller dispatch(RequestDispatcher dispatcher, RequestHeader request) {
        Caller caller = new Caller(connection, dispatcher.newSerialExecutor());
        dispatcher.dispatch(caller, request, 100, 400);
        return caller;
    }

    private Caller dispatch(RequestDispatcher dispatcher) {
        return dispatch(dispatcher, RemotingFakes.request(CODE));
    }

    private static void assertResponse(Caller caller, int code, @Nullable String remark) {
        RemotingCommand response = caller.onlyResponse();
        assertThat(response.code()).isEqualTo(code);
        assertThat(response.remark()).isEqualTo(Optional.ofNullable(remark));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void denied_request_is_not_processed(boolean byAddress) {
        AtomicInteger carriedOut = new AtomicInteger();
        ProcessorTable table = new ProcessorTable(inline)
                .register(
                        CODE,
                        (sender, request) -> {
                            carriedOut.incrementAndGet();
                            return RemotingCommand.success();
                        },
                        inline);
        RequestDispatcher denying = new RequestDispatcher(
                table, new RemotingFakes.FakeAccess(byAddress, !byAddress), outcomes::add, 479, nanos::get);

        assertResponse(dispatch(denying), ResponseCode.NO_PERMISSION, "no");
        Caller oneway = dispatch(denying, RemotingFakes.request(CODE).withFlag(RemotingCommand.FLAG_ONEWAY));

        assertThat(oneway.responses).isEmpty();
        assertThat(oneway.missingResponses).isEqualTo(1);
        assertThat(carriedOut).hasValue(0);
    }

    @Test
    void response_has_opaque_and_format_of_its_request_and_server_version() {
        RequestDispatcher dispatcher =
                serving((sender, request) -> RemotingCommand.success().withExtField("a", "b"));
        for (SerializeType type : SerializeType.values()) {
            RemotingCommand request = RemotingCommand.request(CODE, Map.of())
                    .withOpaque(Integer.MIN_VALUE)
                    .withVersion(50)
                    .withFlag(0x40)
                    .withSerializeType(type);

            RemotingCommand response = dispatch(dispatcher, request).onlyResponse();

            assertThat(response.code()).isZero();
            assertThat(response.opaque()).isEqualTo(Integer.MIN_VALUE);
            assertThat(response.serializeType()).isEqualTo(type);
            assertThat(response.flag()).isEqualTo(RemotingCommand.FLAG_RESPONSE);
            assertThat(response.version()).isEqualTo(479);
            assertThat(response.extFields()).isEqualTo(Map.of("a", "b"));
            assertThat(response.remark()).isEmpty();
        }
    }

    @Test
    void unsupported_code_is_rejected_with_apaches_remark() {
        RequestDispatcher dispatcher = serving((sender, request) -> RemotingCommand.success());

        assertResponse(dispatch(dispatcher, RemotingFakes.request(9999)), 3, " request type 9999 not supported");
        assertResponse(dispatch(dispatcher, RemotingFakes.request(-7)), 3, " request type -7 not supported");
    }

    @Test
    void rejection_returns_its_code_and_remark() {
        RequestDispatcher dispatcher = serving((sender, request) -> {
            throw new RemotingCommandException(17, "No topic\nSee URL");
        });

        assertResponse(dispatch(dispatcher), 17, "No topic\nSee URL");
    }

    @Test
    void failure_response_reveals_no_internals() {
        RequestDispatcher dispatcher = serving((sender, request) -> {
            throw new IllegalStateException("io.namesrv.core.Secret at line 5");
        });

        assertResponse(dispatch(dispatcher), 1, "the name server failed to process the request");
        assertThat(log.events()).hasSize(1).allSatisfy(line -> {
            assertThat(line.getLevel()).isEqualTo(Level.ERROR);
            assertThat(line.getFormattedMessage()).contains("code=500 from=10.0.0.5:40122#3");
            assertThat(line.getThrowableProxy().getStackTraceElementProxyArray())
                    .isNotEmpty();
        });
    }

    @Test
    void rejection_is_not_logged() {
        dispatch(serving((sender, request) -> {
            throw new RemotingCommandException(1, "no");
        }));

        assertThat(log.events()).isEmpty();
    }

    @Test
    void logging_of_failures_is_rate_limited() {
        RequestDispatcher dispatcher = serving((sender, request) -> {
            throw new IllegalStateException("broken");
        });

        for (int i = 0; i < 1000; i++) {
            dispatch(dispatcher);
        }

        assertThat(log.events()).hasSizeLessThan(100);
    }

    @Test
    void stack_overflow_returns_an_error() {
        RequestDispatcher dispatcher = serving((sender, request) -> {
            throw new StackOverflowError();
        });

        assertResponse(dispatch(dispatcher), 1, "the request is nested too deeply");
    }

    @Test
    @SuppressWarnings("NullAway") // simulates a faulty processor
    void null_response_is_a_failure() {
        assertResponse(
                dispatch(serving((sender, request) -> null)), 1, "the name server failed to process the request");
        assertResponse(
                dispatch(servingAsync((sender, request) -> null)), 1, "the name server failed to process the request");
        assertResponse(
                dispatch(servingAsync((sender, request) -> CompletableFuture.completedFuture(null))),
                1,
                "the name server failed to process the request");
    }

    @Test
    void response_may_complete_later() {
        CompletableFuture<RemotingCommand> stage = new CompletableFuture<>();
        Caller caller = dispatch(servingAsync((sender, request) -> stage));
        assertThat(caller.completions()).isZero();

        stage.complete(RemotingCommand.success());

        assertResponse(caller, 0, null);
    }

    @Test
    void deferred_response_drops_request_content_and_is_not_slow() {
        DeferredResponse deferred = new DeferredResponse();
        RemotingCommand request = RemotingFakes.request(CODE)
                .withExtField("large", "x".repeat(60_000))
                .withBody(new byte[1000])
                .withSerializeType(SerializeType.ROCKETMQ);
        Caller caller = dispatch(
                servingAsync((sender, future) -> {
                    nanos.addAndGet(20);
                    return deferred;
                }),
                request);
        assertThat(caller.pending).isZero();
        assertThat(caller.deferredResponses).isEmpty();
        assertThat(outcomes).isEmpty();
        nanos.addAndGet(Duration.ofSeconds(30).toNanos());

        deferred.complete(RemotingCommand.success());

        assertThat(caller.responses).isEmpty();
        assertThat(caller.deferredResponses).hasSize(1);
        RemotingCommand response = caller.deferredResponses.get(0);
        assertThat(List.of(response.opaque(), response.serializeType())).containsExactly(7, SerializeType.ROCKETMQ);
        assertThat(outcomes)
                .containsExactly(new RequestOutcome(connection, CODE, "inline", 600, 20, 0, false, 1, false, 0));
        RemotingCommand kept = request.withoutContent();
        assertThat(kept.extFields()).isEmpty();
        assertThat(kept.bodyBytes()).isEmpty();
    }

    @Test
    void completed_deferred_response_is_sent() {
        DeferredResponse deferred = new DeferredResponse();
        deferred.complete(RemotingCommand.success());

        assertThat(dispatch(servingAsync((sender, request) -> deferred)).deferredResponses)
                .extracting(RemotingCommand::code)
                .containsExactly(0);
    }

    @Test
    void rejection_may_complete_later() {
        CompletableFuture<RemotingCommand> stage = new CompletableFuture<>();
        Caller plain = dispatch(servingAsync((sender, request) -> stage));
        Caller wrapped = dispatch(servingAsync((sender, request) -> stage.thenApply(response -> response)));
        Caller atOnce = dispatch(servingAsync((sender, request) -> {
            throw new RemotingCommandException(16, "no");
        }));

        stage.completeExceptionally(new RemotingCommandException(22, "gone"));

        assertResponse(plain, 22, "gone");
        assertResponse(wrapped, 22, "gone");
        assertResponse(atOnce, 16, "no");
    }

    @Test
    void failure_may_complete_later() {
        CompletableFuture<RemotingCommand> stage = new CompletableFuture<>();
        Caller caller = dispatch(servingAsync((sender, request) -> stage));

        stage.completeExceptionally(new CompletionException(new IllegalStateException("x")));

        assertResponse(caller, 1, "the name server failed to process the request");
    }

    @Test
    void oneway_request_gets_no_response() {
        RequestDispatcher dispatcher = dispatcher(new ProcessorTable(inline)
                .register(1, (sender, request) -> RemotingCommand.success(), inline)
                .register(
                        2,
                        (sender, request) -> {
                            throw new RemotingCommandException(1, "no");
                        },
                        inline)
                .register(
                        3,
                        (sender, request) -> {
                            throw new IllegalStateException("broken");
                        },
                        inline)
                .async(4, (sender, request) -> CompletableFuture.completedFuture(RemotingCommand.success()), inline)
                .register(5, (sender, request) -> RemotingCommand.success(), inline)
                .maxQueued(5, 0, "too many")
                .register(6, (sender, request) -> RemotingCommand.success(), fullExecutor()));
        for (int code : new int[] {1, 2, 3, 4, 5, 6, 9999}) {
            Caller caller = dispatch(dispatcher, RemotingFakes.request(code).withFlag(RemotingCommand.FLAG_ONEWAY));

            assertThat(caller.responses).as("code %s", code).isEmpty();
            assertThat(caller.missingResponses).as("code %s", code).isEqualTo(1);
        }
    }

    private static RequestExecutor fullExecutor() {
        RequestExecutor requestExecutor = RequestExecutor.pooled("full", 1, 1, Duration.ZERO);
        requestExecutor.acquireSlot();
        return requestExecutor;
    }

    @Test
    void response_from_peer_is_ignored() {
        List<RemotingCommand> processed = new ArrayList<>();
        RequestDispatcher dispatcher = serving((sender, request) -> {
            processed.add(request);
            return RemotingCommand.success();
        });

        for (int flag : new int[] {1, 3}) {
            Caller caller = dispatch(dispatcher, RemotingFakes.request(CODE).withFlag(flag));
            assertThat(caller.responses).isEmpty();
            assertThat(caller.pending).isZero();
        }
        assertThat(processed).isEmpty();
        assertThat(outcomes).isEmpty();
    }

    @Test
    void full_queue_is_rejected_immediately() {
        RequestExecutor fullExecutor = fullExecutor();
        RequestDispatcher unordered = dispatcher(new ProcessorTable(inline)
                .register(CODE, (sender, request) -> RemotingCommand.success(), fullExecutor));
        RequestDispatcher ordered = dispatcher(
                new ProcessorTable(fullExecutor).ordered(CODE, (sender, request) -> RemotingCommand.success()));

        assertResponse(dispatch(unordered), 2, OVERLOAD);
        assertResponse(dispatch(ordered), 2, OVERLOAD);
    }

    @Test
    void request_that_waited_too_long_is_not_processed() {
        RequestExecutor expiringExecutor = RequestExecutor.pooled("impatient", 1, 10, Duration.ofNanos(600));
        List<RemotingCommand> processed = new ArrayList<>();
        RequestDispatcher dispatcher = dispatcher(new ProcessorTable(inline)
                .register(
                        CODE,
                        (sender, request) -> {
                            processed.add(request);
                            return RemotingCommand.success();
                        },
                        expiringExecutor));

        Caller inTime = dispatch(dispatcher);
        expiringExecutor.close(Duration.ofSeconds(5));
        assertResponse(inTime, 0, null);

        nanos.set(1_001);
        RequestExecutor otherExecutor = RequestExecutor.pooled("another", 1, 10, Duration.ofNanos(600));
        Caller lateResponse = dispatch(dispatcher(new ProcessorTable(inline)
                .register(
                        CODE,
                        (sender, request) -> {
                            processed.add(request);
                            return RemotingCommand.success();
                        },
                        otherExecutor)));
        otherExecutor.close(Duration.ofSeconds(5));
        assertResponse(lateResponse, 2, "[OVERLOAD]system busy, the request waited too long");
        assertThat(processed).hasSize(1);
    }

    @Test
    void request_code_may_have_its_own_queue_limit() {
        RequestDispatcher dispatcher = dispatcher(new ProcessorTable(inline)
                .register(CODE, (sender, request) -> RemotingCommand.success(), inline)
                .maxQueued(CODE, 0, "too many wait"));

        assertResponse(dispatch(dispatcher), 1, "too many wait");
    }

    @Test
    void queue_limit_slot_is_released_when_the_request_runs() {
        RequestDispatcher dispatcher = dispatcher(new ProcessorTable(inline)
                .register(CODE, (sender, request) -> RemotingCommand.success(), inline)
                .maxQueued(CODE, 1, "too many wait"));

        for (int i = 0; i < 10; i++) {
            assertResponse(dispatch(dispatcher), 0, null);
        }
    }

    @Test
    void fast_path_answers_two_way_requests_of_its_code() throws Exception {
        RequestDispatcher dispatcher = dispatcher(new ProcessorTable(inline)
                .register(CODE, (sender, request) -> RemotingCommand.error(1, "the long way"), inline)
                .fastPath(
                        CODE,
                        (peer, request) -> request.version() < 400
                                ? null
                                : PreparedResponse.success(new byte[] {(byte) peer.id()})));

        assertThat(fastResponse(dispatcher, parse(CODE, 0, 477)))
                .extracting(PreparedResponse::body)
                .isEqualTo(new byte[] {(byte) connection.id()});
        assertThat(fastResponse(dispatcher, parse(CODE, 0, 300))).isNull();
        assertThat(fastResponse(dispatcher, parse(CODE + 1, 0, 477))).isNull();
        assertThat(fastResponse(dispatcher, parse(CODE, RemotingCommand.FLAG_ONEWAY, 477)))
                .isNull();
        assertThat(fastResponse(dispatcher, parse(CODE, RemotingCommand.FLAG_RESPONSE, 477)))
                .isNull();
    }

    @Test
    void fast_path_is_skipped_when_the_request_would_be_rejected() {
        RequestDispatcher dispatcher = dispatcher(new ProcessorTable(inline)
                .register(CODE, (sender, request) -> RemotingCommand.success(), inline)
                .fastPath(CODE, (peer, request) -> PreparedResponse.success(new byte[0])));

        inline.setShedding(true);
        assertThat(fastResponse(dispatcher, parse(CODE, 0, 477))).isNull();
        inline.setShedding(false);
        assertThat(fastResponse(dispatcher, parse(CODE, 0, 477))).isNotNull();
    }

    @Test
    void failing_fast_path_falls_back_to_dispatch() {
        RequestDispatcher dispatcher = dispatcher(new ProcessorTable(inline)
                .register(CODE, (sender, request) -> RemotingCommand.success(), inline)
                .fastPath(CODE, (peer, request) -> {
                    throw new IllegalStateException("broken");
                }));

        assertThat(fastResponse(dispatcher, parse(CODE, 0, 477))).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void denied_request_gets_no_cached_response(boolean byAddress) {
        RequestDispatcher dispatcher = new RequestDispatcher(
                cachingTable(), new RemotingFakes.FakeAccess(byAddress, !byAddress), outcomes::add, 479, nanos::get);

        assertResponse(dispatch(dispatcher, parse(CODE, 0, 477)), 16, "no");
        assertThat(outcomes)
                .containsExactly(new RequestOutcome(connection, CODE, "inline", 600, 0, 16, false, 1, false, 0));
    }

    @Test
    void stopping_server_sends_no_cached_response() {
        RequestDispatcher dispatcher = dispatcher(cachingTable());

        dispatcher.rejectQueued();

        assertResponse(
                dispatch(dispatcher, parse(CODE, 0, 477)), 2, "[OVERLOAD]system busy, the name server is stopping");
    }

    @Test
    void slow_reader_gets_no_cached_response_and_its_credentials_are_still_checked() {
        connection.setWritable(false);
        Caller caller = dispatch(
                new RequestDispatcher(cachingTable(), new RemotingFakes.FakeAccess(false, true), outcomes::add, 479),
                parse(CODE, 0, 477));
        assertThat(caller.completions()).isZero();

        connection.setWritable(true);

        assertResponse(caller, 16, "no");
    }

    private ProcessorTable cachingTable() {
        return new ProcessorTable(inline)
                .register(CODE, (sender, request) -> RemotingCommand.success(), inline)
                .fastPath(CODE, (peer, request) -> PreparedResponse.success(new byte[0]));
    }

    private @Nullable PreparedResponse fastResponse(RequestDispatcher dispatcher, FastHeaderParser request) {
        return dispatch(dispatcher, request).fastResponses.stream().findFirst().orElse(null);
    }

    private static FastHeaderParser parse(int code, int flag, int version) {
        byte[] header = ("{\"code\":" + code + ",\"flag\":" + flag + ",\"opaque\":1,\"version\":" + version + "}")
                .getBytes(StandardCharsets.US_ASCII);
        FastHeaderParser parser = new FastHeaderParser(HeaderLimits.DEFAULT);
        assertThat(parser.parse(SerializeType.JSON, header, header.length)).isTrue();
        return parser;
    }

    @Test
    void request_behind_a_slow_reader_passes_the_same_checks_when_it_runs() {
        RequestExecutor executor = RequestExecutor.pooled("routes", 1, 10, Duration.ofSeconds(1));
        RequestDispatcher dispatcher = dispatcher(
                new ProcessorTable(inline).register(CODE, (sender, request) -> RemotingCommand.success(), executor));
        connection.setWritable(false);
        Caller shed = dispatch(dispatcher);
        await().until(() -> connection.deferredTasks() == 1);
        executor.setShedding(true);
        connection.setWritable(true);
        await().until(() -> shed.completions() == 1);
        executor.setShedding(false);
        connection.setWritable(false);
        Caller expired = dispatch(dispatcher);
        await().until(() -> connection.deferredTasks() == 1);
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        connection.setWritable(true);

        await().until(() -> expired.completions() == 1);
        assertThat(shed.onlyResponse().code()).isEqualTo(2);
        assertResponse(expired, 2, "[OVERLOAD]system busy, the request waited too long");
        assertThat(executor.close(Duration.ofSeconds(5))).isTrue();
    }

    @Test
    void run_time_does_not_include_the_time_behind_a_slow_reader() {
        connection.setWritable(false);
        Caller caller = dispatch(serving((sender, request) -> {
            nanos.addAndGet(50);
            return RemotingCommand.success();
        }));
        nanos.addAndGet(2_000);

        connection.setWritable(true);

        assertResponse(caller, 0, null);
        assertThat(outcomes)
                .containsExactly(new RequestOutcome(connection, CODE, "inline", 2_600, 50, 0, false, 1, false, 0));
    }

    @Test
    void request_behind_a_slow_reader_is_not_processed_after_the_connection_has_closed() {
        connection.setWritable(false);
        Caller caller = dispatch(serving((sender, request) -> RemotingCommand.success()));

        connection.close(CloseReason.PEER);

        assertResponse(caller, 1, "the connection is closed");
    }

    @Test
    void queued_requests_get_a_response_when_the_executor_is_closed() {
        RequestExecutor executor = RequestExecutor.pooled("stuck", 1, 10, Duration.ZERO);
        CountDownLatch latch = new CountDownLatch(1);
        CountDownLatch started = new CountDownLatch(1);
        RequestDispatcher dispatcher = dispatcher(new ProcessorTable(executor)
                .ordered(CODE, (sender, request) -> {
                    started.countDown();
                    block(latch);
                    return RemotingCommand.success();
                })
                .register(CODE + 1, (sender, request) -> RemotingCommand.success(), executor));
        ConnectionSerialExecutor serialExecutor = dispatcher.newSerialExecutor();
        List<Caller> callers = new ArrayList<>();
        for (int code : new int[] {CODE, CODE, CODE + 1}) {
            Caller caller = new Caller(connection, serialExecutor);
            dispatcher.dispatch(caller, RemotingFakes.request(code), 100, 400);
            callers.add(caller);
            await().until(() -> started.getCount() == 0);
        }

        dispatcher.rejectQueued();
        serialExecutor.rejectQueued();

        assertThat(callers.get(0).completions()).isZero();
        assertResponse(callers.get(1), 2, "[OVERLOAD]system busy, the name server is stopping");
        assertResponse(callers.get(2), 2, "[OVERLOAD]system busy, the name server is stopping");
        latch.countDown();
        assertThat(executor.close(Duration.ofSeconds(5))).isTrue();
        assertResponse(callers.get(0), 0, null);
        assertThat(executor.queueSize()).isZero();
    }

    @Test
    void observer_is_notified_once_per_request() {
        RequestDispatcher dispatcher = serving((sender, request) -> {
            nanos.addAndGet(50);
            return RemotingCommand.error(22, "none");
        });

        dispatch(dispatcher);
        dispatch(dispatcher, RemotingFakes.request(9999).withFlag(RemotingCommand.FLAG_ONEWAY));

        assertThat(outcomes)
                .containsExactly(
                        new RequestOutcome(connection, CODE, "inline", 600, 50, 22, false, 1, false, 0),
                        new RequestOutcome(connection, 9999, "", 650, 0, 3, true, 1, false, 0));
    }

    @Test
    void failing_observer_does_not_affect_the_response() {
        RequestDispatcher dispatcher = new RequestDispatcher(
                new ProcessorTable(inline).register(CODE, (sender, request) -> RemotingCommand.success(), inline),
                RemotingFakes.OPEN_ACCESS,
                outcome -> {
                    throw new IllegalStateException("blind");
                },
                479);

        assertResponse(dispatch(dispatcher), 0, null);
    }

    @Test
    void second_response_is_dropped() {
        CompletableFuture<RemotingCommand> response = new CompletableFuture<>();
        Caller caller = dispatch(servingAsync((sender, request) -> response));

        response.complete(RemotingCommand.success());
        response.obtrudeException(new IllegalStateException("late"));

        assertResponse(caller, 0, null);
        assertThat(outcomes).hasSize(1);
    }

    @Test
    void shedding_executor_responds_busy_until_it_is_reenabled() {
        RequestDispatcher dispatcher = serving((sender, request) -> RemotingCommand.success());
        String busy = "[OVERLOAD]system busy, requests of this type are rejected because memory is low";

        inline.setShedding(true);
        assertResponse(dispatch(dispatcher), 2, busy);
        inline.setShedding(false);

        assertResponse(dispatch(dispatcher), 0, null);
    }

    @Test
    void queued_requests_are_rejected_when_shedding_starts() {
        RequestExecutor requestExecutor = RequestExecutor.pooled("bulk", 1, 10, Duration.ZERO);
        CountDownLatch latch = new CountDownLatch(1);
        requestExecutor.offer(() -> block(latch));
        RequestDispatcher dispatcher = dispatcher(new ProcessorTable(inline)
                .register(CODE, (sender, request) -> RemotingCommand.success(), requestExecutor));
        Caller caller = dispatch(dispatcher);

        requestExecutor.setShedding(true);
        latch.countDown();

        assertThat(requestExecutor.close(Duration.ofSeconds(20))).isTrue();
        assertThat(caller.onlyResponse().code()).isEqualTo(2);
    }
}
