package io.namesrv.server.daemon.cli;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.MutualTls;
import io.namesrv.server.support.TestDaemon;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandTlsDaemonTest {
    @RegisterExtension
    final TestDaemon peer = new TestDaemon();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    private Result run(MutualTls tls, boolean trustsServers, String command) {
        CliInvocation invocation =
                new CliInvocation(daemon.home()).with("nsaddrList", daemon.address() + ";" + peer.address());
        tls.properties(trustsServers).forEach(invocation::property);
        return invocation.run(command.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"compare", "drain b1"})
    void command_uses_the_tls_settings_of_the_shell_and_verifies_the_servers(String command) throws Exception {
        MutualTls tls = new MutualTls(daemon.home());
        peer.with(tls.options(true)).restart();
        daemon.with(tls.options(true)).restart();
        try (DaemonConnection first = tls.connect(daemon);
                DaemonConnection second = tls.connect(peer)) {
            TestDaemon.register(first, master());
            TestDaemon.register(second, master());

            Result trusted = run(tls, true, command);
            assertThat(trusted.exitCode()).as(trusted.toString()).isZero();
            assertThat(daemon.internals().events(EventType.ACCESS_REFUSED)).isEmpty();

            Result untrusted = run(tls, false, command);
            assertThat(untrusted.exitCode()).as(untrusted.toString()).isEqualTo(69);
        }
    }
}
