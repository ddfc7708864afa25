package io.namesrv.server.request.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.core.testing.LogLines;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.server.config.Strictness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("reads the log")
class OrderTopicConfPolicyTest {
    private final OrderTopicConfPolicy policy = new OrderTopicConfPolicy();

    @Test
    void invalid_values_are_logged_and_rejected_only_in_strict_mode() throws RemotingCommandException {
        try (LogLines log = new LogLines(OrderTopicConfPolicy.class)) {
            policy.check("T", "a:1", Strictness.WARN, "me");
            policy.check("T", "a", Strictness.WARN, "me");
            policy.check("T", ";", Strictness.WARN, "me");
            assertThatThrownBy(() -> policy.check("T", "a:1;", Strictness.STRICT, "me"))
                    .isInstanceOf(RemotingCommandException.class);

            assertThat(log.events())
                    .filteredOn(line ->
                            line.getThreadName().equals(Thread.currentThread().getName()))
                    .extracting(line -> line.getArgumentArray()[0])
                    .containsExactly("accepted", "accepted", "rejected");
        }
    }

    @Test
    void remark_contains_escaped_and_truncated_client_text() {
        assertThatThrownBy(() -> policy.check("T\n".repeat(1000), "b\u0000".repeat(1000), Strictness.STRICT, "me"))
                .hasMessageStartingWith("order topic T\\u000AT")
                .hasMessageContaining("...: \"b\\u0000b")
                .hasMessageEndingWith(
                        "...\" is not name:number (expected: name:number;name:number; orderConfCheck=strict)")
                .satisfies(e -> assertThat(e.getMessage()).hasSizeLessThan(700));
    }
}
