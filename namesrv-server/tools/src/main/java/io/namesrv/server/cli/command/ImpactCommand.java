package io.namesrv.server.cli.command;

import io.namesrv.server.admin.api.InspectionEndpoints;
import io.namesrv.server.admin.api.InspectionEndpoints.ImpactReport;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.HumanReadable;
import io.namesrv.server.cli.output.ImpactPrinter;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.observe.layout.Impact;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code impact}: shows what clients lose if brokers stop. */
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
            description = "show at most N names in each list (default: ${DEFAULT-VALUE}, fewer at a terminal; "
                    + InspectionEndpoints.NAMES_MAX + " with --full)")
    private int limit = Impact.DEFAULT_LIMIT;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    int show(AdminClient client) throws CliException {
        if (brokers.isEmpty() && zones.isEmpty()) {
            throw new CliException("expected a BROKER or --zone, see mqnamesrv impact --help");
        }
        boolean limited = spec.commandLine().getParseResult().hasMatchedOption("--limit");
        int maximum = terminal().isFull() && !limited ? InspectionEndpoints.NAMES_MAX : limit;
        StringBuilder path = new StringBuilder("/api/v1/impact?limit=" + maximum);
        brokers.stream().distinct().forEach(broker -> path.append("&broker=").append(AdminClient.urlEncode(broker)));
        zones.stream().distinct().forEach(zone -> path.append("&zone=").append(AdminClient.urlEncode(zone)));
        ImpactReport report = fetch(client, path.toString(), ImpactReport.class);
        if (!json()) {
            print(report, terminal().isBrief() && !limited);
        }
        return report.impact().loss() ? ExitCode.FAILURE : ExitCode.SUCCESS;
    }

    private void print(ImpactReport report, boolean brief) {
        List<String> names = report.impact().brokers();
        String members = brief ? ImpactPrinter.firstNames(names, names.size()) : String.join(", ", names);
        terminal().listLine("Without " + (members.isEmpty() ? "-" : members) + ":", AnsiStyle.HEADING);
        ImpactPrinter.lines(report.impact(), brief).forEach(terminal()::line);
        report.caveat().ifPresent(caveat -> terminal().paragraph("", caveat.text()));
        String stopped = HumanReadable.millis(report.noticeMs().stopped());
        String failed = HumanReadable.millis(report.noticeMs().failed());
        terminal().line("Clients notice a stop within " + stopped + ", a failed machine within " + failed + ".");
        if (brief && report.impact().loss()) {
            terminal().line(new StyledText("Clients can be affected if these brokers stop.", AnsiStyle.BAD));
        }
    }
}
