package io.namesrv.server.daemon.cli;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code compare} and {@code drain} without servers in their arguments. */
class ConfiguredServersDaemonTest {
    @RegisterExtension
    final TestDaemon first = new TestDaemon();

    @RegisterExtension
    final TestDaemon second = new TestDaemon();

    private CliInvocation cli;
    private String peer;
    private String both;

    @BeforeEach
    void configure(@TempDir Path home) throws Exception {
        first.register(master());
        second.register(master());
        peer = "127.0.0.1:" + second.port();
        both = "127.0.0.1:" + first.port() + ";" + peer;
        cli = new CliInvocation(home).with("adminPort", 0).with("listenPort", first.port());
    }

    @Test
    void settings_name_the_servers() {
        Result result = cli.with("comparePeers", peer).run("drain", "b1", "--no-impact");

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).startsWith("name servers: " + both + " (from the settings)\nDraining.");
        assertThat(result.out()).contains(peer + ": write permission removed");
    }

    @Test
    void variable_names_the_servers() {
        Result result = cli.environment("NAMESRV_ADDR", both).run("compare");

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).isEqualTo("name servers: " + both + " (from NAMESRV_ADDR)\n");
    }

    @Test
    void list_that_can_be_incomplete_is_rejected() {
        assertThat(cli.run("drain", "b1"))
                .isEqualTo(
                        new Result(
                                1,
                                "",
                                "the name server on this machine does not respond to a query for all name servers: name all of them with -n\n"));
        assertThat(cli.with("comparePeers", peer)
                        .environment("NAMESRV_ADDR", peer)
                        .run("drain", "b1"))
                .isEqualTo(new Result(
                        1,
                        "",
                        peer + " (from NAMESRV_ADDR) are fewer name servers than " + both
                                + " (from the settings): name all of them with -n\n"));
    }
}
