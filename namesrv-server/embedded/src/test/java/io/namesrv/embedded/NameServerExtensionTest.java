package io.namesrv.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NameServerExtensionTest {
    private static final Set<NameServer> sharedServers = new HashSet<>();
    private static final Set<NameServer> ownServers = new HashSet<>();

    @RegisterExtension
    static final NameServerExtension shared = new NameServerExtension();

    @RegisterExtension
    final NameServerExtension own = new NameServerExtension(NameServer.builder().with("orderMessageEnable", true));

    private void useServers() {
        assertThat(shared.address()).isEqualTo("127.0.0.1:" + shared.server().port());
        shared.server().putKVConfig("ns", "it", "runs");
        own.server().putKVConfig("ns", "it", "runs");
        sharedServers.add(shared.server());
        ownServers.add(own.server());
    }

    @Test
    void first_test_uses_shared_and_own_server() {
        useServers();
    }

    @Test
    void second_test_uses_shared_and_own_server() {
        useServers();
    }

    @Nested
    class NestedTests {
        @Test
        void nested_test_uses_shared_and_own_server() {
            useServers();
        }
    }

    @AfterAll
    static void shared_server_started_once_and_own_servers_per_test() {
        assertThat(sharedServers).hasSize(1);
        assertThat(ownServers).hasSize(3);
        assertThatIllegalStateException().isThrownBy(() -> new NameServerExtension().address());
    }
}
