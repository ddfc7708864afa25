package io.namesrv.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RemotingClientOptionsTest {
    @Test
    void addresses_are_separated_and_get_the_default_port() {
        assertThat(RemotingClientOptions.parseAddresses(List.of("ns1; ns2:1,[::1]", "[::1]:9876", ";")))
                .containsExactly("ns1:9876", "ns2:1", "[::1]:9876");
    }
}
