package io.namesrv.server.startup;

import io.namesrv.server.config.ConfigLoader;
import io.namesrv.server.config.SpellingSuggestion;
import io.namesrv.server.process.ShellQuoting;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The command line of {@code mqnamesrv}. The options are the same as in Apache's {@code mqnamesrv}. Long option names
 * can start with one or two dashes.
 *
 * @param configFile the value of {@code -c}
 * @param warnings the warnings about {@code start}, {@code KEY=VALUE}, addresses and shell operators, which Apache's
 *     {@code mqnamesrv} ignores too
 */
public record CommandLineArguments(Action action, Optional<Path> configFile, List<String> warnings) {
    /** The action that the process performs. */
    public enum Action {
        RUN,
        PRINT_CONFIG,
        HELP,
        VERSION
    }

    /** Thrown for an unknown option or command, an option without its value, or a command that is not first. */
    public static final class UsageException extends Exception {
        UsageException(String message) {
            super(message);
        }
    }

    /** The line that follows the message about an invalid argument. */
    public static final String HELP_HINT = "see mqnamesrv --help";

    /**
     * An option whose dashes were replaced by typographic ones, as word processors and web pages do. In some locales,
     * the JVM replaces such a dash by other characters.
     */
    private static final Pattern TYPOGRAPHIC_DASH =
            Pattern.compile("-?[^\\x00-\\x7F]+-?(c|configFile|n|namesrvAddr|p|printConfigItem|h|help|V|version)(=.*)?");

    /** An option and its value in one argument, as in the arguments of a container. Apache's script splits it. */
    private static final Pattern OPTION_WITH_VALUE =
            Pattern.compile("\\s*--?(c|configFile|n|namesrvAddr)\\s+\\S.*", Pattern.DOTALL);

    private static final Pattern ADDRESS = Pattern.compile("\\S+:\\d+;?");

    private static final Pattern SETTING = Pattern.compile("[\\w.]+=");

    /** The operators that end a shell command. Compose and systemd use no shell, and pass them on as arguments. */
    private static final Set<String> COMMAND_ENDS = Set.of("&", "&&", "|", "||", ";");

    /** A redirection of a shell, such as {@code 2>&1}. If the target is empty, it is the next argument. */
    private static final Pattern REDIRECTION = Pattern.compile("[0-9&]?(?:<|>[>&]?)(?<target>.*)");

    private static final String NO_SHELL = " (the command was not started by a shell)";

    /** Returns the text of {@code --help}. */
    public static String usage() {
        StringBuilder commands = new StringBuilder();
        for (SubCommand.Task task : SubCommand.Task.values()) {
            commands.append("\n" + task.heading + ":\n");
            Stream.of(SubCommand.values())
                    .filter(command -> command.task == task)
                    .forEach(
                            command -> commands.append("  %-15s%s\n".formatted(command.word(), command.description())));
        }
        return """
                usage: mqnamesrv [-c FILE] [-n ADDR] [-p] [-h] [-V]
                       mqnamesrv COMMAND [--help]
                Without a command, mqnamesrv starts the name server. To stop it, run:
                  %s
                %s
                Options of the name server:
                  -c, --configFile FILE    properties file with settings
                  -n, --namesrvAddr ADDR   no effect; all RocketMQ tools accept it
                  -p, --printConfigItem    print all settings with their sources and exit
                  -h, --help, help         print this help and exit
                  -V, --version, version   print the version and exit
                """.formatted(stopCommand(), commands);
    }

    /** Returns the command that stops the server. The PATH usually has no {@code mqshutdown}, or that of RocketMQ. */
    static String stopCommand() {
        String installation = System.getProperty(ConfigLoader.INSTALLATION_PROPERTY);
        if (installation == null) {
            return "mqshutdown namesrv";
        }
        String script = String.join(File.separator, installation, "bin", "mqshutdown");
        return (File.separatorChar == '/' ? ShellQuoting.quote(script) : '"' + script + ".cmd\"") + " namesrv";
    }

