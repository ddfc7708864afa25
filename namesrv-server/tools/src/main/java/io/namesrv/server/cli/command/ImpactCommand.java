package io.namesrv.server.cli.command;

import io.namesrv.server.admin.api.InspectionEndpoints.ImpactReport;
import io.namesrv.server.admin.http.AdminLimits;
import io.namesrv.server.cli.output.HumanReadable;
import io.namesrv.server.cli.output.ImpactPrinter;
import io.namesrv.server.observe.layout.Impact;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code impact}: shows what clients lose if brokers stop. */
@Command(footer = "Exit code 1 if clients can lose anything. A warning about zone mode does not count.")
public final class ImpactCommand extends AdminCommand {
    @Parameters(
            paramLabel = "BROKER",
            description = "a group (broker-a), a member (broker-a/0), an address (10.0.0.1:10911) or a host")
    private List<String> brokers = List.of();

    @Option(names = "--zone", paramLabel = "ZONE", description = "all brokers of a zone; can be repeated")
    private List<String> zones = List.of();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "show at most N names in each list (default: ${DEFAULT-VALUE})")
    private int limit = Impact.DEFAULT_LIMIT;

    @Override
    int show(AdminClient client) throws CliException {
        if (brokers.isEmpty() && zones.isEmpty()) {
            throw new CliException("expected a BROKER or --zone, see mqnamesrv impact --help");
        }
        StringBuilder path = new StringBuilder("/api/v1/impact?limit=" + limit);
        brokers.stream().distinct().forEach(broker -> path.append("&broker=").append(AdminClient.urlEncode(broker)));
        zones.stream().distinct().forEach(zone -> path.append("&zone=").append(AdminClient.urlEncode(zone)));
        int length = ("GET " + path + " HTTP/1.1").length();
        if (length > AdminLimits.LINE_MAX) {
            throw new CliException("too many names: the request has " + length + " bytes (expected: at most "
                    + AdminLimits.LINE_MAX + "); name groups, machines or zones instead of addresses");
        }
        ImpactReport report = fetch(client, path.toString(), ImpactReport.class);
        if (!json()) {
            String members = String.join(", ", report.impact().brokers());
            ImpactPrinter.lines("Without " + (members.isEmpty() ? "-" : members) + ":", report.impact())
                    .forEach(terminal()::line);
            String stopped = HumanReadable.millis(report.noticeMs().stopped());
            String failed = HumanReadable.millis(report.noticeMs().failed());
            terminal().line("Clients notice a stop within " + stopped + ", a failed machine within " + failed + ".");
        }
        return report.impact().loss() ? ExitCode.FAILURE : ExitCode.SUCCESS;
    }
}
