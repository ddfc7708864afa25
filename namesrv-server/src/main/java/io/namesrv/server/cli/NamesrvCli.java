package io.namesrv.server.cli;

import io.namesrv.server.cli.command.BenchCommand;
import io.namesrv.server.cli.command.BrokersCommand;
import io.namesrv.server.cli.command.CheckConfigCommand;
import io.namesrv.server.cli.command.ClassArchiveCommand;
import io.namesrv.server.cli.command.CliContext;
import io.namesrv.server.cli.command.CliException;
import io.namesrv.server.cli.command.ClientsCommand;
import io.namesrv.server.cli.command.ClustersCommand;
import io.namesrv.server.cli.command.CompareCommand;
import io.namesrv.server.cli.command.ConfigCommand;
import io.namesrv.server.cli.command.DoctorCommand;
import io.namesrv.server.cli.command.DrainCommand;
import io.namesrv.server.cli.command.EventsCommand;
import io.namesrv.server.cli.command.ExitCode;
import io.namesrv.server.cli.command.ExplainCommand;
import io.namesrv.server.cli.command.HealthCommand;
import io.namesrv.server.cli.command.ImpactCommand;
import io.namesrv.server.cli.command.RouteCommand;
import io.namesrv.server.cli.command.SnapshotCommand;
import io.namesrv.server.cli.command.StatusCommand;
import io.namesrv.server.cli.command.TopicsCommand;
import io.namesrv.server.cli.output.Terminal;
import io.namesrv.server.config.SpellingSuggestion;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of the subcommands of {@code mqnamesrv}. */
public final class NamesrvCli {
    static final String NAME = "mqnamesrv";

    /**
     * The factories of the subcommands, by name. A process creates only the subcommand that it runs, which keeps the
     * start fast.
     */
    private static final Map<String, Function<CliContext, Object>> COMMANDS = new LinkedHashMap<>();

    static {
        COMMANDS.put("status", StatusCommand::new);
        COMMANDS.put("clusters", ClustersCommand::new);
        COMMANDS.put("brokers", BrokersCommand::new);
        COMMANDS.put("topics", TopicsCommand::new);
        COMMANDS.put("route", RouteCommand::new);
        COMMANDS.put("explain", ExplainCommand::new);
        COMMANDS.put("impact", ImpactCommand::new);
        COMMANDS.put("doctor", DoctorCommand::new);
        COMMANDS.put("clients", ClientsCommand::new);
        COMMANDS.put("events", EventsCommand::new);
        COMMANDS.put("config", ConfigCommand::new);
        COMMANDS.put("check-config", CheckConfigCommand::new);
        COMMANDS.put("health", HealthCommand::new);
        COMMANDS.put("snapshot", SnapshotCommand::new);
        COMMANDS.put("compare", CompareCommand::new);
        COMMANDS.put("drain", DrainCommand::new);
        COMMANDS.put("bench", BenchCommand::new);
        COMMANDS.put("class-archive", ClassArchiveCommand::new);
        COMMANDS.put("completion", CompletionCommand::new);
    }

    private NamesrvCli() {}

    /** Runs a subcommand and exits the process with its exit code. */
    public static void main(String[] args) {
        System.exit(run(CliContext.ofProcess(), args));
    }

    /** Runs a subcommand and returns its exit code, see {@link ExitCode}. */
    static int run(CliContext cliContext, String... args) {
        String name = args.length == 0 ? "" : args[0];
        Function<CliContext, Object> factory = COMMANDS.get(name);
        CommandLine commands = factory == null
                ? withAllCommands(cliContext)
                : new CommandLine(root()).addSubcommand(name, factory.apply(cliContext));
        int exitCode = configure(commands, cliContext.terminal()).execute(args);
        boolean written = cliContext.terminal().flush();
        return exitCode == ExitCode.SUCCESS && !written ? ExitCode.FAILURE : exitCode;
    }

    /** Creates a command line with all subcommands, for help and completion. */
    static CommandLine withAllCommands(CliContext cliContext) {
        CommandLine commands = new CommandLine(root());
        COMMANDS.forEach((name, command) -> commands.addSubcommand(name, command.apply(cliContext)));
        return commands;
    }

    private static CommandSpec root() {
        return CommandSpec.create()
                .name(NAME)
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .scopeType(ScopeType.INHERIT)
                        .description("show this help and exit")
                        .build())
                .addOption(daemonOption("-c", "--configFile").type(Path.class).build())
                .addOption(
                        daemonOption("-n", "--namesrvAddr").type(String.class).build())
                .addOption(daemonOption("-p", "--printConfigItem").build())
                .addOption(daemonOption("-V", "--version").build());
    }

    /**
     * Declares an option that is only used to start the name server. The start script handles the option. The
     * declaration makes the option visible in help and completion.
     */
    private static OptionSpec.Builder daemonOption(String... names) {
        return OptionSpec.builder(names[0], names[1]).description("only to start the name server");
    }

    private static CommandLine configure(CommandLine commands, Terminal terminal) {
        PrintWriter out = terminal.outWriter();
        return commands.setOut(out)
                .setColorScheme(Help.defaultColorScheme(terminal.hasColours() ? Ansi.ON : Ansi.OFF))
                .setParameterExceptionHandler((e, args) -> {
                    terminal.error(e.getMessage() + suggestOption(e));
                    terminal.error("see " + e.getCommandLine().getCommandSpec().qualifiedName() + " --help");
                    return ExitCode.FAILURE;
                })
                .setExecutionExceptionHandler((e, command, parsed) -> reportFailure(terminal, e));
    }

    /** Returns a hint for an unknown option, or an empty string. */
    private static String suggestOption(ParameterException e) {
        if (!(e instanceof UnmatchedArgumentException unknown) || !unknown.isUnknownOption()) {
            return "";
        }
        String option = unknown.getUnmatched().get(0);
        Set<String> known = e.getCommandLine().getCommandSpec().optionsMap().keySet();
        if (option.equals("-n") && known.contains("--admin")) { // mqadmin selects the server with -n
            return " (use --admin HOST:PORT with the adminPort of the name server)";
        }
        // Any two short options differ in only one letter.
        return option.length() > 2 ? SpellingSuggestion.hint(known, option) : "";
    }

    private static int reportFailure(Terminal terminal, Exception e) {
        if (e instanceof CliException cliException) {
            terminal.error(String.valueOf(cliException.getMessage()));
            return cliException.exitCode();
        }
        terminal.error(e.toString());
        return ExitCode.FAILURE;
    }
}
