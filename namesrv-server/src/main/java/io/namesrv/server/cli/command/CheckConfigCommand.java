package io.namesrv.server.cli.command;

import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.config.ConfigValidator.Finding;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.preflight.PreflightCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code check-config}: reports whether the name server could start with the current settings. */
@Command(
        description = "check settings, files and ports as a start would, without changing anything; print one line per"
                + " finding; exit code 65 if there are errors")
public final class CheckConfigCommand implements Callable<Integer> {
    private final CliContext cliContext;

    @Option(
            names = {"-c", "--configFile"},
            paramLabel = "FILE",
            description = "configuration file (default: conf/namesrv.properties in the installation directory)")
    private @Nullable Path configFile; // picocli completes file names only for the type Path, not for Optional<Path>

    @Option(names = "--json", description = "print the findings as JSON")
    private boolean json;

    public CheckConfigCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        List<Finding> findings = PreflightCheck.check(
                cliContext.properties(), cliContext.environment(), Optional.ofNullable(configFile));
        if (json) {
            printJson(findings);
        } else {
            findings.forEach(this::print);
            if (findings.isEmpty()) {
                cliContext.terminal().line(new StyledText("ok", AnsiStyle.GOOD));
            }
        }
        return PreflightCheck.errors(findings).isEmpty() ? ExitCode.SUCCESS : ExitCode.INVALID_CONFIG;
    }

    private void print(Finding finding) {
        AnsiStyle style = switch (finding.level()) {
            case ERROR -> AnsiStyle.BAD;
            case WARNING -> AnsiStyle.WARNING;
            case NOTE -> AnsiStyle.FAINT;
        };
        cliContext.terminal().line(new StyledText(finding.level().label() + ":", style), " " + finding.text());
    }

    private void printJson(List<Finding> findings) {
        record Line(String level, String text) {}
        List<Line> lines = findings.stream()
                .map(finding -> new Line(finding.level().label(), finding.text()))
                .toList();
        cliContext.terminal().json(RecordJson.toText(Map.of("findings", lines)));
    }
}