    public static CommandLineArguments parse(String... args) throws UsageException {
        Deque<String> remaining = new ArrayDeque<>();
        for (String arg : args) {
            remaining.addAll(
                    OPTION_WITH_VALUE.matcher(arg).matches()
                            ? List.of(arg.strip().split("\\s+", -1))
                            : List.of(arg));
        }
        Action action = Action.RUN;
        Optional<Path> configFile = Optional.empty();
        List<String> warnings = new ArrayList<>();
        while (!remaining.isEmpty()) {
            String arg = remaining.pop();
            if (arg.isBlank()) {
                continue; // an unset variable of the calling script
            }
            if (COMMAND_ENDS.contains(arg)) {
                warnings.add("argument " + arg + " is ignored, with anything that follows it" + NO_SHELL);
                break;
            }
            Matcher redirection = REDIRECTION.matcher(arg);
            if (redirection.matches()) {
                if (redirection.group("target").isEmpty()) {
                    remaining.poll();
                }
                warnings.add("redirection " + arg + " is ignored" + NO_SHELL);
                continue;
            }
            int equals = arg.startsWith("-") ? arg.indexOf('=') : -1;
            String name = equals < 0 ? arg : arg.substring(0, equals);
            if (equals >= 0) {
                remaining.push(arg.substring(equals + 1));
            }
            switch (name) {
                case "-c", "-configFile", "--configFile" -> configFile = Optional.of(path(name, remaining));
                case "-n", "-namesrvAddr", "--namesrvAddr" -> value(name, remaining);
                case "-p", "-printConfigItem", "--printConfigItem" -> action = Action.PRINT_CONFIG;
                case "-h", "-help", "--help", "help" -> action = Action.HELP;
                case "-V", "-version", "--version", "version" -> action = Action.VERSION;
                default -> warnings.add(describeIgnored(name));
            }
        }
        return new CommandLineArguments(action, configFile, List.copyOf(warnings));
    }

    /** Returns the warning for an argument that is ignored. It omits the value of a setting, which can be a secret. */
    private static String describeIgnored(String argument) throws UsageException {
        if (argument.equals("start")) {
            return "argument start is ignored (mqnamesrv needs no command to start)";
        }
        Matcher setting = SETTING.matcher(argument);
        if (setting.lookingAt()) {
            return "argument " + setting.group() + "... is ignored (settings belong in the file for -c)";
        }
        if (!argument.startsWith("-") && ADDRESS.matcher(argument).matches()) {
            return "argument " + argument + " is ignored (the settings bindAddress and listenPort select the address)";
        }
        throw new UsageException(describeUnknown(argument));
    }

    /** Describes an argument that is neither an option nor a command, and how to correct it. */
    public static String describeUnknown(String argument) {
        Matcher dash = TYPOGRAPHIC_DASH.matcher(argument);
        if (dash.matches()) {
            String option = dash.group(1);
            return argument + " begins with a typographic dash: type " + (option.length() == 1 ? "-" : "--") + option;
        }
        if (argument.startsWith("-")) {
            return "unknown option " + argument;
        }
        if (SubCommand.of(argument).isPresent()) {
            return argument + " must be the first argument";
        }
        if (Set.of("stop", "shutdown", "restart").contains(argument)) {
            return "unknown command " + argument + " (to stop the name server, run: " + stopCommand() + ")";
        }
        if (argument.contains("=")) {
            return "unexpected argument " + argument + " (settings belong in the file for -c)";
        }
        if (argument.matches(".*[./\\\\].*")) {
            return "unexpected argument " + argument + " (to load a configuration file, type -c " + argument + ")";
        }
        List<String> words =
                Stream.of(SubCommand.values()).map(SubCommand::word).sorted().toList();
        return "unknown command " + argument + SpellingSuggestion.hint(words, argument);
    }

    private static Path path(String option, Deque<String> remaining) throws UsageException {
        String value = value(option, remaining);
        try {
            return Path.of(value);
        } catch (InvalidPathException e) {
            throw new UsageException("option " + option + ": " + value + " is not a path in the current locale"
                    + " (for characters outside of ASCII, set LC_ALL=C.UTF-8)");
        }
    }

    private static String value(String option, Deque<String> remaining) throws UsageException {
        String value = remaining.poll();
        if (value == null || value.isEmpty()) {
            throw new UsageException("option " + option + " needs a value");
        }
        return value;
    }
}
