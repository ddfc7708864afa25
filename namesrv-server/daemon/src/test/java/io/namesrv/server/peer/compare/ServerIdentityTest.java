package io.namesrv.server.peer.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests how servers without an ID are recognized under several addresses of this machine. */
@EnabledOnOs(OS.LINUX)
class ServerIdentityTest {
    private final int port = FreePorts.forServer();

    private Map<String, String> aliases() {
        CompareOptions options = CompareOptions.of(1, Duration.ofSeconds(5), Optional.empty());
        List<ServerProbe> probes =
                ServerProbe.of(List.of("127.0.0.1:" + port, "127.0.0.2:" + port), 2, options, Optional::empty);
        try {
            return ServerIdentity.aliases(probes, Map.of());
        } finally {
            probes.forEach(ServerProbe::close);
        }
    }

    @Test
    void socket_on_all_addresses_is_one_server() throws Exception {
        try (ServerSocket socket = new ServerSocket(port)) {
            assertThat(aliases()).isEqualTo(Map.of("127.0.0.2:" + socket.getLocalPort(), "127.0.0.1:" + port));
        }
    }

    @Test
    void sockets_on_different_addresses_are_different_servers() throws Exception {
        try (ServerSocket one = new ServerSocket(port, 1, InetAddress.getAllByName("127.0.0.1")[0]);
                ServerSocket other = new ServerSocket(port, 1, InetAddress.getAllByName("127.0.0.2")[0])) {
            assertThat(one.getLocalPort()).isEqualTo(other.getLocalPort());
            assertThat(aliases()).isEmpty();
        }
    }
}
