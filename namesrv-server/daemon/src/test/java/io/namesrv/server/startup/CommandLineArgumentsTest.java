package io.namesrv.server.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.namesrv.server.startup.CommandLineArguments.Action;
import io.namesrv.server.startup.CommandLineArguments.UsageException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineArgumentsTest {
    @Test
    void server_runs_without_arguments() throws UsageException {
        assertThat(CommandLineArguments.parse())
                .isEqualTo(new CommandLineArguments(Action.RUN, Optional.empty(), List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-c", "-configFile", "--configFile"})
    void config_file_option_has_three_names_and_accepts_an_equals_sign(String option) throws UsageException {
        CommandLineArguments expected =
                new CommandLineArguments(Action.RUN, Optional.of(Path.of("a b.conf")), List.of());

        assertThat(CommandLineArguments.parse(option, "a b.conf")).isEqualTo(expected);
        assertThat(CommandLineArguments.parse(option + "=a b.conf")).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-n", "-namesrvAddr", "--namesrvAddr"})
    void name_server_address_is_accepted_and_ignored(String option) throws UsageException {
        assertThat(CommandLineArguments.parse(option, "127.0.0.1:9876", "-c", "x"))
                .isEqualTo(new CommandLineArguments(Action.RUN, Optional.of(Path.of("x")), List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "PRINT_CONFIG, -p -printConfigItem --printConfigItem",
        "HELP, -h -help --help help",
        "VERSION, -V -version --version version"
    })
    void options_select_the_action(Action action, String spellings) throws UsageException {
        for (String option : spellings.split(" ", -1)) {
            assertThat(CommandLineArguments.parse(option).action()).as(option).isEqualTo(action);
        }
    }

    @Test
    void start_and_settings_are_ignored_with_a_warning() throws UsageException {
        assertThat(CommandLineArguments.parse("start", "-c", "x", "autoCreateTopicEnable=true"))
                .isEqualTo(new CommandLineArguments(
                        Action.RUN,
                        Optional.of(Path.of("x")),
                        List.of(
                                "argument start is ignored (mqnamesrv needs no command to start)",
                                "argument autoCreateTopicEnable=... is ignored (settings belong in the file for -c)")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-c x", " --configFile  x ", "-n a:9876 -c x"})
    void options_and_their_values_can_be_one_argument(String argument) throws UsageException {
        assertThat(CommandLineArguments.parse(argument))
                .isEqualTo(new CommandLineArguments(Action.RUN, Optional.of(Path.of("x")), List.of()));
    }

    /** A script passes an empty argument if it quotes a variable that is not set. */
    @Test
    void empty_arguments_are_ignored() throws UsageException {
        assertThat(CommandLineArguments.parse("", "-c", "x", " "))
                .isEqualTo(new CommandLineArguments(Action.RUN, Optional.of(Path.of("x")), List.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    statu              | unknown command statu (did you mean status?)
                    stop               | unknown command stop (to stop the name server, run: mqshutdown namesrv)
                    broker             | unknown command broker (did you mean brokers?)
                    -                  | unknown option -
                    namesrv.conf       | unexpected argument namesrv.conf (to load a configuration file, type -c namesrv.conf)
                    /etc/namesrv       | unexpected argument /etc/namesrv (to load a configuration file, type -c /etc/namesrv)
                    \u2013c           | \u2013c begins with a typographic dash: type -c
                    \u2014c           | \u2014c begins with a typographic dash: type -c
                    \u2212configFile=x | \u2212configFile=x begins with a typographic dash: type --configFile
                    \uFFFD\uFFFD\uFFFDp | \uFFFD\uFFFD\uFFFDp begins with a typographic dash: type -p
                    """)
    void other_arguments_are_rejected_with_a_hint(String argument, String message) {
        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> CommandLineArguments.parse("-n", "a:1", argument))
                .withMessage(message);
    }

    @Test
    void help_lists_every_command() {
        assertThat(CommandLineArguments.usage().split("\\s+", -1))
                .containsAll(
                        Stream.of(SubCommand.values()).map(SubCommand::word).toList());
    }

    @Test
    void help_groups_the_commands_by_task_and_starts_with_an_incident() {
        assertThat(CommandLineArguments.usage())
                .containsSubsequence(
                        "mqshutdown namesrv\n\nIn an incident:\n  status         show the current problems",
                        "\n  explain  ",
                        "\n\nLook up data:\n  clusters  ",
                        "\n\nMaintain brokers and name servers:\n  wait  ",
                        "\n\nOptions of the name server:\n  -c, ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-x", "--no-such", "-c", "-n", "-configfile", "health", "status"})
    void unknown_options_missing_values_and_misplaced_commands_are_rejected(String option) {
        assertThatExceptionOfType(UsageException.class).isThrownBy(() -> CommandLineArguments.parse(option));
    }

    @Test
    void shell_operators_are_ignored_with_a_warning() throws UsageException {
        CommandLineArguments arguments =
                CommandLineArguments.parse("> out.log -c a.conf 2>&1 & sh mqbroker -c b.conf".split(" "));

        assertThat(arguments.configFile()).contains(Path.of("a.conf"));
        assertThat(arguments.warnings())
                .containsExactly(
                        "redirection > is ignored (the command was not started by a shell)",
                        "redirection 2>&1 is ignored (the command was not started by a shell)",
                        "argument & is ignored, with anything that follows it (the command was not started by a shell)");
    }
}
