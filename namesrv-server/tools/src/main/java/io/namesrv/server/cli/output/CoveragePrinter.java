package io.namesrv.server.cli.output;

import io.namesrv.server.json.RecordJson;
import io.namesrv.server.observe.usage.ClusterUsage.Coverage;
import io.namesrv.server.observe.usage.ClusterUsage.Server;
import java.time.Instant;

/** Prints to standard error which name servers a result about the use of topics covers. */
public final class CoveragePrinter {
    private CoveragePrinter() {}

    /**
     * Prints one line per server.
     *
     * @param knowsAllServers whether the settings of the queried server name the name servers
     * @param consequence is printed if the result is incomplete
     */
    public static void print(Coverage coverage, boolean knowsAllServers, String consequence, Terminal terminal) {
        for (Server server : coverage.servers()) {
            String state = server.since()
                    .map(since -> " is covered since " + RecordJson.format(since))
                    .orElse(" is not covered");
            terminal.error(server.address()
                    + state
                    + server.reason()
                            .map(reason -> (server.covered() ? ", but " : ": ") + reason)
                            .orElse(""));
        }
        if (!knowsAllServers) {
            terminal.error("clients of other name servers are not included (set comparePeers)");
        }
        if (!coverage.complete()) {
            terminal.error("the result is incomplete: " + consequence);
        }
    }

    /** Prints the period for which all covered servers have records. */
    public static void printPeriod(Coverage coverage, Instant now, Terminal terminal) {
        coverage.servers().stream()
                .flatMap(server -> server.since().stream())
                .max(Instant::compareTo)
                .map(since -> Math.max(0, now.toEpochMilli() - since.toEpochMilli()))
                .ifPresent(millis -> terminal.error("this covers only the last " + HumanReadable.millis(millis)
                        + ", so a topic that is used less often looks unused"));
    }
}
