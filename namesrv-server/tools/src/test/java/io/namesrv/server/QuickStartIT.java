package io.namesrv.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.Checkout;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the built jars with {@code bin/mqnamesrv}, as README does. The system tests cover the scripts in depth. */
@NeedsPosix
final class QuickStartIT {
    @Test
    void script_starts_a_server_that_serves_routes_and_stops_on_sigterm(@TempDir Path home) throws Exception {
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", System.getProperty("java.home"),
                "JAVA_OPT_EXT", "-Duser.home=" + home,
                "JAVA_HEAP_SIZE", "256m",
                "LC_CTYPE", "", // the script must choose a locale in which Java can read the path of this checkout
                "NAMESRV_CONF_BIND_ADDRESS", "127.0.0.1",
                "NAMESRV_CONF_LISTEN_PORT", "0",
                "NAMESRV_CONF_ADMIN_PORT", "0");
        try (DaemonProcess daemon =
                new DaemonProcess(home, Checkout.root(), environment, List.of("sh", "bin/mqnamesrv"))) {
            try (DaemonConnection connection = new DaemonConnection(daemon.awaitStarted())) {
                connection.request(TestBroker.master().register());

                assertThat(connection
                                .request(Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC)
                                        .with("topic", "t1"))
                                .body())
                        .contains(TestBroker.ADDR);
            }

            daemon.terminate();
            assertThat(daemon.awaitExit().exitCode()).isZero();
        }
    }
}
