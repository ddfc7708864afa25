package io.namesrv.server.cli.command;

import io.namesrv.core.Plurals;
import io.namesrv.server.cli.output.DrainResultPrinter;
import io.namesrv.server.cli.output.ImpactPrinter;
import io.namesrv.server.drain.BrokerDrain;
import io.namesrv.server.drain.DrainResult;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.observe.layout.Impact;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code drain}: removes the write permission of a broker at all name servers and reports when all
 * producers have refreshed their routes.
 */
@Command(
        footer = "Exit codes: 0 successful at all servers; 1 a server rejected the request, did not respond or still"
                + " returns the broker as writable, or no server knows the broker; 69 no server responds.")
public final class DrainCommand extends ClusterCommand {
    private static final Duration COUNTDOWN_INTERVAL = Duration.ofSeconds(10);

    @Parameters(
            paramLabel = "BROKER",
            description = "a broker group (broker-a), or its master (broker-a/0, 10.0.0.1:10911)")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String broker;

    @Option(
            names = {"-n", "--on"},
            paramLabel = "HOST:PORT",
            description =
                    "all name servers, separated by ';' (default port: 9876; default: NAMESRV_ADDR, or all that the name server on this machine knows)")
    private List<String> servers = List.of();

    @Option(names = "--undo", description = "restore the write permission")
    private boolean undo;

    @Option(names = "--wait", description = "wait until all producers have refreshed their routes")
    private boolean wait;

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask before a topic becomes unwritable")
    private boolean yes;

    @Option(names = "--no-impact", description = "drain immediately, without showing the impact and without asking")
    private boolean noImpact;

    @Override
    int run() throws CliException, IOException, InterruptedException {
        List<String> addresses = servers.isEmpty() ? findServers("name all of them with -n") : servers;
        try (BrokerDrain drain =
                new BrokerDrain(parseAddresses(addresses), compareOptions(), tls(), cliContext.clock())) {
            broker = drain.groupOf(broker, undo);
            if (!undo && !noImpact) {
                reviewImpact(drain);
            }
            DrainResult result = drain.run(broker, undo, progress());
            if (json) {
                terminal().json(DrainResultPrinter.json(result));
            } else {
                DrainResultPrinter.lines(
                                result, connectionOptions(), cliContext.clock().instant())
                        .forEach(terminal()::line);
            }
            terminal().flush();
            if (wait && result.known() && result.lastSuccess().isPresent()) {
                waitUntil(result.lastSuccess().get().plus(DrainResultPrinter.ROUTE_REFRESH_TIME));
                if (!undo && result.isSuccessful()) {
                    return checkAgain(drain);
                }
            }
            return ExitCode.of(result.reached(), result.isSuccessful());
        }
    }

    /**
     * Prints the impact to standard error, because scripts read the result of the drain from standard output.
     *
     * @throws CliException if the operator cancels the drain
     */
    private void reviewImpact(BrokerDrain drain) throws CliException, InterruptedException {
        try {
            BrokerDrain.Preview preview = drain.preview(broker, progress()).orElse(null);
            if (preview == null) {
                return; // the result of the drain reports the unknown broker
            }
            Impact impact = preview.impact();
            ImpactPrinter.lines("If you stop " + broker + " after the drain:", impact)
                    .forEach(line -> terminal().error(line.text()));
            preview.failures()
                    .forEach((server, failure) -> terminal()
                            .error("warning: cannot read the states of the brokers at " + server + ": "
                                    + failure.summary()));
            TruncatedNames unreliable = preview.unreliable();
            if (impact.loss() && unreliable.total() > 0) {
                terminal()
                        .error("not counted as a replacement (provisional, late, silent or rejected): "
                                + unreliable.examples());
            }
            if (impact.affectsOrderTopics()) {
                terminal()
                        .error("warning: producers of order topics ignore the drain and continue to send to " + broker);
            }
            long unwritable = impact.unwritable().total();
            if (unwritable > 0) {
                warnAndConfirm("producers cannot send to " + Plurals.count(unwritable, "topic") + " without " + broker);
            }
        } catch (IOException e) {
            warnAndConfirm("cannot calculate the impact: " + e.getMessage());
        }
    }

    /** Checks that the drain has lasted while the command was waiting, and returns the exit code. */
    private int checkAgain(BrokerDrain drain) throws InterruptedException {
        Map<String, String> problems = drain.checkAgain(broker, progress());
        problems.forEach((server, problem) -> terminal().error(server + ": " + problem + ". Repeat the command."));
        return problems.isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }

    private void warnAndConfirm(String warning) throws CliException {
        terminal().error("warning: " + warning);
        if (!yes && terminal().isInteractive() && !terminal().confirm("Drain " + broker + " anyway?")) {
            throw new CliException("cancelled, nothing was changed");
        }
    }

    private void waitUntil(Instant deadline) {
        Duration remaining;
        do {
            remaining = Duration.between(cliContext.clock().instant(), deadline);
            if (remaining.isNegative() || remaining.isZero()) {
                return;
            }
            terminal().error(remaining.plusMillis(999).toSeconds() + " s left");
        } while (cliContext
                .sleeper()
                .sleep(remaining.compareTo(COUNTDOWN_INTERVAL) < 0 ? remaining.plusMillis(1) : COUNTDOWN_INTERVAL));
    }
}
