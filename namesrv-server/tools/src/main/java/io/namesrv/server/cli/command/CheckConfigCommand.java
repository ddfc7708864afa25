package io.namesrv.server.cli.command;

import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.config.ConfigValidator.Finding;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.startup.PlannedCapacity;
import io.namesrv.server.startup.PreflightCheck;
import io.namesrv.server.startup.PreflightCheck.Report;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The command {@code check-config}: reports whether the name server could start with the current settings. */
public final class CheckConfigCommand extends ConfiguredCommand {
    /** The variable in which the start script passes why it skips the class archive. It is empty if the script uses it. */
    private static final String ARCHIVE_PROBLEM = "NAMESRV_ARCHIVE_PROBLEM";

    @Option(names = "--json", description = "print the findings as JSON")
    private boolean json;

    @Option(
            names = "--migration",
            description =
                    "also report what namesrv would lose if it replaced the name server that now runs on listenPort of this machine")
    private boolean migration;

    @Override
    public Integer call() {
        Optional<Path> file = Optional.ofNullable(configFile);
        Report report = migration
                ? PreflightCheck.checkMigration(cliContext.properties(), cliContext.environment(), file)
                : PreflightCheck.check(cliContext.properties(), cliContext.environment(), file);
        List<Finding> findings = report.findings();
        boolean valid = PreflightCheck.errors(findings).isEmpty();
        if (json) {
            printJson(report);
        } else {
            findings.forEach(this::print);
            if (valid) {
                describeClassArchive().ifPresent(text -> terminal().line("class archive: " + text));
                report.capacity().ifPresent(capacity -> terminal().line(capacity.describe()));
                terminal().line(new StyledText(findings.isEmpty() ? "ok" : "ok: no errors", AnsiStyle.GOOD));
            }
        }
        return valid ? ExitCode.SUCCESS : ExitCode.INVALID_CONFIG;
    }

    /**
     * Returns whether the server will use the class archive; empty if no script has started this command. The script gives
     * this JVM the server's class archive, and a JVM that rejects it shares no classes at all.
     */
    private Optional<String> describeClassArchive() {
        String problem = cliContext.environment().get(ARCHIVE_PROBLEM);
        if (problem == null) {
            return Optional.empty();
        }
        if (!problem.isEmpty()) {
            return Optional.of("not used, because " + problem);
        }
        return Optional.of(
                cliContext.properties().getOrDefault("java.vm.info", "").contains("sharing")
                        ? "used"
                        : "not used, because Java rejects it; repeat this command with NAMESRV_DEBUG=yes to see Java's messages");
    }

    private void print(Finding finding) {
        AnsiStyle style = switch (finding.level()) {
            case ERROR -> AnsiStyle.BAD;
            case WARNING -> AnsiStyle.WARNING;
            case NOTE -> AnsiStyle.FAINT;
        };
        terminal().line(new StyledText(finding.level().label() + ":", style), " " + finding.text());
    }

    private void printJson(Report report) {
        record Line(String level, String text) {}
        record Output(List<Line> findings, Optional<String> capacity, Optional<String> classArchive) {}
        List<Line> lines = report.findings().stream()
                .map(finding -> new Line(finding.level().label(), finding.text()))
                .toList();
        terminal()
                .json(RecordJson.toText(
                        new Output(lines, report.capacity().map(PlannedCapacity::describe), describeClassArchive())));
    }
}
