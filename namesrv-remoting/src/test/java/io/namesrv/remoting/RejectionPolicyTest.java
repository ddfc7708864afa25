package io.namesrv.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.RemotingFakes.Caller;
import io.namesrv.remoting.RemotingFakes.FakeConnection;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends every request code to a server in every state in which it rejects requests. */
class RejectionPolicyTest {
    private static final RemotingCommand PROCESSED = RemotingCommand.success().withExtField("processed", "yes");

    /** The result of a request whose connection was closed without a response. */
    private static final int CLOSED = -1;

    private static final Set<Integer> ERRORS =
            Set.of(ResponseCode.SYSTEM_ERROR, ResponseCode.SYSTEM_BUSY, ResponseCode.NO_PERMISSION);

    /** The reasons for which the server does not process a request. */
    enum State {
        QUEUE_FULL,
        WAITED_TOO_LONG,
        MEMORY_LOW,
        STOPPING,
        ADDRESS_DENIED,
        ACCOUNT_DENIED,
        NO_QUOTA,
        INTERNAL_FAILURE;

        boolean isOverload() {
            return this == QUEUE_FULL || this == WAITED_TOO_LONG || this == MEMORY_LOW;
        }
    }

    static Stream<RemotingCommand> requests() throws IllegalAccessException {
        Stream.Builder<RemotingCommand> requests = Stream.builder();
        for (Field code : RequestCode.class.getFields()) {
            requests.add(RemotingFakes.request(code.getInt(null)));
        }
        requests.add(groupRoute());
        return requests.build();
    }

    private static RemotingCommand groupRoute() {
        return RemotingCommand.request(
                        RequestCode.GET_ROUTEINFO_BY_TOPIC, Map.of("topic", "rmq_sys_SYNC_BROKER_MEMBER_broker-a"))
                .withOpaque(7);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void callers_get_only_responses_that_they_handle_correctly(RemotingCommand request) {
        boolean queriesGroup = request.code() == RequestCode.GET_BROKER_MEMBER_GROUP
                || !request.extFields().isEmpty();
        for (State state : State.values()) {
            FakeConnection connection = RemotingFakes.connection(1);
            Caller caller = dispatch(request, state, connection);

            assertThat(caller.completions()).as("%s", state).isOne();
            int result =
                    caller.responses.isEmpty() ? CLOSED : caller.onlyResponse().code();
            boolean processed = caller.responses.stream()
                    .anyMatch(response -> response.extFields().containsKey("processed"));
            assertThat(connection.isOpen()).as("%s", state).isEqualTo(result != CLOSED);
            if (queriesGroup) {
                assertThat(processed).as("%s", state).isEqualTo(state.isOverload());
                assertThat(result).as("%s", state).isEqualTo(processed ? 0 : CLOSED);
            } else if (request.code() == RequestCode.QUERY_DATA_VERSION) {
                assertThat(caller.onlyResponse().extFields()).as("%s", state).isEqualTo(Map.of("changed", "true"));
                assertThat(result).as("%s", state).isZero();
            } else if (request.code() == RequestCode.GET_KV_CONFIG && state.isOverload()) {
                assertThat(processed).as("%s", state).isTrue();
            } else {
                assertThat(ERRORS).as("%s", state).contains(result);
            }
        }
    }

    private static Caller dispatch(RemotingCommand request, State state, FakeConnection connection) {
        RequestExecutor executor = RequestExecutor.pooled(
                "test", 1, 1, state == State.WAITED_TOO_LONG ? Duration.ofNanos(1) : Duration.ZERO);
        executor.setShedding(state == State.MEMORY_LOW);
        if (state == State.QUEUE_FULL) {
            executor.acquireSlot();
        }
        if (state == State.STOPPING) {
            executor.rejectQueued();
        }
        RequestProcessor processor = (sender, _) -> {
            if (state == State.INTERNAL_FAILURE) {
                throw new IllegalStateException("broken");
            }
            if (state == State.NO_QUOTA) {
                throw new RemotingCommandException(ResponseCode.SYSTEM_BUSY, "no quota");
            }
            return PROCESSED;
        };
        RequestDispatcher dispatcher = new RequestDispatcher(
                new ProcessorTable(executor).register(request.code(), processor, executor),
                new RemotingFakes.FakeAccess(state == State.ADDRESS_DENIED, state == State.ACCOUNT_DENIED),
                outcome -> {},
                479);
        Caller caller = new Caller(connection, dispatcher.newSerialExecutor());
        dispatcher.dispatch(caller, request, 100, System.nanoTime() - 1_000_000);
        assertThat(executor.close(Duration.ofSeconds(20))).isTrue();
        return caller;
    }
}
