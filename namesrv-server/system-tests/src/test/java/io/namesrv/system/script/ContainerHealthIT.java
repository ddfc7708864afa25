package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the health check of the container image. It knows the environment of the container, but not the -c file. */
final class ContainerHealthIT {
    private static final Pattern HEALTHCHECK = Pattern.compile("(?m)^HEALTHCHECK .* CMD (.*)$");

    @TempDir
    private Path home;

    private Scripts scripts;

    /** Takes the place of an HTTP port that does not report the health. It responds with status 404. */
    private HttpServer other;

    @BeforeEach
    void setUp() throws IOException {
        scripts = new Scripts(home).with("NAMESRV_CONF_METRICS_BIND_ADDRESS", "127.0.0.1");
        other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.start();
    }

    @AfterEach
    void tearDown() {
        other.stop(0);
    }

    private String otherPort() {
        return Integer.toString(other.getAddress().getPort());
    }

    private ExitResult checkHealth() throws IOException, InterruptedException {
        String dockerfile = Files.readString(Distribution.root().resolve("share/docker/Dockerfile"));
        Matcher command = HEALTHCHECK.matcher(dockerfile.replace("\\\n", " "));
        assertThat(command.find()).isTrue();
        return scripts.run("sh", "-c", command.group(1));
    }

    @Test
    void server_is_healthy_if_the_file_disables_the_admin_server() throws Exception {
        Path file = Files.writeString(home.resolve("namesrv.p"), "adminPort=0\n");
        scripts.with("NAMESRV_CONF_METRICS_PORT", Integer.toString(FreePorts.forServer()));
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv", "-c", file.toString())) {
            daemon.awaitStarted();

            scripts.with("NAMESRV_CONF_ADMIN_PORT", otherPort());
            assertThat(checkHealth()).isEqualTo(new ExitResult(0, "", ""));
        }
    }

    @Test
    void admin_server_is_queried_if_the_metrics_port_does_not_report_the_health() throws Exception {
        scripts.with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(FreePorts.forServer()));
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            daemon.awaitStarted();

            scripts.with("NAMESRV_CONF_METRICS_PORT", otherPort());
            assertThat(checkHealth().exitCode()).isZero();
        }
    }
}
