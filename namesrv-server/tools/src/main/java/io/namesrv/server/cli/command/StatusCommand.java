package io.namesrv.server.cli.command;

import io.namesrv.core.data.BrokerState;
import io.namesrv.server.admin.api.HealthEndpoints;
import io.namesrv.server.admin.api.HealthEndpoints.Health;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.HumanReadable;
import io.namesrv.server.cli.output.ProblemPrinter;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.observe.doctor.OutageChecks;
import io.namesrv.server.observe.doctor.finding.OutageSummary;
import io.namesrv.server.observe.doctor.finding.ProblemList;
import io.namesrv.server.observe.status.StatusReport;
import io.namesrv.server.observe.status.StatusReport.About;
import io.namesrv.server.observe.status.StatusReport.Limits;
import io.namesrv.server.observe.status.StatusReport.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The command {@code status}: shows the current problems and the state of the name server. */
public final class StatusCommand extends AdminCommand {
    private static final List<String> UNRESPONSIVE_CHECKS =
            List.of(CheckName.BROKER_SILENT.label(), CheckName.BROKER_LATE.label());

    /** The checks about brokers that run, although they do not register at this server. */
    private static final List<String> RUNNING_CHECKS = List.of(
            CheckName.BROKER_BORROWED.label(), CheckName.BROKER_CUT_OFF.label(), CheckName.BROKER_REJECTED.label());

    private static final String DOCTOR_HINT = "; see mqnamesrv doctor";

    @Override
    int show(AdminClient client) throws CliException {
        Status status = fetch(client, "/api/v1/status", Status.class);
        Health health = RecordJson.read(client.parse(client.get("/healthz").body()), Health.class);
        if (!json()) {
            Optional<ProblemList> problems = fetchProblems(client);
            ProblemPrinter printer = new ProblemPrinter(terminal(), client.host());
            Optional<OutageSummary> outage = problems.flatMap(ProblemList::outage);
            if (outage.isPresent() && terminal().isBrief()) {
                // The outage must not scroll out of a terminal with 24 lines.
                printer.printOverview(outage.get(), problems.orElseThrow());
                printCounts(status, fetchAbout(client), health, problems.orElseThrow(), outage.get());
            } else {
                boolean shortens = terminal().isBrief()
                        && problems.flatMap(ProblemList::waiting).isPresent();
                problems.ifPresent(shortens ? printer::printWhileWaiting : printer::printUrgent);
                createTable(status, fetchAbout(client), health, problems).printTo(terminal());
                if (shortens && !problems.orElseThrow().items().isEmpty()) {
                    terminal().printOmitted("details");
                }
            }
            problems.ifPresent(printer::printWaiting);
            for (HealthEndpoints.Outcome check : health.checks()) {
                if (!check.ok()) {
                    terminal().line(new StyledText("failed ", AnsiStyle.BAD), check.name() + ": " + check.detail());
                }
            }
        }
        return health.status().equals("ok") ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }

    /** Returns an empty result if the server is not ready or is busy. */
    private static Optional<ProblemList> fetchProblems(AdminClient client) throws CliException {
        AdminClient.Response response = client.get("/api/v1/problems");
        return response.isSuccessful()
                ? Optional.of(RecordJson.read(client.parse(response.body()), ProblemList.class))
                : Optional.empty();
    }

    private About fetchAbout(AdminClient client) throws CliException {
        return fetch(client, "/api/v1/version", About.class);
    }

    /** Names the checks at a terminal, because the table can push their findings off the screen. */
    private StyledText summary(ProblemList problems) {
        Optional<StyledText> counts = terminal().isBrief() && problems.outage().isEmpty()
                ? ProblemPrinter.countsWithChecks(problems, DOCTOR_HINT)
                : ProblemPrinter.counts(problems, DOCTOR_HINT);
        return counts.orElse(
                problems.waiting().isPresent() ? StyledText.of("none so far") : new StyledText("none", AnsiStyle.GOOD));
    }

    private void printCounts(Status status, About about, Health health, ProblemList problems, OutageSummary outage) {
        Table.ofPairs()
                .add("brokers", new StyledText(describeRemaining(status, problems, outage), AnsiStyle.WARNING))
                .add("problems", summary(problems))
                .add("health", health(health))
                .add("version", version(about))
                .printTo(terminal());
        terminal().printOmitted("details");
    }

