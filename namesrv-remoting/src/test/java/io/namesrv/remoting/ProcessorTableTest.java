package io.namesrv.remoting;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.UNREGISTER_BROKER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.namesrv.remoting.protocol.RemotingCommand;
import org.junit.jupiter.api.Test;

class ProcessorTableTest {
    private static final RequestProcessor OK = (sender, request) -> RemotingCommand.success();

    private final RequestExecutor one = RemotingFakes.inlineExecutor("one");
    private final RequestExecutor two = RemotingFakes.inlineExecutor("two");

    @Test
    void duplicate_processor_is_rejected() {
        assertThatIllegalStateException()
                .isThrownBy(() -> new ProcessorTable(two)
                        .register(GET_ROUTEINFO_BY_TOPIC, OK, one)
                        .ordered(GET_ROUTEINFO_BY_TOPIC, OK))
                .withMessage("duplicate processor for code GET_ROUTEINFO_BY_TOPIC");
    }

    @Test
    void option_for_unregistered_code_is_rejected() {
        assertThatIllegalStateException()
                .isThrownBy(
                        () -> new ProcessorTable(two).fastPath(GET_ROUTEINFO_BY_TOPIC, (connection, request) -> null))
                .withMessage("no processor for code GET_ROUTEINFO_BY_TOPIC");
        assertThatIllegalStateException()
                .isThrownBy(() -> new ProcessorTable(two).maxQueued(9999, 1, ""))
                .withMessage("no processor for code 9999");
    }

    @Test
    void ordered_requests_share_an_executor() {
        ProcessorTable table = new ProcessorTable(two)
                .register(1, OK, one)
                .ordered(REGISTER_BROKER, OK)
                .ordered(UNREGISTER_BROKER, OK);
        assertThat(table.orderedExecutor()).isSameAs(two);
        assertThat(table.entries().get(REGISTER_BROKER).executor).isSameAs(two);
        assertThat(table.entries().get(UNREGISTER_BROKER).executor).isSameAs(two);
    }

    @Test
    void registered_processors_are_found() {
        ProcessorTable table = new ProcessorTable(two)
                .register(1, OK, one)
                .ordered(REGISTER_BROKER, OK)
                .fastPath(1, (connection, request) -> null);

        assertThat(table.entries()).containsOnlyKeys(1, REGISTER_BROKER);
        assertThat(table.entries().get(1).executor).isSameAs(one);
        assertThat(table.entries().get(1).ordered).isFalse();
        assertThat(table.entries().get(1).fastPath).isNotNull();
        assertThat(table.entries().get(REGISTER_BROKER).ordered).isTrue();
    }
}
