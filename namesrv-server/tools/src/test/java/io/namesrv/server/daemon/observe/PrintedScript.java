package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The output of {@code doctor --commands}. */
record PrintedScript(String text, String errors) {
    /** Replaces the programs by functions that print their arguments. */
    private static final String PROGRAMS = """
            NAMESRV_ADDR=all
            mqadmin() { printf '%s\\t' "$@"; echo; }
            mqnamesrv() { mqadmin "$@"; }
            sleep() { mqadmin sleep "$@"; }
            """;

    static PrintedScript of(CliInvocation cli, String arguments) {
        Result result = cli.run(("doctor --commands " + arguments).split(" "));
        assertThat(result.exitCode()).as(result.err()).isZero();
        return new PrintedScript(result.out(), result.err());
    }

    /** Returns the comments before the first command, as one text. */
    String comments() {
        return String.join(
                " ",
                text.lines()
                        .takeWhile(line -> line.startsWith("# "))
                        .map(line -> line.substring(2))
                        .toList());
    }

    List<String> commands() {
        return text.lines().dropWhile(line -> line.startsWith("# ")).toList();
    }

    /** Runs the script in a shell, and returns the arguments of each command. */
    List<List<String>> run(Path directory) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("repair.sh"), PROGRAMS + text);
        Process shell = new ProcessBuilder("sh", "-e")
                .redirectInput(file.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
        return output.lines()
                .map(line -> Stream.of(line.split("\t", -1))
                        .filter(word -> !word.isEmpty())
                        .toList())
                .toList();
    }
}
