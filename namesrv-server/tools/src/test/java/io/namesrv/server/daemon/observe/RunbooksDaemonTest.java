package io.namesrv.server.daemon.observe;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.observe.metrics.AlertRules;
import io.namesrv.server.support.Checkout;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that each alert has a runbook and that the commands in the runbooks work. */
class RunbooksDaemonTest {
    private static final int PORT = FreePorts.forServer();

    /** An alert in the first column of a row. The second column can refer to other alerts. */
    private static final Pattern ALERT = Pattern.compile("`(Namesrv\\w+)`(?=.* \\| )");

    private static final Pattern COMMAND = Pattern.compile("`mqnamesrv ([^`]+)`");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT);

    @RegisterExtension
    final TestDaemon peer = new TestDaemon();

    /** Returns the first group of each match in the section with the runbooks. */
    private static List<String> findInRunbooks(Pattern pattern) throws IOException {
        String page = Files.readString(Checkout.root().resolve("docs/troubleshooting.md"));
        return pattern.matcher(page.substring(page.indexOf("## Alerts")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void each_alert_has_a_runbook() throws Exception {
        assertThat(findInRunbooks(ALERT)).containsExactlyInAnyOrderElementsOf(AlertRules.names());
    }

    @Test
    void runbook_commands_succeed_with_a_healthy_daemon() throws Exception {
        daemon.register(master());
        peer.register(master());
        List<String> commands = findInRunbooks(COMMAND).stream()
                .map(line -> line.replace("ns1:9876", "127.0.0.1:" + daemon.port()))
                .map(line -> line.replace("ns2:9876", "localhost:" + peer.port()))
                .distinct()
                .toList();
        assertThat(commands).hasSizeGreaterThan(10);

        for (String command : commands) {
            Result result =
                    new CliInvocation(daemon.home()).with("adminPort", PORT).run(command.split(" +", -1));

            assertThat(result.err()).as(command).matches("(.*\\d+ of \\d+ topics\n)*(nothing matches .*\n)?");
            assertThat(result.exitCode()).as(command + "\n" + result.out()).isZero();
        }
    }
}
