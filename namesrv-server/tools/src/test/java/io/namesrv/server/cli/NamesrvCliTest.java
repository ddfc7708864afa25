package io.namesrv.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.cli.command.CliContext;
import io.namesrv.server.cli.output.Terminal;
import io.namesrv.server.startup.CommandLineArguments;
import io.namesrv.server.startup.SubCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the parsing of the command line, help, completion and exit codes. */
@Isolated("starts processes")
final class NamesrvCliTest {
    @TempDir
    private Path home;

    private Result run(String... args) {
        return new CliInvocation(home).run(args);
    }

    static List<String> commands() {
        return Stream.of(SubCommand.values()).map(SubCommand::word).toList();
    }

    @Test
    void unknown_command_gets_a_suggestion() {
        assertThat(run("stats"))
                .isEqualTo(new Result(1, "", "unknown command stats (did you mean status?)\nsee mqnamesrv --help\n"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void command_prints_help_and_rejects_unknown_options(String command) {
        Result help = run(command, "--help");
        Result unknown = run(command, "--no-such");

        assertThat(help.exitCode()).isZero();
        assertThat(help.out()).startsWith("Usage: mqnamesrv " + command);
        assertThat(help.out())
                .containsIgnoringWhitespaces(
                        SubCommand.of(command).orElseThrow().description());
        assertThat(unknown.exitCode()).isEqualTo(1);
        assertThat(unknown.out()).isEmpty();
        assertThat(unknown.err()).contains("see mqnamesrv " + command + " --help");
    }

    @Test
    void unknown_option_gets_a_suggestion() {
        assertThat(run("status", "--jsn").err()).startsWith("Unknown option: '--jsn' (did you mean --json?)\n");
    }

    @ParameterizedTest
    @CsvSource({"-x,''", "-n,' (use --admin HOST:PORT with the adminPort of the name server)'"})
    void unknown_short_option_is_not_treated_as_a_misspelling(String option, String hint) {
        assertThat(run("status", option))
                .isEqualTo(new Result(
                        1, "", "Unknown option: '" + option + "'" + hint + "\nsee mqnamesrv status --help\n"));
    }

    @Test
    void comparison_of_the_local_server_with_itself_is_rejected() {
        Result end = new CliInvocation(home).with("listenPort", 9886).run("compare", "127.0.0.1:9886");

        assertThat(end)
                .isEqualTo(new Result(
                        1, "", "127.0.0.1:9886 is the name server on this machine: add the address of another one\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "route,Missing required parameter: 'TOPIC'",
        "explain,Missing required parameter: 'TOPIC'",
        "snapshot,Missing required subcommand",
        "snapshot inspect,Missing required parameter: 'FILE'",
        "topics a b,Unmatched argument at index 2: 'b'",
        "clusters x,Unmatched argument at index 1: 'x'"
    })
    void missing_and_surplus_arguments_are_rejected(String line, String message) {
        Result end = run(line.split(" ", -1));

        assertThat(end.exitCode()).isEqualTo(1);
        assertThat(end.err()).startsWith(message);
    }

    @ParameterizedTest
    @CsvSource({"--admin,localhost:99999", "--admin,http://localhost:1", "--admin,a@b:1", "--watch,0", "--watch,5s"})
    void invalid_option_values_are_rejected(String option, String value) {
        Result end = run("status", option, value);

        assertThat(end.exitCode()).isEqualTo(1);
        assertThat(end.err()).contains(option.equals("--admin") ? value : "--watch");
    }

    @Test
    void unreachable_admin_server_exits_with_69() throws Exception {
        int port = FreePorts.forServer();

        Result end = run("status", "--admin", "127.0.0.1:" + port);

        assertThat(end.exitCode()).isEqualTo(69);
        assertThat(end.out()).isEmpty();
        assertThat(end.err()).startsWith("cannot reach the admin server at http://127.0.0.1:" + port);
    }

    @Test
    void disabled_admin_port_exits_with_69() {
        Result end = new CliInvocation(home).with("adminPort", 0).run("status");

        assertThat(end.exitCode()).isEqualTo(69);
        assertThat(end.err()).startsWith("adminPort is 0");
    }

    /** Simulates a full disk. */
    @Test
    void output_that_cannot_be_written_exits_with_1() {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("No space left on device");
            }
        };
        PrintStream out = new PrintStream(full, false, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of());

        int exitCode = NamesrvCli.run(
                new CliContext(terminal, Map.of(), Map.of(), Clock.systemUTC(), length -> false), "completion");

        assertThat(exitCode).isEqualTo(1);
    }

    @Test
    @NeedsPosix
    void completion_prints_a_valid_bash_script() throws Exception {
        Result end = run("completion");

        assertThat(end.exitCode()).isZero();
        assertThat(end.out())
                .contains("complete -F _complete_mqnamesrv")
                .endsWith("\ncomplete -F _complete_mqnamesrv -o default namesrv\n")
                .contains("check-config")
                .contains("--watch");
        assertThat(end.out()).contains("'-c'|'--configFile')\n      local IFS", "compgen -f");
        assertThat(end.out()).doesNotContain("'-c'|'--configFile')\n      return"); // files are completed
        assertThat(end.out()).contains("\"broker_evicted\"", "\"dlq\"");
        Path script = Files.writeString(home.resolve("completion"), end.out());
        assertThat(startSyntaxCheck(script).waitFor()).isZero();
    }

    private static Process startSyntaxCheck(Path script) {
        try {
            return new ProcessBuilder("bash", "-n", script.toString())
                    .inheritIO()
                    .start();
        } catch (IOException e) {
            return abort("needs bash: " + e.getMessage());
        }
    }

    @Test
    void help_of_a_command_ends_with_its_details() {
        assertThat(CommandResult.run("drain", "--help").out())
                .contains("\n\nExit codes: ", "\n  mqnamesrv drain broker-a ");
    }

    @Test
    void usage_fits_80_columns_and_the_help_of_drain_two_screens() {
        assertThat(CommandLineArguments.usage().lines()).allMatch(line -> line.length() <= 80);
        assertThat(run("drain", "--help").out().lines()).hasSizeLessThan(48);
    }
}
