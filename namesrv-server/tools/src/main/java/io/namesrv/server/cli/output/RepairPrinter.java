package io.namesrv.server.cli.output;

import io.namesrv.core.Plurals;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.observe.doctor.finding.CommandList;
import io.namesrv.server.observe.doctor.finding.Plan;
import io.namesrv.server.observe.doctor.finding.TopicChange;
import io.namesrv.server.observe.doctor.finding.TopicChange.Settings;
import io.namesrv.server.process.ShellQuoting;
import io.namesrv.server.protocol.NameEscapes;
import io.namesrv.server.repair.ChangeResult;
import io.namesrv.server.repair.ChangeResult.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints the summary of a repair to standard error, and its results to standard output. */
public record RepairPrinter(Terminal terminal, String host, boolean json) {

    private static final int LINES_MAX = 10;
    private static final int NAMES_MAX = 5;

    /** @param result {@code done}, {@code failed}, {@code skipped} or {@code interrupted} */
    private record Item(String topic, String group, Settings target, String result, Optional<String> reason) {}

    /** @param next the command that completes the work, if any remains */
    private record Report(
            List<Item> changes, List<String> omissions, List<String> unconfirmed, Optional<String> next) {}

    private record Cause(String group, String result, Optional<String> reason) {}

    /** The text before and after the topics in a line of the summary. */
    private record Action(String start, String details) {}

    /** Prints what the plan changes, its warnings, and what it omits. */
    public void printSummary(Plan plan, List<String> checks) {
        Map<Action, List<TopicChange>> byAction = plan.items().stream()
                .collect(Collectors.groupingBy(
                        RepairPrinter::actionOf,
                        () -> new TreeMap<>(Comparator.comparing(Action::start).thenComparing(Action::details)),
                        Collectors.toList()));
        List<String> lines = new ArrayList<>();
        byAction.forEach(
                (action, changes) -> lines.add(action.start() + name(changes, TopicChange::topic) + action.details()));
        printFirst(lines, terminal::error);
        if (plan.items().stream().anyMatch(change -> change.firstStep().isPresent())) {
            terminal.error("New queues open for reading first, and for writing after " + CommandList.WAIT_SECONDS
                    + " seconds.");
        }
        plan.warnings().forEach(warning -> terminal.error("warning: " + warning.text()));
        printFirst(plan.omissions().stream().map(text -> "note: " + text.text()).toList(), terminal::error);
        if (!plan.unconfirmed().isEmpty()) {
            terminal.error("not yet confirmed, and therefore not repaired: "
                    + TruncatedNames.of(plan.unconfirmed().stream(), NAMES_MAX).examples()
                    + ". Repeat the command in a minute.");
        }
        if (plan.next().isPresent()) {
            terminal.error("note: the plan is too long for one run, so this is its first part");
        }
        if (!plan.otherCommands().isEmpty()) {
            terminal.error("Some findings need commands that repair does not run. For all of them, see "
                    + checks.stream()
                            .map(check -> "mqnamesrv doctor --commands " + check)
                            .collect(Collectors.joining(" and ")));
            CommandList.shorten(plan.otherCommands(), NAMES_MAX)
                    .forEach(command -> terminal.errorRaw(
                            "    " + TerminalText.escapeJson(ProblemPrinter.addressed(command, host))));
        }
    }

    private static Action actionOf(TopicChange change) {
        String master = change.group() + " (" + change.master() + "): ";
        return change.before()
                .map(before -> new Action(master + "change ", differences(before, change.target())))
                .orElseGet(() -> new Action(master + "create ", ""));
    }

    private static String differences(Settings before, Settings target) {
        StringJoiner text = new StringJoiner(", ", ": ", "").setEmptyValue("");
        addDifference(text, "read queues", before.readQueueNums(), target.readQueueNums());
        addDifference(text, "write queues", before.writeQueueNums(), target.writeQueueNums());
        addDifference(text, "permission", before.perm(), target.perm());
        // A repair sets flags and attributes, but never removes them.
        addDifference(text, "topicSysFlag", before.topicSysFlag(), before.topicSysFlag() | target.topicSysFlag());
        if (target.order() && !before.order()) {
            text.add("set the order flag");
        }
        target.attributesBeyond(before.attributes()).forEach((key, value) -> text.add("set " + key + "=" + value));
        return text.toString();
    }

    private static void addDifference(StringJoiner text, String setting, int before, int target) {
        if (before != target) {
            text.add(setting + " from " + before + " to " + target);
        }
    }

    /** Prints the results. {@code next} has the arguments of the command that completes the work. */
    public void printResults(Plan plan, List<ChangeResult> results, Optional<List<String>> next) {
        Optional<String> command = next.map(arguments -> arguments.stream()
                .map(argument -> ShellQuoting.quote(NameEscapes.escape(argument)))
                .collect(Collectors.joining(" ", "mqnamesrv repair ", "")));
        List<Item> items = results.stream().map(RepairPrinter::itemOf).toList();
        if (json) {
            List<String> omissions = plan.omissions().stream().map(Phrase::text).toList();
            terminal.json(RecordJson.toText(new Report(items, omissions, plan.unconfirmed(), command)));
        } else {
            printItems(items);
        }
        command.ifPresent(line -> terminal.errorRaw("To complete the repair, run: " + line));
        terminal.flush();
    }

    private void printItems(List<Item> items) {
        Map<Cause, List<Item>> byCause = items.stream()
                .filter(item -> !item.result().equals(State.DONE.label()))
                .collect(Collectors.groupingBy(
                        item -> new Cause(item.group(), item.result(), item.reason()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<String> lines = new ArrayList<>();
        byCause.forEach((cause, similar) ->
                lines.add(cause.group() + ": " + cause.result() + " for " + name(similar, Item::topic)
                        + cause.reason().map(reason -> ", because " + reason).orElse("")));
        printFirst(lines, line -> terminal.listLine(line, AnsiStyle.BAD));
        long done =
                items.size() - byCause.values().stream().mapToLong(List::size).sum();
        terminal.line(
                items.isEmpty()
                        ? "nothing was changed"
                        : done + " of " + Plurals.count(items.size(), "change") + " arrived in the routes");
    }

    private static Item itemOf(ChangeResult result) {
        String label = switch (result.state()) {
            case DONE, FAILED -> result.state().label();
            case POSTPONED, OUTDATED -> "skipped";
            case PENDING, FIRST_STEP_SENT, WAITING, SENT -> "interrupted";
        };
        TopicChange change = result.change();
        Optional<String> reason = Optional.of(result.reason()).filter(text -> !text.isEmpty());
        return new Item(change.topic(), change.group(), change.target(), label, reason);
    }

    private <T> String name(List<T> items, Function<T, String> topic) {
        int limit = terminal.isFull() ? Integer.MAX_VALUE : NAMES_MAX;
        return Plurals.count(items.size(), "topic") + " ("
                + TruncatedNames.of(items.stream().map(topic), limit).examples() + ")";
    }

    private void printFirst(List<String> lines, Consumer<String> printer) {
        int limit = terminal.isFull() ? Integer.MAX_VALUE : LINES_MAX;
        lines.stream().limit(limit).forEach(printer);
        if (lines.size() > limit) {
            printer.accept("and " + Plurals.count(lines.size() - limit, "more line") + " (use --full)");
        }
    }
}
