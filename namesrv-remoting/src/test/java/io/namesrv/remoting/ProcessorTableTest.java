package io.namesrv.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.namesrv.remoting.protocol.RemotingCommand;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(ReplaceUnderscores.class)
class ProcessorTableTest {
    private static final RequestProcessor OK = (sender, request) -> RemotingCommand.success();

    private final RequestExecutor one = RequestExecutor.inline("one");
    private final RequestExecutor two = RequestExecutor.inline("two");

    @Test
    void duplicate_processor_is_rejected() {
        assertThatIllegalStateException()
                .isThrownBy(() -> new ProcessorTable().register(105, OK, one).ordered(105, OK, two))
                .withMessage("duplicate processor for code GET_ROUTEINFO_BY_TOPIC");
    }

    @Test
    void option_for_unregistered_code_is_rejected() {
        assertThatIllegalStateException()
                .isThrownBy(() -> new ProcessorTable().fastPath(105, (connection, request) -> null))
                .withMessage("no processor for code GET_ROUTEINFO_BY_TOPIC");
        assertThatIllegalStateException()
                .isThrownBy(() -> new ProcessorTable().maxQueued(9999, 1, ""))
                .withMessage("no processor for code 9999");
    }

    @Test
    void ordered_requests_must_share_an_executor() {
        ProcessorTable table =
                new ProcessorTable().register(1, OK, one).ordered(103, OK, two).ordered(104, OK, two);
        assertThat(table.orderedExecutor()).isSameAs(two);

        assertThatIllegalStateException().isThrownBy(() -> table.ordered(322, OK, one));
    }

    @Test
    void registered_processors_are_found() {
        ProcessorTable table = new ProcessorTable()
                .register(1, OK, one)
                .ordered(103, OK, two)
                .fastPath(1, (connection, request) -> null);

        assertThat(table.entries()).containsOnlyKeys(1, 103);
        assertThat(table.entries().get(1).executor).isSameAs(one);
        assertThat(table.entries().get(1).ordered).isFalse();
        assertThat(table.entries().get(1).fastPath).isNotNull();
        assertThat(table.entries().get(103).ordered).isTrue();
    }
}