    /** Counts the brokers that are left if each broker either works or has failed. Otherwise returns their states. */
    private static String describeRemaining(Status status, ProblemList problems, OutageSummary outage) {
        long remaining = status.sizes().brokers() - countUnresponsive(problems);
        // A master that has become a slave is affected, but still registers.
        boolean affectedRun = remaining > outage.brokers() - outage.affectedBrokers()
                || problems.items().stream().map(ProblemList.Problem::check).anyMatch(RUNNING_CHECKS::contains);
        boolean unconfirmed = status.states().entrySet().stream()
                .anyMatch(state -> state.getKey().equals(BrokerState.PROVISIONAL.name()) && state.getValue() > 0);
        if (affectedRun || unconfirmed || seemsIsolated(problems)) {
            return brokers(status, Optional.of(problems)).text();
        }
        return remaining + " of " + outage.brokers() + " left"
                + describeUnresponsive(problems).map(text -> " (" + text + ")").orElse("");
    }

    private static String version(About about) {
        return "%s %s (commit %s, java %s)".formatted(about.name(), about.version(), about.commit(), about.java());
    }

    private Table createTable(Status status, About about, Health health, Optional<ProblemList> problems) {
        String memory = HumanReadable.bytes(status.memory().heapUsed()) + " of "
                + HumanReadable.bytes(status.memory().heapMax()) + ", tables "
                + HumanReadable.bytes(status.memory().tables());
        return Table.ofPairs()
                .add("problems", problems.map(this::summary).orElse(new StyledText("not checked", AnsiStyle.WARNING)))
                .add("health", health(health))
                .add("version", version(about))
                .add("listens", about.listen())
                .add("process", about.pid())
                .add("up for", HumanReadable.millis(about.uptimeMs()))
                .add("clusters", status.sizes().clusters())
                .add("groups", status.sizes().groups())
                .add("brokers", brokers(status, problems))
                .add("topics", status.sizes().topics())
                .add("connections", status.connections())
                .add("capacity", status.capacity().map(StatusCommand::capacity).orElse("unknown"))
                .add("requests", status.requests())
                .add("memory", memory)
                .add("snapshot", snapshot(status.snapshot()));
    }

    private static StyledText health(Health health) {
        return new StyledText(
                health.status() + " (this name server itself)",
                StyledText.ofState(health.status()).style());
    }

    private static String capacity(Limits limits) {
        String tables = limits.tables() == Long.MAX_VALUE ? "unlimited" : HumanReadable.bytes(limits.tables());
        return limits.connections() + " connections (limit: " + limits.connectionsBound() + "), route tables " + tables
                + " (limit: " + limits.tablesBound() + ")";
    }

    /** Describes the registered brokers that do not respond; empty if all respond. */
    private static Optional<String> describeUnresponsive(ProblemList problems) {
        if (seemsIsolated(problems)) {
            return Optional.of("most not responding");
        }
        long count = countUnresponsive(problems);
        return count == 0 ? Optional.empty() : Optional.of(count + " not responding");
    }

    /** Returns whether one finding about the network replaces those of the brokers, so that their number is unknown. */
    private static boolean seemsIsolated(ProblemList problems) {
        return unresponsive(problems).anyMatch(problem -> problem.object().equals(OutageChecks.NETWORK));
    }

    private static long countUnresponsive(ProblemList problems) {
        return unresponsive(problems).count()
                + UNRESPONSIVE_CHECKS.stream()
                        .mapToLong(check -> problems.omitted().getOrDefault(check, 0L))
                        .sum();
    }

    private static Stream<ProblemList.Problem> unresponsive(ProblemList problems) {
        return problems.items().stream().filter(problem -> UNRESPONSIVE_CHECKS.contains(problem.check()));
    }

    /** Omits the states while brokers do not respond, because a dead broker stays ALIVE until it expires. */
    private static StyledText brokers(Status status, Optional<ProblemList> problems) {
        return problems.flatMap(StatusCommand::describeUnresponsive)
                .map(text -> new StyledText(status.sizes().brokers() + " (" + text + ")", AnsiStyle.WARNING))
                .orElseGet(() -> brokerStates(status));
    }

    /** Returns the total number of brokers, and the number of brokers in each state. */
    private static StyledText brokerStates(Status status) {
        List<String> states = new ArrayList<>();
        boolean allAlive = true;
        for (var state : status.states().entrySet()) {
            if (state.getValue() > 0) {
                states.add(state.getKey() + " " + state.getValue());
                allAlive &= state.getKey().equals(BrokerState.ALIVE.name());
            }
        }
        String text = status.sizes().brokers() + (states.isEmpty() ? "" : " (" + String.join(", ", states) + ")");
        return new StyledText(text, allAlive ? AnsiStyle.PLAIN : AnsiStyle.WARNING);
    }

    private static StyledText snapshot(StatusReport.Snapshot snapshot) {
        if (!snapshot.enabled()) {
            return new StyledText("off", AnsiStyle.FAINT);
        }
        if (snapshot.fails()) {
            return new StyledText("cannot be written", AnsiStyle.BAD);
        }
        return StyledText.of(snapshot.ageMs()
                .map(age -> "written " + HumanReadable.millis(age) + " ago")
                .orElse("on, nothing written yet"));
    }
}
