package io.namesrv.server.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandHintsTest {
    @Test
    void command_for_each_name_server_does_not_name_one_remote_server() {
        CommandHints hints = new CommandHints("", List.of("--admin", "ns1:19876"));

        assertThat(hints.complete("run mqnamesrv dismiss NAME on each name server; see mqnamesrv doctor"))
                .isEqualTo("run mqnamesrv dismiss NAME on each name server; see mqnamesrv doctor --admin ns1:19876");
    }
}
